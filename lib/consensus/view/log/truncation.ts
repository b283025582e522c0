import type { LogTerms, Statement, TermStart } from '#lib/consensus/readings/statement.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';

/** The end of a member's log that conflicts with the committed log, and that it has to discard in order to catch up. */
export interface Truncation {
  readonly entries: number;
  /** False: the entries before them may conflict as well. */
  readonly isExact: boolean;
}

/** Entries that are known to have the same term. */
interface Run extends TermStart {
  readonly to: bigint;
}

const runsOf = ({ starts, lastIndex }: LogTerms): Run[] =>
  starts.map((start, i) => ({ ...start, to: (starts[i + 1]?.from ?? lastIndex + 1n) - 1n }));

const termAt = (runs: readonly Run[], index: bigint): bigint | undefined =>
  runs.find(({ from, to }) => from <= index && index <= to)?.term;

/** An index at which two logs must differ, because terms never decrease along a log. */
const conflictOf = (a: Run, b: Run): bigint[] => {
  const [older, newer] = a.term < b.term ? [a, b] : [b, a];
  return older.term < newer.term && newer.from <= older.to ? [newer.from] : [];
};

/**
 * How many entries a member will discard; null if none is known to conflict. Only the leader's committed entries count:
 * every later leader has them too, while the rest of its log may itself be replaced by the member's (Ongaro & Ousterhout,
 * USENIX ATC 2014, figure 8).
 */
export const truncationOf = (member: LogTerms, leader: LogTerms): Truncation | null => {
  const own = runsOf(member);
  const leading = runsOf(leader);
  const [first] = own
    .flatMap((run) => leading.flatMap((other) => conflictOf(run, other)))
    .filter((index) => index <= leader.commitIndex)
    .toSorted((a, b) => Number(a - b));
  // Committed entries are never discarded. If they conflict, the two don't belong to the same log.
  if (first === undefined || first <= member.commitIndex) return null;
  const before = termAt(own, first - 1n);
  return {
    entries: Number(member.lastIndex - first + 1n),
    isExact:
      first - 1n === member.commitIndex || (before !== undefined && before === termAt(leading, first - 1n)),
  };
};

/**
 * Predicts truncations from the statements of a Raft group. Some leaders only report the term of their last entry, so
 * the earliest entry that was seen of the current term is remembered.
 */
export const createTruncations = () => {
  let earliest: (TermStart & { readonly node: NodeId }) | null = null;

  const withEarliest = (node: NodeId, log: LogTerms, newest: TermStart): LogTerms => {
    if (earliest?.node !== node || earliest.term !== newest.term || earliest.from > newest.from)
      earliest = { ...newest, node };
    return log.starts.length === 1 ? { ...log, starts: [earliest] } : log;
  };

  /** @param leader the statement of the leader that a majority follows, if there is one */
  return (fresh: readonly Statement[], leader: Statement | undefined): ReadonlyMap<NodeId, Truncation> => {
    const newest = leader?.log?.starts.at(-1);
    if (leader?.role !== 'leader' || leader.log == null || newest === undefined) return new Map();
    if (String(newest.term) !== leader.term?.major) return new Map();
    const leading = withEarliest(leader.node, leader.log, newest);
    return new Map(
      fresh.flatMap(({ node, log }) => {
        // A log with entries of the leader's term or a newer one can conflict only if it belongs to another group.
        const isOlder = log != null && log.starts.every(({ term }) => term < newest.term);
        const found = isOlder ? truncationOf(log, leading) : null;
        return found === null ? [] : [[node, found] as const];
      }),
    );
  };
};
