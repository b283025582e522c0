import 'server-only';

import type { NodeStatus } from '#lib/events/projection.ts';
import { uptimeOf } from '#lib/model/clusters/uptime.ts';
import { Problem } from '#lib/http/problem.ts';
import { AT, LANG } from '#lib/http/query.ts';
import { route } from '#lib/http/route.ts';
import { milliseconds } from '#lib/http/time-range.ts';
import { live as liveHosts } from '#lib/infrastructure/api/services.ts';
import { exporterFinder } from '#lib/infrastructure/node-hosts.ts';
import { DAY_MS } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';

import { ProfileSchema, UptimeSchema } from './profile-schema.ts';
import type { UptimeDto } from './profile-schema.ts';
import { clusterProfile, MAX_LISTED, nodeProfile } from './profile.ts';
import { live } from './services.ts';
import { snapshot } from './snapshot.ts';

const UPTIME_DAYS = [1, 7, 30];
const QUERY = { ...LANG, ...AT, stepMs: milliseconds('the step of the charts, which rates cover at least') };

const missing = (kind: 'node' | 'cluster', id: string): never => {
  throw new Problem('not-found', `no ${kind} is called "${id}"`);
};

/** The `instance` of the node exporter on each node's machine. */
const exportersOf = async (nodes: readonly NodeStatus[], at: Ms | null): Promise<string[]> => {
  const { hosts } = await liveHosts().infrastructure.read(at, { by: 'hosts' }, Infinity);
  const exporterOf = exporterFinder(hosts);
  return nodes.flatMap((node) => exporterOf(node) ?? []);
};

/** A node is unavailable while it is down, and a cluster while it is lost. */
const readUptime = async (kind: 'node' | 'cluster', id: string, at: Ms | null): Promise<UptimeDto> => {
  const state = await snapshot(live(), at).state();
  if (!state[`${kind}s`].has(id)) missing(kind, id);
  const { lanes } = await live().history.timeline({
    from: state.at - Math.max(...UPTIME_DAYS) * DAY_MS,
    to: state.at,
    ...(kind === 'node'
      ? { node: id, cluster: null, kinds: ['state'] }
      : { node: null, cluster: id, kinds: ['level'] }),
  });
  const periods = UPTIME_DAYS.map((days) => {
    const start = state.at - days * DAY_MS;
    const { share, observedMs } = uptimeOf(
      (lanes[0]?.segments ?? [])
        .filter(({ to }) => to > start)
        .map(({ from, to, value, detail }) => ({
          detail,
          from: Math.max(start, from),
          to,
          value: value === 'down' ? 'lost' : value,
        })),
    );
    return { days, share, observedMs };
  });
  return { periods };
};

export const profileRoutes = [
  route('get /api/nodes/{node}/profile', {
    summary: 'The queries for the charts, certificates and alerts of one node',
    query: QUERY,
    answer: ProfileSchema,
    handle: async ({ params, query: { at, stepMs }, lang }) => {
      const state = await snapshot(live(), at).state();
      const node = state.nodes.get(params.node) ?? missing('node', params.node);
      const clusters = node.clusters.flatMap(({ id }) => state.clusters.get(id)?.status ?? []);
      const hosts = await exportersOf([node.status], at);
      return nodeProfile(node.status, clusters, { lang, stepMs: stepMs ?? 0, hosts });
    },
  }),
  route('get /api/clusters/{cluster}/profile', {
    summary: 'The queries for the charts, certificates and alerts of one cluster',
    query: QUERY,
    answer: ProfileSchema,
    handle: async ({ params, query: { at, stepMs }, lang }) => {
      const state = await snapshot(live(), at).state();
      const { status } = state.clusters.get(params.cluster) ?? missing('cluster', params.cluster);
      const members = status.members.flatMap(({ node }) => state.nodes.get(node)?.status ?? []);
      const hosts = await exportersOf(members.slice(0, MAX_LISTED), at);
      return clusterProfile(status, members, { lang, stepMs: stepMs ?? 0, hosts });
    },
  }),
  route('get /api/nodes/{node}/uptime', {
    summary: 'How much of the last 1, 7 and 30 days one node wasn’t down',
    query: { ...LANG, ...AT },
    answer: UptimeSchema,
    handle: ({ params, query }) => readUptime('node', params.node, query.at),
  }),
  route('get /api/clusters/{cluster}/uptime', {
    summary: 'How much of the last 1, 7 and 30 days one cluster was available',
    query: { ...LANG, ...AT },
    answer: UptimeSchema,
    handle: ({ params, query }) => readUptime('cluster', params.cluster, query.at),
  }),
];
