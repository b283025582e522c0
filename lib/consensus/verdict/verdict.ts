import type { BrokenLink, MemberStatus, QuorumStatus } from '#lib/events/projection.ts';
import { conditionText } from '#lib/model/clusters/node-condition.ts';
import { isByView } from '#lib/model/clusters/node.ts';
import type { Level, NodeId, NodeState } from '#lib/model/clusters/node.ts';
import { message } from '#lib/messages/message.ts';
import type { Text } from '#lib/model/text.ts';

import type { Leadership } from '../view/leader/claims.ts';
import type { NodeLiveness } from '../view/liveness.ts';
import { isMajority } from '../view/quorum/quorum.ts';
import type { GroupsSummary } from '../view/partitions/replication-groups.ts';

export interface VerdictInput {
  readonly name: string;
  readonly leader: Leadership;
  readonly quorum: QuorumStatus;
  readonly members: readonly (MemberStatus & Pick<NodeLiveness, 'state' | 'withheld' | 'condition'>)[];
  /** Members that have reported another membership for two election timeouts, which no majority confirms. */
  readonly dissenters: readonly NodeId[];
  /** At least how many members aren't in `members`. */
  readonly unmonitored: number;
  /** Voters that were added, but have never run. */
  readonly unstarted?: readonly NodeId[];
  /** How many voters have been read at least once. */
  readonly everRead: number;
  /** No valid leader for two election timeouts. */
  readonly leaderless: boolean;
  readonly lagging: readonly NodeId[];
  readonly stalled: boolean;
  /** Directed broken links between members that are alive. */
  readonly broken: readonly Pick<BrokenLink, 'from' | 'to'>[];
  /** Alarms that members report. */
  readonly alarms: readonly string[];
  readonly groups: GroupsSummary | null;
}

export interface ClusterVerdict {
  readonly level: Level;
  readonly sentence: Text;
  readonly why: Text | null;
}

const names = (nodes: readonly NodeId[]): string => nodes.join(', ');

/** What a cluster lacks if it can't tolerate another failure. */
const lackOf = ({ rule, alive, quorumSize }: QuorumStatus): string => {
  // Until the members have noticed a failure, they are still in a primary component.
  if (rule === 'component') return alive.optimistic === 0 ? rule : 'majority';
  return rule === 'sentinels' && alive.optimistic >= quorumSize ? 'servers' : rule;
};

const MAX_LISTED = 4;

export const linksText = (links: VerdictInput['broken']): string => {
  const listed = links.slice(0, MAX_LISTED).map(({ from, to }) => `${from} → ${to}`);
  return names(links.length > MAX_LISTED ? [...listed, `+${links.length - MAX_LISTED}`] : listed);
};

/** What is wrong with replication groups that still have a leader. */
export const groupsReason = (groups: GroupsSummary | null): Text | null => {
  if (groups === null) return null;
  const { unit, belowMinIsr, underReplicated } = groups;
  if (belowMinIsr > 0) return message('why.groups-below-min', { groups: `${unit} ${belowMinIsr}` });
  return underReplicated > 0 ? message('why.groups-behind', { groups: `${unit} ${underReplicated}` }) : null;
};

const reasonOf = (input: VerdictInput): Text | null => {
  const { members, lagging, leader, quorum, stalled, alarms, broken } = input;
  const inState = (state: NodeState): NodeId[] =>
    members.filter((member) => member.state === state).map((member) => member.node);
  const withheld = members.filter((member) => member.withheld).map((member) => member.node);
  if (withheld.length > 0) return message('why.withheld', { nodes: names(withheld) });
  const down = inState('down');
  const { unstarted = [] } = input;
  if (unstarted.length > 0 && down.every((node) => unstarted.includes(node)))
    return message('why.unstarted', { nodes: names(unstarted) });
  const breaking = quorum.zones.filter((zone) => zone.losesQuorum).map((zone) => zone.zone);
  if (down.length > 0)
    return breaking.length > 0 && quorum.margin.optimistic >= 0
      ? message('why.down-zone', { nodes: names(down), zones: breaking.join(' / ') })
      : message('why.down', { nodes: names(down) });
  const suspect = inState('suspect');
  if (suspect.length > 0) return message('why.suspect', { nodes: names(suspect) });
  for (const { node, condition } of members)
    if (condition !== undefined) return conditionText(node, condition);
  const back = inState('recovering');
  if (back.length > 0) return message('why.recovering', { nodes: names(back) });
  const unknown = inState('unknown');
  if (unknown.length > 0) return message('why.unheard', { nodes: names(unknown) });
  const alarm = alarms.length === 0 ? null : message('why.alarm', { alarms: names(alarms) });
  // A server outside of its group may accept writes, which is worse than being outside.
  if (quorum.rule === 'view' && alarm !== null) return alarm;
  const disagree = members.filter((member) => member.agrees === false).map((member) => member.node);
  if (disagree.length > 0 && isByView(quorum.rule))
    return message('why.not-primary', { rule: quorum.rule, nodes: names(disagree) });
  if (disagree.length > 0)
    return message('why.disagrees', { rule: quorum.rule, nodes: names(disagree), leader: leader.node });
  if (broken.length > 0) return message('why.links', { links: linksText(broken) });
  if (alarm !== null) return alarm;
  if (stalled) return message('why.stalled');
  if (lagging.length > 0) return message('why.lagging', { nodes: names(lagging) });
  const groups = groupsReason(input.groups);
  if (groups !== null) return groups;
  const unread = members.filter((member) => member.readError !== null).map((member) => member.node);
  if (unread.length > 0) return message('why.unreadable', { nodes: names(unread) });
  if (leader.state === 'contested')
    return message('why.contested', { nodes: names(leader.claims.map((claim) => claim.node)) });
  return quorum.rule === 'standby' && leader.state === 'none' ? message('why.no-lock') : null;
};

/** The verdict if clients can't use some of the replication groups; null if they can use all. */
export const outageOf = (
  { name, groups }: Pick<VerdictInput, 'name' | 'groups'>,
  why: Text | null,
): ClusterVerdict | null => {
  if (groups === null || groups.withoutLeader === 0) return null;
  const { unit, withoutLeader, total } = groups;
  return {
    level: withoutLeader === total ? 'lost' : 'at-risk',
    sentence: message('verdict.groups-leaderless', { name, groups: `${unit} ${withoutLeader}` }),
    why,
  };
};

/** The verdict if only some of the members are monitored, so that nothing is known about the whole cluster. */
export const incompleteOf = (
  { name, unmonitored }: Pick<VerdictInput, 'name' | 'unmonitored'>,
  why: Text | null,
): ClusterVerdict | null =>
  unmonitored === 0
    ? null
    : { level: 'unknown', sentence: message('verdict.unmonitored', { name, members: unmonitored }), why };

/** The cluster's health as a level and one sentence, with the reason. */
export const judge = (input: VerdictInput): ClusterVerdict => {
  const { name, quorum, leader } = input;
  const { margin, voters, quorumSize, alive, rule } = quorum;
  const lack = lackOf(quorum);
  const counts = { name, alive: alive.optimistic, voters, quorumSize, reach: 'up' };
  // Each member of a component knows how large it is.
  const needed = isMajority(rule) && !isByView(rule) ? quorumSize : Math.min(1, voters);
  /** Where the leader goes on alone, or its election takes long, a missing one is worse than a missing replacement. */
  const isLed = (isMajority(rule) && rule !== 'view') || leader.state === 'one';
  /** Without its controllers, a cluster keeps serving, but can't replace what fails. */
  const unmanaged = rule === 'controllers' ? 'at-risk' : 'lost';
  const leaderless = rule === 'metadata' ? 'at-risk' : unmanaged;
  const why = reasonOf(input);
  const silent = input.members.filter((member) => member.role === 'unknown').length;
  if (input.dissenters.length > 0)
    return {
      level: 'unknown',
      sentence: message('verdict.membership-unclear', { name, nodes: names(input.dissenters) }),
      why,
    };
  const incomplete = incompleteOf(input, why);
  if (incomplete !== null) return incomplete;
  // A server needs no sentinels.
  if (voters === 0 && (rule !== 'sentinels' || leader.state === 'unknown'))
    return { level: 'unknown', sentence: message('verdict.unread', { rule, name }), why };
  if (isByView(rule) && leader.state === 'contested' && margin.optimistic < 0)
    return { level: 'lost', sentence: message('verdict.contested', { rule: 'component', name }), why };
  const outage = outageOf(input, why);
  if (rule === 'controllers' && outage !== null) return outage;
  if (margin.optimistic < 0)
    return {
      level: unmanaged,
      sentence: message('verdict.quorum-lost', { lack, ...counts }),
      why,
    };
  if (input.everRead < needed)
    return {
      level: 'unknown',
      sentence: message('verdict.unknown', { name, read: input.everRead, voters }),
      why,
    };
  if (isByView(rule) && leader.state === 'unknown' && margin.pessimistic < 0)
    return { level: 'unknown', sentence: message('verdict.unread', { rule, name }), why };
  if (input.leaderless)
    return {
      level: leaderless,
      sentence:
        leader.state === 'contested'
          ? message('verdict.contested', { rule, name })
          : message('verdict.no-leader', { rule, name, silent }),
      why,
    };
  if (outage !== null) return outage;
  if (isLed && margin.pessimistic <= 0 && voters > 2)
    return {
      level: 'at-risk',
      sentence:
        margin.optimistic > Math.max(0, margin.pessimistic)
          ? message('verdict.maybe-at-risk', {
              name,
              low: Math.max(0, margin.pessimistic),
              high: margin.optimistic,
            })
          : message('verdict.at-risk', {
              // Enough members are left, but one of them is worth more than the others.
              lack: isByView(rule) && alive.optimistic > quorumSize ? 'component' : lack,
              ...counts,
            }),
      why,
    };
  if (leader.state !== 'one')
    return {
      level: 'degraded',
      sentence:
        leader.state === 'unknown'
          ? message('verdict.unread', { rule, name })
          : message('verdict.electing', { rule, name }),
      why,
    };
  if (why !== null)
    return {
      level: 'degraded',
      sentence: message('verdict.degraded', { rule, name, margin: margin.pessimistic }),
      why,
    };
  return {
    level: 'healthy',
    sentence:
      margin.pessimistic <= 0
        ? message('verdict.by-design', { rule, name })
        : message('verdict.healthy', { rule, name, margin: margin.pessimistic }),
    why: null,
  };
};
