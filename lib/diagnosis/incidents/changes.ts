import { outranks } from '#lib/consensus/findings/stored.ts';
import { IncidentStatusSchema } from '#lib/events/projection.ts';
import type { EventDraft, JsonObject } from '#lib/model/event.ts';
import type { ClusterStatus, IncidentStatus, Projection } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import { effectOf, harmsClients } from '#lib/model/clusters/finding.ts';
import type { ServiceFailure } from '#lib/model/service.ts';
import type { Ms } from '#lib/model/time.ts';

import { clusterSummary } from '../summary/cluster-summary.ts';
import { momentOf } from '../summary/incident-summary.ts';
import { withPastHarm } from '../summary/past-harm.ts';
import { assign } from './assign.ts';
import { continuedOutages } from './outages.ts';
import { failedDomains } from '../troubles/places.ts';
import type { FailedDomains } from '../troubles/places.ts';
import { joinedRecords, recordOf } from '../troubles/record.ts';
import { continuedService, serviceAlerts } from './services.ts';
import { allTroubles, isBad, isOnlyExposed } from '../troubles/troubles.ts';
import type { Trouble } from '../troubles/troubles.ts';

/** The part of an incident that is computed here. Its owner and correction come from other events. */
type Status = Omit<IncidentStatus, 'correction' | 'owner'>;

/** An incident is closed after this time without a problem. Problems that return earlier belong to it. */
const QUIET_MS = 60_000;

/** Whether an incident without current problems may go on unseen, as after a restart or behind a silent observer. */
const isInDoubt = (incident: Status, { clusters, nodes, monitor: { isolatedSince } }: Projection): boolean =>
  incident.clusters.some((id) => {
    const cluster = clusters.get(id);
    if (cluster !== undefined && isOnlyExposed(cluster)) return false;
    const { level, quorum = null, since = 0 } = cluster ?? {};
    // An offline monitor learns of a recovery only from observers.
    if (isolatedSince !== null) return level !== 'healthy' || since <= isolatedSince;
    // A new level takes some seconds to count as a problem.
    if (incident.endedAt === null && quorum !== null && level !== 'healthy') return true;
    return (
      level === 'unknown' ||
      (level !== 'healthy' && incident.nodes.some((node) => nodes.get(node)?.state === 'unknown'))
    );
  });

const union = <T>(a: readonly T[], b: readonly T[]): readonly T[] => {
  const all = new Set([...a, ...b]);
  return all.size === a.length ? a : [...all];
};

/** Whether part of an incident isn't monitored any more. A cluster with a quorum recovers by replacing a node. */
const isUnmonitored = (incident: Status, { clusters, nodes }: Projection): boolean =>
  incident.clusters.some((id) => !clusters.has(id)) ||
  (incident.clusters.every((id) => clusters.get(id)?.quorum === null) &&
    incident.nodes.some((id) => !nodes.has(id)));

const statusesOf = (ids: readonly string[], { clusters }: Projection): ClusterStatus[] =>
  ids.flatMap((id) => clusters.get(id) ?? []);

/** Updates an incident with the current problems. It describes the present, and its worst moment once it has ended. */
const continued = (
  incident: Status,
  troubles: readonly Trouble[],
  projection: Projection,
  failed: FailedDomains,
  at: Ms,
): Status => {
  const outages = continuedOutages(incident.outages, troubles, projection, at);
  if (troubles.length === 0)
    return incident.endedAt === null
      ? {
          ...incident,
          endedAt: at,
          news: incident.worst?.news ?? incident.news,
          outages,
          isUnmonitored: isUnmonitored(incident, projection) || undefined,
        }
      : incident;
  const { summary, place, causes, ...told } = momentOf(troubles, projection, failed);
  const moment = {
    ...told,
    place: place?.place,
    ...(place?.state === 'running' && ({ isRunning: true } as const)),
  };
  const { worst } = incident;
  // After a repair, its consequences last a moment longer.
  const isAftermath = moment.weight === worst?.weight && outranks(worst.news[0], moment.news[0]);
  // The fraction of a weight only breaks ties, so it begins no new worst moment.
  const worstSince = worst && Math.trunc(moment.weight) === Math.trunc(worst.weight) ? worst.since : at;
  const isGrave = troubles.some(({ cluster }) => cluster === null || harmsClients(effectOf(cluster)));
  const clusters = union(
    incident.clusters,
    troubles.flatMap(({ cluster }) => cluster?.id ?? []),
  );
  const present = recordOf(statusesOf(clusters, projection), at);
  const updated: Status = {
    ...incident,
    ...joinedRecords(incident, { ...present, causes: [...(causes ?? []), ...(present.causes ?? [])] }),
    severity: isGrave ? 'critical' : incident.severity,
    since: Math.min(incident.since, ...troubles.map(({ since }) => since)),
    endedAt: null,
    isUnmonitored: undefined,
    clusters,
    nodes: union(
      incident.nodes,
      troubles.flatMap(({ nodes }) => nodes.map(({ id }) => id)),
    ),
    news: moment.news,
    next: summary.next,
    worst: moment.weight < (worst?.weight ?? 0) || isAftermath ? worst : { ...moment, since: worstSince },
    outages,
  };
  return { ...updated, summary: withPastHarm(summary, updated, (id) => projection.clusters.get(id), place) };
};

/** Such an incident says what its first unwell cluster says, since its last summary may no longer be true. */
const inDoubt = (incident: Status, projection: Projection, at: Ms): Status => {
  const { clusters, nodes, monitor } = projection;
  const statuses = statusesOf(incident.clusters, projection);
  const cluster = statuses.find(({ level }) => level !== 'healthy');
  if (cluster === undefined || incident.endedAt !== null || monitor.isolatedSince !== null) return incident;
  const summary = clusterSummary(cluster, (id) => nodes.get(id));
  return {
    ...incident,
    ...joinedRecords(incident, recordOf(statuses, at)),
    summary: withPastHarm(summary, incident, (id) => clusters.get(id)),
    news: summary.cause.length > 0 ? summary.cause : [cluster.sentence],
    next: summary.next,
  };
};

/** An incident with all that another one has kept, which is merged into it. */
const merged = (sum: Status, other: Status): Status => ({
  ...sum,
  ...joinedRecords(sum, other),
  severity: other.severity === 'critical' ? other.severity : sum.severity,
  since: Math.min(sum.since, other.since),
  clusters: union(sum.clusters, other.clusters),
  nodes: union(sum.nodes, other.nodes),
  worst: (other.worst?.weight ?? 0) > (sum.worst?.weight ?? 0) ? other.worst : sum.worst,
  outages: [...(sum.outages ?? []), ...(other.outages ?? [])],
});

const json = (status: Status): JsonObject => JSON.parse(JSON.stringify(status)) as JsonObject; // JSON values only

const draftOf = (
  change: 'opened' | 'changed' | 'closed',
  incident: Status,
  detail: JsonObject = {},
): EventDraft => ({
  kind: `incident.${change}`,
  severity: change === 'closed' ? 'info' : incident.severity,
  cluster: incident.clusters[0] ?? null,
  node: null,
  title: message(`incident.${change}`, { id: incident.id }),
  detail: { incident: json(incident), ...detail },
});

/** An incident's owner, acknowledgement and correction. The closing event repeats them, since it removes the incident. */
const detailOf = (incident: IncidentStatus | undefined): JsonObject => ({
  owner: incident?.owner ?? null,
  ...(incident?.acknowledgement && { acknowledgement: { ...incident.acknowledgement } }),
  correction: incident?.correction == null ? null : { ...incident.correction },
});

/** The schema puts the fields in one order. */
const textOf = (status: Status): string => JSON.stringify(IncidentStatusSchema.parse(status));
const isSame = (a: Status, b: Status): boolean => a === b || textOf(a) === textOf(b);

/** An alert that has outlasted a restore may name an incident that the backup lacks. Its messages must not tell of another. */
const lastNumberIn = ({ incidentCount, alerts }: Projection): number =>
  alerts.values().reduce((last, { incident }) => Math.max(last, Number(incident) || 0), incidentCount);

/**
 * Returns the events that open, change, merge and close incidents. Call it after every change of the projection and
 * every second. It evaluates states rather than events, so that a restart misses nothing.
 * @param closing an incident that is closed without the usual wait, if its problems are over
 * @param services by id, those whose state is known
 */
export const incidentChanges = (
  projection: Projection,
  at: Ms,
  closing?: string,
  services?: ReadonlyMap<string, ServiceFailure>,
): EventDraft[] => {
  const troubles = allTroubles(projection, at);
  const failing = serviceAlerts(projection);
  if (troubles.length + failing.size + projection.incidents.size === 0) return [];
  const before = new Map<string, Status>(
    [...projection.incidents].map(
      ([id, { correction: _correction, owner: _owner, acknowledgement: _acknowledgement, ...status }]) => [
        id,
        status,
      ],
    ),
  );
  const failed = failedDomains(projection.nodes.values(), isBad);
  let count: number | undefined;
  const newId = (): string => String((count = (count ?? lastNumberIn(projection)) + 1));
  const ofNodes = before.values().filter(({ service }) => service === undefined);
  const { parts, joined } = assign(ofNodes, troubles, failed, newId);
  const updated = ({ service, ...status }: Status): Status =>
    service === undefined
      ? continued(status, parts.get(status.id) ?? [], projection, failed, at)
      : continuedService({ ...status, service }, failing.get(service), services?.get(service), at);
  const whole = (status: Status): Status =>
    [...before.values()].filter(({ id }) => joined.get(id) === status.id).reduce(merged, status);
  const known = [...before].flatMap(([id, status]): EventDraft[] => {
    const into = joined.get(id);
    if (into !== undefined) return [draftOf('closed', status, { into })];
    const isDoubted = !parts.has(id) && isInDoubt(status, projection);
    const now = isDoubted ? inDoubt(status, projection, at) : updated(whole(status));
    if (!isDoubted && now.endedAt !== null && (id === closing || at - now.endedAt >= QUIET_MS))
      return [draftOf('closed', now, detailOf(projection.incidents.get(id)))];
    return isSame(status, now) ? [] : [draftOf('changed', now)];
  });
  const covered = new Set(before.values().map(({ service }) => service));
  const opened = [
    ...[...parts].flatMap(([id, own]) =>
      before.has(id) ? [] : { id, since: Math.min(...own.map((trouble) => trouble.since)) },
    ),
    ...[...failing].flatMap(([service, { since }]) =>
      covered.has(service) ? [] : { id: newId(), since, service },
    ),
  ];
  const nothing = {
    severity: 'warning',
    endedAt: null,
    clusters: [],
    nodes: [],
    news: [],
    next: null,
  } as const;
  return [...known, ...opened.map((start) => draftOf('opened', updated({ ...start, ...nothing })))];
};
