import { placeName, silentDomain } from '#lib/model/clusters/failure-domain.ts';
import type { NodeState } from '#lib/model/clusters/node.ts';

import { about, when } from './facts.ts';
import type { Facts, Finding, PlainMember } from './facts.ts';

const inState = ({ nodes }: Facts, state: NodeState): PlainMember[] =>
  nodes.filter((each) => each.state === state);

/** The host, rack or zone that fell silent. Its instant doesn't change while the same one is named. */
const silentPlace = ({ nodes, before, now }: Facts): Finding | null => {
  const named = before?.findings?.find(({ place }) => place !== undefined);
  const domain = silentDomain(nodes, named?.place ?? null);
  if (domain === null) return null;
  const since = named?.place === placeName(domain) ? named.since : (domain.silentSince ?? now);
  return { kind: 'place-silent', domain, since };
};

/** What the states of the nodes alone mean for their group; nothing if all are well. */
export const nodeCounts = (facts: Facts): Finding[] => {
  const { nodes } = facts;
  if (nodes.every(({ state }) => state === 'unknown')) return [{ kind: 'first-heartbeat-due' }];
  if (nodes.every(({ state }) => state === 'down')) return [{ kind: 'all-down' }];
  return nodes.every(({ state }) => state === 'up' || state === 'recovering')
    ? about(
        'nodes-degraded',
        nodes.filter(({ condition }) => condition !== undefined),
      )
    : [silentPlace(facts) ?? { kind: 'nodes-away' }];
};

/** The nodes that aren't up, worst first. */
export const absentNodes = (facts: Facts): Finding[] => [
  ...about('down', inState(facts, 'down')),
  ...about('suspect', inState(facts, 'suspect')),
  ...about('returning', inState(facts, 'recovering')),
  ...about('unheard', inState(facts, 'unknown')),
];

/** Checks a job, or a cluster whose system isn't detected yet. */
export const checkNodes = (facts: Facts): Finding[] => {
  const { nodes, cluster } = facts;
  const away = nodes.filter(({ state, condition }) => state !== 'up' || condition !== undefined);
  const isPlanned = away.length > 0 && away.every(({ isMaintained }) => isMaintained);
  const impacts = isPlanned ? when(away.length === nodes.length, 'all-in-maintenance') : nodeCounts(facts);
  // Open ports don't show that a cluster has a leader.
  const isUndetected = cluster.system === 'auto' && impacts.length === 0;
  if (isPlanned && !isUndetected) return [...impacts, ...about('maintenance', away)];
  return [
    ...impacts,
    ...when(isUndetected, 'undetected'),
    ...absentNodes(facts),
    ...about(
      'unread',
      nodes.filter(({ readError }) => readError !== null),
    ),
  ];
};
