import { hostOf, parseHostPort } from '#lib/model/targets/host-port.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { MachineReading } from '#lib/model/clusters/machine-reading.ts';
import { COUNTED_FILE_SYSTEMS } from '#lib/model/risks/file-systems.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Expr } from './promql/ast.ts';
import { instantQuery, parsePromql } from './promql/promql.ts';
import type { Queryable } from './promql/value.ts';

/** A machine that wasn't scraped within this time has no readings. */
const LOOKBACK_MS = 60_000;
/** The free share of each file system that counts. */
export const FREE_SHARE = `node_filesystem_avail_bytes{${COUNTED_FILE_SYSTEMS}} / node_filesystem_size_bytes`;

// Metric names of Prometheus's node exporter.
const UPTIME = parsePromql(
  'time() - timestamp(node_time_seconds) + node_time_seconds - node_boot_time_seconds',
);
// A rate continues after the last sample, so it is limited to machines that still report.
const CPU = parsePromql(
  '(1 - avg by (host, instance) (rate(node_cpu_seconds_total{mode="idle"}[2m]))) and on (host, instance) node_time_seconds',
);
const UNAME = parsePromql('node_uname_info');
const MEMORY_KILLS = parsePromql('increase(node_vmstat_oom_kill[5m])');

/** The host that nodes are assigned to: the `host` label, or else the exporter's address. */
const placeOf = ({ host, instance = '' }: Labels): string | null => {
  if (host !== undefined) return host;
  const parsed = parseHostPort(instance);
  return parsed.ok ? hostOf(parsed.address) : null;
};

/** The latest readings of machines from their exporters, as a cooperative task. */
export function* machineReadings(samples: Queryable, at: Ms): Task<MachineReading[]> {
  function* byHost(expr: Expr): Task<ReadonlyMap<string, number>> {
    const { value } = yield* instantQuery(expr, samples, at, { lookbackMs: LOOKBACK_MS });
    return new Map(
      (value.type === 'vector' ? value.samples : []).flatMap((sample) => {
        const host = placeOf(sample.labels);
        return host === null || !Number.isFinite(sample.value) ? [] : [[host, sample.value] as const];
      }),
    );
  }
  const uptime = yield* byHost(UPTIME);
  const cpu = yield* byHost(CPU);
  const memoryKills = yield* byHost(MEMORY_KILLS);
  const { value: unames } = yield* instantQuery(UNAME, samples, at, { lookbackMs: LOOKBACK_MS });
  const nodenames = new Map(
    (unames.type === 'vector' ? unames.samples : []).map(({ labels }) => [
      placeOf(labels) ?? '',
      labels.nodename,
    ]),
  );
  return [...new Set([uptime, cpu, nodenames].flatMap((known) => [...known.keys()]))].map((host) => {
    const uptimeSeconds = uptime.get(host);
    const kills = memoryKills.get(host);
    return {
      host,
      ...(nodenames.has(host) && { nodename: nodenames.get(host) }),
      uptimeMs: uptimeSeconds === undefined ? null : uptimeSeconds * 1000,
      cpuShare: cpu.get(host) ?? null,
      hasKilledForMemory: kills === undefined ? null : kills > 0,
    };
  });
}
