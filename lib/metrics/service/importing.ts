import pLimit from 'p-limit';

import { decodeWriteRequest } from '#lib/metrics/remote-write/write-request.ts';
import { isInBounds } from '#lib/metrics/tsdb/ordered-writes.ts';
import {
  ImportProgressSchema,
  MAX_IMPORT_BYTES,
  NOTHING_IMPORTED,
} from '#lib/model/series/history-import.ts';
import type { ImportCounts, ImportProgress, ImportStatus } from '#lib/model/series/history-import.ts';
import { labelsKey } from '#lib/model/series/labels.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { SeriesPoints } from '#lib/model/series/sample.ts';
import type { Task } from '#lib/model/task.ts';
import { DAY_MS } from '#lib/model/time.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { valuesInProtobuf } from '#lib/runtime/count-values.ts';
import { withUnpacked } from '#lib/runtime/push-bodies.ts';
import type { Scheduler } from '#lib/runtime/scheduler.ts';

import type { ImportedBlock } from '../storage/imported-block.ts';
import type { SampleStorePeer } from '../storage/store-peer.ts';
import { blockOf, boundsOf, missingOf } from './import-block.ts';
import { decoded } from './remote-write.ts';
import type { Samples } from './samples.ts';

/** Stores the history of other servers. A `source` is any name that the client gives one of them. */
export interface ImportService {
  status(source: string): Promise<ImportStatus>;
  /**
   * Stores samples of one day (UTC), except for times that their series have already. Resolves when they are on disk.
   * @param body a compressed request of remote write 1.0
   * @param withRecent also stores samples that rules take for the present
   * @throws Error with code `bad-request` if it is malformed, or `too-large` if there is no room; nothing is stored then
   */
  add(body: Uint8Array, withRecent: boolean, signal: AbortSignal): Promise<ImportCounts>;
  /** Remembers how far an import has come, and merges the blocks of the oldest day that it has copied. */
  keepProgress(source: string, progress: ImportProgress, signal: AbortSignal): Promise<void>;
}

interface ImportOptions {
  readonly clock: Clock;
  readonly scheduler: Scheduler;
  readonly samples: Samples;
  readonly store: () => Pick<SampleStorePeer, 'addImported' | 'mergeImported' | 'position'>;
  readonly limits: () => {
    readonly retentionMs: Ms | null;
    readonly maxBytes: number | null;
    readonly freeBytes: number;
  };
}

const PACKING = { encoding: 'snappy', maxBytes: MAX_IMPORT_BYTES, countValues: valuesInProtobuf } as const;
/** How far back a rule looks for the value of a series. */
const PRESENT_MS: Ms = 300_000;
/** Monitoring needs the rest of the disk. */
const MIN_FREE_MIB = 256;

const assertValid = (series: readonly SeriesPoints[], now: Ms): void => {
  const { minMs, maxMs } = boundsOf(series);
  if (series.some(({ samples }) => samples.some(({ at }, i) => at <= (samples[i - 1]?.at ?? -1))))
    throw refusal('bad-request', 'send the samples of each series oldest first');
  if (new Set(series.map(({ labels }) => labelsKey(labels))).size < series.length)
    throw refusal('bad-request', 'send each series once in a request');
  if (Math.floor(minMs / DAY_MS) < Math.floor(maxMs / DAY_MS))
    throw refusal('bad-request', 'send the samples of each day (UTC) in a request of their own');
  if (!isInBounds(maxMs, now, Infinity))
    throw refusal('bad-request', 'some samples are in the future; check the clocks of both machines');
};

type Copied = NonNullable<ImportProgress['copied']>;

/** An import that continues begins with the newest day again, and must not forget the older ones. */
const joined = (now: Copied, before: Copied | null): Copied =>
  before !== null && before.toMs >= now.fromMs
    ? { ...now, fromMs: Math.min(now.fromMs, before.fromMs) }
    : now;

const positionOf = (source: string): string => `import:${source}`;

export const createImporting = ({
  clock,
  scheduler,
  samples,
  store,
  limits,
}: ImportOptions): ImportService => {
  /** Each request must see what the one before has stored. */
  const inTurn = pLimit(1);
  const progressOf = (source: string): ImportProgress => {
    const kept = samples.positions().get(positionOf(source));
    return kept === undefined ? { copied: null } : ImportProgressSchema.parse(JSON.parse(kept));
  };
  function* prepare(plain: Uint8Array, presentFrom: Ms, counts: ImportCounts): Task<ImportedBlock | null> {
    const { series, invalid, mislabeled } = yield* decoded(decodeWriteRequest(plain, 1));
    assertValid(series, clock.wall());
    counts.invalid = invalid + (mislabeled?.[1] ?? 0);
    const filled = series.filter((each) => each.samples.length > 0);
    const missing = yield* missingOf(samples.selection, filled, presentFrom, counts);
    return missing.length === 0 ? null : yield* blockOf(samples, missing);
  }
  return {
    status: async (source) => ({ ...progressOf(source), retentionMs: limits().retentionMs }),
    add: (body, withRecent, signal) =>
      inTurn(async () => {
        const { maxBytes, freeBytes } = limits();
        if (freeBytes < MIN_FREE_MIB * 2 ** 20)
          throw refusal('too-large', `less than ${MIN_FREE_MIB} MiB of Quorate’s disk are free; enlarge it`);
        const counts = { ...NOTHING_IMPORTED };
        const presentFrom = withRecent ? Infinity : clock.wall() - PRESENT_MS;
        const block = await withUnpacked(body, PACKING, (plain) =>
          scheduler.run('query', prepare(plain, presentFrom, counts)),
        );
        if (block !== null) await store().addImported(block, maxBytes, signal);
        return counts;
      }),
    keepProgress: async (source, { copied }, signal) => {
      if (copied !== null) await store().mergeImported(copied.fromMs, limits().maxBytes, signal);
      const progress = { copied: copied && joined(copied, progressOf(source).copied) };
      await store().position(positionOf(source), JSON.stringify(progress));
    },
  };
};
