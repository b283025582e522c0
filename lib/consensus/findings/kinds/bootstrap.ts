import { message } from '#lib/messages/message.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Ms } from '#lib/model/time.ts';

import { QUORUM_LOST } from '../alerts.ts';
import { lastedMs, reported } from '../facts.ts';
import type { ReportedFacts } from '../facts.ts';
import { about, directCause, findOut, naming } from '../kind.ts';
import { ruleOf } from '../votes.ts';
import { risky } from '../step.ts';

/** Members that have met again agree on a group within this time, if they can. */
const FORMING_MS: Ms = 5000;

/**
 * Whether the members that run are all outside of a group, and waiting won't change that. It would if some are only cut off
 * from each other, and a silent one may have a group that we don't see.
 */
const isDissolved = (facts: ReportedFacts): boolean => {
  const { view, nodes, liveness } = facts;
  const stated = [...view.outlook.statedBy.values()];
  const waiting = stated.flatMap(({ component }) => component ?? []);
  return (
    ruleOf(facts).isByView &&
    lastedMs(facts, 'quorum-lost') >= FORMING_MS &&
    stated.length > 0 &&
    stated.every(({ role }) => role === 'candidate') &&
    waiting.every(({ size, unreachable }) => size - unreachable >= waiting.length) &&
    nodes.every(({ node }) => view.outlook.statedBy.has(node) || liveness(node).isCrashed === true)
  );
};

/** The running member that no other is ahead of; undefined: there is none, or a position isn't known. */
const newestOf = ({ view, nodes, known }: ReportedFacts): NodeId | undefined => {
  const positionOf = (node: NodeId): number => Number(known?.(node).appliedIndex ?? Number.NaN);
  const highest = Math.max(...nodes.map(({ node }) => positionOf(node)));
  return [...view.outlook.statedBy.values()]
    .filter(({ states = [] }) => states.every(({ state }) => state?.remedyStops !== true))
    .map(({ node }) => node)
    .sort()
    .find((node) => positionOf(node) === highest);
};

/** Causes where a group doesn't form again by itself. */
export const BOOTSTRAPS = {
  'needs-bootstrap': directCause({
    meaning: 'All members of a Galera cluster or a MySQL group have stopped, so none has a group to join.',
    basis: 'inferred',
    // Members that are only silent may have their group behind a firewall.
    find: reported((facts) => {
      const { nodes, liveness } = facts;
      return ruleOf(facts).isByView && nodes.every(({ node }) => liveness(node).isCrashed) && about(nodes);
    }),
    tell: () => message('why.no-group'),
    past: { 'why.no-group': 'past.no-group' },
    alerts: ['NodeDown'],
    next: (params) => risky('promote', message('next.bootstrap', { system: params.system }), findOut(params)),
  }),
  'group-dissolved': directCause({
    meaning:
      'The members of a Galera cluster or a MySQL group that still run have left it or lost the majority for good. The subject has the newest data.',
    basis: 'inferred',
    find: reported((facts) => isDissolved(facts) && { subjects: [newestOf(facts) ?? []].flat() }),
    tell: () => message('why.dissolved'),
    past: { 'why.dissolved': 'past.dissolved' },
    alerts: [QUORUM_LOST],
    next: (params) =>
      risky(
        'promote',
        message('next.bootstrap-running', { system: params.system, ...naming(params) }),
        findOut(params),
      ),
  }),
};
