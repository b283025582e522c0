import type { Group } from '#lib/consensus/group.ts';
import type { Outlook } from '#lib/consensus/outlook.ts';
import type { Placement } from '#lib/consensus/placements.ts';
import type { MonitorState } from '#lib/detection/state.ts';
import type { ClusterStatus } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { GroupUnit } from '#lib/model/clusters/replication-group.ts';
import type { Text } from '#lib/model/text.ts';
import type { Ms } from '#lib/model/time.ts';

import { MAX_NAMED, worstFirst } from './answer.ts';
import type { ClusterAnswer, Obstacle } from './answer.ts';
import { isCurrent, obstaclesIn } from './obstacles.ts';

/** The answer by one of the things that a cluster needs. */
type Finding = Pick<ClusterAnswer, 'answer' | 'reason'> & Partial<Pick<ClusterAnswer, 'margin' | 'groups'>>;

/** A cluster after the stop. */
interface After {
  readonly name: string;
  readonly members: readonly NodeId[];
  stops(node: NodeId): boolean;
  /** Whether a member is known to take part. */
  counts(node: NodeId): boolean;
  mayCount(node: NodeId): boolean;
}

/** The cases of `why.assumes` in which a setting that decides the answer couldn't be read. */
const UNREAD = ['leader', 'partitions', 'insync', 'replicas', 'queues', 'failover'];

const no = (reason: Text): Finding => ({ answer: 'no', reason });
const unknown = (reason: Text): Finding => ({ answer: 'unknown', reason });
const yes = (reason: Text): Finding => ({ answer: 'yes', reason });

/** Null: the cluster works now. */
const byState = (
  { name, level, leader, sentence }: ClusterStatus,
  outlook: Outlook | null,
): Finding | null => {
  if (level === 'unknown') return unknown(sentence);
  if (outlook === null) return null;
  if (level === 'lost') return no(sentence);
  if (leader?.state === 'unknown') return unknown(message('stop.leader-unknown', { name }));
  if (leader !== null && leader.state !== 'one') return no(message('stop.electing', { name }));
  return outlook.isStalled ? no(message('why.stalled')) : null;
};

const byVotes = ({ name, counts, mayCount }: After, { marginWith }: Outlook): Finding => {
  const margin = marginWith(counts);
  if (margin >= 0) return { ...yes(message('stop.keeps-working', { name, margin })), margin };
  return marginWith(mayCount) >= 0
    ? unknown(message('stop.too-few-known', { name }))
    : { ...no(message('stop.too-few', { name, missing: -margin })), margin };
};

const byNodes = ({ name, members, counts, mayCount }: After): Finding => {
  // No waiting would help, and it would block its host for ever.
  if (members.length === 1) return yes(message('stop.only-node', { name }));
  const left = members.filter(counts).length;
  if (left > 0) return yes(message('stop.nodes-left', { name, left }));
  return members.some(mayCount)
    ? unknown(message('stop.too-few-known', { name }))
    : no(message('stop.none-left', { name }));
};

const byPlacements = (
  { name, members, stops, counts, mayCount }: After,
  unit: GroupUnit,
  placements: readonly Placement[],
): Finding => {
  const spareOf = ({ inSync, needed }: Placement, takesPart: After['counts']): number =>
    inSync.filter(takesPart).length - (needed ?? 1);
  const concerned = placements.filter(({ inSync }) => inSync.some(stops));
  const stopped = concerned.filter((each) => spareOf(each, mayCount) < 0).flatMap(({ groups }) => groups);
  const groups = { unit, count: stopped.length, names: stopped.slice(0, MAX_NAMED) };
  const margin = concerned.reduce((least, each) => Math.min(least, spareOf(each, counts)), Infinity);
  if (stopped.length > 0)
    return { ...no(message('stop.groups', { name, groups: `${unit} ${stopped.length}` })), groups, margin };
  if (concerned.some(({ needed }) => needed === null))
    return unknown(message('why.assumes', { assumes: 'insync' }));
  // A replica that we can't name may be one of those that stop.
  if (margin < 0 || placements.some(({ inSync }) => inSync.some((node) => !members.includes(node))))
    return unknown(message('stop.too-few-known', { name }));
  const weakest = placements.reduce(
    (least, each) => Math.min(least, Math.max(0, spareOf(each, counts))),
    Infinity,
  );
  return { ...yes(message('stop.keeps-working', { name, margin: weakest })), groups, margin: weakest };
};

/** For members that hold replicas without saying which: one at a time, while all replicas are in sync. */
const byCount = ({ name, members, counts }: After, group: Group): Finding => {
  const left = members.filter(counts).length;
  if (left === 0) return no(message('stop.none-left', { name }));
  const isWhole = group.alarms().length === 0 && (group.numbers().groups?.underReplicated ?? 0) === 0;
  return isWhole && left >= Math.max(2, members.length - 1)
    ? { ...yes(message('stop.one-at-a-time', { name })), margin: 0 }
    : unknown(message('stop.unplaced', { name }));
};

/** Null: the votes tell all. */
const byReplicas = (after: After, group: Group, { groups, assumes }: Outlook): Finding | null => {
  if (assumes !== null && UNREAD.includes(assumes)) return unknown(message('why.assumes', { assumes }));
  const leadership = group.plan.adapter?.leadership;
  if (groups === null)
    return leadership === 'controllers' || leadership === 'coordinator' ? byCount(after, group) : null;
  if (groups.unit === 'shard') return null;
  if (groups.reportedAt === null) return unknown(message('stop.groups-unread', { name: after.name }));
  const placements = groups.placements();
  if (placements === null) return byCount(after, group);
  return placements.length === 0 ? null : byPlacements(after, groups.unit, placements);
};

const findingOf = (after: After, group: Group, status: ClusterStatus): Finding => {
  const outlook = group.outlook();
  const trouble = byState(status, outlook);
  if (trouble !== null || outlook === null) return trouble ?? byNodes(after);
  const votes = status.quorum === null ? byNodes(after) : byVotes(after, outlook);
  const replicas = byReplicas(after, group, outlook);
  if (replicas === null) return votes;
  const order = worstFirst(votes, replicas) || (votes.margin ?? Infinity) - (replicas.margin ?? Infinity);
  return { ...(order < 0 ? votes : replicas), groups: replicas.groups ?? null };
};

/**
 * Prepares the answers for one cluster.
 * @param maintained these nodes may stop at any moment
 * @param at monotonic
 */
export const answersOf = (state: MonitorState, group: Group, maintained: ReadonlySet<NodeId>, at: Ms) => {
  const { id } = group.plan;
  const status = isCurrent(state, group, at) ? group.status() : null;
  const obstacles = obstaclesIn(state, group, at);
  const members = [...obstacles.keys()];
  const obstacleOf = (node: NodeId): Obstacle | null => {
    const own = obstacles.get(node);
    return maintained.has(node) ? 'maintenance' : own === undefined ? 'unread' : own;
  };
  const assumes = group.outlook()?.assumes ?? null;
  return (stopped: ReadonlySet<NodeId>): ClusterAnswer => {
    const stops = (node: NodeId): boolean => stopped.has(node);
    const after: After = {
      name: id,
      members,
      stops,
      counts: (node) => !stops(node) && obstacleOf(node) === null,
      mayCount: (node) => !stops(node) && [null, 'late', 'unread'].includes(obstacleOf(node)),
    };
    const finding =
      status === null ? unknown(message('stop.stale', { name: id })) : findingOf(after, group, status);
    const notCounted = members.flatMap((node) => {
      const obstacle = obstacleOf(node);
      return obstacle === null || stops(node) || status === null ? [] : { node, obstacle };
    });
    return {
      id,
      nodes: members.filter(stops),
      margin: null,
      groups: null,
      ...finding,
      assumption: finding.answer === 'yes' && assumes !== null ? message('why.assumes', { assumes }) : null,
      stopsLeader: stops(status?.leader?.node ?? ''),
      notCounted: notCounted.slice(0, MAX_NAMED),
    };
  };
};
