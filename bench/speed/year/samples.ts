import { Random } from '#bench/harness/random.ts';
import { openSampleWriter } from '#lib/metrics/storage/writer.ts';
import { encodePage, PAGE_SERIES } from '#lib/metrics/tsdb/page.ts';
import type { StoredSeries } from '#lib/metrics/tsdb/series-index.ts';
import { PointColumns, SampleColumns } from '#lib/model/series/points.ts';
import { DAY_MS } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';

const METRICS = 50;
/** Of each job. The pods are replaced every day. */
const TARGETS = 20;
export const SERIES = 2 * TARGETS * METRICS;

/** The default retention of each tier. A day is written only as densely as it will be kept. */
const TIERS = [
  { days: 15, stepMs: 60_000 },
  { days: 90, stepMs: 300_000 },
  { days: 730, stepMs: 3_600_000 },
];

const seriesOf = (job: string, generation: number): StoredSeries[] =>
  Array.from({ length: TARGETS * METRICS }, (_, i) => ({
    ref: generation * TARGETS * METRICS + i,
    clock: null,
    report: false,
    labels: {
      __name__: `work_${i % METRICS}_total`,
      instance: `${job}-${generation}-${Math.floor(i / METRICS)}`,
      job,
    },
  }));

export interface Workload {
  readonly lasting: readonly StoredSeries[];
  /** Those that live for one day. */
  ofDay(day: number): readonly StoredSeries[];
  valueOf(series: StoredSeries, at: Ms, random: Random): number;
  readonly leastStepMs: Ms;
}

const HOSTS_AND_PODS: Workload = {
  lasting: seriesOf('host', 0),
  ofDay: (day) => seriesOf('pod', day),
  valueOf: (_series, at, random) => Math.floor(at / 1000 + 50 * random.next()),
  leastStepMs: 0,
};

/** Stores today's samples and those of some days before, and has them merged, thinned and expired. */
export const writeSamples = async (
  folder: string,
  days: number,
  now: Ms,
  workload = HOSTS_AND_PODS,
): Promise<void> => {
  const writer = openSampleWriter(folder);
  const random = new Random(1);
  const { lasting } = workload;
  for (let age = days, seq = 1; age >= 0; age -= 1, seq += 1) {
    const minMs = (Math.floor(now / DAY_MS) - age) * DAY_MS;
    const stepMs = Math.max(workload.leastStepMs, TIERS.find((tier) => age <= tier.days)?.stepMs ?? DAY_MS);
    const length = Math.ceil(Math.min(DAY_MS, now - minMs) / stepMs);
    const instants = Array.from({ length }, (_, i) => minMs + i * stepMs);
    const maxMs = instants.at(-1) ?? minMs;
    const all = [...lasting, ...workload.ofDay(seq)];
    const refs = all.map(({ ref }) => ref);
    const samplesOf = (series: StoredSeries): SampleColumns =>
      new SampleColumns(
        new PointColumns(
          instants,
          instants.map((at) => workload.valueOf(series, at, random)),
        ),
      );
    const pages = [...Map.groupBy(all, (_, i) => Math.floor(i / PAGE_SERIES)).values()].map((page) =>
      encodePage(page.map((series) => ({ ref: series.ref, samples: samplesOf(series) }))),
    );
    writer.journal({ seq, series: seq === 1 ? all : all.slice(lasting.length), data: new Uint8Array() });
    await writer.seal({ throughSeq: seq, minMs, maxMs, samples: length * refs.length, pages, refs });
    if (age > 0) writer.end(refs.slice(lasting.length), maxMs);
    await writer.merge();
  }
  writer.retain(TIERS.map((tier) => now - tier.days * DAY_MS));
  writer.close();
};
