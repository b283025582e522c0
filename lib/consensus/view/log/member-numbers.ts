import type { MemberReports } from '#lib/consensus/view/member-reports.ts';
import { integer } from '#lib/consensus/readings/statement.ts';
import type { Statement } from '#lib/consensus/readings/statement.ts';
import type { Fields } from '#lib/model/clusters/fields.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Term } from '#lib/model/clusters/term.ts';
import type { Ms } from '#lib/model/time.ts';

import type { ViewOptions } from '../view.ts';
import { createGrowth } from './performance.ts';
import type { MemberPerformance } from './performance.ts';
import { createProgress } from './progress.ts';
import { createTruncations } from './truncation.ts';
import type { Truncation } from './truncation.ts';

export interface MemberIndexes {
  readonly node: NodeId;
  readonly aliases: readonly string[];
  readonly commitIndex: string | null;
  readonly appliedIndex: string | null;
  /** The oldest entry that is still in its log. */
  readonly firstIndex: string | null;
  readonly lastIndex: string | null;
  readonly lag: number | null;
  /** For how long at least the group has been ahead of it. */
  readonly lagMs: Ms | null;
  /** Where members have no log position: how much older its last write is than the leader's. */
  readonly writeLagMs?: Ms | null;
  /** Whether it is so far behind that something is wrong with it. */
  readonly isLagging: boolean | null;
  readonly performance: MemberPerformance | null;
  readonly observedAt: Ms | null;
  /** Its log position when it was last read, however long ago. */
  readonly lastKnownIndex: string | null;
  /** Where its term began in the log, if it reports that. */
  readonly termStart: string | null;
  /** What it will discard; null: no entry is known to conflict. */
  readonly truncation: Truncation | null;
}

export interface PeerLiveness {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly up: boolean | null;
  readonly rttMs: number | null;
  readonly lastHeardMs: number | null;
  readonly observedAt: Ms | null;
  readonly by: 'member' | 'monitor';
  readonly source: string;
}

const lastKnownIndex = (known: Fields): string | null =>
  integer(known.appliedIndex) ?? integer(known.commitIndex) ?? integer(known.lastIndex);

export const LAG_LIMIT = 1000;
/** How far behind in bytes or transactions a replica may be depends on what is written, so only the time counts. */
const LAG_LIMIT_MS = 10_000;
/** An idle MongoDB writes after twenty seconds at the latest, and for a moment only its primary has that entry. */
export const LAST_WRITE_MS: Ms = 21_000;

/** How much older a member's last write is than the leader's; null: they don't tell. */
export const writeLagOf = ({ writtenAt: applied }: Fields, { writtenAt: written }: Fields): Ms | null =>
  typeof applied === 'number' && typeof written === 'number' ? Math.max(0, written - applied) : null;

/** Whether a member is further behind than the leader's own limit for taking over. */
export const isBelowRequired = ({ lastIndex, appliedIndex }: Fields, { requiredIndex }: Fields): boolean =>
  Math.max(Number(lastIndex ?? 0), Number(appliedIndex ?? Infinity)) < Number(requiredIndex ?? 0);

/** Null while the member only knows the start of an earlier term. */
const termStartOf = (known: Fields, term: Term | null): string | null => {
  const ended = integer(known.endedTerm);
  return ended === null || (term !== null && BigInt(ended) + 1n === BigInt(term.major))
    ? integer(known.termStart)
    : null;
};

/** The numbers that members report: log positions, performance, and round trips to their peers. */
export const createMemberNumbers = (
  reports: MemberReports,
  {
    electionTimeoutMs,
    indexPerTerm,
    logUnit,
    protocol,
    leadership,
  }: Pick<ViewOptions, 'electionTimeoutMs' | 'indexPerTerm' | 'logUnit' | 'protocol' | 'leadership'>,
) => {
  const growth = createGrowth();
  const progress = createProgress(electionTimeoutMs, indexPerTerm);
  const predict = createTruncations();
  const isTimed = logUnit === 'byte' || protocol === 'primary-backup' || leadership === 'view';
  const isLagging = (lag: number | null, lagMs: Ms | null, writeLagMs: Ms | null): boolean | null => {
    if (lag !== null) return isTimed ? (lagMs ?? 0) >= LAG_LIMIT_MS : lag > LAG_LIMIT;
    return writeLagMs === null ? null : writeLagMs >= LAST_WRITE_MS + LAG_LIMIT_MS;
  };
  const indexesOf = (
    node: NodeId,
    stated: Statement | undefined,
    leader: NodeId | null,
  ): Omit<MemberIndexes, 'truncation'> => {
    const known = reports.known(node);
    const lag = stated === undefined ? null : progress.lag(stated);
    const lagMs = stated === undefined ? null : progress.lagMs(stated);
    const writeLagMs =
      stated === undefined || leader === null ? null : writeLagOf(known, reports.known(leader));
    return {
      node,
      aliases: reports.aliasesOf(node),
      commitIndex: stated?.commitIndex ?? null,
      appliedIndex: stated?.appliedIndex ?? null,
      firstIndex: stated?.firstIndex ?? null,
      lastIndex: stated?.lastIndex ?? null,
      lag,
      lagMs,
      ...(writeLagMs !== null && { writeLagMs }),
      isLagging: isLagging(lag, lagMs, writeLagMs),
      performance: stated === undefined ? null : growth.performance(node, known),
      observedAt: stated?.observedAt ?? reports.reportedAt(node),
      lastKnownIndex: lastKnownIndex(known),
      termStart: termStartOf(known, stated?.term ?? null),
    };
  };
  return {
    take: growth.take,
    /** Follows the commit index of the group. */
    commit: progress.take,
    /** The numbers of the members in `ids`. */
    of: (
      ids: readonly NodeId[],
      statedBy: ReadonlyMap<NodeId, Statement>,
      leader: NodeId | null,
    ): MemberIndexes[] => {
      const leading = leader !== null && protocol === 'raft' ? statedBy.get(leader) : undefined;
      const truncations = predict([...statedBy.values()], leading);
      return ids.map((node) => ({
        ...indexesOf(node, statedBy.get(node), leader),
        truncation: truncations.get(node) ?? null,
      }));
    },
    /** What members report about those of their peers that are in `ids`. */
    peers: (fresh: readonly Statement[], ids: readonly NodeId[]): PeerLiveness[] =>
      fresh.flatMap((statement) =>
        statement.peers
          .filter((peer) => ids.includes(peer.id))
          .map((peer) => ({
            from: statement.node,
            to: peer.id,
            up: peer.up,
            rttMs: growth.rttMs(statement.node, peer.as) ?? peer.rttMs,
            lastHeardMs: peer.lastHeardMs,
            observedAt: peer.observedAt,
            by: 'member' as const,
            source: peer.source,
          })),
      ),
  };
};
