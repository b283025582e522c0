import type { NodeId } from '#lib/model/clusters/node.ts';

/**
 * Voters in groups, each with a weight. A quorum has more than half of the weight in more than half of the groups
 * (ZooKeeper Administrator's Guide, "Cluster Options").
 */
export type VoterGroups = readonly (readonly { readonly node: NodeId; readonly weight: number }[])[];

const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0);

/** Whether a group has its majority, and how many voters must fail, or return, to change that. The heaviest come first. */
const majorityOf = (
  group: VoterGroups[number],
  alive: ReadonlySet<NodeId>,
): { readonly isThere: boolean; readonly steps: number } => {
  const half = sum(group.map(({ weight }) => weight)) / 2;
  let weight = sum(group.map((voter) => (alive.has(voter.node) ? voter.weight : 0)));
  const isThere = weight > half;
  const movable = group
    .filter(({ node }) => alive.has(node) === isThere)
    .map((voter) => voter.weight)
    .sort((a, b) => b - a);
  let steps = 0;
  for (const each of movable) {
    if (weight > half !== isThere) break;
    weight += isThere ? -each : each;
    steps += 1;
  }
  return { isThere, steps };
};

/** How many failures the quorum among these voters survives, whichever they are; negative: how many voters are missing. */
export const groupsMargin = (groups: VoterGroups, alive: ReadonlySet<NodeId>): number => {
  // Groups without weight don't count.
  const all = groups
    .filter((group) => group.some(({ weight }) => weight > 0))
    .map((group) => majorityOf(group, alive));
  const needed = Math.floor(all.length / 2) + 1;
  const stepsOf = (isThere: boolean): number[] =>
    all.flatMap((group) => (group.isThere === isThere ? group.steps : [])).sort((a, b) => a - b);
  const there = stepsOf(true);
  return there.length >= needed
    ? sum(there.slice(0, there.length - needed + 1)) - 1
    : -sum(stepsOf(false).slice(0, needed - there.length));
};

/**
 * @param groups the ids in each group, separated by colons
 * @param weights by id; 1 if absent
 */
export const voterGroupsOf = (
  groups: readonly string[],
  weights: ReadonlyMap<string, number>,
  resolve: (id: string) => NodeId,
): VoterGroups =>
  groups.map((ids) => ids.split(':').map((id) => ({ node: resolve(id), weight: weights.get(id) ?? 1 })));
