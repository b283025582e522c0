import type { NodeStatus } from '#lib/events/projection.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Trouble } from './troubles.ts';

/** Finds failures in different clusters that have one cause, although no whole host, rack or zone has failed. */

/** Nodes that fail within this time of each other belong to the same incident, if they have a group or an address in common. */
export const TOGETHER_MS: Ms = 60_000;
/** Without anything in common, so many clusters must fail, each so soon after another. */
const STORM = { clusters: 5, gapMs: 10_000 };

interface Failure {
  readonly trouble: Trouble;
  readonly node: NodeStatus;
}

export const addressOf = ({ id, address = id }: NodeStatus): string => address;

const failuresIn = (troubles: readonly Trouble[]): Failure[] =>
  troubles
    .flatMap((trouble) => trouble.nodes.flatMap((node) => (node.state === 'down' ? { trouble, node } : [])))
    .sort((a, b) => a.node.since - b.node.since);

/** Splits failures, which are in order, wherever none follows for a while. */
const wavesOf = (failures: readonly Failure[], gapMs: Ms): Failure[][] => {
  const waves: Failure[][] = [];
  for (const failure of failures) {
    const last = waves.at(-1);
    if (last !== undefined && failure.node.since - (last.at(-1)?.node.since ?? 0) <= gapMs)
      last.push(failure);
    else waves.push([failure]);
  }
  return waves;
};

/** Of a node that was never heard, it isn't known when it failed. */
const stormsIn = (failures: readonly Failure[]): Failure[][] =>
  wavesOf(
    failures.filter(({ node }) => node.lastHeardAt != null),
    STORM.gapMs,
  ).filter((wave) => new Set(wave.map(({ trouble }) => trouble.cluster)).size >= STORM.clusters);

/** The nodes of the largest storm, in the order in which they failed; none: there is no storm. */
export const stormOf = (troubles: readonly Trouble[]): NodeStatus[] => {
  const [largest = []] = stormsIn(failuresIn(troubles)).sort((a, b) => b.length - a.length);
  return [...new Set(largest.map(({ node }) => node))];
};

/** For each problem, a key for each cause that it shares: a storm, or an address. */
export const sharedCauses = (troubles: readonly Trouble[]): ReadonlyMap<Trouble, readonly string[]> => {
  const failures = failuresIn(troubles);
  const atAddresses = [...Map.groupBy(failures, ({ node }) => addressOf(node)).values()].flatMap((own) =>
    // An error in a response may be that of one path. A port that doesn't respond fails all of them, however late they notice.
    own.length < 2
      ? []
      : [own.filter(({ node }) => node.failure?.kind !== 'answer'), ...wavesOf(own, TOGETHER_MS)],
  );
  const causes = new Map<Trouble, string[]>();
  for (const [index, together] of [...stormsIn(failures), ...atAddresses].entries())
    for (const trouble of new Set(together.map((each) => each.trouble)))
      causes.set(trouble, [...(causes.get(trouble) ?? []), `together ${index}`]);
  return causes;
};
