import 'server-only';

import { LANE_KINDS } from '#lib/events/lane.ts';
import { recordChange } from '#lib/accounts/api/audit.ts';
import { scopeOfNodes } from '#lib/alerting/api/cluster-scopes.ts';
import { SIX_HOURS_MS } from '#lib/events/api/read-events.ts';
import { textDto } from '#lib/http/dto.ts';
import { actor, mayRead } from '#lib/http/principal.ts';
import { Problem } from '#lib/http/problem.ts';
import { AT, choice, choices, instant, LANG, page, text } from '#lib/http/query.ts';
import { route } from '#lib/http/route.ts';
import { NODE_STATES } from '#lib/model/clusters/node.ts';

import { CriticalSchema } from './critical-schema.ts';
import { CRITICAL_QUERY, readCritical } from './critical.ts';
import { profileRoutes } from './profile-routes.ts';
import {
  GROUPS_QUERY,
  HEARTBEAT_TARGETS_QUERY,
  readCluster,
  readClusters,
  readHeartbeatTargets,
  readNode,
  readNodes,
  readReplicationGroups,
  readStatus,
  readTimeline,
  SORT_NAMES,
} from './read.ts';
import {
  ClusterSchema,
  ClustersSchema,
  HeartbeatTargetsSchema,
  NodeSchema,
  NodeSourceSchema,
  NodesSchema,
  ReplicationGroupsSchema,
  SensitivitySchema,
  StatusSchema,
  TimelineSchema,
} from './schema.ts';
import { live } from './services.ts';
import { liveStream } from './stream.ts';

export const stateRoutes = [
  route('get /api/status', {
    summary: 'How the monitor itself is',
    query: { ...LANG, ...AT },
    isBatched: true,
    answer: StatusSchema,
    handle: ({ query, lang }) => readStatus({ lang, at: query.at }),
  }),
  route('get /api/critical', {
    summary: 'The critical alerts and failing probes that no verdict tells of',
    query: { ...LANG, ...CRITICAL_QUERY },
    isBatched: true,
    answer: CriticalSchema,
    handle: ({ query }) => readCritical(query),
  }),
  route('get /api/clusters', {
    summary: 'Clusters, worst first',
    isByCluster: true,
    query: { ...LANG, ...AT },
    isBatched: true,
    answer: ClustersSchema,
    handle: ({ query, lang }) => readClusters({ lang, at: query.at }, (id) => mayRead([id])),
  }),
  route('get /api/clusters/{cluster}', {
    summary: 'One cluster, whole',
    isByCluster: true,
    query: { ...LANG, ...AT },
    isBatched: true,
    answer: ClusterSchema,
    handle: ({ params, query, lang }) => readCluster(params.cluster, { lang, at: query.at }),
  }),
  route('get /api/clusters/{cluster}/groups', {
    summary: 'The partitions, queues or streams of one cluster, worst first',
    isByCluster: true,
    query: GROUPS_QUERY,
    answer: ReplicationGroupsSchema,
    handle: ({ params, query }) => readReplicationGroups(params.cluster, query),
  }),
  route('get /api/clusters/{cluster}/sensitivity', {
    summary: 'How many false alarms each limit of silence would have caused in the last week',
    answer: SensitivitySchema,
    handle: async ({ params, lang }) => {
      const { id } = await readCluster(params.cluster, { lang, at: null });
      const report = await live().detection.sensitivity(id);
      if (report === null) throw new Problem('not-found', `${id} has no heartbeats of its own`);
      return report;
    },
  }),
  route('post /api/clusters/{cluster}/accept-size', {
    summary: 'Accept a cluster without its missing or dropped members; changes nothing if there are none',
    clusterScope: async ({ params }) => [params.cluster],
    handle: async ({ params, lang }) => {
      const { id } = await readCluster(params.cluster, { lang, at: null });
      await live().detection.acceptSize(id, actor());
    },
  }),
  route('get /api/nodes', {
    summary: 'Nodes, worst first',
    isByCluster: true,
    query: {
      ...LANG,
      ...AT,
      ...page(200, 20_000),
      cluster: text('only members of this cluster'),
      state: choice(NODE_STATES, 'only in this state'),
      zone: text('only in this zone'),
      q: text('part of the name'),
      sort: choice(SORT_NAMES, 'worst, name, zone or suspicion'),
    },
    isBatched: true,
    answer: NodesSchema,
    handle: ({ query, lang }) => readNodes({ ...query, lang }),
  }),
  route('get /api/nodes/{node}', {
    summary: 'One node, whole',
    query: { ...LANG, ...AT },
    answer: NodeSchema,
    handle: ({ params, query, lang }) => readNode(params.node, { lang, at: query.at }),
  }),
  route('get /api/nodes/{node}/source', {
    summary: 'Why a node is monitored: it pushed, or the configuration, discovery or its cluster lists it',
    answer: NodeSourceSchema,
    handle: ({ params }) => live().detection.source(params.node),
  }),
  route('post /api/nodes/{node}/check-now', {
    summary: 'Send the requests to a node that are held back, once; changes nothing if there are none',
    // Otherwise, all measurements of the node would be recorded as its settings.
    isSelfAudited: true,
    clusterScope: ({ params }) => scopeOfNodes([params.node]),
    handle: async ({ params, lang }) => {
      const { id } = await readNode(params.node, { lang, at: null });
      await live().detection.checkNow(id);
      recordChange({ action: 'created', kind: 'check-now', subject: id, before: null, after: null });
    },
  }),
  route('delete /api/nodes/{node}', {
    summary:
      'Forget a pushed node that is gone, or a member that is no longer ours, until it pushes or joins again; 409 says where to remove any other node',
    // Otherwise, all measurements of the node would be recorded as its settings.
    isSelfAudited: true,
    clusterScope: ({ params }) => scopeOfNodes([params.node]),
    handle: async ({ params, lang }) => {
      const why = await live().detection.forget(params.node, actor());
      if (why !== null) throw new Problem('conflict', textDto(why, lang).text);
      recordChange({ action: 'deleted', kind: 'nodes', subject: params.node, before: null, after: null });
    },
  }),
  ...profileRoutes,
  route('get /api/timeline', {
    summary: 'Lanes of level, state, role, alert and writes over a range',
    query: {
      at: instant('a past instant (RFC 3339); absent: now'),
      from: instant('from this instant; absent: six hours before the end'),
      to: instant('to this instant; absent: `at`, else now'),
      cluster: text('only of this cluster'),
      clusters: text('only the levels of these clusters, joined by commas'),
      node: text('only of this node'),
      kinds: choices(
        LANE_KINDS,
        'level, state, role, alert, writes, joined by commas; absent: level, state, role',
      ),
      merge: choice(['worst'], '`worst`: one lane a kind, of the worst that stood and on how many'),
    },
    answer: TimelineSchema,
    handle: async ({ query: { at, from, to, cluster, clusters, node, kinds, merge } }) => {
      const wanted = kinds ?? (clusters === null ? ['level', 'state', 'role'] : ['level']);
      if (clusters !== null && wanted.join() !== 'level')
        throw new Problem('bad-request', 'clusters: only for the kind level', 'clusters');
      if (merge !== null && wanted.includes('role'))
        throw new Problem('bad-request', 'merge: no role is worse than another', 'merge');
      const end = to ?? at ?? Date.now();
      return readTimeline({
        from: from ?? end - SIX_HOURS_MS,
        to: end,
        cluster,
        clusters: clusters?.split(','),
        node,
        kinds: LANE_KINDS.filter((kind) => wanted.includes(kind)),
        merged: merge !== null,
      });
    },
  }),
  route('get /api/heartbeat-targets', {
    summary: 'What is probed or pushes, with its last outcome; those that fail first',
    query: HEARTBEAT_TARGETS_QUERY,
    answer: HeartbeatTargetsSchema,
    handle: ({ query }) => readHeartbeatTargets(query),
  }),
  route('get /api/stream', {
    summary:
      'Live: a snapshot, committed events, and what changed. 503 with Retry-After while 200 streams are open',
    query: {
      ...LANG,
      scope: text(
        'overview, cluster:<id>, node:<id>, nodes:<ids joined by +>, joined by commas; with brief, clusters have no strip, and mostSuspect only while a member is suspect',
      ),
      lastEventId: text('resume after this event, where the Last-Event-ID header cannot be set'),
    },
    answer: 'text/event-stream',
    handle: ({ request, query, lang }) =>
      liveStream(
        live(),
        query.scope ?? 'overview',
        lang,
        request.headers.get('last-event-id') ?? query.lastEventId,
        request.signal,
      ),
  }),
];
