import type { DiscoveredGroup } from '#lib/discovery/discovery.ts';
import type { ScrapeTarget } from '#lib/metrics/scrape/target.ts';
import { targetsOf } from '#lib/metrics/service/targets.ts';
import { parseHostPort } from '#lib/model/targets/host-port.ts';
import type { TargetGroup } from '#lib/model/targets/target-group.ts';

import type { NodesConfig } from '../config/config.ts';

/** A slow connection still counts as a response. */
const TIMEOUT_MS = 5000;
const DEFAULT_PORTS: Readonly<Record<string, string>> = { 'http:': '80', 'https:': '443' };

/** The address behind a scrape target. Exporters that probe other addresses are what is monitored, not those. */
const groupOf = ({ url, labels }: ScrapeTarget): TargetGroup[] => {
  const { protocol, hostname, port } = new URL(url);
  const parsed = parseHostPort(`${hostname}:${port || DEFAULT_PORTS[protocol]}`);
  const { job: _job, ...others } = labels;
  return parsed.ok ? [{ targets: [parsed.address], labels: others }] : [];
};

/**
 * Adds the scrape targets as nodes, so that a `prometheus.yml` alone fills all pages. They are up while they accept
 * connections, and named by their address: several targets may have the same `instance` or `node`. Jobs behind a proxy are left out, because their targets can't be reached directly.
 * @param found the discovered targets, by job
 */
export const withScrapedNodes = (
  config: NodesConfig,
  found: readonly (readonly [string, readonly DiscoveredGroup[]])[],
): NodesConfig => {
  if (!config.self.areTargetsNodes) return config;
  const byJob = Map.groupBy(targetsOf(config, new Map(found)).active, ({ job }) => job);
  const taken = new Set([...config.clusters, ...config.heartbeats].map(({ name }) => name));
  const jobs = config.scrapes.flatMap((job) => {
    const groups = (byJob.get(job.name) ?? []).filter(({ refusal }) => refusal === null).flatMap(groupOf);
    if (groups.length === 0 || job.access.http?.proxy != null) return [];
    return {
      name: taken.has(job.name) ? `${job.name}-targets` : job.name,
      intervalMs: job.intervalMs,
      timeoutMs: Math.min(TIMEOUT_MS, job.timeoutMs),
      pull: { kind: 'tcp' as const },
      push: null,
      isSecondary: true,
      groups,
      unrelabelled: [],
      discoveries: [],
      relabel: [],
    };
  });
  return { ...config, heartbeats: [...config.heartbeats, ...jobs] };
};
