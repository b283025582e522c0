import type { EventDraft } from '#lib/model/event.ts';
import { message } from '#lib/messages/message.ts';
import type { LogUnit, NodeId, QuorumRule, Role } from '#lib/model/clusters/node.ts';
import { compareTerm } from '#lib/model/clusters/term.ts';
import type { Term } from '#lib/model/clusters/term.ts';
import { QUORUM } from '#lib/model/clusters/quorum-rules.ts';
import type { Ms } from '#lib/model/time.ts';

import type { MemberIndexes } from '../view/log/member-numbers.ts';

export type MemberLog = Pick<
  MemberIndexes,
  'node' | 'commitIndex' | 'lastIndex' | 'termStart' | 'observedAt'
> & {
  readonly role: Role;
  readonly term?: Term | null | undefined;
};

/**
 * Reports members that led before the current leader: those that still claim to lead, and those whose log contains what
 * the current leader never received.
 */
export interface FormerLeaders {
  /**
   * @param leader the leader; null: not known now
   * @param now on the clock of `observedAt`
   */
  follow(leader: NodeId | null, members: readonly MemberLog[], now: Ms): EventDraft[];
}

export interface FormerLeaderOptions {
  readonly cluster: string;
  readonly rule: QuorumRule;
  readonly logUnit: LogUnit;
  /** Log positions are comparable with those of an earlier term only if the leader reports where its own term began. */
  readonly indexPerTerm: boolean;
  readonly electionTimeoutMs: Ms;
}

interface Reign {
  readonly leader: NodeId;
  readonly since: Ms;
  /** The last position that its log may share with that of its predecessor; null if unknown. */
  readonly shared: bigint | null;
}

export const createFormerLeaders = (options: FormerLeaderOptions): FormerLeaders => {
  const { cluster, rule, logUnit, indexPerTerm, electionTimeoutMs } = options;
  let reign: Reign | null = null;
  /** The end of the log of each member that claims to lead, or did so before the current leader. */
  const ends = new Map<NodeId, bigint>();
  /** What those members had committed. Every next leader has it, unless the log was restored. */
  const committed = new Map<NodeId, bigint>();
  const reported = new Map<NodeId, bigint>();
  /** Former leaders that still claim to lead, so that each is reported once. */
  const unaware = new Set<NodeId>();

  const draft = (
    kind: 'leader.stale' | 'log.diverged',
    params: Readonly<Record<'node' | 'leader', NodeId>> & { readonly amount?: string },
  ): EventDraft => {
    const detail = { cluster, rule, ...params };
    return { kind, severity: 'warning', cluster, node: params.node, title: message(kind, detail), detail };
  };

  const succeed = (leader: NodeId, now: Ms): Reign => {
    for (const node of ends.keys()) if (node !== reign?.leader && node !== leader) ends.delete(node);
    reported.clear();
    unaware.clear();
    return { leader, since: now, shared: null };
  };

  const sharedWith = ({ role, termStart, lastIndex }: MemberLog): bigint | null => {
    const position = termStart ?? (indexPerTerm ? null : lastIndex);
    return role !== 'leader' || position === null ? null : BigInt(position);
  };

  return {
    follow: (leader, members, now) => {
      for (const { node, role, lastIndex, commitIndex } of members)
        if (role === 'leader' && lastIndex !== null) {
          ends.set(node, BigInt(lastIndex));
          committed.set(node, indexPerTerm ? 0n : BigInt(commitIndex ?? 0));
        }
      if (leader !== null && leader !== reign?.leader) {
        reign = succeed(leader, now);
        return [];
      }
      const own = members.find(({ node }) => node === reign?.leader);
      if (reign === null || own === undefined) return [];
      const { since } = reign;
      const shared = reign.shared ?? sharedWith(own);
      reign = { ...reign, shared };
      return members.flatMap(({ node, role, term, observedAt }) => {
        if (node === own.node) return [];
        if (role === 'leader') {
          // The next leader claims to lead before a majority confirms it, and for a moment even in the old term.
          const order = term == null || own.term == null ? -1 : compareTerm(term, own.term);
          const mayBeNext = order > 0 || (order === 0 && QUORUM[rule].isPlainMajority);
          if (own.role !== 'leader' || mayBeNext) return [];
          // It takes a leader up to an election timeout to notice that the others no longer follow it.
          if (unaware.has(node) || (observedAt ?? 0) < since + electionTimeoutMs) return [];
          unaware.add(node);
          return [draft('leader.stale', { node, leader: own.node })];
        }
        const end = ends.get(node);
        if (end === undefined || shared === null || end <= shared || end <= (reported.get(node) ?? 0n))
          return [];
        if (shared < (committed.get(node) ?? 0n)) return [];
        reported.set(node, end);
        return [draft('log.diverged', { node, leader: own.node, amount: `${logUnit} ${end - shared}` })];
      });
    },
  };
};
