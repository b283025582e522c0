import type { EventKind, Severity } from '#lib/model/event.ts';
import type { IncidentStatus } from '#lib/events/projection.ts';
import type { ClusterId, NodeId } from '#lib/model/clusters/node.ts';
import type { Ms } from '#lib/model/time.ts';

/** The cluster or node that an event or alert is about. */
export interface Subject {
  readonly cluster: ClusterId | null;
  readonly node: NodeId | null;
  readonly service?: string | undefined;
}

/** The fields of an event that decide which incident's history it belongs to. */
export interface LoggedEvent extends Subject {
  readonly at: Ms;
  readonly kind: EventKind;
  readonly severity: Severity;
  readonly detail: Readonly<Record<string, unknown>>;
}

/** Events this long before or after an incident still belong to its history. */
export const AROUND_MS = 30_000;

/** Events of one change may have slightly different timestamps. */
const SLACK_MS = 1000;

/** Events that may have caused an incident but aren't problems themselves. */
const CAUSES: ReadonlySet<EventKind> = new Set(['deploy', 'member.changed', 'fault.injected']);

/** Events about observations rather than changes, which a history can omit. */
const MINOR: ReadonlySet<EventKind> = new Set([
  'member.statement',
  'member.unreadable',
  'member.readable',
  'evidence.found',
  'role.changed',
  'node.flag',
  'node.recovering',
  'node.cleared',
  'margin.changed',
  'alert.pending',
  'scrape.failed',
  'scrape.recovered',
]);
/** Events about the incident itself, which is summarized above its history. */
const OWN: ReadonlySet<EventKind> = new Set(['incident.opened', 'incident.changed']);

/**
 * Whether a cluster or node is affected by an incident. The caller must check the time.
 * @param mustAgree whether a cluster has a quorum, so that an incident affects all of it
 */
export const isPartOf = (
  { clusters, nodes, service: failing }: Pick<IncidentStatus, 'clusters' | 'nodes' | 'service'>,
  { cluster, node, service }: Subject,
  mustAgree: (cluster: ClusterId) => boolean,
): boolean =>
  (service !== undefined && service === failing) ||
  (node !== null && nodes.includes(node)) ||
  (cluster !== null && clusters.includes(cluster) && mustAgree(cluster));

/** The id of the incident that an event refers to: a note about it, or a change of the incident itself. */
const namedBy = ({ incident }: LoggedEvent['detail']): unknown =>
  typeof incident === 'object' && incident !== null && 'id' in incident ? incident.id : incident;

const fieldOf = (value: unknown, name: string): unknown =>
  typeof value === 'object' && value !== null ? Reflect.get(value, name) : undefined;

/** Whether an event belongs to an incident's history. */
export const isOfIncident = (
  incident: Pick<IncidentStatus, 'id' | 'since' | 'endedAt' | 'clusters' | 'nodes' | 'service'>,
  event: LoggedEvent,
  mustAgree: (cluster: ClusterId) => boolean,
): boolean => {
  const { at, kind, detail } = event;
  if (kind === 'annotation' || kind.startsWith('incident.')) return namedBy(detail) === incident.id;
  if (at < incident.since - AROUND_MS || at > (incident.endedAt ?? Infinity) + AROUND_MS) return false;
  // Before the first symptom, only possible causes are relevant.
  if (at < incident.since - SLACK_MS && !CAUSES.has(kind)) return false;
  if (incident.service !== undefined)
    return fieldOf(fieldOf(detail.alert, 'labels'), 'service') === incident.service;
  return incident.clusters.length + incident.nodes.length === 0
    ? kind === 'monitor.isolated'
    : isPartOf(incident, event, mustAgree);
};

/** Whether an event is a detail that a history can omit. */
export const isMinor = ({
  kind,
  severity,
  detail,
}: Pick<LoggedEvent, 'kind' | 'severity' | 'detail'>): boolean =>
  OWN.has(kind) ||
  (MINOR.has(kind) && severity !== 'critical') ||
  (kind === 'cluster.level' && detail.level === detail.before && detail.effect === detail.effectBefore);
