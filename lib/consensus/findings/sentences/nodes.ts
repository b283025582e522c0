import { message } from '#lib/messages/message.ts';
import { placeName } from '#lib/model/clusters/failure-domain.ts';
import { CONDITION_FLAGS, conditionText } from '#lib/model/clusters/node-condition.ts';
import type { NodeState } from '#lib/model/clusters/node.ts';
import type { Text } from '#lib/model/text.ts';

import type { Facts } from '../facts.ts';
import type { Evidence, NamedEvidence } from '../kind.ts';
import { worded } from './wording.ts';
import type { Wording } from './wording.ts';

/** How many nodes are down, suspect or up. */
export const countsWording = ({ cluster: { name }, nodes: all }: Facts): Wording => {
  const count = (state: NodeState): number => all.filter((each) => each.state === state).length;
  const down = count('down');
  const suspect = count('suspect');
  const up = count('up') + count('recovering');
  const nodes = all.length;
  if (down > 0 && suspect > 0)
    return worded(message('verdict.nodes-both', { name, down, suspect, nodes }), 'verdict.nodes-down');
  if (down > 0) return worded(message('verdict.nodes-down', { name, down, nodes }));
  if (suspect > 0) return worded(message('verdict.nodes-suspect', { name, suspect, nodes }));
  return worded(
    up < nodes
      ? message('verdict.nodes-some', { name, up, nodes })
      : message('verdict.nodes-up', { name, nodes }),
  );
};

export const replicasDownWording = ({ nodes }: Facts, { name, count }: NamedEvidence): Wording =>
  worded(
    message('verdict.replicas-down', { name, down: count, nodes: nodes.length }),
    'headline.maybe-partly',
  );

export const conditionsWording = ({ cluster: { name }, nodes }: Facts): Wording => {
  const conditions = nodes.flatMap(({ condition }) => condition ?? []);
  const isUnstable = conditions.every(({ kind }) => CONDITION_FLAGS[kind].includes('unstable'));
  return worded(
    message(isUnstable ? 'verdict.nodes-unstable' : 'verdict.nodes-degraded', {
      name,
      count: conditions.length,
      nodes: nodes.length,
    }),
  );
};

export const maintenanceWording = ({ cluster: { name }, nodes }: Facts): Wording => {
  const up = nodes.filter(({ state }) => state === 'up').length;
  return worded(message('verdict.nodes-maintained', { name, up, away: nodes.length - up }));
};

/** A job behind a silent observer isn't waiting for its first heartbeat. */
export const unheardWording = ({ cluster: { name, system }, nodes: [first], liveness }: Facts): Wording => {
  const { isRelayed = false, failure } = first === undefined ? {} : liveness(first.node);
  return system === 'heartbeats' && isRelayed && failure !== undefined
    ? worded(message('verdict.unreadable', { name, error: failure.error }), 'headline.unreadable')
    : worded(message('verdict.nodes-unknown', { name }));
};

export const placeWording = (facts: Facts, { domain, since = facts.now }: Evidence): Wording | null => {
  if (domain === undefined) return null;
  const { down, suspect, members } = domain;
  const place = placeName(domain);
  const sinceAt = new Date(Math.round(since)).toISOString();
  if (down === members)
    return worded(
      message('verdict.place-gone', { place, down, sinceAt }),
      'headline.place-gone',
      'why.place-gone',
    );
  if (down === 0)
    return worded(
      message('verdict.place-suspect', { place, suspect, members, sinceAt }),
      'headline.place-suspect',
    );
  return worded(
    suspect === 0
      ? message('verdict.place-down', { place, down, members, sinceAt })
      : message('verdict.place-both', { place, down, suspect, sinceAt }),
    'headline.place-down',
  );
};

/** How the nodes outside of a silent place are. */
export const elsewhereReason = (_facts: Facts, { name, domain }: NamedEvidence): Text | null => {
  if (domain === undefined) return null;
  const { kind, others, downElsewhere: down, suspectElsewhere: suspect, unheardElsewhere: unheard } = domain;
  if (down > 0 && suspect > 0) return message('why.elsewhere-both', { name, down, suspect });
  if (down > 0) return message('why.elsewhere-down', { name, down });
  if (suspect > 0) return message('why.elsewhere-suspect', { name, suspect });
  if (unheard > 0) return message('why.elsewhere-unheard', { name, unheard });
  return others === 0
    ? message('why.elsewhere-none', { name })
    : message('why.elsewhere-quiet', { name, places: `${kind} ${others}`, others });
};

/** Lists nodes, with why the checks of the first one fail. */
export const failingReason =
  (list: 'down' | 'suspect' | 'unheard' | 'unreadable') =>
  ({ liveness, cluster }: Facts, { nodes, subjects: [first = ''] = [] }: NamedEvidence): Text => {
    const { failure } = liveness(first);
    if (failure?.kind === 'delayed') return message('why.delayed', { nodes });
    if (failure?.kind === 'paused') return message('why.check-paused', { nodes, error: failure.error });
    if (failure !== undefined) return message('why.failing', { list, nodes, ...failure });
    const error =
      list === 'unreadable' ? cluster.members.find(({ node }) => node === first)?.readError : null;
    return error == null
      ? message(`why.${list}`, { nodes })
      : message('why.failing', { list, nodes, kind: 'answer', error: error.replace(/\.$/, '') });
  };

export const downReason = (facts: Facts, evidence: NamedEvidence): Text => {
  const { quorum } = facts.cluster;
  const works = facts.view?.hasQuorum === true && quorum !== null && quorum.margin.optimistic >= 0;
  const zones = works ? quorum.zones.filter(({ losesQuorum }) => losesQuorum).map(({ zone }) => zone) : [];
  return zones.length === 0
    ? failingReason('down')(facts, evidence)
    : message('why.down-zone', { nodes: evidence.nodes, zones: zones.join(' / ') });
};

export const conditionReason = ({ nodes }: Facts, { subjects: [first = ''] = [] }: Evidence): Text | null => {
  const worst = nodes.find(({ node }) => node === first)?.condition;
  return worst === undefined ? null : conditionText(first, worst);
};
