import { message } from '#lib/messages/message.ts';

import { conditionReason, downReason, failingReason } from '#lib/consensus/findings/sentences/nodes.ts';
import type { NodeLiveness } from '#lib/consensus/view/liveness.ts';
import { CHECK_NEEDS_LOGIN, CLUSTER_DEGRADED, MEMBER_UNREADABLE } from '../alerts.ts';
import { reported } from '../facts.ts';
import { about, cause } from '../kind.ts';
import { membersIn, pausedNodes } from '../nodes.ts';
import { starting } from '../step.ts';

const turnsAway = ({ withheld, failure, closes }: NodeLiveness): boolean =>
  withheld && (failure?.kind === 'answer' || closes === true);

const ONLY_LISTED = { meaning: 'why.only-listed', remedy: 'next.only-listed' } as const;

/** Causes that the failure detector finds. */
export const ABSENCES = {
  'turned-away': cause({
    meaning: 'A member that its peers hear responds to Quorate with an error, or closes its connections.',
    effect: 'weakens',
    basis: 'measured',
    find: reported(({ nodes, liveness }) => about(nodes.filter(({ node }) => turnsAway(liveness(node))))),
    why: failingReason('unreadable'),
    past: { 'why.failing': 'past.checks-failed' },
    canBePlanned: true,
    alerts: [MEMBER_UNREADABLE],
    next: ({ nodes }) => message('next.unread', { nodes }),
  }),
  withheld: cause({
    meaning: 'Quorate can’t reach a member that other members or observers still hear.',
    effect: 'weakens',
    basis: 'measured',
    find: reported(({ cluster }) =>
      about(cluster.brokenLinks.filter(({ by }) => by === 'monitor').map(({ from }) => from)),
    ),
    why: (_facts, { nodes }) => message('why.withheld', { nodes }),
    past: { 'why.withheld': 'past.path' },
    isSymptom: true,
    canBePlanned: true,
    alerts: [MEMBER_UNREADABLE],
    next: ({ nodes }) => message('next.path', { nodes }),
  }),
  unstarted: cause({
    meaning: 'A voter was added, but has never run.',
    effect: 'weakens',
    find: reported((facts) => {
      const { hasQuorum, unstarted } = facts.view;
      if (!hasQuorum || unstarted.length === 0) return null;
      return membersIn(facts, 'down').every((node) => unstarted.includes(node)) && about(unstarted);
    }),
    why: (_facts, { nodes }) => message('why.unstarted', { nodes }),
    past: { 'why.unstarted': 'past.unstarted' },
    alerts: [CLUSTER_DEGRADED],
    next: ({ nodes }) => message('next.start-or-remove', { nodes }),
  }),
  down: cause({
    meaning: 'A member is down.',
    effect: 'weakens',
    basis: 'measured',
    find: (facts) => about(membersIn(facts, 'down')),
    why: downReason,
    past: { 'why.down': 'past.down', 'why.down-zone': 'past.down', 'why.failing': 'past.checks-failed' },
    isSymptom: true,
    canBePlanned: true,
    alerts: ['NodeDown'],
    next: ({ nodes }) => starting(message('next.bring-back', { nodes })),
  }),
  suspect: cause({
    meaning: 'A member has been silent for longer than usual.',
    effect: 'weakens',
    basis: 'measured',
    find: (facts) => about(membersIn(facts, 'suspect')),
    why: failingReason('suspect'),
    past: { 'why.suspect': 'past.silent', 'why.failing': 'past.checks-failed' },
    isSymptom: true,
    canBePlanned: true,
    alerts: ['NodeSuspect'],
    next: ({ nodes }) => starting(message('next.suspect', { nodes })),
  }),
  missed: cause({
    meaning: 'Its peers have just lost a member, and it hasn’t responded to Quorate since.',
    effect: 'weakens',
    find: reported(({ view }) => about(view.missed)),
    why: (_facts, { nodes }) => message('why.missed', { nodes }),
    past: { 'why.missed': 'past.silent' },
    isSymptom: true,
    canBePlanned: true,
    alerts: { none: 'Within 5 s, it ends or becomes `suspect` or `links`.' },
    next: ({ nodes }) => message('next.suspect', { nodes }),
  }),
  condition: cause({
    meaning: 'A member is slow, fails checks or restarts often.',
    effect: 'weakens',
    basis: 'measured',
    find: ({ nodes }) => about(nodes.filter(({ condition }) => condition !== undefined)),
    why: conditionReason,
    isSymptom: true,
    canBePlanned: true,
    alerts: ['NodeDegraded', 'NodeUnstable'],
    next: ({ nodes }) => message('next.logs', { nodes }),
  }),
  recovering: cause({
    meaning: 'A member responds again, but hasn’t proved stable or hasn’t rejoined yet.',
    effect: 'weakens',
    basis: 'measured',
    find: (facts) => facts.view?.hasQuorum === true && about(membersIn(facts, 'recovering')),
    why: (_facts, { nodes }) => message('why.recovering', { nodes }),
    past: { 'why.recovering': 'past.recovering' },
    isSymptom: true,
    canBePlanned: true,
    alerts: { none: 'It is the end of a failure that `NodeDown` has reported.' },
    next: ({ nodes }) => message('next.wait', { nodes }),
  }),
  'needs-login': cause({
    meaning: 'MySQL delays a TCP check that has no login, or refuses its login, so the check is paused.',
    effect: 'weakens',
    basis: 'measured',
    find: (facts) => about(pausedNodes(facts)),
    why: failingReason('unheard'),
    past: { 'why.check-paused': 'past.checks-failed' },
    canBePlanned: true,
    alerts: [CHECK_NEEDS_LOGIN],
    next: ({ name }) => message('next.check-login', { name }),
  }),
  unheard: cause({
    meaning: 'A member has never been heard from.',
    effect: 'weakens',
    basis: 'measured',
    find: (facts) => {
      const subjects = [...new Set(membersIn(facts, 'unknown')).difference(new Set(pausedNodes(facts)))];
      const isOnlyListed = subjects.every((node) => facts.liveness(node).isOnlyListed === true);
      return subjects.length > 0 && { subjects, ...(isOnlyListed && { state: ONLY_LISTED }) };
    },
    why: (facts, evidence) =>
      evidence.state === undefined
        ? failingReason('unheard')(facts, evidence)
        : message(ONLY_LISTED.meaning, { nodes: evidence.nodes }),
    past: { 'why.unheard': 'past.unheard', 'why.only-listed': 'past.unheard' },
    isSymptom: true,
    canBePlanned: true,
    alerts: [MEMBER_UNREADABLE],
    next: ({ nodes, system, state }) =>
      state === undefined
        ? message(system === 'heartbeats' ? 'next.address' : 'next.unread', { nodes })
        : message(ONLY_LISTED.remedy, { nodes, system }),
  }),
};
