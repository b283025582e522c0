import type { Random } from '#bench/harness/random.ts';
import type { Disk } from '#lib/metrics/service/journal-writer.ts';
import type { Samples } from '#lib/metrics/service/samples.ts';
import { CUSTOM_SCHEMA, NO_BUCKETS } from '#lib/model/series/histogram.ts';
import type { Histogram, SampleValue } from '#lib/model/series/histogram.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Sample } from '#lib/model/series/sample.ts';
import type { Ms } from '#lib/model/time.ts';

/**
 * Time range of the data. All sample timestamps have the same remainder, and queries use another one, so that no
 * sample lies on the edge of a window.
 */
export const FROM: Ms = 1_700_000_000_000;
export const TO: Ms = FROM + 100 * 60_000;
const REMAINDER_MS = 5;
const GRID_MS = 10;

const JOBS = ['api', 'db'];
const INSTANCES = ['a:1', 'b:2', 'c:3'];
const BOUNDS = ['0.1', '0.5', '1', '2.5', '10', '+Inf'];

export interface Made {
  readonly labels: Labels;
  readonly samples: readonly Sample[];
}

const onGrid = (at: Ms): Ms => Math.floor(at / GRID_MS) * GRID_MS + REMAINDER_MS;

/**
 * Timestamps about every `intervalMs`, with jitter of up to a tenth of it. With `gaps`, some are missing and there
 * are up to two long gaps.
 */
const instants = (random: Random, intervalMs: Ms, gaps: boolean): Ms[] => {
  const from = FROM + (gaps && random.chance(0.3) ? random.below(TO - FROM) / 2 : 0);
  const to = gaps && random.chance(0.3) ? from + random.below(TO - from) : TO;
  const pauses = gaps ? [0, 1].map(() => FROM + random.below(TO - FROM)) : [];
  const found: Ms[] = [];
  for (let at = from; at < to; at += intervalMs) {
    if (pauses.some((pause) => at >= pause && at < pause + 12 * 60_000)) continue;
    if (gaps && random.chance(0.05)) continue;
    found.push(onGrid(at + random.below(intervalMs / 10)));
  }
  return found;
};

/** A multiple of 1/8, so that sums are exact in any order. */
const eighths = (random: Random, size: number): number => random.below(size * 8) / 8;

const series = (labels: Labels, at: readonly Ms[], value: (i: number) => number): Made => ({
  labels,
  samples: at.map((instant, i) => ({ at: instant, value: value(i), stale: false })),
});

const counter = (random: Random, labels: Labels, intervalMs: Ms): Made => {
  let total = eighths(random, 1000);
  return series(labels, instants(random, intervalMs, true), () => {
    total = random.chance(0.02) ? eighths(random, 5) : total + (random.chance(0.3) ? 0 : eighths(random, 20));
    return total;
  });
};

const gauge = (random: Random, labels: Labels, intervalMs: Ms, odd: boolean): Made =>
  series(labels, instants(random, intervalMs, true), () =>
    odd && random.chance(0.05)
      ? random.pick([Number.NaN, Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY, 0, 1e9, -1e-3])
      : eighths(random, 100) - 50,
  );

const histogram = (random: Random, labels: Labels): Made[] => {
  const at = instants(random, 15_000, false);
  const counts = BOUNDS.map(() => 0);
  const rows = at.map(() => {
    if (random.chance(0.01)) counts.fill(0);
    for (let seen = random.below(6); seen > 0; seen -= 1) {
      const bucket = random.below(BOUNDS.length);
      for (let i = bucket; i < BOUNDS.length; i += 1) counts[i] = (counts[i] ?? 0) + 1;
    }
    return [...counts];
  });
  const total = (i: number): number => rows[i]?.at(-1) ?? 0;
  return [
    ...BOUNDS.map((le, bucket) =>
      series({ ...labels, __name__: 'latency_bucket', le }, at, (i) => rows[i]?.[bucket] ?? 0),
    ),
    series({ ...labels, __name__: 'latency_count' }, at, total),
    series({ ...labels, __name__: 'latency_sum' }, at, (i) => total(i) * 0.75),
  ];
};

/** Counters with resets, gauges with odd values, histograms, gaps and irregular timestamps, repeatable by seed. */
export const makeDataSet = (random: Random): Made[] => {
  const targets = JOBS.flatMap((job) => INSTANCES.map((instance) => ({ job, instance })));
  return [
    ...targets.flatMap((target) =>
      ['200', '500'].map((code) =>
        counter(random, { __name__: 'requests_total', ...target, code }, random.pick([15_000, 30_000])),
      ),
    ),
    ...targets.map((target) =>
      gauge(random, { __name__: 'temperature', ...target, zone: target.instance.slice(0, 1) }, 20_000, false),
    ),
    ...targets.map((target) => gauge(random, { __name__: 'odd', ...target }, 40_000, true)),
    ...targets.map((target) =>
      series({ __name__: 'up', ...target }, instants(random, 15_000, false), () => 1),
    ),
    ...INSTANCES.map((instance, i) =>
      series(
        { __name__: 'build_info', instance, version: `1.${i}` },
        instants(random, 60_000, false),
        () => 1,
      ),
    ),
    ...targets.slice(0, 3).flatMap((target) => histogram(random, target)),
    ...targets.map((target, i) =>
      series(
        { __name__: 'target_info', ...target, region: `r${i % 2}`, 'host.name': target.instance },
        instants(random, 60_000, false),
        () => 1,
      ),
    ),
  ];
};

const HISTOGRAM_BOUNDS = [
  [1, 5, 10],
  [1, 2.5, 10, 50],
];

/**
 * Native histograms: counters with resets, gauges, custom buckets, and series that change between numbers and
 * histograms.
 */
export const makeHistograms = (random: Random): Made[] => {
  const made = (name: string, target: Labels, value: (i: number) => SampleValue): Made => ({
    labels: { __name__: name, ...target },
    samples: instants(random, 30_000, true).map((at, i) => {
      const one = value(i);
      return typeof one === 'object'
        ? { at, value: Number.NaN, histogram: one, stale: false }
        : { at, value: one, stale: false };
    }),
  });
  /**
   * Counts observations in up to eight neighboring buckets on each side. The first ones are never empty: otherwise, the
   * meaning of the zero bucket would depend on the empty buckets that Prometheus keeps.
   */
  const counting = (bounds: readonly number[] | null, isGauge: boolean): (() => Histogram) => {
    const schema = bounds === null ? random.below(4) : CUSTOM_SCHEMA;
    const first = bounds === null ? random.below(6) - 3 : 0;
    const sides = [bounds === null ? 8 : bounds.length + 1, bounds === null ? 3 : 0].map((size) =>
      Array.from({ length: size }, (_, i): number => (i === 0 ? 1 : 0)),
    );
    let [sum, zeroCount] = [0, 0];
    return () => {
      if (isGauge || random.chance(0.02)) {
        for (const counts of sides) counts.fill(0).fill(1, 0, 1);
        [sum, zeroCount] = [0, 0];
      }
      for (let seen = random.below(6); seen > 0; seen -= 1) {
        const counts = random.pick(sides.filter(({ length }) => length > 0));
        const bucket = random.below(counts.length);
        counts[bucket] = (counts[bucket] ?? 0) + 1;
        if (bounds === null && random.chance(0.2)) zeroCount += 1;
        sum += eighths(random, 10);
      }
      const [positive = NO_BUCKETS, negative = NO_BUCKETS] = sides.map((counts) => {
        const filled = counts.flatMap((count, i) => (count > 0 ? [{ index: first + i, count }] : []));
        return { indexes: filled.map(({ index }) => index), counts: filled.map(({ count }) => count) };
      });
      const count = [...positive.counts, ...negative.counts].reduce((all, each) => all + each, zeroCount);
      return {
        schema,
        count,
        sum,
        zeroThreshold: bounds === null ? 2 ** -10 : 0,
        zeroCount,
        positive,
        negative,
        bounds,
        isGauge,
      };
    };
  };
  return JOBS.flatMap((job, i) =>
    INSTANCES.flatMap((instance) => {
      const target = { job, instance };
      const [size, often] = [counting(null, false), counting(null, false)];
      return [
        made('size', target, size),
        made('waiting', target, counting(null, true)),
        made('custom', target, counting(HISTOGRAM_BOUNDS[i] ?? [], false)),
        made('turned', target, (n) => (n % 60 < 40 ? often() : n)),
      ];
    }),
  );
};

/** Moves the samples of a series onto a grid, and replaces a few of them with stale markers. */
export const onEdges = (random: Random, { labels, samples }: Made, gridMs: Ms): Made => ({
  labels,
  samples: samples.map((sample, i) => {
    const at = sample.at - (sample.at % gridMs);
    return i > 0 && random.chance(0.02) ? { at, value: Number.NaN, stale: true } : { ...sample, at };
  }),
});

/** Writes a data set to the store as live ingestion would: in time order, sealing blocks along the way. */
export const fill = async (made: readonly Made[], samples: Samples, disk: Disk): Promise<void> => {
  const all = made
    .flatMap(({ labels, samples: points }) => points.map((point) => ({ labels, point })))
    .toSorted((a, b) => a.point.at - b.point.at);
  for (const { labels, point } of all) {
    samples.appender().append({
      at: point.at,
      values: point.stale ? [] : [{ labels, value: point.value, histogram: point.histogram }],
      stale: point.stale ? [labels] : [],
    });
    await samples.sealWhenDue(disk, point.at);
  }
  await samples.commit(disk);
};
