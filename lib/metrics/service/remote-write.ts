import { setTimeout as sleep } from 'node:timers/promises';

import { KnownSeries } from '#lib/metrics/remote-write/known-series.ts';
import { decodeWriteRequest } from '#lib/metrics/remote-write/write-request.ts';
import { decodePlainRequest } from '#lib/metrics/remote-write/plain-request.ts';
import type { WriteVersion, WrittenSeries } from '#lib/metrics/remote-write/write-request.ts';
import { DeltaTotals } from '#lib/metrics/otlp/delta-totals.ts';
import { decodeOtlpRequest } from '#lib/metrics/otlp/request.ts';
import type { OtlpRequest } from '#lib/metrics/otlp/request.ts';
import { seriesOfOtlp } from '#lib/metrics/otlp/series.ts';
import type { OtlpSettings } from '#lib/metrics/otlp/series.ts';
import type { Rejection, Written, WrittenNumbers } from '#lib/metrics/tsdb/ordered-writes.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { SeriesPoints } from '#lib/model/series/sample.ts';
import type { Task } from '#lib/model/task.ts';
import type { Clock } from '#lib/model/time.ts';
import { hasFeature } from '#lib/model/series/features.ts';
import type { Scheduler } from '#lib/runtime/scheduler.ts';
import { valuesInProtobuf } from '#lib/runtime/count-values.ts';
import { withUnpacked } from '#lib/runtime/push-bodies.ts';
import { collectAfter, COST_PER_BYTE } from '#lib/runtime/body-budget.ts';

import type { RemoteWriteStatus } from './remote-writing.ts';
import type { Samples } from './samples.ts';

export interface WriteRequest {
  /** Compressed as one snappy block. */
  readonly body: Uint8Array;
  readonly version: WriteVersion;
}

/** Why a request wasn't stored. */
interface WriteRefusal {
  readonly refusal: string;
  /** One that `lib/http/problem.ts` knows, unless the fault is ours. */
  readonly code: string | null;
}

export interface WriteReceipt {
  /** How many numbers are stored. Repeated ones aren't counted. */
  readonly samples: number;
  readonly histograms: number;
  readonly exemplars: number;
  readonly rejected: readonly (readonly [reason: string, samples: number])[];
  /** What a request of version 2.0 had, whether it was stored or not. */
  readonly received?: Pick<WriteReceipt, 'samples' | 'histograms' | 'exemplars'>;
}

/** The data points that weren't stored, by the reason. */
export interface OtlpReceipt {
  readonly rejected: readonly (readonly [reason: string, points: number])[];
}

/** Samples that other Prometheus servers and agents send to us, and where ours are sent. */
export interface RemoteWriteService {
  /**
   * Stores the samples of some requests, in their order. Resolves when they are on disk.
   * @returns the outcome of each; nothing is stored of one that is malformed or too large
   */
  receive(requests: readonly WriteRequest[]): Promise<(WriteReceipt | WriteRefusal)[]>;
  /**
   * Stores metrics of OpenTelemetry. Resolves when they are on disk.
   * @param body uncompressed
   * @throws Error with code `bad-request` if the body is malformed; then nothing is stored
   */
  receiveOtlp(body: Uint8Array, format: 'protobuf' | 'json'): Promise<OtlpReceipt>;
  /** The servers that get our samples. */
  destinations(): RemoteWriteStatus[];
}

const SERIES_PER_STEP = 1000;
/** How long a request of OpenTelemetry waits for others to share its write to disk. */
const GROUP_MS = 5;
const PACKING = { encoding: 'snappy', maxBytes: 32 * 1024 * 1024, countValues: valuesInProtobuf } as const;

const addCounts = (to: Map<Rejection, number>, counts: Written['rejected']): void => {
  for (const [reason, count] of counts) to.set(reason, (to.get(reason) ?? 0) + count);
};

const countsOf = (series: readonly WrittenSeries[]): NonNullable<WriteReceipt['received']> => {
  const counts = { samples: 0, histograms: 0, exemplars: 0 };
  for (const { samples, exemplars } of series) {
    for (const { histogram } of samples) counts[histogram === undefined ? 'samples' : 'histograms'] += 1;
    counts.exemplars += exemplars.length;
  }
  return counts;
};

export interface RemoteWriteOptions {
  readonly samples: Pick<Samples, 'appender' | 'exemplars'>;
  readonly clock: Pick<Clock, 'mono'>;
  readonly scheduler: Scheduler;
  readonly otlp: () => OtlpSettings;
  /** Writes all samples to disk. */
  readonly commit: () => Promise<void>;
}

export const createRemoteWrite = ({
  samples,
  clock,
  scheduler,
  otlp,
  commit,
}: RemoteWriteOptions): Pick<RemoteWriteService, 'receive' | 'receiveOtlp'> => {
  const appender = samples.appender();
  const known = new KnownSeries();
  let group: Promise<void> | null = null;
  const commitTogether = (): Promise<void> =>
    (group ??= sleep(GROUP_MS).then(() => {
      group = null;
      return commit();
    }));
  const deltas = new DeltaTotals();
  function* store(body: Uint8Array, version: WriteVersion): Task<WriteReceipt> {
    const numbers = version === 1 ? yield* decoded(decodePlainRequest(body, known)) : null;
    if (numbers !== null) return yield* writeNumbers(numbers);
    const { series, invalid, mislabeled } = yield* decoded(decodeWriteRequest(body, version));
    const { rejected, ...stored } = yield* write(series);
    const histograms = invalid === 0 ? [] : [['invalid histogram', invalid] as const];
    return {
      ...stored,
      ...(version === 2 ? { received: countsOf(series) } : {}),
      rejected: [...histograms, ...(mislabeled === undefined ? [] : [mislabeled]), ...rejected],
    };
  }
  function* writeNumbers(numbers: WrittenNumbers): Task<WriteReceipt> {
    const rejected = new Map<Rejection, number>();
    let samples = 0;
    for (let from = 0; from < numbers.values.length; from += SERIES_PER_STEP) {
      const written = appender.writeNumbers(
        numbers,
        from,
        Math.min(from + SERIES_PER_STEP, numbers.values.length),
      );
      samples += written.samples;
      addCounts(rejected, written.rejected);
      yield;
    }
    return { samples, histograms: 0, exemplars: 0, rejected: [...rejected] };
  }
  function* write(series: readonly (SeriesPoints & Partial<WrittenSeries>)[]): Task<WriteReceipt> {
    const rejected = new Map<Rejection, number>();
    const stored = { samples: 0, histograms: 0, exemplars: 0 };
    for (let i = 0; i < series.length; i += SERIES_PER_STEP) {
      const step = series.slice(i, i + SERIES_PER_STEP);
      const written = appender.write(step);
      stored.samples += written.samples;
      stored.histograms += written.histograms;
      addCounts(rejected, written.rejected);
      for (const { labels, exemplars: found = [] } of step)
        if (found.length > 0) stored.exemplars += samples.exemplars.add(labels, found, 0);
      yield;
    }
    return { ...stored, rejected: [...rejected] };
  }
  function* storeOtlp(body: Uint8Array, format: 'protobuf' | 'json'): Task<OtlpReceipt> {
    const request = decodedOtlp(body, format);
    yield;
    if (hasFeature('otlp-deltatocumulative')) yield* deltas.convert(request, clock.mono());
    const converted = yield* seriesOfOtlp(request, otlp(), hasFeature('type-and-unit-labels'));
    yield;
    const { rejected } = yield* write(converted.series);
    return { rejected: [...(request.invalid ?? []), ...converted.rejected, ...rejected] };
  }
  return {
    receive: async (requests) => {
      const outcomes: (WriteReceipt | WriteRefusal)[] = [];
      for (const { body, version } of requests)
        try {
          outcomes.push(
            await withUnpacked(body, PACKING, (plain) => scheduler.run('scrape', store(plain, version))),
          );
        } catch (cause) {
          outcomes.push(refusalOf(cause));
        }
      if (outcomes.some((outcome) => 'samples' in outcome)) await commit();
      return outcomes;
    },
    receiveOtlp: async (body, format) => {
      const receipt = await scheduler.run('scrape', storeOtlp(body, format));
      collectAfter(body.length * COST_PER_BYTE);
      await commitTogether();
      return receipt;
    },
  };
};

const refusalOf = (cause: unknown): WriteRefusal => ({
  refusal: messageOf(cause),
  code: cause instanceof Error && 'code' in cause ? String(cause.code) : null,
});

const malformed = (cause: unknown): Error =>
  Object.assign(new Error(`the body is malformed: ${messageOf(cause)}`), { code: 'bad-request' });

const decodedOtlp = (body: Uint8Array, format: 'protobuf' | 'json'): OtlpRequest => {
  try {
    return decodeOtlpRequest(body, format);
  } catch (cause) {
    throw malformed(cause);
  }
};

/** @throws Error with code `bad-request` if decoding fails */
export function* decoded<T>(decoding: Task<T>): Task<T> {
  try {
    return yield* decoding;
  } catch (cause) {
    throw malformed(cause);
  }
}
