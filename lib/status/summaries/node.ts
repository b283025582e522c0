import type { SummaryDto } from '#lib/events/api/schema.ts';
import { message } from '#lib/messages/message.ts';
import { partsOfList } from '#lib/messages/named.ts';
import { hasCondition } from '#lib/model/clusters/shown.ts';
import { ownStatusOf, STATUSES } from '#lib/model/status.ts';
import type { StatusCounts } from '#lib/model/status.ts';
import type { Text } from '#lib/model/text.ts';
import type { ClusterRowDto, NodeDto } from '#lib/status/schema.ts';

import { plainHeadline } from './headline.ts';
import type { Headline } from './headline.ts';

/** Summarizes a node's state and the reason for it in one sentence. */
const nodeSentence = ({ name, state, flags, failure, suspicion, certainty }: NodeDto): Text => {
  const silentMs = suspicion.silentMs ?? 0;
  const isAlive = state === 'up' || state === 'recovering';
  if (flags.includes('maintenance')) return message('ui.node.maintenance', { node: name, state });
  if (flags.includes('withheld')) return message('ui.node.withheld', { node: name });
  if (isAlive && hasCondition(flags))
    return message(flags.includes('unstable') ? 'ui.node.unstable' : 'ui.node.degraded', { node: name });
  if (failure?.kind === 'delayed') return message('node.delayed', { node: name });
  if (failure?.kind === 'paused') return message('node.paused', { node: name });
  if (failure !== undefined) return message('node.failing', { node: name, state, ...failure });
  if (state === 'down')
    return message(certainty.kind === 'certain' ? 'ui.node.down-certain' : 'ui.node.down-inferred', {
      node: name,
      silentMs,
    });
  if (state === 'suspect') {
    const { limits, timeToDownMs } = suspicion;
    const leftMs = limits === undefined ? (timeToDownMs ?? 0) : limits.downMs - silentMs;
    return message(leftMs > 0 ? 'ui.node.suspect' : 'ui.node.overdue', { node: name, silentMs, leftMs });
  }
  return message(`ui.node.${state}`, { node: name });
};

/** What a node's page says first. A member that runs may still be cut off from one of `clusters`. */
export const nodeHeadline = (node: NodeDto, clusters: readonly ClusterRowDto[]): Headline => {
  const own = ownStatusOf(node);
  const cutOffFrom = clusters.find(
    ({ id, summary }) => 'cut-off' in summary.statuses && node.clusters.some((each) => each.id === id),
  )?.name;
  return own === 'cut-off' && cutOffFrom !== undefined
    ? plainHeadline('cut-off', message('ui.node.cut-off', { node: node.name, cluster: cutOffFrom }), [
        node.name,
        cutOffFrom,
      ])
    : plainHeadline(own, nodeSentence(node), [node.name]);
};

/** What the summaries of its clusters say about a node that isn't well. Their other faults are left out. */
export const nodeSummary = (
  node: Pick<NodeDto, 'id' | 'name'>,
  clusters: readonly ClusterRowDto[],
): Omit<SummaryDto, 'title'> => {
  const summaries = clusters
    .map(({ verdict }) => verdict.summary)
    .filter(({ subjects }) => subjects.some(({ kind, id }) => kind === 'node' && id === node.id));
  const namesIt = ({ params }: Text): boolean =>
    Object.values(params).some((value) =>
      partsOfList(String(value)).some((part) => part === node.id || part === node.name),
    );
  const { cause = [], next = null } = summaries.find((each) => each.cause.some(namesIt)) ?? {};
  return {
    impact: summaries.map(({ title }) => title),
    cause: cause.filter(namesIt),
    next: next !== null && namesIt(next) ? next : null,
    subjects: summaries.flatMap(({ subjects }) => subjects),
  };
};

/** What is said first of several nodes: the worst status among them, and how many are up. */
export const nodesHeadline = (counts: StatusCounts, host?: string): Headline => {
  const { up = 0, degraded = 0, 'cut-off': cutOff = 0, critical = 0 } = counts;
  const count = Object.values(counts).reduce((sum, each) => sum + each, 0);
  const params = { up: up + degraded, count, cutOff, critical };
  const mark = STATUSES.find((status) => status in counts) ?? 'unknown';
  if (count === 0) return plainHeadline(mark, message('ui.heading.no-nodes'));
  return plainHeadline(
    mark,
    host === undefined ? message('ui.nodes-verdict', params) : message('hosts.headline', { host, ...params }),
  );
};

/** Whether `since` may stand beside the status of a node. It is that of its state, which a cut or an alert doesn't change. */
export const isDated = ({ state, status }: Pick<NodeDto, 'state' | 'status'>): boolean =>
  status === state || status === 'maintenance';
