import { message } from '#lib/messages/message.ts';
import { sameTerm } from '#lib/model/clusters/term.ts';
import { listed } from '#lib/model/strings/listed.ts';
import type { ClientResult } from '#lib/model/targets/client-check.ts';
import type { Ms } from '#lib/model/time.ts';

import { CLUSTER_DEGRADED, MEMBER_NOT_SERVING, NO_LEADER } from '../alerts.ts';
import type { FindingAlert } from '../alerts.ts';
import { lastedMs, reported } from '../facts.ts';
import type { Facts } from '../facts.ts';
import { about, cause, unexplained } from '../kind.ts';
import { idleMembers, membersWith } from '../nodes.ts';
import { ruleOf } from '../votes.ts';
import { risky } from '../step.ts';

const MAX_LINKS = 4;
/** A split vote or two are normal. */
const ELECTING_MS: Ms = 3000;
/** After a failover, sentinels take some ten seconds to make the former master a replica. */
const HAND_OVER_MS: Ms = 20_000;

const MEMBER_DIVERGED: FindingAlert = {
  name: 'MemberDiverged',
  forMs: 15_000,
  // Under load, the positions of members are often too far apart to compare.
  keepFiringForMs: 60_000,
  severity: 'critical',
  summary: 'Members of {{ $labels.cluster }} have different data.',
  description: 'What a client reads depends on the member that it asks.',
};

const linksBetweenMembers = ({ cluster }: Facts) => cluster.brokenLinks.filter(({ by }) => by === 'member');

const CONNECTION_STEPS = ['next.own-error', 'next.listener', 'next.connections'] as const;

/** A member that answers, if only with a refusal, can be reached. */
const stepForConnection = ({ isTurnedAway, error = '' }: ClientResult): (typeof CONNECTION_STEPS)[number] => {
  if (isTurnedAway === true) return 'next.own-error';
  return error.includes('ECONNREFUSED') ? 'next.listener' : 'next.connections';
};

/** Causes in members that are up. */
export const MEMBER_FAULTS = {
  stuck: cause({
    meaning: 'A member is up, but stores or serves nothing.',
    effect: 'weakens',
    find: (facts) => about(membersWith(facts, 'stuck')),
    why: (_facts, { nodes, count }) => message('why.stuck', { nodes, count }),
    past: { 'why.stuck': 'past.stuck' },
    canBePlanned: true,
    alerts: [MEMBER_NOT_SERVING],
    ...unexplained('requests'),
  }),
  'no-connections': cause({
    meaning: 'New connections to a member fail.',
    effect: 'weakens',
    basis: 'measured',
    find: ({ clients }) => {
      const closed = [...(clients?.failing ?? [])].filter(([, { outcome }]) => outcome === 'unreachable');
      const [first] = closed;
      if (first === undefined) return null;
      const state = { meaning: 'why.no-connections', remedy: stepForConnection(first[1]) };
      return { subjects: closed.map(([node]) => node), error: first[1].error ?? '', state };
    },
    why: (_facts, { nodes, error }) => message('why.no-connections', { nodes, error }),
    past: { 'why.no-connections': 'past.no-connections' },
    canBePlanned: true,
    alerts: [MEMBER_NOT_SERVING],
    next: ({ nodes, state }) =>
      message(CONNECTION_STEPS.find((code) => code === state?.remedy) ?? 'next.connections', { nodes }),
  }),
  diverged: cause({
    meaning: 'A member has applied the same log as the majority, but has other data.',
    effect: 'weakens',
    find: (facts) => about(membersWith(facts, 'diverged')),
    why: (_facts, { nodes }) => message('why.diverged', { nodes }),
    past: { 'why.diverged': 'past.diverged' },
    outlastsRestart: true,
    alerts: [MEMBER_DIVERGED],
    next: ({ nodes, count }) =>
      risky('erase', message('next.diverged', { nodes }), message('next.diverged-needed', { nodes, count })),
  }),
  'data-disputed': cause({
    meaning: 'Members have applied the same log, but have different data, and no majority agrees.',
    effect: 'weakens',
    find: (facts) => about(membersWith(facts, 'disputed')),
    why: (_facts, { nodes }) => message('why.data-disputed', { nodes }),
    past: { 'why.data-disputed': 'past.data-disputed' },
    alerts: [MEMBER_DIVERGED],
    next: () => message('next.data-disputed'),
  }),
  'not-serving': cause({
    meaning: 'A member reports that it can’t serve clients.',
    effect: 'weakens',
    find: reported((facts) => about(idleMembers(facts))),
    why: (_facts, { nodes }) => message('why.not-serving', { nodes }),
    past: { 'why.not-serving': 'past.failing' },
    canBePlanned: true,
    alerts: [CLUSTER_DEGRADED],
    ...unexplained('replication'),
  }),
  'elections-fail': cause({
    meaning: 'Enough voters are up and begin new terms, but there has been no leader for some seconds.',
    effect: 'weakens',
    basis: 'inferred',
    find: reported((facts) => {
      const { view, cluster, before } = facts;
      if (!view.leaderless || !ruleOf(facts).needsMajority || lastedMs(facts, 'no-leader') < ELECTING_MS)
        return false;
      const isNewTerm = cluster.members.some(({ node, term }) => {
        const known = before?.members.find((each) => each.node === node)?.term ?? null;
        return term !== null && known !== null && !sameTerm(term, known);
      });
      return isNewTerm || before?.findings?.some(({ kind }) => kind === 'elections-fail') === true;
    }),
    why: () => message('why.elections-fail'),
    past: { 'why.elections-fail': 'past.elections-fail' },
    alerts: [NO_LEADER],
    ...unexplained('election'),
  }),
  disagrees: cause({
    meaning: 'A member doesn’t follow the leader, or isn’t in the primary component.',
    effect: 'weakens',
    find: reported((facts) => {
      const { members, leader } = facts.cluster;
      const isHandingOver =
        ruleOf(facts).hasSentinels && facts.now - (leader?.since ?? -Infinity) < HAND_OVER_MS;
      // Without a primary component, there is nothing to agree with, but members still say that they are outside.
      const { isByView } = ruleOf(facts);
      return (
        !isHandingOver &&
        about(members.filter(({ agrees, role }) => agrees === false || (isByView && role === 'candidate')))
      );
    }),
    why: reported((facts, { nodes }) => {
      const { hasQuorum, writes, leader } = facts.view;
      const { rule } = writes.quorum;
      return hasQuorum && ruleOf(facts).isByView
        ? message('why.not-primary', { rule, nodes })
        : message('why.disagrees', { rule, nodes, leader: leader.node });
    }),
    past: { 'why.disagrees': 'past.disagrees', 'why.not-primary': 'past.not-primary' },
    isSymptom: true,
    canBePlanned: true,
    alerts: [CLUSTER_DEGRADED],
    ...unexplained('replication'),
  }),
  links: cause({
    meaning: 'Members that are up don’t receive each other’s messages.',
    effect: 'weakens',
    find: (facts) => linksBetweenMembers(facts).length > 0,
    why: (facts) => {
      const links = linksBetweenMembers(facts).map(({ from, to }) => `${from} → ${to}`);
      return message('why.links', { links: listed(links, MAX_LINKS) });
    },
    past: { 'why.links': 'past.links' },
    isSymptom: true,
    canBePlanned: (facts) =>
      linksBetweenMembers(facts).every(({ from, to }) =>
        [from, to].some((node) => facts.liveness(node).isMaintained === true),
      ),
    alerts: [
      {
        name: 'MembersDisconnected',
        forMs: 30_000,
        severity: 'warning',
        summary: 'Members of {{ $labels.cluster }} can’t reach each other.',
        description: 'Its topology shows the broken links.',
      },
    ],
    next: () => message('next.links'),
  }),
  alarm: cause({
    meaning: 'A member reports an alarm of its own system.',
    effect: 'weakens',
    // A server outside of its group may accept writes, which is worse than being outside.
    find: reported(
      (facts) =>
        facts.view.alarms.length > 0 && {
          isBestCause:
            ruleOf(facts).hasLeader === 'sometimes' && facts.nodes.every(({ state }) => state === 'up'),
        },
    ),
    why: reported(({ view }) => message('why.alarm', { alarms: view.alarms.join(', ') })),
    past: { 'why.alarm': 'past.alarm' },
    canBePlanned: reported(({ view, liveness, maintenanceAlarms }) =>
      view.outlook.statedBy
        .values()
        .every(
          ({ node, alarms }) =>
            liveness(node).isMaintained === true || alarms.every((alarm) => maintenanceAlarms?.test(alarm)),
        ),
    ),
    alerts: [
      {
        name: 'MemberAlarm',
        // The rules of each system report its urgent alarms.
        forMs: 1_800_000,
        severity: 'warning',
        summary: '{{ $labels.cluster }} has an alarm that hasn’t ended.',
        description: 'The manual of its system explains the alarm.',
      },
    ],
    next: ({ name }) => message('next.member-logs', { name }),
  }),
  passive: cause({
    meaning: 'A member responds, but wouldn’t act on a failure.',
    effect: 'weakens',
    find: (facts) => about(membersWith(facts, 'passive')),
    why: (_facts, { nodes }) => message('why.passive', { nodes }),
    past: { 'why.passive': 'past.passive' },
    canBePlanned: true,
    alerts: [CLUSTER_DEGRADED],
    next: ({ nodes }) => message('next.logs', { nodes }),
  }),
};
