import { isCrashed } from '#lib/consensus/findings/safe-step.ts';
import type { NodeStatus } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import type { Text } from '#lib/model/text.ts';
import type { Ms } from '#lib/model/time.ts';

import { domainName } from '../troubles/places.ts';
import type { FailedDomain, FailedDomains } from '../troubles/places.ts';
import { isSilent } from '../troubles/troubles.ts';

/** The places of some nodes in which all nodes pass a test, and that lie in no larger such place, the largest first. */
export const placesWhere = (
  nodes: readonly NodeStatus[],
  failed: FailedDomains,
  test: (node: NodeStatus) => boolean,
): FailedDomain[] => {
  const found = new Set([...new Set(nodes.flatMap(failed))].filter((domain) => domain.nodes.every(test)));
  const bySize = (a: FailedDomain, b: FailedDomain): number => b.nodes.length - a.nodes.length;
  // Of a host and a zone with the same nodes, only the host is known to be down.
  const largest = nodes.flatMap((node) =>
    failed(node)
      .filter((domain) => found.has(domain))
      .sort(bySize)
      .slice(0, 1),
  );
  return [...new Set(largest)].sort(bySize);
};

/** When the last node of a place failed. */
export const failedAt = ({ nodes }: FailedDomain): Ms =>
  nodes.reduce(
    (last, node) => Math.max(last, (isSilent(node) ? node.lastHeardAt : node.conditionsSince) ?? node.since),
    0,
  );

export const placeCause = (domain: FailedDomain): Text => {
  const { nodes } = domain;
  const params = { place: domainName(domain), count: nodes.length };
  if (!nodes.every(isSilent)) {
    const isUnstable = nodes.every(({ flags }) => flags.includes('unstable'));
    return message('summary.place-unwell', { ...params, state: isUnstable ? 'unstable' : 'degraded' });
  }
  const symptom = nodes.every(isCrashed) ? 'refused' : 'failed';
  return message('summary.place-cause', {
    ...params,
    symptom,
    sinceAt: new Date(failedAt(domain)).toISOString(),
  });
};

/** The parameters of a title about a silent place. */
export const placeState = (domain: FailedDomain): { place: string; state: string } => {
  const { kind, nodes } = domain;
  // A host that refuses or accepts connections, or answers with an error, is running.
  const isRunning =
    kind === 'host' &&
    nodes.every((node) => isCrashed(node) || node.accepts === true || node.failure?.kind === 'answer');
  const state = nodes.every((node) => node.state === 'suspect') ? 'suspect' : isRunning ? 'running' : 'down';
  return { place: domainName(domain), state };
};
