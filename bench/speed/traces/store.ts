import { execFileSync } from 'node:child_process';
import { readdir, stat } from 'node:fs/promises';
import path from 'node:path';

import { Random } from '#bench/harness/random.ts';
import { systemClock } from '#lib/runtime/clock.ts';
import { writeBlock } from '#lib/traces/block-writer.ts';
import { createSpanStore } from '#lib/traces/service/span-store.ts';
import { createTracesService } from '#lib/traces/service/traces-service.ts';
import type { Span } from '#lib/traces/span.ts';
import type { TraceQuery } from '#lib/traces/trace-search.ts';

import { Shop } from './shop.ts';

const DAY_MS = 86_400_000;
const SPANS_PER_TRACE = 11;
const READS = 1000;
const SEARCHES = 200;
const COLD_READS = 50;

export interface Percentiles {
  readonly p50: number;
  readonly p99: number;
}
const percentilesOf = (given: readonly number[]): Percentiles => {
  const sorted = given.toSorted((a, b) => a - b);
  return {
    p50: sorted[Math.floor(sorted.length / 2)] ?? 0,
    p99: sorted[Math.floor(sorted.length * 0.99)] ?? 0,
  };
};

/** Removes the files of a folder from the operating system's cache. */
const evict = (folder: string): void => {
  execFileSync('find', [
    folder,
    '-type',
    'f',
    '-exec',
    'dd',
    'if={}',
    'iflag=nocache',
    'count=0',
    'status=none',
    ';',
  ]);
};

/** The bytes of a span in a block. */
export const blockBytes = (isHard: boolean): number => {
  const shop = new Shop(new Random(3), isHard);
  const spans: Span[] = [];
  while (spans.length < 10_000) spans.push(...shop.trace(1_790_000_000_000_000 + spans.length * 1000));
  return writeBlock(spans, 1).bytes.length / spans.length;
};

export interface Stored {
  readonly spans: number;
  readonly bytesPerSpan: number;
  readonly columns: readonly (readonly [string, number])[];
  /** In milliseconds. */
  readonly reads: Readonly<
    Record<'trace' | 'cold' | 'missing' | 'attribute' | 'service' | 'worst' | 'heatMap', Percentiles>
  >;
  /** The share of the day that the worst search covered before it stopped. */
  readonly searched: number;
  /** Reads that returned something else than what was stored. */
  readonly wrong: number;
}

/** Fills a store with spans of the last day, and reads them. */
export const measureStore = async (folder: string, count: number): Promise<Stored> => {
  const random = new Random(11);
  const shop = new Shop(random);
  const stopping = new AbortController();
  const store = createSpanStore({
    folder,
    clock: systemClock,
    limits: () => ({ retentionMs: 10 * DAY_MS, maxBytes: 1e12, maxPerSecond: null }),
    readSpans: async () => ({ spans: [] }),
    isWatched: () => false,
  });
  const running = store.run(stopping.signal);
  const traces = createTracesService(store, () => null);
  const now = Date.now();
  const gapUs = (DAY_MS * 1000 * SPANS_PER_TRACE) / count;
  /** Some traces, to find again. */
  const known: (readonly Span[])[] = [];
  const request = { format: '', body: new Uint8Array() };
  let [stored, made] = [0, 0];
  while (stored < count) {
    const batch: Span[] = [];
    while (batch.length < 2000) {
      const trace = shop.trace(Math.round((now - DAY_MS) * 1000 + made * gapUs));
      made += 1;
      if (random.chance((READS * 2 * SPANS_PER_TRACE) / count)) known.push(trace);
      batch.push(...trace);
    }
    for (;;)
      try {
        await store.append(batch, request);
        break;
      } catch {
        await new Promise((resolve) => setTimeout(resolve, 50)); // the store is full for a moment
      }
    stored += batch.length;
  }

  // Blocks that are still being written would count as time of the reads.
  while ((await store.read()).recent.length > 1) await new Promise((resolve) => setTimeout(resolve, 50));

  let wrong = 0;
  /** @param prepare runs before each read, and isn't timed */
  const measure = async (
    some: readonly (readonly Span[])[],
    read: (trace: readonly Span[], i: number) => Promise<boolean>,
    prepare = (): void => undefined,
  ): Promise<Percentiles> => {
    const times: number[] = [];
    for (const [i, trace] of some.entries()) {
      prepare();
      const before = performance.now();
      if (!(await read(trace, i))) wrong += 1;
      times.push(performance.now() - before);
    }
    return percentilesOf(times);
  };
  const day = { from: now - DAY_MS, to: now + DAY_MS };
  const search = (query: Partial<TraceQuery>) => traces.search({ ...day, limit: 20, ...query });
  const idOf = (trace: readonly Span[]): string => trace[0]?.traceId ?? '';
  const urlOf = (trace: readonly Span[]): string =>
    String(trace.flatMap(({ attributes }) => attributes).find(([key]) => key === 'url.full')?.[1] ?? '');
  const readWhole = async (trace: readonly Span[]): Promise<boolean> =>
    (await traces.trace(idOf(trace))).length === trace.length;
  const sample = random.shuffled(known).slice(0, READS);
  let searched = 1;
  const reads = {
    trace: await measure(sample, readWhole),
    missing: await measure(
      sample,
      async (trace) => (await traces.trace([...idOf(trace)].toReversed().join(''))).length === 0,
    ),
    attribute: await measure(
      sample.filter((trace) => urlOf(trace) !== '').slice(0, SEARCHES),
      async (trace) => {
        const found = await search({ attributes: [['url.full', urlOf(trace)]], limit: 1000 });
        return found.traces.some(({ traceId }) => traceId === idOf(trace));
      },
    ),
    service: await measure(sample.slice(0, SEARCHES), async (trace) => {
      const at = (trace[0]?.start?.us ?? 0) / 1000;
      const found = await search({
        service: 'payment',
        minDurationNs: 20e6,
        from: at - 300_000,
        to: at + 300_000,
      });
      return found.traces.every(({ durationNs }) => durationNs >= 20e6);
    }),
    // Every block has both values, but no span does, so the index excludes nothing.
    worst: await measure(sample.slice(0, 5), async () => {
      const found = await search({
        attributes: [
          ['http.route', '/api/carts/{id}'],
          ['db.system.name', 'postgresql'],
        ],
      });
      searched = Math.min(searched, (now - found.searchedFrom) / DAY_MS);
      return found.traces.length === 0;
    }),
    heatMap: await measure(
      sample.slice(0, 20),
      async () =>
        (await traces.heatMap({ from: day.from, to: now, service: 'cart', columns: 200 })).cells.length > 0,
    ),
    cold: await measure(sample.slice(0, COLD_READS), readWhole, () => evict(folder)),
  };
  const { spans, columns } = await traces.storage();
  const inMemory = (await store.read()).recent.flat().length;
  stopping.abort();
  await running;
  let bytes = 0;
  for (const name of await readdir(folder))
    if (!name.endsWith('.journal')) bytes += (await stat(path.join(folder, name))).size;
  return {
    spans,
    bytesPerSpan: bytes / (spans - inMemory),
    columns: columns.map(([name, size]) => [name, size / spans]),
    reads,
    searched,
    wrong,
  };
};
