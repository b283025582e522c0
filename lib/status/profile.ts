import type { ClusterStatus } from '#lib/events/projection.ts';
import { textDto } from '#lib/http/dto.ts';
import { instancesOf } from '#lib/infrastructure/node-hosts.ts';
import type { NamedNode } from '#lib/infrastructure/node-hosts.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { ofHostsOf } from '#lib/model/rules/host-queries.ts';
import { CERTIFICATE_METRIC } from '#lib/model/targets/certificate.ts';
import { formatDuration } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';
import { FREE_SHARE } from '#lib/query/machine-readings.ts';
import { perSecond } from '#lib/systems/key-charts.ts';
import type { KeyChart } from '#lib/systems/key-charts.ts';
import { systemOf } from '#lib/systems/registry.ts';

import type { KeyChartDto, ProfileDto } from './profile-schema.ts';

/** With more members, charts show the highest value and the median. */
const MAX_LINES = 7;
/** More members aren't named one by one in a query. */
export const MAX_LISTED = 30;
/** A window must hold several samples, and exporters are often scraped once a minute. */
const WINDOW_MS = { node: 120_000, instance: 300_000 };

const HOST_CHARTS: readonly KeyChart[] = [
  {
    title: 'chart.host-cpu',
    unit: 'ratio',
    // As a share of all modes, it is also right while the series is younger than the window.
    query: ({ members, window }) =>
      `1 - sum by (instance) ${perSecond('rate', 'node_cpu_seconds_total', { members: `{mode="idle", ${members.slice(1)}`, window })} / sum by (instance) (rate(node_cpu_seconds_total${members}${window}))`,
  },
  {
    title: 'chart.host-memory',
    unit: 'ratio',
    query: ({ members }) =>
      `1 - node_memory_MemAvailable_bytes${members} / node_memory_MemTotal_bytes${members}`,
  },
  {
    title: 'chart.host-disk',
    unit: 'ratio',
    query: ({ members }) => `1 - ${FREE_SHARE.replace('{', () => `${members.slice(0, -1)}, `)}${members}`,
  },
];

/** A refused connection is quick, but no response. */
const responseTime = (selector: string, filter = ''): KeyChart => ({
  title: 'chart.response-time',
  unit: 'seconds',
  query: () => `quorate_probe_duration_seconds${selector} and quorate_probe_success${selector} == 1${filter}`,
});

const is = (label: string, value: string): string => `${label}=${JSON.stringify(value)}`;
const ofMembersOf = (cluster: string): string =>
  ` and on (node) quorate_member_info{${is('cluster', cluster)}}`;
const instanceIn = (values: readonly string[]): string =>
  `instance=~${JSON.stringify([...new Set(values)].map((value) => value.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&')).join('|'))}`;

interface View {
  readonly lang: Lang;
  readonly stepMs: Ms;
  /** The `instance` of the node exporters on its machines. */
  readonly hosts: readonly string[];
}
interface Cluster {
  readonly id: string;
  readonly system: string;
  readonly members: readonly Pick<ClusterStatus['members'][number], 'node' | 'role'>[];
}

/** @param count of the members that the page shows */
const chartsFor =
  ({ lang, stepMs }: View, count: number) =>
  (charts: readonly KeyChart[], matchers: string, label: 'node' | 'instance' = 'node'): KeyChartDto[] =>
    charts.map(({ title, unit = null, query, limit, by }) => {
      const windowMs = Math.max(stepMs, WINDOW_MS[label]);
      const scope = { members: `{${matchers}}`, window: `[${formatDuration(windowMs)}]` };
      const eachOver = (window: string): string => `max by (${by ?? label}) (${query({ ...scope, window })})`;
      const each = eachOver(scope.window);
      const queries: KeyChartDto['queries'] =
        count > MAX_LINES && by === undefined
          ? [
              { kind: 'highest', expr: `max(${each})` },
              { kind: 'median', expr: `quantile(0.5, ${each})` },
            ]
          : [{ kind: 'each', expr: each }];
      if (limit !== undefined)
        queries.push({
          kind: count > 1 ? 'lowest-limit' : 'limit',
          expr: `min(${limit}${scope.members} > 0)`,
        });
      return {
        title: textDto({ code: title, params: {} }, lang),
        unit,
        windowMs: each.includes(scope.window) ? windowMs : null,
        alertExpr: eachOver(`[${formatDuration(WINDOW_MS[label])}]`),
        queries,
      };
    });

/** Charts list the hosts of their time. A rule must also cover those that come later. */
const hostCharts = (
  draw: ReturnType<typeof chartsFor>,
  matchers: string,
  of: Parameters<typeof ofHostsOf>[1],
): KeyChartDto[] => {
  const ofAny = draw(HOST_CHARTS, 'instance!=""', 'instance');
  return draw(HOST_CHARTS, matchers, 'instance').map((chart, i) => ({
    ...chart,
    alertExpr: ofHostsOf((ofAny[i] ?? chart).alertExpr, of),
  }));
};

/** Checks and scrapes both see certificates. */
const firstExpiry = (checked: string, scraped: string): string =>
  `min by (certificate) ((${CERTIFICATE_METRIC}${checked} or ${CERTIFICATE_METRIC}{${scraped}}) > 0)`;

/** The charts, certificates and alerts of a node. */
export const nodeProfile = (node: NamedNode, clusters: readonly Cluster[], view: View): ProfileDto => {
  const draw = chartsFor(view, 1);
  const own = is('node', node.id);
  // A sentinel has neither data nor a log to draw.
  const withData = clusters.filter(
    ({ members }) => members.find((each) => each.node === node.id)?.role !== 'sentinel',
  );
  const instances = instanceIn(instancesOf(node));
  // The node of a check changes with its address, which a rule must outlast.
  const check = clusters.find(({ system, members }) => system === 'heartbeats' && members.length === 1)?.id;
  const [lasting] = draw(check === undefined ? [] : [responseTime('', ofMembersOf(check))], own);
  const subject = check === undefined ? { node: node.id } : { cluster: check };
  return {
    charts: [
      ...draw([responseTime(`{${own}}`)], own).map((chart) => ({
        ...chart,
        alertExpr: (lasting ?? chart).alertExpr,
      })),
      ...withData.flatMap(({ id, system }) =>
        draw(
          systemOf(system)?.charts?.filter(({ by }) => by === undefined || by === 'state') ?? [],
          `${is('cluster', id)}, ${own}`,
        ),
      ),
      ...(view.hosts.length === 0 ? [] : hostCharts(draw, instanceIn(view.hosts), subject)),
    ],
    certificates: firstExpiry(`{${own}}`, instances),
    alertFilters: [own, instances],
  };
};

/** The same for a cluster. The exporters of a large one are those of the scrape job with its name. */
export const clusterProfile = (
  { id, system }: Cluster,
  members: readonly NamedNode[],
  view: View,
): ProfileDto => {
  const draw = chartsFor(view, members.length);
  const own = is('cluster', id);
  const ofMembers = ofMembersOf(id);
  const scraped = (instances: readonly string[]): string =>
    members.length > MAX_LISTED || instances.length === 0 ? is('job', id) : instanceIn(instances);
  return {
    charts: [
      ...draw([responseTime('', ofMembers), ...(systemOf(system)?.charts ?? [])], own),
      ...(view.hosts.length === 0 ? [] : hostCharts(draw, scraped(view.hosts), { cluster: id })),
    ],
    certificates: firstExpiry(ofMembers, scraped(members.flatMap(instancesOf))),
    alertFilters: [own],
  };
};
