import { statfs } from 'node:fs/promises';

import type { Clock, Ms } from '#lib/model/time.ts';
import { pause, repeat } from '#lib/runtime/clock.ts';
import type { Remote } from '#lib/runtime/rpc.ts';
import type { Scheduler } from '#lib/runtime/scheduler.ts';
import { reportFailureOf } from '#lib/runtime/task-failures.ts';
import { reportTrouble, writeFailed } from '#lib/runtime/troubles.ts';
import { retentionTime } from '#lib/runtime/trusted-time.ts';

import type { MetricsConfig } from '../config/config.ts';
import type { SampleStorePeer } from '../storage/store-peer.ts';
import { createAdmin } from './admin.ts';
import type { AdminService } from './admin.ts';
import { createImporting } from './importing.ts';
import type { ImportService } from './importing.ts';
import type { Samples } from './samples.ts';

const COMMIT_MS = 1000;
const SEAL_AGAIN_MS = 10_000;
const RETAIN_MS = 3_600_000;
const DISK_MS = 5000;
/** A disk is nearly full when both its free share and its free bytes are below these. */
const LOW = { share: 0.1, bytes: 5 * 2 ** 30 };
const MIB = 2 ** 20;

export interface SampleStorageOptions {
  readonly folder: string;
  readonly clock: Clock;
  readonly config: () => MetricsConfig;
  readonly samples: Samples;
}

/** What the samples of thread `data` need of thread `store`. */
export interface SampleStorage {
  /** Writes all samples to disk. */
  commitSamples(): Promise<void>;
  readonly admin: AdminService;
  importing(scheduler: Scheduler): ImportService;
  putPools(pools: Readonly<Record<string, string>>): Promise<void>;
  /** Stores how far a destination of `remote_write` has the samples. */
  keepPosition(name: string, position: string): Promise<void>;
  freeBytes(): number;
  /** Measures the disk until the signal aborts. */
  measure(signal: AbortSignal): Promise<void>;
  /**
   * Writes samples and blocks, frees the memory that this leaves, and deletes what is too old, until the signal aborts.
   * @param commitFirst runs before each write of samples
   */
  keepUp(commitFirst: () => Promise<void>, signal: AbortSignal): Promise<void>;
}

/** @param timed measures how long a write takes */
export const createSampleStorage = (
  { folder, clock, config, samples }: SampleStorageOptions,
  store: () => Remote<SampleStorePeer>,
  timed: (write: Promise<void>) => Promise<void>,
): SampleStorage => {
  let disk = { freeBytes: 0, bytes: 0 };
  let retainedAt: Ms = -Infinity;
  const commitSamples = (): Promise<void> => timed(samples.commit(store()));

  const measure = async (): Promise<void> => {
    const space = await statfs(folder).catch(() => null);
    if (space !== null) disk = { freeBytes: space.bavail * space.bsize, bytes: space.blocks * space.bsize };
    if (disk.freeBytes >= Math.min(LOW.bytes, LOW.share * disk.bytes)) return;
    const reason = `Less than ${LOW.share * 100}% of its ${Math.round(disk.bytes / MIB)} MiB are free.`;
    reportTrouble({ kind: 'disk-low', subject: folder, reason, lastsMs: 3 * DISK_MS });
  };
  /** Runs beside the commits, because writing a large block takes a while. */
  const sealBlocks = async (signal: AbortSignal): Promise<void> => {
    while (!signal.aborted) {
      const isSealed = await samples.sealWhenDue(store(), clock.wall()).then(
        () => true,
        (cause: unknown) => {
          writeFailed(folder, cause, 2 * SEAL_AGAIN_MS);
          return false;
        },
      );
      await pause(isSealed ? COMMIT_MS : SEAL_AGAIN_MS, signal);
    }
  };
  const sizeLimit = (): number | null => {
    const { maxBytes, maxPercentage } = config().storage;
    const share = maxPercentage === null ? null : (disk.bytes * maxPercentage) / 100;
    const most = Math.min(maxBytes ?? Number.POSITIVE_INFINITY, share ?? Number.POSITIVE_INFINITY);
    return Number.isFinite(most) ? most : null;
  };
  const limits = () => ({
    retentionMs: config().storage.samplesMs,
    maxBytes: sizeLimit(),
    freeBytes: disk.bytes === 0 ? Number.POSITIVE_INFINITY : disk.freeBytes, // not every disk can be measured
  });
  const retain = async (): Promise<void> => {
    const now = retentionTime(clock.wall());
    if (Math.abs(now - retainedAt) < RETAIN_MS) return;
    retainedAt = now;
    const { retentionMs, samplesMs, thinnedMs } = config().storage;
    await store().retain(now - retentionMs, {
      before: [samplesMs === null ? 0 : now - samplesMs, ...thinnedMs.map((ms) => now - ms)],
      maxBytes: sizeLimit(),
    });
  };

  return {
    commitSamples,
    admin: createAdmin({ clock, samples, store, commitSamples }),
    importing: (scheduler) => createImporting({ clock, scheduler, samples, store, limits }),
    putPools: (pools) => store().putPools(pools),
    keepPosition: (name, position) => store().position(name, position),
    freeBytes: () => disk.freeBytes,
    measure: (signal) => repeat(DISK_MS, signal, measure),
    keepUp: async (commitFirst, signal) => {
      const notRetained = reportFailureOf('deleting old samples and events', { everyMs: RETAIN_MS }, signal);
      const commit = async (): Promise<void> => {
        await commitFirst();
        // If it fails, the samples are kept. The disk has its own alert, and deleting may free it.
        const isWritable = await commitSamples().then(
          () => true,
          () => false,
        );
        await retain().catch((cause: unknown) => isWritable && notRetained(cause));
      };
      await Promise.all([sealBlocks(signal), repeat(COMMIT_MS, signal, commit)]);
    },
  };
};
