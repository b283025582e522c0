import { message } from '#lib/messages/message.ts';
import type { MessageCode } from '#lib/messages/message.ts';
import { isRoutine } from '#lib/model/clusters/member-state.ts';
import type { MemberState, StateSeen } from '#lib/model/clusters/member-state.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Text } from '#lib/model/text.ts';
import type { Ms } from '#lib/model/time.ts';

import { worded } from '#lib/consensus/findings/sentences/wording.ts';
import { CLUSTER_DEGRADED, WRITES_FAILING } from '../alerts.ts';
import { lastedMs, reported } from '../facts.ts';
import type { Facts } from '../facts.ts';
import { about, cause, directCause, findOut, impact, unexplained } from '../kind.ts';
import type { Cause, Evidence, StepParams } from '../kind.ts';
import { isUnmanaged } from '../one-writer.ts';
import { risky } from '../step.ts';

/** Longer than a backup or an upgrade takes. */
const FORGOTTEN_MS: Ms = 6 * 3_600_000;
/** A switchover stops writes for a moment. */
const SWITCHOVER_MS: Ms = 10_000;

const generalMeaning = ({ is, votes, serves, advances }: MemberState): MessageCode => {
  if (is === 'passing') return votes ? 'state.busy' : 'state.not-ready';
  if (!advances) return 'state.not-replicating';
  if (!serves) return 'state.not-serving';
  return votes ? 'state.unusual' : 'state.not-voting';
};

const membersWhere = ({ ownReports = [] }: Facts, matches: (seen: StateSeen) => boolean): NodeId[] =>
  ownReports.flatMap(({ node, states }) => (states.some(matches) ? node : []));

/** Whether members say what keeps them in a state, so that waiting won't help. With a symptom, the error may be another member's. */
const haveErrors = ({ ownReports = [] }: Facts, { is }: MemberState, members: readonly NodeId[]): boolean =>
  (is === 'passing' || is === 'fault') &&
  ownReports.every(({ node, lastError }) => lastError !== null || !members.includes(node));

/** Whether members refuse writes beside another that takes them, so that the usual remedy would make a second writer. */
const isSpareWriter = ({ cluster }: Facts, { stops }: MemberState, members: readonly NodeId[]): boolean =>
  stops === 'writes' &&
  isUnmanaged(cluster) &&
  cluster.leader?.node != null &&
  !members.includes(cluster.leader.node);

/** One finding for each state that matches. Those that stop work come first, then those with a remedy. */
const statesWhere = (facts: Facts, matches: (seen: StateSeen) => boolean): Evidence[] => {
  const found = facts.ownReports?.flatMap(({ states }) => states.filter(matches)) ?? [];
  const weightOf = ({ stops, remedy }: MemberState): number =>
    2 * Number(stops !== undefined) + Number(remedy !== undefined);
  return [...new Set(found.flatMap(({ state }) => state ?? []))]
    .sort((a, b) => weightOf(b) - weightOf(a))
    .map((state) => {
      const subjects = membersWhere(facts, (seen) => seen.state === state);
      const isBestCause = haveErrors(facts, state, subjects);
      const { meaning = generalMeaning(state), remedyStops } = state;
      const remedy = isSpareWriter(facts, state, subjects)
        ? 'next.keep-read-only'
        : (state.remedy ?? (isBestCause ? 'next.own-error' : undefined));
      return {
        isBestCause,
        // A switch of the whole cluster is no member's fault, and the maintenance of any member explains it.
        subjects: (state.stops ?? 'writes') === 'writes' ? subjects : [],
        state: { meaning, ...(remedy !== undefined && { remedy }), ...(remedyStops && { remedyStops }) },
      };
    });
};

const statesThatAre =
  (...natures: readonly MemberState['is'][]) =>
  (facts: Facts): Evidence[] =>
    statesWhere(facts, (seen) => seen.state !== null && natures.includes(seen.state.is) && !isRoutine(seen));

const isCutOff = ({ cluster }: Facts, { subjects = [] }: Evidence): boolean =>
  cluster.brokenLinks.some(
    ({ from, to, by }) => by === 'member' && [from, to].some((node) => subjects.includes(node)),
  );

const meaningOf = ({ nodes, count, state }: Pick<StepParams, 'nodes' | 'count' | 'state'>): Text => ({
  code: state?.meaning ?? 'state.unusual',
  params: { nodes, count },
});

/** What the causes below have in common. @param otherwise the step for a state without a remedy */
const remedied = (
  otherwise: (params: StepParams) => Text,
): Pick<Cause, 'effect' | 'why' | 'canBePlanned' | 'alerts' | 'topic' | 'next'> => ({
  effect: 'weakens',
  why: (_facts, evidence) => meaningOf(evidence),
  canBePlanned: true,
  alerts: [CLUSTER_DEGRADED],
  topic: 'replication',
  next: (params) => {
    const { nodes, count, state } = params;
    if (state?.remedy === undefined) return otherwise(params);
    const text = { code: state.remedy, params: { nodes, count } };
    return state.remedyStops === true
      ? risky('stop', text, message('next.keep-running', { nodes, count }))
      : text;
  },
});

/** The kinds in this file follow from the table of states that each system has. */
export const PLANNED_STOPS = {
  'stopped-on-purpose': impact({
    meaning:
      'The system has stopped its leader on somebody’s order, as by fencing. Writes fail, but that pages only if it lasts.',
    effect: 'stops-writes',
    find: reported((facts) => {
      const stopped = membersWhere(facts, ({ state }) => state?.isPlanned === true);
      return about(stopped.filter((node) => node === facts.view.leader.node));
    }),
    say: (_facts, { name }) => worded(message('verdict.stopped-on-purpose', { name })),
    alerts: [
      {
        name: 'ClusterLeftStopped',
        forMs: 1_800_000,
        severity: 'critical',
        summary: '{{ $labels.cluster }} was stopped on purpose, and still takes no writes.',
        description: 'That has lasted for {for}. If the work on its primary is done, start it again.',
      },
    ],
    next: { none: 'The state that stops it has the remedy.' },
  }),
};

export const STATE_IMPACTS = {
  'state-stops-writes': impact({
    meaning: 'The members that take writes report a state in which they accept none.',
    effect: 'stops-writes',
    find: reported((facts) => {
      const { view, nodes } = facts;
      const stopped = membersWhere(facts, ({ state }) => state?.stops === 'writes');
      const isWhole =
        stopped.includes(view.leader.node ?? '') ||
        nodes.every(({ node, state }) => state === 'down' || stopped.includes(node));
      return isWhole && about(stopped);
    }),
    say: (_facts, { name }) => worded(message('headline.no-writes', { name })),
    needsNewCause: () => true,
    alerts: [WRITES_FAILING],
    outageAfterMs: () => SWITCHOVER_MS,
    ...unexplained('requests'),
  }),
  'state-stops-work': impact({
    meaning: 'A member reports a state in which the cluster doesn’t do a part of its work.',
    effect: 'stops-some-writes',
    find: (facts) => about(membersWhere(facts, ({ state }) => state?.stops === 'some-work')),
    say: (_facts, { name }) => worded(message('verdict.partly-stopped', { name })),
    needsNewCause: () => true,
    alerts: [WRITES_FAILING],
    outageAfterMs: () => SWITCHOVER_MS,
    ...unexplained('requests'),
  }),
};

export const STATE_FAULTS = {
  'state-fault': directCause({
    meaning: 'A member reports a fault of its own, or a switch that keeps it from its work.',
    find: statesThatAre('fault', 'deliberate'),
    tell: meaningOf,
    ...remedied(({ nodes }) => message('next.logs', { nodes })),
  }),
};

/** A member that is down explains these better. */
export const STATE_SYMPTOMS = {
  'state-unknown': cause({
    meaning: 'A member reports a state that Quorate doesn’t know.',
    effect: 'weakens',
    find: (facts) => about(membersWhere(facts, ({ state }) => state === null)),
    why: (_facts, { nodes, count }) => message('state.unknown', { nodes, count }),
    isSymptom: true,
    canBePlanned: true,
    alerts: [CLUSTER_DEGRADED],
    next: ({ nodes }) => message('next.look-up', { nodes }),
  }),
  'state-passing': cause({
    meaning: 'For some seconds, a member has reported that it is starting, joining or stopping.',
    // Waiting doesn't help a member that can't reach the others, and the broken link says more.
    find: (facts) =>
      statesThatAre('passing')(facts).filter(
        (found) => found.isBestCause === true || !isCutOff(facts, found),
      ),
    ...remedied(({ nodes }) => message('next.wait', { nodes })),
  }),
  'state-symptom': cause({
    meaning:
      'For some seconds, a member has reported a state that the failure of another one or of the network can cause.',
    find: statesThatAre('symptom'),
    isSymptom: true,
    ...remedied(findOut),
  }),
};

const isTemporary = (seen: StateSeen): boolean => isRoutine(seen) && seen.state?.mayLast !== true;

export const STATE_NOTES = {
  'state-forgotten': cause({
    meaning: 'The finding `state-routine` has lasted for six hours.',
    find: (facts) => lastedMs(facts, 'state-routine') >= FORGOTTEN_MS && statesWhere(facts, isTemporary),
    ...remedied(findOut),
  }),
  'state-routine': cause({
    meaning:
      'A member reports a state that is expected now and then, such as for a backup. It keeps its vote.',
    effect: 'none',
    find: (facts) => statesWhere(facts, isTemporary),
    why: (_facts, evidence) => meaningOf(evidence),
  }),
  'state-lasting': cause({
    meaning:
      'A member reports a switch that some clusters leave on for good, or a state with its own alert. It keeps its vote.',
    effect: 'none',
    find: (facts) => statesWhere(facts, ({ state }) => state?.mayLast === true),
    why: (_facts, evidence) => meaningOf(evidence),
  }),
};
