import 'server-only';

import { uptimeOf } from '#lib/model/clusters/uptime.ts';
import { iso } from '#lib/http/dto.ts';
import { readIncidents } from '#lib/incidents/api/incidents.ts';
import { LEVELS } from '#lib/model/clusters/node.ts';
import type { ClusterId } from '#lib/model/clusters/node.ts';
import { isVariant } from '#lib/model/event-variant.ts';
import { clusterStatus, isWell, ownStatusOf } from '#lib/model/status.ts';
import type { Status } from '#lib/model/status.ts';
import type { Ms } from '#lib/model/time.ts';
import { NO_STRIPS } from '#lib/status/dto.ts';
import { readCluster, readClusters, readNode, readNodes, readTimeline } from '#lib/status/read.ts';
import type { ClusterRowDto, NodeDto, TimelineDto } from '#lib/status/schema.ts';
import { remembered } from '#lib/status/subjects.ts';
import { availabilityHeadline, maintenanceOf } from '#lib/status/summaries/availability.ts';
import { consensusHeadline } from '#lib/status/summaries/consensus.ts';
import { withCritical } from '#lib/status/summaries/critical.ts';
import { summaryHeadline } from '#lib/status/summaries/headline.ts';
import { nodeHeadline, nodesHeadline } from '#lib/status/summaries/node.ts';
import { servicesHeadline } from '#lib/status/summaries/services.ts';

import { readAlertTimeline, readCurrentAlerts } from './alerts.ts';
import { readChart } from './chart.ts';
import { rowOf } from './cluster-row.ts';
import { readDashboard } from './dashboard/dashboard.ts';
import { readFleet } from './fleet.ts';
import {
  criticalFor,
  headlineDto,
  incidentsFor,
  readAllClusters,
  servicesFor,
  translatorOf,
} from './headline.ts';
import { embedProblem, frameOf } from './options.ts';
import type { EmbedOptions } from './options.ts';
import { readOpenRisks } from './risks.ts';
import type { EmbedDto, EmbedOf, EmbedPanelName, HeadlineDto } from './schema.ts';
import { live } from './services.ts';
import { withoutQuotes, withoutWords } from './without-words.ts';

const MAX_NODES = 12;
const MAX_SERVICES = 60;
const MAX_ELECTIONS = 1000;
const MAX_OUTAGES = 10;
const MAX_INCIDENTS = 20;
const PHI_BUCKETS = 300;
/** φ is stored every 15 s even if nothing changes, so a bucket of 30 s is empty only if nothing was measured. */
const MIN_BUCKET_MS = 30_000;
/** The node's own data has φ at full rate this far back. */
const FULL_RATE_MS = 5 * 60_000;

type Lanes = TimelineDto['lanes'];

const readOptions = ({ lang, at }: EmbedOptions) => ({ lang, at });

const lanesBefore = async (
  options: EmbedOptions,
  at: string,
  kind: 'level' | 'role',
  cluster: ClusterId | null,
): Promise<Lanes> => {
  const to = Date.parse(at);
  return (await readTimeline({ from: to - options.rangeMs, to, cluster, node: null, kinds: [kind] })).lanes;
};

const bySubject = remembered((lanes: Lanes) => new Map(lanes.map((lane) => [lane.subject, lane.segments])));

const stripOf = (cluster: ClusterRowDto, lanes: Lanes): ClusterRowDto['summary']['strip'] =>
  (bySubject(lanes).get(cluster.id) ?? []).flatMap(({ from, to, value }) => {
    const level = LEVELS.find((known) => known === value);
    return level === undefined ? [] : [{ from, to, level }];
  });

/**
 * The status or level of a cluster, as far as it is observed. While the monitor is offline, the strip ends earlier, and the
 * last one may no longer be true.
 */
export const observed = <Last extends Status>(
  last: Last,
  strip: ClusterRowDto['summary']['strip'],
  at: string,
): Last | 'unknown' => (strip.at(-1)?.to === at ? last : 'unknown');

/** Replaces the status strip of each cluster with one over the requested range. */
const withStrips = (clusters: readonly ClusterRowDto[], lanes: Lanes): ClusterRowDto[] =>
  clusters.map((cluster) => ({
    ...withoutQuotes(cluster),
    summary: { ...cluster.summary, strip: stripOf(cluster, lanes) },
  }));

const clusterOf = async (options: EmbedOptions): Promise<ClusterId> => (await rowOf(options)).id;

const healthyOfAll = (clusters: readonly ClusterRowDto[]): EmbedOf<'overview'>['kinds']['checks'] => ({
  healthy: clusters.filter(({ status }) => isWell(status)).length,
  total: clusters.length,
});

const readOverview = async (options: EmbedOptions): Promise<EmbedOf<'overview'>> => {
  const [{ at, clusters, kinds, headline, criticalIds }, { counts, statuses }] = await Promise.all([
    readAllClusters(options),
    readNodes({ ...readOptions(options), limit: 1 }),
  ]);
  const lanes = await lanesBefore(options, at, 'level', null);
  return {
    panel: 'overview',
    ...frameOf(options, at),
    headline,
    criticalIds,
    kinds: {
      clusters: healthyOfAll(kinds.clusters.filter((each) => !kinds.hosts.includes(each))),
      checks: healthyOfAll(kinds.checks.filter((each) => !kinds.hosts.includes(each))),
    },
    counts,
    statuses,
    clusters: withStrips(clusters, lanes),
  };
};

const uptimeIn = (lanes: TimelineDto['lanes'], id: string): ReturnType<typeof uptimeOf> =>
  uptimeOf(
    (bySubject(lanes).get(id) ?? []).map((segment) => ({
      ...segment,
      from: Date.parse(segment.from),
      to: Date.parse(segment.to),
    })),
  );

/** What users of the clusters may know: no names of nodes, no causes. */
const readUptime = async (options: EmbedOptions): Promise<EmbedOf<'uptime'>> => {
  const { at, clusters } =
    options.cluster === null
      ? await readClusters({ ...readOptions(options), strips: NO_STRIPS })
      : await rowOf(options).then((row) => ({ at: row.at, clusters: [row] }));
  const lanes = await lanesBefore(options, at, 'level', options.cluster);
  const rows = clusters.map((cluster): EmbedOf<'uptime'>['clusters'][number] => {
    const strip = stripOf(cluster, lanes);
    const { share, observedMs, outages } = uptimeIn(lanes, cluster.id);
    const level = observed(cluster.verdict.level, strip, at);
    const planned = maintenanceOf(cluster, level);
    const own = observed(clusterStatus(cluster.verdict), strip, at);
    return {
      id: cluster.id,
      name: cluster.name,
      level,
      availability: planned.maintenance === undefined ? own : 'maintenance',
      ...(own === 'partly-lost' && { isPartlyLost: true }),
      ...planned,
      strip,
      uptime: share,
      observedMs,
      outages: outages
        .slice(0, MAX_OUTAGES)
        .map((each) => ({ ...each, from: iso(each.from), to: iso(each.to) })),
    };
  });
  const headline = headlineDto(availabilityHeadline(rows, translatorOf(options)), options);
  return { panel: 'uptime', ...frameOf(options, at), headline, clusters: rows };
};

/** The incidents of the range that concern clusters. A panel of one cluster names no others. */
const readPublicIncidents = async (options: EmbedOptions): Promise<EmbedOf<'incidents'>> => {
  const cluster = options.cluster === null ? null : await clusterOf(options);
  const all = { state: null, q: null, cursor: null, limit: Infinity };
  const { at, incidents } = await readIncidents({ ...readOptions(options), ...all, cluster });
  const from = Date.parse(at) - options.rangeMs;
  const shown = incidents
    .filter(
      ({ clusters, endedAt }) => clusters.length > 0 && (endedAt === null || Date.parse(endedAt) >= from),
    )
    .map(({ severity, since, endedAt, isUnmonitored, clusters }) => ({
      severity,
      since,
      endedAt,
      isUnmonitored,
      clusters: clusters.flatMap(({ id, name }) => (cluster === null || id === cluster ? name : [])),
    }));
  return {
    panel: 'incidents',
    ...frameOf(options, at),
    incidents: shown.slice(0, MAX_INCIDENTS),
    counts: { ongoing: shown.filter(({ endedAt }) => endedAt === null).length, total: shown.length },
  };
};

/** The panel `status` consists of the panels `uptime` and `incidents`. */
const readStatusPage = async (options: EmbedOptions): Promise<EmbedOf<'status'>> => {
  const [uptime, { incidents, counts }] = await Promise.all([
    readUptime(options),
    readPublicIncidents(options),
  ]);
  return { ...uptime, panel: 'status', incidents, counts };
};

const criticalHeadline = async (
  cluster: Pick<ClusterRowDto, 'id' | 'verdict' | 'status' | 'ownStatus'>,
  options: EmbedOptions,
): Promise<{ headline?: HeadlineDto }> => {
  const critical = await criticalFor(options, { cluster: cluster.id });
  if (critical.count + critical.probes.length === 0) return {};
  return {
    headline: headlineDto(
      withCritical(summaryHeadline(ownStatusOf(cluster), cluster.verdict.summary), critical),
      options,
    ),
  };
};

const readVerdict = async (options: EmbedOptions): Promise<EmbedOf<'cluster'>> => {
  const row = await rowOf(options);
  const lanes = await lanesBefore(options, row.at, 'level', row.id);
  const [cluster] = withStrips([row], lanes);
  return {
    panel: 'cluster',
    ...frameOf(options, row.at),
    ...(await criticalHeadline(row, options)),
    cluster: cluster ?? row,
    uptime: uptimeIn(lanes, row.id).share,
  };
};

const readTopology = async (options: EmbedOptions): Promise<EmbedOf<'topology'>> => {
  const id = await clusterOf(options);
  const [cluster, { nodes }] = await Promise.all([
    readCluster(id, readOptions(options)),
    readNodes({ ...readOptions(options), cluster: id, sort: 'name', limit: Infinity }),
  ]);
  return {
    panel: 'topology',
    ...frameOf(options, cluster.at),
    ...(await criticalHeadline(cluster, options)),
    cluster: withoutWords(cluster),
    nodes,
  };
};

/** The highest φ per bucket; null if a bucket has no measurement. A point at the end of a bucket belongs to it. */
const bucketed = (
  points: readonly { readonly at: Ms; readonly phi: number | null }[],
  from: Ms,
  to: Ms,
): { at: string; phi: number | null }[] => {
  const bucketMs = Math.max(MIN_BUCKET_MS, (to - from) / PHI_BUCKETS);
  const highest = new Map<number, number>();
  for (const { at, phi } of points) {
    const bucket = Math.ceil((at - from) / bucketMs) - 1;
    if (phi !== null) highest.set(bucket, Math.max(phi, highest.get(bucket) ?? 0));
  }
  return Array.from({ length: Math.ceil((to - from) / bucketMs) }, (_, bucket) => ({
    at: iso(Math.round(from + (bucket + 0.5) * bucketMs)),
    phi: highest.get(bucket) ?? null,
  }));
};

const phiHistory = async (node: NodeDto, options: EmbedOptions) => {
  if (options.rangeMs <= FULL_RATE_MS) {
    const from = Date.parse(node.at) - options.rangeMs;
    return node.phiHistory.filter((point) => Date.parse(point.at) >= from);
  }
  const to = Date.parse(node.at);
  const from = to - options.rangeMs;
  return bucketed(await live().past.phi(node.id, from, to), from, to);
};

const readSuspicion = async (options: EmbedOptions): Promise<EmbedOf<'suspicion'>> => {
  const cluster = options.cluster === null ? null : await clusterOf(options);
  const mostSuspect = await readNodes({
    ...readOptions(options),
    cluster,
    sort: 'suspicion',
    limit: options.node === null ? MAX_NODES : Infinity,
  });
  const common = {
    panel: 'suspicion',
    ...frameOf(options, mostSuspect.at),
    counts: mostSuspect.counts,
  } as const;
  if (options.node === null) {
    const headline = headlineDto(nodesHeadline(mostSuspect.statuses), options);
    return { ...common, headline, nodes: mostSuspect.nodes, node: null };
  }
  const row = mostSuspect.nodes.find((each) => each.id === options.node);
  if (row === undefined)
    throw embedProblem('not-found', 'unknown-node', { name: options.node }, options.lang, 'node');
  const node = await readNode(options.node, readOptions(options));
  const { suspicion, certainty } = node;
  const { clusters } = await readClusters(readOptions(options), (id) =>
    node.clusters.some((own) => own.id === id),
  );
  return {
    ...common,
    headline: headlineDto(
      withCritical(
        nodeHeadline(
          node,
          clusters.filter(({ id }) => (cluster ?? id) === id),
        ),
        await criticalFor(options, { node: node.id, cluster }),
      ),
      options,
    ),
    nodes: [row],
    node: { suspicion, certainty, history: await phiHistory(node, options) },
  };
};

const readLeader = async (options: EmbedOptions): Promise<EmbedOf<'leader'>> => {
  const id = await clusterOf(options);
  const cluster = await readCluster(id, readOptions(options));
  const lanes = await lanesBefore(options, cluster.at, 'role', id);
  const to = Date.parse(cluster.at);
  const elections = { from: to - options.rangeMs, to, kinds: ['leader.elected'], cluster: id, node: null };
  const { events } = await live().history.readEvents(elections, MAX_ELECTIONS, null);
  return {
    panel: 'leader',
    ...frameOf(options, cluster.at),
    headline: headlineDto(
      withCritical(consensusHeadline(cluster), await criticalFor(options, { cluster: id })),
      options,
    ),
    cluster: withoutWords(cluster),
    lanes,
    leaderChanges: events.filter((event) => !isVariant(event, 'first-seen')).length,
  };
};

const readServices = async (options: EmbedOptions): Promise<EmbedOf<'services'>> => {
  const [services, incidents, critical] = await Promise.all([
    servicesFor(options, MAX_SERVICES),
    incidentsFor(options),
    criticalFor(options, { service: '*' }),
  ]);
  const { at, counts, workloads, calls } = services;
  const headline = headlineDto(
    withCritical(servicesHeadline(services, incidents, translatorOf(options)), critical),
    options,
  );
  return { panel: 'services', ...frameOf(options, at), headline, counts, workloads, calls };
};

/** Reads the data of each panel. */
export const READERS: Readonly<Record<EmbedPanelName, (options: EmbedOptions) => Promise<EmbedDto>>> = {
  overview: readOverview,
  status: readStatusPage,
  uptime: readUptime,
  incidents: readPublicIncidents,
  cluster: readVerdict,
  topology: readTopology,
  suspicion: readSuspicion,
  leader: readLeader,
  alerts: readCurrentAlerts,
  chart: readChart,
  timeline: readAlertTimeline,
  fleet: readFleet,
  services: readServices,
  risks: readOpenRisks,
  dashboard: readDashboard,
};
