import type { Facts } from '../findings/facts.ts';
import { isKind, KINDS } from '../findings/registry.ts';
import type { Finding } from '../findings/registry.ts';

/**
 * A member that has stopped no longer tells of its fault. If a restart wouldn't cure that, it stays the cause until the
 * member responds again.
 */
export const withLasting = (findings: readonly Finding[], { before, nodes }: Facts): readonly Finding[] =>
  (before?.findings ?? []).reduce((all, { kind, subjects, limit, basis }) => {
    if (!isKind(kind) || basis === 'coincident') return all;
    const record = KINDS[kind];
    if (record.role !== 'cause' || record.outlastsRestart !== true) return all;
    const silent = subjects.filter((subject) =>
      nodes.some(({ node, state }) => node === subject && (state === 'down' || state === 'suspect')),
    );
    if (silent.length === 0) return all;
    const present = all.find((each) => each.kind === kind && each.basis !== 'coincident');
    const whole = new Set([...(present?.subjects ?? []), ...silent]);
    const ordered = nodes.map(({ node }) => node).filter((node) => whole.has(node));
    return [
      ...all.filter((each) => each !== present),
      { ...(limit && { limit }), ...present, kind, subjects: ordered },
    ];
  }, findings);
