import { familiesOf } from '#lib/consensus/rules.ts';
import type { Labels } from '#lib/model/labels.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Queryable } from '#lib/query/promql/value.ts';
import { etcdByMetrics } from '#lib/systems/etcd/by-metrics.ts';

/** What stored series say about the members of one etcd cluster. */
export interface SeriesReading {
  /** The values of the labels that its members share. */
  readonly key: string;
  /** Null: there is only one sample so far. */
  readonly intervalMs: Ms | null;
  readonly members: readonly {
    readonly instance: string;
    /** Its own id, in hexadecimal. */
    readonly id: string | null;
    /** When it was last scraped, by the wall clock. */
    readonly at: Ms;
    /** That scrape in the text format; empty if it failed. */
    readonly text: string;
  }[];
}

interface Latest {
  readonly labels: Labels;
  readonly at: Ms;
  /** Null: the series has ended. */
  readonly value: number | null;
  readonly gaps: readonly Ms[];
}

const LOOKBACK_MS = 300_000;
/** Histograms are left out: remote write may deliver their buckets at different times. */
const FAMILIES = [...familiesOf(etcdByMetrics.fields.metrics ?? {})].filter(
  (name) => !/_(bucket|sum|count)$/.test(name),
);
const OWN_LABELS = ['server_id', 'Local', 'Remote'];

const keyOf = ({ labels: { cluster, namespace, job } }: Latest): string =>
  [cluster, namespace, job].filter((value) => value !== undefined).join('.');
const instanceOf = ({ labels }: Latest): string => labels.instance ?? '';

const seriesText = ({ labels }: Latest): string => {
  const own = OWN_LABELS.filter((name) => name in labels).map(
    (name) => `${name}=${JSON.stringify(labels[name])}`,
  );
  return `${labels.__name__}{${own.join(',')}}`;
};

/** The last sample of each series with these labels, the oldest first. */
function* latestOf(store: Queryable, wanted: Labels, now: Ms): Task<Latest[]> {
  const matchers = Object.entries(wanted).map(([name, value]) => ({ name, op: '=' as const, value }));
  const found: Latest[] = [];
  for (const series of store.select(matchers, now - LOOKBACK_MS, now, null)) {
    yield;
    const samples = [...(series?.samples ?? [])].slice(-10);
    const last = samples.at(-1);
    if (series?.labels.instance === undefined || last === undefined) continue;
    const gaps = samples.slice(1).map(({ at }, i) => at - (samples[i]?.at ?? at));
    found.push({ labels: series.labels, at: last.at, value: last.stale ? null : last.value, gaps });
  }
  return found.sort((a, b) => a.at - b.at);
}

/** Finds etcd clusters in recent series, as a cooperative task. Without any, it looks up a single name. */
export function* seriesReadings(store: Queryable, now: Ms): Task<SeriesReading[]> {
  const readings: SeriesReading[] = [];
  for (const [key, roles] of Map.groupBy(
    yield* latestOf(store, { __name__: 'etcd_server_is_leader' }, now),
    keyOf,
  )) {
    const { cluster = '', namespace = '', job = '' } = roles[0]?.labels ?? {};
    const named = (name: string): Task<Latest[]> =>
      latestOf(store, { __name__: name, cluster, namespace, job }, now);
    const all: Latest[] = [];
    for (const name of FAMILIES) all.push(...(yield* named(name)));
    const byInstance = Map.groupBy(
      all.filter(({ value }) => Number.isFinite(value)),
      instanceOf,
    );
    const latest = new Map(roles.map((role) => [instanceOf(role), role]));
    const others = (yield* named('up')).filter((up) => up.value !== null && !latest.has(instanceOf(up)));
    // A target that fails is a member too, unless the job also scrapes other programs.
    if (others.every(({ value }) => value === 0))
      for (const up of others) latest.set(instanceOf(up), { ...up, value: null });
    const gaps = roles.flatMap((role) => role.gaps).sort((a, b) => a - b);
    const median = gaps[Math.floor(gaps.length / 2)];
    const members = [...latest].map(([instance, { at, value }]) => {
      const own = value === null ? [] : (byInstance.get(instance) ?? []);
      const values = new Map(own.map((each) => [seriesText(each), each.value]));
      const id = own.findLast(({ labels }) => labels.__name__ === 'etcd_server_id')?.labels.server_id ?? null;
      return { instance, id, at, text: [...values].map((line) => `${line.join(' ')}\n`).join('') };
    });
    readings.push({
      key,
      intervalMs: median === undefined ? null : Math.max(1, Math.round(median / 1000)) * 1000,
      members,
    });
  }
  return readings;
}
