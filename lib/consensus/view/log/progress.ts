import type { Statement } from '#lib/consensus/readings/statement.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { compareTerm, sameTerm } from '#lib/model/clusters/term.ts';
import type { Term } from '#lib/model/clusters/term.ts';
import type { Ms } from '#lib/model/time.ts';

export interface Commit {
  readonly index: string;
  readonly advancing: boolean | null;
  readonly advancedAt: Ms;
}

const HISTORY_MS = 10_000;
/** The commit index is remembered at most once a second, for ten minutes. */
const STEP_MS = 1000;
const STEPS = 600;

const largest = (values: readonly (string | null)[]): string | null =>
  values.reduce(
    (best, value) => (value !== null && (best === null || BigInt(value) > BigInt(best)) ? value : best),
    null,
  );

const newestTerm = (fresh: readonly Statement[]): Term | null =>
  fresh.reduce<Term | null>(
    (best, { term }) => (term !== null && (best === null || compareTerm(term, best) > 0) ? term : best),
    null,
  );

/**
 * Progress of the replicated log, from the statements of all members.
 * @param isPerTerm whether indexes begin again in every term, so that only those of the newest one are compared
 */
export const createProgress = (electionTimeoutMs: Ms, isPerTerm = false) => {
  let term: Term | null = null;
  let commit: { readonly index: string; readonly at: Ms } | null = null;
  let waitingSince: Ms | null = null;
  /**
   * Since when all reported commit indexes are lower than the known one. Followers catch up faster than
   * `HISTORY_MS`, so if this lasts longer, the log was restored.
   */
  let shortSince: Ms | null = null;
  /** The last commit index that was lower than the known one. */
  let shortIndex: string | null = null;
  /** When each commit index was reached. */
  let steps: { readonly at: Ms; readonly index: bigint }[] = [];
  /** Recently reported commit indexes, with the time of each report. */
  let stated: { readonly node: NodeId; readonly at: Ms; readonly index: bigint }[] = [];

  const remember = (fresh: readonly Statement[], now: Ms): void => {
    for (const { node, commitIndex, observedAt } of fresh)
      if (commitIndex !== null && !stated.some((each) => each.at === observedAt && each.node === node))
        stated.push({ node, at: observedAt, index: BigInt(commitIndex) });
    if (stated.some(({ at }) => now - at > HISTORY_MS))
      stated = stated.filter(({ at }) => now - at <= HISTORY_MS);
  };

  /** When a member last reported uncommitted entries; null if there are none. */
  const waitingAt = (fresh: readonly Statement[], index: string | null, now: Ms): Ms | null => {
    const last = largest(
      fresh.filter((statement) => statement.role === 'leader').map((statement) => statement.lastIndex),
    );
    if (index !== null && last !== null && BigInt(last) > BigInt(index)) return now;
    const pending = fresh.flatMap((statement) => (statement.pending.count > 0 ? statement.pending.at : []));
    return pending.length === 0 ? null : Math.max(...pending);
  };

  const beginAgain = (): void => {
    [commit, waitingSince, shortSince, shortIndex, stated, steps] = [null, null, null, null, [], []];
  };

  return {
    take: (
      all: readonly Statement[],
      now: Ms,
    ): { readonly commit: Commit | null; readonly stalled: boolean } => {
      const newest = newestTerm(all);
      if (isPerTerm && !sameTerm(newest, term)) beginAgain();
      term = newest;
      const fresh = isPerTerm ? all.filter((statement) => sameTerm(statement.term, newest)) : all;
      remember(fresh, now);
      const index = largest(fresh.map((statement) => statement.commitIndex));
      if (index !== null && (commit === null || BigInt(index) > BigInt(commit.index))) {
        commit = { index, at: now };
        waitingSince = null;
        if (now - (steps.at(-1)?.at ?? -Infinity) >= STEP_MS) steps.push({ at: now, index: BigInt(index) });
        if (steps.length > STEPS) steps.shift();
      }
      if (index === null || commit === null || index === commit.index) shortSince = null;
      else if (now - (shortSince ??= now) >= HISTORY_MS) {
        commit = { index, at: commit.at };
        steps = [];
      }
      // A restored log commits new entries long before it reaches the known index.
      if (shortSince === null) shortIndex = null;
      else {
        if (index !== null && BigInt(index) > BigInt(shortIndex ?? index)) waitingSince = null;
        shortIndex = index;
      }
      const waiting = waitingAt(fresh, index, now);
      if (waiting === null) waitingSince = null;
      else if (commit === null || waiting >= commit.at) waitingSince ??= waiting;
      const stalled =
        waiting !== null && waitingSince !== null && waiting - waitingSince >= 2 * electionTimeoutMs;
      if (commit === null) return { commit: null, stalled: false };
      const recent = now - commit.at < 2 * electionTimeoutMs;
      return {
        commit: {
          index: commit.index,
          advancing: stalled ? false : recent ? true : null,
          advancedAt: commit.at,
        },
        stalled,
      };
    },
    /**
     * How far a member's applied index was behind the known commit index when it responded. Members respond at
     * different times, so entries that were committed later don't count as lag.
     */
    lag: ({ appliedIndex, observedAt, term: own }: Statement): number | null => {
      if (appliedIndex === null || (isPerTerm && !sameTerm(own, term))) return null;
      let top: bigint | null = null;
      for (const { at, index } of stated) if (at <= observedAt && (top === null || index > top)) top = index;
      return top === null ? null : Math.max(0, Number(top - BigInt(appliedIndex)));
    },
    /** For how long at least entries that it hasn't applied have been committed; 0 if there are none. */
    lagMs: ({ appliedIndex, observedAt, term: own }: Statement): Ms | null => {
      if (appliedIndex === null || (isPerTerm && !sameTerm(own, term))) return null;
      const applied = BigInt(appliedIndex);
      // The last commits before a pause may have come too soon for a step of their own.
      const last = commit !== null && BigInt(commit.index) > applied ? commit : undefined;
      const passed = steps[steps.findLastIndex(({ index }) => index <= applied) + 1] ?? last;
      return passed === undefined ? 0 : Math.max(0, Math.round(observedAt - passed.at));
    },
  };
};
