import type { Group } from '#lib/consensus/group.ts';
import type { Outlook } from '#lib/consensus/view/outlook.ts';
import type { MonitorState } from '#lib/detection/state.ts';
import type { ClusterStatus } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import { findingIn } from '#lib/model/clusters/finding.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Text } from '#lib/model/text.ts';
import type { Ms } from '#lib/model/time.ts';

import { MAX_NAMED, worstFirst } from './answer.ts';
import type { ClusterAnswer, Obstacle } from './answer.ts';
import { no, unknown, yes } from './finding.ts';
import type { After, Finding } from './finding.ts';
import { isCurrent, obstaclesIn } from './obstacles.ts';
import { byReplicas } from './replicas.ts';

/** Null: the cluster works now. */
const byState = (
  { name, system, level, leader, sentence, findings }: ClusterStatus,
  outlook: Outlook | null,
): Finding | null => {
  if (level === 'unknown') return unknown(sentence);
  if (system === 'auto') return unknown(message('verdict.undetected', { name }));
  if (outlook === null) return null;
  if (level === 'lost' || findingIn({ findings }, 'store-lost') !== undefined) return no(sentence);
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

/** A leader that returns empty before any failover makes its replicas discard their copies. */
const byPersistence = ({ members, stops, isAway }: After, { known, plan }: Group): Finding | null => {
  const node = members.find(
    (each) =>
      stops(each) && !isAway(each) && known(each).isVolatile === true && known(each).savesAtStop !== true,
  );
  return node === undefined ? null : no(message('stop.volatile', { node, system: plan.system }));
};

/** A member that is only silent may still work for others, and a dead exporter says nothing about its member. */
const isDead = ({ nodes }: MonitorState, { plan }: Group, node: NodeId): boolean => {
  const entry = nodes.get(node);
  return (
    plan.adapter?.liveness !== 'none' &&
    entry?.decision.state === 'down' &&
    entry.runtime.last()?.outcome === 'refused'
  );
};

const assumptionOf = ({ plan, known, outlook, status }: Group): Text | null => {
  const { assumes = null, statedBy } = outlook() ?? {};
  if (assumes !== null) return message('why.assumes', { assumes });
  if (statedBy === undefined) return null;
  const leader = status()?.leader?.node;
  const unseen = statedBy.values().some(({ component }) => (component?.size ?? 0) > plan.members.length)
    ? 'members'
    : known(leader != null && statedBy.has(leader) ? leader : (statedBy.keys().next().value ?? '')).unseen;
  return typeof unseen === 'string' ? message('stop.unseen', { unseen }) : null;
};

/**
 * Prepares the answers for one cluster.
 * @param maintained these nodes may stop at any moment
 * @param at monotonic
 */
export const answersOf = (state: MonitorState, group: Group, maintained: ReadonlySet<NodeId>, at: Ms) => {
  const { id } = group.plan;
  const status = isCurrent(state, group, at) ? group.status() : null;
  const planned = group.plan.members.map(({ node }) => node);
  const listed = group.plan.adapter === null ? [] : (group.status()?.members ?? []);
  const members = [...planned, ...listed.flatMap(({ node }) => (planned.includes(node) ? [] : node))];
  const findObstacle = obstaclesIn(state, group, at);
  const obstacles = new Map(members.map((node) => [node, findObstacle(node)]));
  const obstacleOf = (node: NodeId): Obstacle | null => {
    const own = obstacles.get(node);
    return maintained.has(node) ? 'maintenance' : own === undefined ? 'unread' : own;
  };
  const hindered = members.filter((node) => obstacleOf(node) !== null);
  const assumption = assumptionOf(group);
  const decide = (after: After): Finding => {
    if (status === null) return unknown(message('stop.stale', { name: id }));
    const own = members.filter(after.stops);
    if (status.level === 'lost' && own.length > 0 && own.every((node) => isDead(state, group, node)))
      return yes(message('stop.already-down', { name: id }));
    const found = findingOf(after, group, status);
    return found.answer === 'no' ? found : (byPersistence(after, group) ?? found);
  };
  return (stopped: ReadonlySet<NodeId>): ClusterAnswer => {
    const stops = (node: NodeId): boolean => stopped.has(node);
    const after: After = {
      name: id,
      members,
      stops,
      isAway: (node) => ['down', 'suspect'].includes(obstacles.get(node) ?? ''),
      counts: (node) => !stops(node) && obstacleOf(node) === null,
      mayCount: (node) => !stops(node) && [null, 'late', 'unread'].includes(obstacleOf(node)),
    };
    const finding = decide(after);
    const notCounted = hindered.flatMap((node) => {
      const obstacle = obstacleOf(node);
      return obstacle === null || stops(node) || status === null ? [] : { node, obstacle };
    });
    return {
      id,
      nodes: members.filter(stops),
      margin: null,
      groups: null,
      ...finding,
      assumption: finding.answer === 'yes' ? (finding.assumption ?? assumption) : null,
      stopsLeader: stops(status?.leader?.node ?? ''),
      notCounted: notCounted.slice(0, MAX_NAMED),
    };
  };
};
