import type { Group } from '#lib/consensus/group.ts';
import type { MonitorState } from '#lib/detection/state.ts';
import { message } from '#lib/messages/message.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { NodeSelection } from '#lib/model/clusters/selection.ts';
import type { Text } from '#lib/model/text.ts';
import type { Ms } from '#lib/model/time.ts';

import { worstFirst } from './answer.ts';
import type { Answer, ClusterAnswer } from './answer.ts';
import { answersOf } from './cluster-answer.ts';
import { unknown } from './finding.ts';
import { placesOf, select } from './places.ts';

export interface StopAnswer {
  readonly answer: Answer;
  readonly nodes: readonly NodeId[];
  /** The names of the hosts that stop as a whole. */
  readonly hosts: readonly string[];
  /** Those that lose a member, or may, worst first. */
  readonly clusters: readonly ClusterAnswer[];
}

/** Whether a cluster may have members anywhere. Seeds that work as a whole cluster are taken for one. */
const hasUnlocatedMembers = ({ plan, status }: Group): boolean => {
  if (plan.areSeeds !== true) return false;
  const { level = 'unknown', members = [], quorum, leader } = status() ?? {};
  return (
    plan.adapter === null ||
    level === 'unknown' ||
    level === 'lost' ||
    (leader?.state ?? 'one') !== 'one' ||
    Math.max(members.length, quorum?.voters ?? 0) > plan.members.length
  );
};

const doubted = (found: ClusterAnswer, reason: Text): ClusterAnswer => ({
  ...found,
  ...unknown(reason),
  margin: null,
  groups: null,
  assumption: null,
});

/**
 * Whether all clusters keep working if the selected nodes stop now, together with those in maintenance.
 * @param at monotonic
 * @param unread clusters whose settings couldn't be read again
 * @throws `not-found` if a name matches nothing
 */
export const okToStop = (
  state: MonitorState,
  selection: NodeSelection,
  maintained: ReadonlySet<NodeId>,
  at: Ms,
  unread: ReadonlySet<string> = new Set(),
): StopAnswer => {
  const { nodes, hosts } = select(placesOf(state), selection);
  const isPlace = selection.host.length + selection.rack.length + selection.zone.length > 0;
  const clusters = [...state.groups.values()]
    .flatMap((group): ClusterAnswer[] => {
      const isOpen = isPlace && hasUnlocatedMembers(group);
      if (!isOpen && !group.plan.members.some(({ node }) => nodes.has(node))) return [];
      const found = answersOf(state, group, maintained, at)(nodes);
      const { id: name, system } = group.plan;
      if (found.answer === 'yes' && unread.has(name))
        return [doubted(found, message('stop.groups-unread', { name, system }))];
      if (!isOpen || (found.answer !== 'yes' && found.nodes.length > 0)) return [found];
      return [doubted(found, message('stop.seeds', { name }))];
    })
    .sort(worstFirst);
  return { answer: clusters[0]?.answer ?? 'yes', nodes: [...nodes], hosts, clusters };
};
