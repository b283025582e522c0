import type { MonitorState } from '#lib/detection/state.ts';
import { PLACE_LABELS } from '#lib/model/clusters/failure-domain.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Place } from '#lib/model/clusters/place.ts';
import { refusal } from '#lib/model/refusal.ts';
import { compareNaturally } from '#lib/model/strings/natural.ts';
import type { Ms } from '#lib/model/time.ts';

import type { ClusterAnswer } from './answer.ts';
import { answersOf } from './cluster-answer.ts';
import { withDependencies } from './dependencies.ts';
import { obstaclesIn } from './obstacles.ts';

export interface RestartPlan {
  /** Each member with what stopping it now would do. Empty if the order doesn't matter. */
  readonly order: readonly (ClusterAnswer & { readonly node: NodeId })[];
  /** The places whose loss alone would stop the cluster now; null: it doesn't work, or that is unknown. */
  readonly singlePoints:
    | readonly (ClusterAnswer & { readonly kind: (typeof PLACE_LABELS)[number]; readonly name: string })[]
    | null;
}

/** A leader that mustn't be restarted is still replaced when it is lost. */
const stopsCluster = ({ answer, onlyLosesData }: ClusterAnswer): boolean =>
  answer === 'no' && onlyLosesData !== true;

/**
 * Members that don't count anyway come first, then those without a vote. The leader is last, so that one election is enough.
 * @param at monotonic
 * @throws `not-found`
 */
export const restartPlan = (
  state: MonitorState,
  cluster: string,
  maintained: ReadonlySet<NodeId>,
  at: Ms,
): RestartPlan => {
  const group = state.groups.get(cluster);
  if (group === undefined) throw refusal('not-found', `no cluster is named ${JSON.stringify(cluster)}`);
  const answerFor = answersOf(state, group, maintained, at);
  const without = (stopped: ReadonlySet<NodeId>): ClusterAnswer => {
    const own = answerFor(stopped);
    if (group.plan.dependsOn === undefined) return own;
    return (
      withDependencies([own], state.groups, (other) => answersOf(state, other, maintained, at)(stopped))[0] ??
      own
    );
  };
  const obstacleOf = obstaclesIn(state, group, at);
  const placeOf = (node: NodeId): Place => {
    const { host, rack, zone } = state.locations().get(node) ?? {};
    return { host: host?.name, rack, zone };
  };
  const nodes = group.plan.members.map(({ node }) => node);
  const [status, isPlain] = [group.status(), group.plan.adapter === null];
  const rankOf = (node: NodeId): number => {
    if (node === status?.leader?.node) return 3;
    if (maintained.has(node) || (obstacleOf(node) ?? 'late') !== 'late') return 0;
    return status?.members.find((member) => member.node === node)?.membership === 'voter' ? 2 : 1;
  };
  const order = (isPlain ? [] : nodes)
    .map((node) => ({ node, rank: rankOf(node) }))
    .sort((a, b) => a.rank - b.rank || compareNaturally(a.node, b.node));
  const working = nodes.find((node) => obstacleOf(node) === null && !maintained.has(node)) ?? '';
  const singlePoints = PLACE_LABELS.flatMap((kind) =>
    [...Map.groupBy(nodes, (node) => placeOf(node)[kind])].flatMap(([name, own]) =>
      // A plain group may have thousands of hosts, and only one with all working nodes matters.
      name === undefined || (isPlain && !own.includes(working))
        ? []
        : { ...without(new Set(own)), kind, name },
    ),
  );
  return {
    order: order.map(({ node }) => ({ ...without(new Set([node])), node })),
    singlePoints: without(new Set()).answer === 'yes' ? singlePoints.filter(stopsCluster) : null,
  };
};
