import { isLocal } from '#lib/consensus/readings/addresses.ts';
import { evaluateAll, familiesOf } from '#lib/consensus/readings/rules.ts';
import { text } from '#lib/consensus/readings/statement.ts';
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
  names
    .map((name) => labels[name])
    .filter((value) => value !== undefined)
    .join('.');

const jobOf = ({ labels }: Recent): string => valuesOf(labels, JOB_LABELS);

const isAlike = (a: Labels, b: Labels, names: readonly string[]): boolean =>
  names.every((name) => (a[name] ?? '') === (b[name] ?? ''));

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

/** What the last scrape of a member says. */
interface MemberReading {
  readonly fields: ReturnType<typeof evaluateAll>;
  readonly text: string;
}

/** The series of one job, which may scrape several clusters. */
interface Job {
  readonly source: SeriesSource;
  readonly ups: readonly Recent[];
  read(instance: string, marker: Recent, intervalMs: Ms): MemberReading;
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
  const { source } = job;
  const intervalMs = intervalOf(markers);
  const read = [...new Map(markers.map((marker) => [instanceOf(source, marker), marker]))].map(
    ([instance, marker]) => ({ instance, marker, ...job.read(instance, marker, intervalMs ?? 0) }),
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
  const members = read.map(({ instance, marker, fields, text: scraped }) => ({
    instance,
    id: 'otherId' in fields ? text(fields.otherId) : hasOwnPod(marker) ? podOf(marker) : null,
    at: marker.at,
    text: scraped + textOf(shared),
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

const areSame = (a: readonly Recent[], b: readonly Recent[]): boolean =>
  a.length === b.length &&
  a.every(
    ({ at, value, hasEnded }, i) =>
      at === b[i]?.at && Object.is(value, b[i].value) && hasEnded === b[i].hasEnded,
  );

/** Reads the clusters of one source. Most members have no new samples since the round before, and keep their reading. */
const createSourceReader = (store: SeriesStore, source: SeriesSource) => {
  const wanted = { metrics: metricsOf(source), labels: source.labels ?? [] };
  const names = [...wanted.metrics].map((name) => name.replace(SINCE_RISE, ''));
  const keyLabels = [...JOB_LABELS, ...(source.clusterLabels ?? [])];
  let known = new Map<string, { readonly from: readonly Recent[]; readonly reading: MemberReading }>();

  return function* (now: Ms): Task<SeriesReading[]> {
    const before = known;
    known = new Map();
    const all = (yield* recentOf(store, source.markers, now, () => true)).filter(
      (each) => source.isMember?.(each) ?? true,
    );
    if (all.length === 0) return [];
    const series = yield* recentOf(store, names, now, (name) => wanted.metrics.has(name + SINCE_RISE));
    const byInstance = Map.groupBy(series, (each) => instanceOf(source, each));
    const ups = Map.groupBy(yield* recentOf(store, ['up'], now, () => false), jobOf);
    const readings: SeriesReading[] = [];
    for (const [name, ofJob] of Map.groupBy(all, jobOf)) {
      const shared = ofJob[0]?.labels ?? {};
      const ofTarget = JOB_LABELS.filter(
        (label) => shared[label] !== undefined || !wanted.labels.includes(label),
      );
      const read: Job['read'] = (instance, marker, intervalMs) => {
        const own = byInstance.get(instance)?.filter(({ labels }) => isAlike(labels, shared, ofTarget)) ?? [];
        const [key, from] = [JSON.stringify([name, instance, intervalMs]), [marker, ...own]];
        let entry = before.get(key);
        if (entry === undefined || !areSame(entry.from, from)) {
          const samples = lastScrape(marker, own, intervalMs, wanted);
          const fields = evaluateAll(source.rules, { kind: 'metrics', samples }, instance);
          entry = { from, reading: { fields, text: textOf(samples) } };
        }
        known.set(key, entry);
        return entry.reading;
      };
      const job = {
        source,
        read,
        ups: ups.get(name)?.filter(({ labels }) => isAlike(labels, shared, JOB_LABELS)) ?? [],
      };
      for (const [key, markers] of Map.groupBy(ofJob, ({ labels }) => valuesOf(labels, keyLabels))) {
        readings.push(readingOf(job, key, markers));
        yield;
      }
    }
    return readings;
  };
};

/** Returns a cooperative task that finds clusters in recent series. Without any, it only looks up the markers. */
export const createSeriesReader = (store: SeriesStore): ((now: Ms) => Task<SeriesReading[]>) => {
  const readers = SERIES_SOURCES.map((source) => createSourceReader(store, source));
  return function* (now) {
    const readings: SeriesReading[][] = [];
    for (const read of readers) readings.push(yield* read(now));
    return readings.flat();
  };
};
