import type { Instant, Ms } from '#lib/model/time.ts';

import type { ClusterSnapshot } from '../view.ts';
import type { ClientEvidence } from './client-checks.ts';

/** The strongest evidence that a cluster works. */
export interface Basis {
  readonly kind: 'reported' | 'connected' | 'read' | 'written';
  /** Wall clock; null: only its members say so. */
  readonly at: Ms | null;
  readonly durationMs: Ms | null;
  /** Whether the write speaks for only a part of the data. */
  readonly isPartial: boolean;
  /** Why there is no stronger evidence, verbatim. */
  readonly error: string | null;
  /** What the user has set for the read check. 0: it is off. Absent: nothing. */
  readonly readIntervalMs?: Ms;
}

const KINDS = [
  ['write', 'written'],
  ['read', 'read'],
  ['connect', 'connected'],
] as const;

/** Whether the members that take writes would tell if those waited. */
export const seesClients = ({
  traffic: { telling },
  leader,
}: Pick<ClusterSnapshot, 'traffic' | 'leader'>): boolean =>
  leader.node === null ? telling.length > 0 : telling.includes(leader.node);

export const basisOf = (
  { members, write }: ClientEvidence,
  { mono, wall }: Instant,
  readIntervalMs?: Ms,
): Basis => {
  const setting = readIntervalMs === undefined ? {} : { readIntervalMs };
  const results = [
    ...(write === null ? [] : [write.last]),
    ...members
      .values()
      .toArray()
      .toSorted((a, b) => b.at - a.at),
  ];
  const error = results.find((each) => each.error !== undefined)?.error ?? null;
  for (const [did, kind] of KINDS) {
    const found = results.find((each) => each.outcome === 'ok' && each.did === did);
    if (found === undefined) continue;
    const { at, durationMs = null, isPartial = false } = found;
    return {
      ...setting,
      kind,
      at: Math.round(at + wall - mono),
      durationMs,
      isPartial,
      error: did === 'connect' ? error : (write?.last.error ?? null),
    };
  }
  return { ...setting, kind: 'reported', at: null, durationMs: null, isPartial: false, error };
};
