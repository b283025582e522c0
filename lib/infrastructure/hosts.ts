import { labelOf } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Task } from '#lib/model/task.ts';
import { FREE_SHARE } from '#lib/query/machine-readings.ts';
import { parsePromql } from '#lib/query/promql/promql.ts';

import type { Sources } from './sources.ts';

/** A machine, from the metrics of its node exporter. Null: unknown, or its exporter's last scrape failed. */
export interface Host {
  /** The `instance` label of its exporter. */
  readonly instance: string;
  readonly name: string;
  /** Over all processors and the last five minutes, 0–1. */
  readonly cpuShare: number | null;
  readonly memoryShare: number | null;
  /** The fullest file system. */
  readonly disk: { readonly mountpoint: string; readonly usedShare: number } | null;
}

const NAMES = parsePromql('node_uname_info');
const LAST_NAMES = parsePromql('last_over_time(node_uname_info[1h])');
/** As a share of all modes, it is also right in the first five minutes. */
const CPU = parsePromql(
  '1 - sum by (job, instance) (rate(node_cpu_seconds_total{mode="idle"}[5m])) / sum by (job, instance) (rate(node_cpu_seconds_total[5m]))',
);
const MEMORY = parsePromql('1 - node_memory_MemAvailable_bytes / node_memory_MemTotal_bytes');
const DISK = parsePromql(`1 - ${FREE_SHARE}`);

const keyOf = (labels: Labels): string => `${labelOf(labels, 'job')}\u0000${labelOf(labels, 'instance')}`;

/** The host of a series `node_uname_info`, without its readings. */
export const unread = (labels: Labels): Host => ({
  instance: labelOf(labels, 'instance'),
  name: labelOf(labels, 'nodename') || labelOf(labels, 'instance'),
  cpuShare: null,
  memoryShare: null,
  disk: null,
});

/** All machines with a node exporter, including those whose exporter failed within the last hour. */
export function* readHosts({ current, failed }: Sources): Task<Host[]> {
  const names = yield* current.evaluate(NAMES);
  const silent =
    failed === null ? [] : (yield* failed.evaluate(LAST_NAMES)).map(({ labels }) => unread(labels));
  if (names.length === 0) return silent;
  const cpu = new Map((yield* current.evaluate(CPU)).map(({ labels, value }) => [keyOf(labels), value]));
  const memory = new Map(
    (yield* current.evaluate(MEMORY)).map(({ labels, value }) => [keyOf(labels), value]),
  );
  const disks = new Map<string, Host['disk']>();
  for (const { labels, value: usedShare } of yield* current.evaluate(DISK)) {
    const key = keyOf(labels);
    if (usedShare > (disks.get(key)?.usedShare ?? -1))
      disks.set(key, { mountpoint: labelOf(labels, 'mountpoint'), usedShare });
  }
  const hosts = names.map(({ labels }) => {
    const key = keyOf(labels);
    return {
      ...unread(labels),
      cpuShare: cpu.get(key) ?? null,
      memoryShare: memory.get(key) ?? null,
      disk: disks.get(key) ?? null,
    };
  });
  return [...hosts, ...silent];
}
