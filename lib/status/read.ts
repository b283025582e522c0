import 'server-only';

import { withSparks } from '#lib/detection/api/recorded-state.ts';
import type { State } from '#lib/detection/api/state.ts';
import { SILENCE_STANDS_OUT_PHI } from '#lib/detection/live.ts';
import type { LiveCluster, LiveNode } from '#lib/detection/live.ts';
import type { NodeStatus } from '#lib/events/projection.ts';
import type { TimelineQuery } from '#lib/events/timeline.ts';
import { currentTitles, iso } from '#lib/http/dto.ts';
import { mapInTurns } from '#lib/http/in-turns.ts';
import { Problem } from '#lib/http/problem.ts';
import { AT, choice, count, page, text } from '#lib/http/query.ts';
import type { Parsed } from '#lib/http/query.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { verdictRank } from '#lib/model/clusters/shown.ts';
import { compareNaturally } from '#lib/model/strings/natural.ts';
import { matchesAll } from '#lib/model/strings/word-filter.ts';
import { isMaintained } from '#lib/model/clusters/node.ts';
import type { NodeState } from '#lib/model/clusters/node.ts';
import { GROUP_SORTS, GROUP_STATES } from '#lib/model/clusters/replication-group.ts';
import { countStatuses, statusRank } from '#lib/model/status.ts';
import type { Ms } from '#lib/model/time.ts';
import { namesBy } from '#lib/model/titles.ts';

import {
  briefRowDto,
  clusterDto,
  clusterRowDto,
  countStates,
  nodeDto,
  nodeRowDto,
  replicationGroupDto,
} from './dto.ts';
import type { ClustersState, Strips } from './dto.ts';
import { heartbeatTargetDto, statusDto } from './monitor-dto.ts';
import type {
  ClusterDto,
  ClustersDto,
  HeartbeatTargetsDto,
  NodeDto,
  NodesDto,
  ReplicationGroupsDto,
  StatusDto,
  TimelineDto,
} from './schema.ts';
import { live } from './services.ts';
import { snapshot } from './snapshot.ts';
import { liveStrips, pastStrips } from './strips.ts';
import { statusOfCluster, statusOfNode } from './subjects.ts';
import type { Subjects } from './subjects.ts';

export interface ReadOptions {
  readonly lang: Lang;
  readonly at?: Ms | null;
}

interface ClusterOptions extends ReadOptions {
  /** Absent: those of the last six hours. */
  readonly strips?: Strips;
}

/**
 * The status of the monitor itself. For a past time, self-monitoring and the configuration error come from the
 * event log; everything else is current.
 */
export const readStatus = async ({ lang, at = null }: ReadOptions): Promise<StatusDto> => {
  const engine = live();
  return statusDto(await snapshot(engine, at).health(), engine, lang);
};

/** Some clusters, worst first, with all that their rows are made of. */
const readClustersState = async (
  { at = null, strips: given }: ClusterOptions,
  isWanted: (id: string) => boolean,
): Promise<ClustersState & { readonly wanted: readonly LiveCluster[] }> => {
  const engine = live();
  const subjects = await snapshot(engine, at).subjects();
  const sorted = sortClusters(subjects, isWanted);
  const [strips, wanted] = await Promise.all([
    given ?? (at === null ? liveStrips(engine, subjects) : pastStrips(engine, at)),
    at === null ? sorted : withSparks(engine, sorted, at),
  ]);
  return { ...subjects, strips, wanted };
};

/** Worst first, then by name, so that the order is stable. */
export const sortClusters = (
  subjects: Subjects,
  isWanted: (id: string) => boolean = () => true,
): LiveCluster[] =>
  [...subjects.clusters.values()]
    .filter(({ status }) => isWanted(status.id))
    .map((cluster) => ({ cluster, ...statusOfCluster(subjects, cluster.status) }))
    .sort(
      (a, b) =>
        statusRank(a.status) - statusRank(b.status) ||
        verdictRank(a.cluster.status) - verdictRank(b.cluster.status) ||
        a.cluster.status.name.localeCompare(b.cluster.status.name),
    )
    .map(({ cluster }) => cluster);

export const readState = (at: Ms | null): Promise<State> => snapshot(live(), at).state();

/** The rows that pages begin with; null: there are more than `most`. */
export const readBriefClusters = async (lang: Lang, most: number): Promise<ClustersDto | null> => {
  if ((await readState(null)).clusters.size > most) return null;
  const shown = await snapshot(live(), null).subjects();
  return { at: iso(shown.at), clusters: sortClusters(shown).map((each) => briefRowDto(each, shown, lang)) };
};

export const readClusters = async (
  options: ClusterOptions,
  isWanted: (id: string) => boolean = () => true,
): Promise<ClustersDto> => {
  const shown = await readClustersState(options, isWanted);
  return {
    at: iso(shown.at),
    clusters: await mapInTurns(shown.wanted, (each) => clusterRowDto(each, shown, options.lang)),
  };
};

export const readCluster = async (id: string, { lang, at = null }: ReadOptions): Promise<ClusterDto> => {
  if (at === null) await live().detection.renewNumbers(id);
  const shown = await readClustersState({ lang, at }, (each) => each === id);
  const [cluster] = shown.wanted;
  if (cluster === undefined) throw new Problem('not-found', `no cluster is called "${id}"`);
  return clusterDto(cluster, shown, lang);
};

export const GROUPS_QUERY = {
  ...page(100, 10_000),
  filter: choice(GROUP_STATES, 'only in this state'),
  q: text('part of the name'),
  sort: choice(GROUP_SORTS, 'worst or name'),
};

/** Only the current ones: past ones aren't recorded. */
export const readReplicationGroups = async (
  cluster: string,
  { filter, q, sort, limit, cursor }: Parsed<typeof GROUPS_QUERY>,
): Promise<ReplicationGroupsDto> => {
  const from = cursor ?? 0;
  const query = { cluster, state: filter, name: q, sort: sort ?? 'worst', from, limit };
  const state = await readState(null);
  if (!state.clusters.has(cluster)) throw new Problem('not-found', `no cluster is called "${cluster}"`);
  const none = { observedAt: state.at, found: 0, groups: [] };
  const page = (await live().detection.groups(query)) ?? none;
  const end = from + limit;
  return {
    at: iso(page.observedAt),
    found: page.found,
    groups: page.groups.map(replicationGroupDto),
    next: end < page.found ? String(end) : null,
  };
};

export interface NodeQuery extends ReadOptions {
  readonly cluster?: string | null;
  readonly state?: NodeState | null;
  readonly zone?: string | null;
  readonly q?: string | null;
  readonly isWanted?: (node: NodeStatus) => boolean;
  readonly sort?: (typeof SORT_NAMES)[number] | null;
  readonly limit?: number;
  readonly cursor?: number | null;
}

/** φ if the node's silence stands out. Lower values change all the time, which would mix up the pages of a list. */
const notablePhi = ({ phi }: LiveNode): number => (phi !== null && phi >= SILENCE_STANDS_OUT_PHI ? phi : 0);
type Ranked = LiveNode & { readonly rank: number };
const SORTS = {
  worst: (a: Ranked, b: Ranked) => a.rank - b.rank || notablePhi(b) - notablePhi(a),
  name: () => 0,
  zone: (a: LiveNode, b: LiveNode) => (a.status.labels.zone ?? '').localeCompare(b.status.labels.zone ?? ''),
  suspicion: (a: LiveNode, b: LiveNode) =>
    Number(isMaintained(a.status)) - Number(isMaintained(b.status)) || (b.phi ?? -1) - (a.phi ?? -1),
} as const;
export const SORT_NAMES = ['worst', 'name', 'zone', 'suspicion'] as const;

export const readNodes = async (query: NodeQuery): Promise<NodesDto> => {
  const shown = await snapshot(live(), query.at ?? null).subjects();
  const compare = SORTS[query.sort ?? 'worst'];
  const start = query.cursor ?? 0;
  const word = query.q?.toLowerCase();
  const nameOf = namesBy(currentTitles());
  const matching = [...shown.nodes.values()].filter(
    ({ status, clusters }) =>
      (query.isWanted?.(status) ?? true) &&
      (query.cluster == null || clusters.some((membership) => membership.id === query.cluster)) &&
      (query.state == null || status.state === query.state) &&
      (query.zone == null || status.labels.zone === query.zone) &&
      (word == null ||
        [status.name, status.id, nameOf('node', status.id)].some((each) =>
          each.toLowerCase().includes(word),
        )),
  );
  const statuses = matching.map((node) => statusOfNode(shown, node));
  const sorted = matching
    .map((node, i) => ({ ...node, rank: statusRank(statuses[i]?.status ?? 'unknown') }))
    .sort((a, b) => compare(a, b) || compareNaturally(a.status.name, b.status.name));
  const end = start + (query.limit ?? 200);
  return {
    at: iso(shown.at),
    counts: countStates(matching.map((node) => node.status)),
    statuses: countStatuses(statuses),
    nodes: await mapInTurns(sorted.slice(start, end), (node) => nodeRowDto(node, shown)),
    next: end < matching.length ? String(end) : null,
  };
};

export const readNode = async (id: string, { lang, at = null }: ReadOptions): Promise<NodeDto> => {
  const engine = live();
  const shown = snapshot(engine, at);
  const state = await shown.subjects();
  const node = state.nodes.get(id);
  const detail = node === undefined ? null : await shown.node(id);
  if (node === undefined || detail === null) throw new Problem('not-found', `no node is called "${id}"`);
  return nodeDto(node, detail, state, engine.monitorName, lang);
};

export const readTimeline = async (query: TimelineQuery): Promise<TimelineDto> => {
  if (query.to <= query.from) throw new Problem('bad-request', 'to must be later than from', 'to');
  const { lanes, truncated, hasTooManyAlerts = false } = await live().history.timeline(query);
  return {
    truncated,
    hasTooManyAlerts,
    lanes: await mapInTurns(lanes, (lane) => ({
      kind: lane.kind,
      subject: lane.subject,
      segments: lane.segments.map((segment) => ({
        from: iso(segment.from),
        to: iso(segment.to),
        value: segment.value,
        detail: segment.detail as TimelineDto['lanes'][number]['segments'][number]['detail'], // readonly JSON to plain JSON
      })),
    })),
  };
};

export const HEARTBEAT_TARGETS_QUERY = {
  ...AT,
  q: text('words of the node, job, address or error'),
  limit: count(1_000_000, 1_000_000, 'how many at most'),
};

export const readHeartbeatTargets = async ({
  at,
  q,
  limit,
}: Parsed<typeof HEARTBEAT_TARGETS_QUERY>): Promise<HeartbeatTargetsDto> => {
  const shown = snapshot(live(), at);
  const [state, targets] = await Promise.all([shown.state(), shown.heartbeatTargets()]);
  const nameOf = namesBy(currentTitles());
  const all = targets.map((target) => {
    const own = state.nodes.get(target.node)?.status.state ?? 'unknown';
    return { target, own, rank: own === 'down' ? 0 : own !== 'up' || target.last?.error != null ? 1 : 2 };
  });
  const found = all
    .filter(
      ({ target: { node, job, url, last } }) =>
        !q ||
        matchesAll(q, [
          node,
          nameOf('node', node),
          job,
          nameOf('cluster', job),
          url ?? '',
          last?.error ?? '',
        ]),
    )
    .sort((a, b) => a.rank - b.rank);
  return {
    at: iso(state.at),
    total: all.length,
    up: all.filter(({ own }) => own === 'up').length,
    found: found.length,
    targets: await mapInTurns(found.slice(0, limit), ({ target, own }) => heartbeatTargetDto(target, own)),
  };
};
