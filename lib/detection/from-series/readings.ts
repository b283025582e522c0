import { isLocal } from '#lib/consensus/addresses.ts';
import { evaluateAll, familiesOf } from '#lib/consensus/rules.ts';
import { text } from '#lib/consensus/statement.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';
import { MEMBERS_WITHOUT_LEADER, SINCE_RISE } from '#lib/systems/series-source.ts';
import type { SeriesSource } from '#lib/systems/series-source.ts';
import { SERIES_SOURCES } from '#lib/systems/series-sources.ts';

import { recentOf } from './recent.ts';
import type { Recent, SeriesStore } from './recent.ts';
import { lastScrape, textOf } from './scrapes.ts';

/** What stored series say about the members of one cluster. */
export interface SeriesReading {
  /** The id of a `SeriesSource`. */
  readonly source: string;
  /** The values of the labels that its members share. */
  readonly key: string;
  /** Where it runs. Elsewhere, the same addresses and ids may be other members. */
  readonly site: string;
  /** Null: there is only one sample so far. */
  readonly intervalMs: Ms | null;
  /** Whether the roles show that these members are a cluster. */
  readonly isConclusive: boolean;
  readonly members: readonly {
    readonly instance: string;
    /** What stays when its address changes: etcd's id in hexadecimal, or its pod. */
    readonly id: string | null;
    /** When it was last scraped, by the wall clock. */
    readonly at: Ms;
    /** That scrape in the text format; empty if it failed. */
    readonly text: string;
  }[];
}

const SITE_LABELS = ['env', 'environment', 'cluster'];
const JOB_LABELS = [...SITE_LABELS, 'namespace', 'job'];

const valuesOf = (labels: Labels, names: readonly string[]): string =>
  names.flatMap((name) => labels[name] ?? []).join('.');

const only = (labels: Labels, names: readonly string[]): Labels =>
  Object.fromEntries(names.map((name) => [name, labels[name] ?? '']));

const instanceOf = ({ memberLabel = 'instance' }: SeriesSource, { labels }: Recent): string => {
  const address = labels[memberLabel] ?? '';
  // An exporter beside each member calls them all `localhost`.
  if (address === '' || address === labels.instance) return labels.instance ?? '';
  return isLocal(address) ? `${labels.instance}:${address.split(':').at(-1)}` : address;
};

const podOf = ({ labels: { namespace = '', pod } }: Recent): string | null =>
  pod === undefined ? null : `${namespace}/${pod}`;

const intervalOf = (markers: readonly Recent[]): Ms | null => {
  const gaps = markers.flatMap((marker) => marker.gaps).sort((a, b) => a - b);
  const median = gaps[Math.floor(gaps.length / 2)];
  return median === undefined ? null : Math.max(1, Math.round(median / 1000)) * 1000;
};

/** Histograms are left out: remote write may deliver their buckets at different times. */
const metricsOf = ({ rules }: SeriesSource): ReadonlySet<string> => {
  const all = familiesOf(rules);
  return new Set(all.values().filter((name) => !all.has(name.replace(/(_bucket|_sum|_count)?$/, '_bucket'))));
};

/** The series of one job, which may scrape several clusters. */
interface Job {
  readonly source: SeriesSource;
  readonly metrics: ReadonlySet<string>;
  readonly byInstance: ReadonlyMap<string, readonly Recent[]>;
  readonly ups: readonly Recent[];
}

/** A target that fails is a member too, unless the job also scrapes something else. */
const failingIn = ({ ups }: Job, markers: readonly Recent[]): SeriesReading['members'] => {
  const found = new Set(markers.map(({ labels }) => labels.instance));
  const others = ups.filter(({ hasEnded, labels }) => !hasEnded && !found.has(labels.instance));
  return others.every(({ value }) => value === 0)
    ? others.map(({ labels, at }) => ({ instance: labels.instance ?? '', id: null, at, text: '' }))
    : [];
};

const readingOf = (job: Job, key: string, markers: readonly Recent[]): SeriesReading => {
  const { source, metrics, byInstance } = job;
  const intervalMs = intervalOf(markers);
  const wanted = { metrics, labels: source.labels ?? [] };
  const read = [...new Map(markers.map((marker) => [instanceOf(source, marker), marker]))].map(
    ([instance, marker]) => {
      const samples = lastScrape(marker, byInstance.get(instance) ?? [], intervalMs ?? 0, wanted);
      return {
        instance,
        marker,
        samples,
        fields: evaluateAll(source.rules, { kind: 'metrics', samples }, instance),
      };
    },
  );
  const unread = failingIn(job, markers);
  const voters = read.filter(({ fields }) => fields.role !== 'observer').length;
  const count = read.map(({ fields }) => fields.voterCount).find((each) => typeof each === 'number');
  // A failing target would count as a voter, although it may only observe.
  const areVoters = count === undefined ? voters === read.length : voters + unread.length <= count;
  const failing = areVoters ? unread : [];
  const isLeaderless =
    failing.length === 0 && read.every(({ fields: { role } }) => role !== null && role !== 'leader');
  const shared = isLeaderless ? [{ labels: { __name__: MEMBERS_WITHOUT_LEADER }, value: read.length }] : [];
  // One exporter may report on several members at a time.
  const byPod = Map.groupBy(
    read.filter(({ marker }) => !marker.hasEnded),
    ({ marker }) => podOf(marker),
  );
  const hasOwnPod = (marker: Recent): boolean =>
    source.isExporter !== true || (byPod.size > 1 && byPod.get(podOf(marker))?.length === 1);
  const members = read.map(({ instance, marker, samples, fields }) => ({
    instance,
    id: 'otherId' in fields ? text(fields.otherId) : hasOwnPod(marker) ? podOf(marker) : null,
    at: marker.at,
    text: textOf([...samples, ...shared]),
  }));
  return {
    source: source.id,
    key,
    site: valuesOf(markers[0]?.labels ?? {}, SITE_LABELS),
    intervalMs,
    isConclusive: read.some(({ fields }) => fields.role !== null && fields.isInconclusive !== true),
    members: [...members, ...failing],
  };
};

function* readJob(store: SeriesStore, source: SeriesSource, labels: Labels, now: Ms): Task<Job> {
  const metrics = metricsOf(source);
  const names = [...metrics].map((name) => name.replace(SINCE_RISE, ''));
  const ofTarget = JOB_LABELS.filter((name) => labels[name] !== undefined || !source.labels?.includes(name));
  const series = yield* recentOf(store, names, only(labels, ofTarget), now);
  return {
    source,
    metrics,
    byInstance: Map.groupBy(series, (each) => instanceOf(source, each)),
    ups: yield* recentOf(store, ['up'], only(labels, JOB_LABELS), now),
  };
}

/** Finds clusters in recent series, as a cooperative task. Without any, it only looks up the markers. */
export function* seriesReadings(store: SeriesStore, now: Ms): Task<SeriesReading[]> {
  const readings: SeriesReading[] = [];
  for (const source of SERIES_SOURCES) {
    const all = (yield* recentOf(store, source.markers, {}, now)).filter(
      (each) => source.isMember?.(each) ?? true,
    );
    const keyLabels = [...JOB_LABELS, ...(source.clusterLabels ?? [])];
    for (const ofJob of Map.groupBy(all, ({ labels }) => valuesOf(labels, JOB_LABELS)).values()) {
      const job = yield* readJob(store, source, ofJob[0]?.labels ?? {}, now);
      for (const [key, markers] of Map.groupBy(ofJob, ({ labels }) => valuesOf(labels, keyLabels))) {
        readings.push(readingOf(job, key, markers));
        yield;
      }
    }
  }
  return readings;
}
