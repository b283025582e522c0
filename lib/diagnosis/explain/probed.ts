import { isCrashed } from '#lib/consensus/findings/safe-step.ts';
import { asStep, risky, starting } from '#lib/consensus/findings/step.ts';
import type { Step } from '#lib/consensus/findings/step.ts';
import type { NodeStatus } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import type { CheckFailure } from '#lib/model/clusters/check-failure.ts';
import { conditionText } from '#lib/model/clusters/node-condition.ts';
import { MAX_LISTED } from '#lib/model/strings/listed.ts';
import type { Text } from '#lib/model/text.ts';
import type { Ms } from '#lib/model/time.ts';

import { sharedPlace } from '../troubles/places.ts';
import { isSilent } from '../troubles/troubles.ts';
import { named } from './account.ts';
import type { Account } from './account.ts';

const MAX_REASONS = 2;

/** A restart, or a look at the nodes while their cluster may need them. */
export const restarting = (text: Text, nodes: readonly { readonly name: string }[]): Step =>
  risky('restart', text, message('next.not-responding', named(nodes)));

/** The errors with which the checks of some nodes fail. */
export const reasonsOf = (nodes: readonly NodeStatus[]): Text[] =>
  [...new Map(nodes.flatMap(({ failure }) => (failure ? [[failure.error, failure] as const] : []))).values()]
    .slice(0, MAX_REASONS)
    .map((failure) => message('check.reason', { ...failure }));

/** Members also reject a login while they start, or after they have lost their data. So their log comes first. */
const stepFor = ({ kind, error }: CheckFailure, isJob: boolean) => {
  if (kind === 'unheard') return 'next.push';
  if (kind === 'restarted') return isJob ? 'next.logs' : 'next.restarted';
  if (kind === 'closed' || /answered 5\d\d/.test(error)) return 'next.logs';
  return isJob || kind === 'unreached' ? 'next.address' : 'next.unread';
};

const KINDS = ['failing', 'process-gone', 'frozen', 'unreachable', 'silent', 'suspect', 'condition'] as const;
type Kind = (typeof KINDS)[number];

const kindOf = (node: NodeStatus): Kind => {
  const { state, failure, accepts } = node;
  if (state !== 'down') return state === 'suspect' ? 'suspect' : 'condition';
  if (failure !== undefined) return 'failing';
  if (isCrashed(node)) return 'process-gone';
  if (accepts === undefined) return 'silent';
  return accepts ? 'frozen' : 'unreachable';
};

const wordsFor = (kind: Kind, nodes: readonly NodeStatus[], since: Ms, isJob: boolean): [Text[], Step] => {
  const params = { ...named(nodes), sinceAt: new Date(since).toISOString() };
  const place = sharedPlace(nodes);
  const [{ failure, conditions: [worst] = [] } = {}] = nodes;
  const restart = restarting(message('next.restart', params), nodes);
  // The rest of their place may work, so it shortens the sentence, but says nothing about the step.
  const byPlace = (own: Text): Text[] => [
    place === null ? own : message('incident.place', { ...params, place }),
  ];
  switch (kind) {
    case 'failing':
      return [
        [message('cause.failing', params), ...reasonsOf(nodes)],
        asStep(message(failure === undefined ? 'next.logs' : stepFor(failure, isJob), params)),
      ];
    case 'process-gone':
      return [byPlace(message('cause.process-gone.refused', params)), restart];
    case 'frozen':
      return [[message('cause.frozen', params)], restart];
    case 'unreachable':
      return [byPlace(message('cause.unreachable', params)), starting(message('next.host', params))];
    case 'silent':
      return [byPlace(message('incident.nodes', params)), starting(message('next.bring-back', params))];
    case 'suspect':
      return [
        [
          place === null
            ? message('incident.nodes.silent', params)
            : message('incident.place.silent', { ...params, place }),
          ...reasonsOf(nodes),
        ],
        starting(message('next.suspect', params)),
      ];
    case 'condition':
      return [
        [
          ...nodes
            .flatMap(({ name, conditions = [] }) =>
              conditions.slice(0, nodes.length > 1 ? 1 : Infinity).map((each) => conditionText(name, each)),
            )
            .slice(0, MAX_LISTED),
          ...reasonsOf(nodes),
        ],
        asStep(message(worst?.kind === 'slow' ? 'next.load' : 'next.logs', params)),
      ];
  }
};

/** One account of some nodes that are alike. Its time is the one since which all of them have been so. */
export const accountOf = (kind: Kind, nodes: readonly NodeStatus[], isJob = false): Account => {
  const since = nodes.reduce((last, node) => Math.max(last, node.lastHeardAt ?? node.since), 0);
  const [why, step] = wordsFor(kind, nodes, since, isJob);
  return { kind, subjects: nodes.map(({ id }) => id), since, why, step };
};

/** What the probes of failed nodes have measured. It is known at once, and for any number of nodes. */
export const probedAccounts = (nodes: readonly NodeStatus[], isJob: boolean): Account[] => {
  // The nodes of one place have one cause, however differently it shows at first.
  const silent = nodes.filter((node) => isSilent(node) && node.failure === undefined);
  const isMixed = sharedPlace(silent) !== null && new Set(silent.map(kindOf)).size > 1;
  const common = silent.every(({ state }) => state === 'down') ? 'silent' : 'suspect';
  const byKind = Map.groupBy(nodes, (node) =>
    isMixed && isSilent(node) && node.failure === undefined ? common : kindOf(node),
  );
  return KINDS.flatMap((kind) => {
    const alike = byKind.get(kind);
    return alike === undefined ? [] : accountOf(kind, alike, isJob);
  });
};
