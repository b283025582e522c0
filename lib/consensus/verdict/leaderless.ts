import type { ClusterStatus } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import type { Text } from '#lib/model/text.ts';
import type { Ms } from '#lib/model/time.ts';

import { plainGroup } from '../plain-group.ts';
import type { PlainMember } from '../plain-group.ts';
import { groupsReason, incompleteOf, linksText, outageOf } from './verdict.ts';
import type { ClusterSnapshot } from '../view/view.ts';

/** The members that respond, but report that they can't serve clients. Where a leader only manages, candidates can. */
const idleIn = ({ leader, members }: ClusterStatus): readonly string[] =>
  leader === null ? members.flatMap(({ node, role }) => (role === 'candidate' ? node : [])) : [];

const problemOf = ({ status, alarms, groups }: ClusterSnapshot): Text | null => {
  const { brokenLinks, leader, members } = status;
  const hidden = brokenLinks.flatMap(({ from, by }) => (by === 'monitor' ? from : []));
  if (hidden.length > 0) return message('why.withheld', { nodes: hidden.join(', ') });
  if (brokenLinks.length > 0) return message('why.links', { links: linksText(brokenLinks) });
  if (alarms.length > 0) return message('why.alarm', { alarms: alarms.join(', ') });
  const idle = idleIn(status);
  if (idle.length > 0) return message('why.not-serving', { nodes: idle.join(', ') });
  const disagreeing = members.flatMap(({ node, agrees }) => (agrees === false ? node : []));
  if (leader !== null && disagreeing.length > 0)
    return message('why.disagrees', { rule: 'metadata', nodes: disagreeing.join(', '), leader: leader.node });
  const unread = members.flatMap(({ node, readError }) => (readError === null ? [] : node));
  return (
    groupsReason(groups) ??
    (unread.length === 0 ? null : message('why.unreadable', { nodes: unread.join(', ') }))
  );
};

/**
 * The verdict on a cluster whose leader only manages it; null if its nodes tell enough. They hold several replicas of all
 * data, but not where: two that are down may be most of the replicas of some of it.
 */
const managedVerdict = (
  name: string,
  nodes: readonly PlainMember[],
  leaderless: boolean,
): Pick<ClusterStatus, 'level' | 'sentence'> | null => {
  const down = nodes.filter(({ state }) => state === 'down').length;
  if (down === nodes.length) return null;
  if (down > 1)
    return {
      level: leaderless && down > nodes.length / 2 ? 'lost' : 'at-risk',
      sentence: message('verdict.replicas-down', { name, down, nodes: nodes.length }),
    };
  return leaderless
    ? { level: 'at-risk', sentence: message('verdict.no-leader', { rule: 'metadata', name, silent: 0 }) }
    : null;
};

/**
 * The status of a cluster without a quorum that we know: that of its nodes, and what they report about each other. It may
 * have a leader that manages it.
 */
export const leaderlessStatus = (
  snapshot: ClusterSnapshot,
  nodes: readonly PlainMember[],
  before: ClusterStatus | null,
  now: Ms,
): ClusterStatus => {
  const { id, system, protocol, leader, brokenLinks, members } = snapshot.status;
  // Members share data, so one that is away weakens the cluster even if that was planned.
  const plain = plainGroup(
    id,
    system,
    nodes.map((node) => ({ ...node, isMaintained: false })),
    before,
    now,
  );
  const status: ClusterStatus = {
    ...plain,
    brokenLinks,
    ...(leader === null
      ? { members: members.map((member) => ({ ...member, membership: 'observer', agrees: null })) }
      : { protocol, leader, members }),
  };
  const sinceOf = (level: ClusterStatus['level']): Ms => (before?.level === level ? before.since : now);
  const why = problemOf(snapshot);
  const incomplete = incompleteOf({ name: id, unmonitored: snapshot.unmonitored }, plain.why ?? why);
  if (incomplete !== null) return { ...status, ...incomplete, since: sinceOf(incomplete.level) };
  const managed = leader === null ? null : managedVerdict(id, nodes, snapshot.leaderless);
  if (managed !== null)
    return { ...status, ...managed, why: plain.why ?? why, since: sinceOf(managed.level) };
  const idle = idleIn(snapshot.status);
  if (idle.length > 0 && nodes.every(({ node, state }) => state === 'down' || idle.includes(node))) {
    const sentence = message('verdict.none-serving', { name: id });
    return { ...status, level: 'lost', sentence, why: plain.why ?? why, since: sinceOf('lost') };
  }
  const outage =
    plain.level === 'lost' ? null : outageOf({ name: id, groups: snapshot.groups }, plain.why ?? why);
  if (outage !== null) return { ...status, ...outage, since: sinceOf(outage.level) };
  // Some queues may have stopped, although most nodes are up.
  if (plain.level === 'degraded' && (snapshot.groups?.belowMinIsr ?? 0) > 0)
    return { ...status, level: 'at-risk', why: groupsReason(snapshot.groups), since: sinceOf('at-risk') };
  if (why === null || plain.level !== 'healthy') return status;
  return { ...status, level: 'degraded', why, since: sinceOf('degraded') };
};
