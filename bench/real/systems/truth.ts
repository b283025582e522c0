import type { RealCluster } from '#bench/harness/cluster/cluster.ts';
import type { Said } from '#bench/harness/cluster/system.ts';

const SAMPLE_MS = 200;
const ANSWER_MS = 1000;

/** What holds from a time until the next entry. */
export interface Since<T> {
  readonly at: number;
  readonly value: T;
}

/** What the members themselves say over time, asked every 200 ms. */
export interface Truth {
  /** Whom they say leads. */
  readonly leaders: readonly Since<string | null>[];
  /** Which members answer. */
  readonly answering: readonly Since<readonly string[]>[];
  readonly leader: () => string | null;
  readonly term: () => string | null;
  /** Whether all members answer and agree on the leader. */
  readonly areAllWell: () => boolean;
}

const byMajority = (count: number) => (said: ReadonlyMap<string, Said>) => {
  const named = [...said.values()].flatMap(({ leader }) => leader ?? []);
  return named.find((leader) => named.filter((other) => other === leader).length > count / 2) ?? null;
};

/** All values between two times, including the one that held at the first. */
export const valuesBetween = <T>(entries: readonly Since<T>[], from: number, to: number): T[] =>
  entries
    .filter(({ at }, i) => at <= to && (entries[i + 1]?.at ?? Infinity) >= from)
    .map(({ value }) => value);

export const followTruth = ({ system, members }: RealCluster, stopping: AbortSignal): Truth => {
  const said = new Map<string, Said>();
  const leaders: Since<string | null>[] = [];
  const answering: Since<readonly string[]>[] = [];
  const leaderOf = system.leaderOf ?? byMajority(members.length);
  const settle = (): void => {
    const leader = leaderOf(said);
    if (leaders.length === 0 || leaders.at(-1)?.value !== leader)
      leaders.push({ at: Date.now(), value: leader });
    const names = [...said.keys()].toSorted();
    if (answering.at(-1)?.value.join() !== names.join()) answering.push({ at: Date.now(), value: names });
  };
  for (const member of members)
    void (async () => {
      while (!stopping.aborted) {
        const next = new Promise((resolve) => setTimeout(resolve, SAMPLE_MS));
        const answer = await system.ask(member, members, AbortSignal.timeout(ANSWER_MS)).catch(() => null);
        if (answer === null) said.delete(member.name);
        else said.set(member.name, answer);
        settle();
        await next;
      }
    })();
  const leader = (): string | null => leaders.at(-1)?.value ?? null;
  return {
    leaders,
    answering,
    leader,
    term: () => said.get(leader() ?? '')?.term ?? null,
    areAllWell: () =>
      leader() !== null &&
      said.size === members.length &&
      [...said.values()].every((each) => each.leader === leader()),
  };
};
