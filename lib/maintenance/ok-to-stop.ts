import type { Group } from '#lib/consensus/group.ts';
import type { MonitorState } from '#lib/detection/state.ts';
import { message } from '#lib/messages/message.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { NodeSelection } from '#lib/model/clusters/selection.ts';
import { listed } from '#lib/model/strings/listed.ts';
import type { Text } from '#lib/model/text.ts';
import type { Ms } from '#lib/model/time.ts';

import { worstFirst } from './answer.ts';
import type { Answer, ClusterAnswer } from './answer.ts';
import { answersOf } from './cluster-answer.ts';
import { withDependencies } from './dependencies.ts';
import { unknown } from './finding.ts';
import { select, unplacedAmong } from './places.ts';

export interface StopAnswer {
  readonly answer: Answer;
  readonly nodes: readonly NodeId[];
  /** The names of the hosts that stop as a whole. */
  readonly hosts: readonly string[];
  /** Those that lose a member, or may, and those that would lose a dependency; worst first. */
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
  const locations = state.locations();
  const selected = select(locations, selection);
  const { nodes, hosts } = selected;
  const isPlace = selected.machines.length + selection.rack.length + selection.zone.length > 0;
  const direct = [...state.groups.values()].flatMap((group): ClusterAnswer[] => {
    const { id: name, system } = group.plan;
    const members = group.plan.members.map(({ node }) => node);
    const isOpen = isPlace && hasUnlocatedMembers(group);
    const unplaced = isPlace ? unplacedAmong(members, locations, selected, state.ownHosts) : [];
    if (!isOpen && unplaced.length === 0 && !members.some((node) => nodes.has(node))) return [];
    const answerFor = answersOf(state, group, maintained, at);
    const found = answerFor(nodes);
    if (found.answer !== 'yes' && found.nodes.length > 0) return [found];
    if (unread.has(name)) return [doubted(found, message('stop.groups-unread', { name, system }))];
    if (isOpen) return [doubted(found, message('stop.seeds', { name }))];
    if (unplaced.length > 0 && answerFor(nodes.union(new Set(unplaced))).answer !== 'yes')
      return [doubted(found, message('stop.unlocated', { name, nodes: listed(unplaced) }))];
    return found.nodes.length > 0 ? [found] : [];
  });
  const answerOf = (group: Group): ClusterAnswer => answersOf(state, group, maintained, at)(nodes);
  const clusters = withDependencies(direct, state.groups, answerOf).sort(worstFirst);
  return { answer: clusters[0]?.answer ?? 'yes', nodes: [...nodes], hosts, clusters };
};
