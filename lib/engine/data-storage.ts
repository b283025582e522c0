import path from 'node:path';

import { createEventLog } from '#lib/events/service/event-log.ts';
import { createSampleStorage } from '#lib/metrics/service/sample-storage.ts';
import type { SampleStorageOptions } from '#lib/metrics/service/sample-storage.ts';
import type { SampleStorePeer } from '#lib/metrics/storage/store-peer.ts';
import type { NewEvent } from '#lib/model/event.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';
import { createTermStore } from '#lib/replicas/service/term-store.ts';
import type { Leftovers, Term } from '#lib/replicas/service/term.ts';
import { createPeerLink } from '#lib/runtime/peer-link.ts';
import { reportDamage, writeFailed } from '#lib/runtime/troubles.ts';
import { untilAborted } from '#lib/runtime/until-aborted.ts';
import type { DataStatus } from '#lib/status/data-status.ts';
import { createDiskHealth } from '#lib/storage/disk-health.ts';
import { isPostgresFailure } from '#lib/storage/postgres/settings.ts';
import { createStateLog } from '#lib/storage/state-log.ts';
import type { StateLogOptions } from '#lib/storage/state-log.ts';
import { createMovingReader } from '#lib/storage/state/moving-reader.ts';
import type { StateReader } from '#lib/storage/state/state-store.ts';
import type { StoreReaderPeer } from '#lib/storage/store-peer.ts';

/** A write is tried again every second. */
const FAILING_MS: Ms = 10_000;

export interface DataStorageOptions
  extends SampleStorageOptions, Pick<StateLogOptions, 'boot' | 'monitor' | 'signal'> {
  readonly accepted: NonNullable<StateLogOptions['accepted']>;
  readonly refused: NonNullable<StateLogOptions['refused']>;
  readonly term?: Term | undefined;
  /** Measures how long a write takes. */
  readonly timed: <T>(write: Promise<T>) => Promise<T>;
}

/** What thread `data` stores through thread `store`: events, state changes and samples. */
export const createDataStorage = (options: DataStorageOptions) => {
  const { clock, samples, folder, term } = options;
  const suspect = (): void =>
    void store
      .remote()
      .suspect()
      .catch(() => undefined); // the next failure asks again
  const { reader, moveTo, close } = createMovingReader(suspect);
  const opened = Promise.withResolvers<void>();
  let headPlace = '';
  const served: StoreReaderPeer = {
    readFrom: ({ state, head }) => {
      moveTo(state);
      if (head !== headPlace) samples.moveTo(head);
      headPlace = head;
      opened.resolve();
    },
  };
  const store = createPeerLink<SampleStorePeer>('store', served, { deadlineMs: 30_000 });
  const events = createEventLog(() => store.remote());
  const health = createDiskHealth(clock, (cause) => {
    if (!isPostgresFailure(cause)) writeFailed(folder, cause, FAILING_MS);
  });
  let damagedRecords = 0;
  let recordedSince: Ms | null = null;

  const timed = <T>(write: Promise<T>): Promise<T> => options.timed(health.track(write));
  const sampleStorage = createSampleStorage(options, store.remote, timed);
  const commit: StateLogOptions['commit'] = async (change, until) => {
    // Write the samples behind an alert before the alert itself. Otherwise, after a restart, the rule would find
    // no data, resolve the alert and fire it again.
    if (change.alerts !== undefined) await sampleStorage.commitSamples();
    await events.commit(() => timed(store.remote().commit(change, until)));
  };
  const termStore =
    term &&
    createTermStore({
      term,
      commit,
      project: (added) => events.anticipate(added, Promise.resolve(false)),
      isAhead: (): boolean => log.isAhead(),
    });
  const log = createStateLog({
    ...options,
    anticipated: (change, isStored) => events.anticipate(change.events ?? [], isStored),
    commit: termStore?.commit ?? commit,
  });

  return {
    ...sampleStorage,
    reader,
    duty: termStore?.duty,
    leftovers: (): Leftovers => termStore?.leftovers(log.waiting()) ?? { unstored: {}, recent: {} },
    events,
    log: { ...log, waiting: () => [...(termStore?.inMemory() ?? []), ...log.waiting()] },
    connect: store.connect,
    suspect,
    close,
    append: async (added: readonly NewEvent[]): Promise<void> => {
      if (added.length > 0 && !events.isRecovered()) throw refusal('not-ready', 'storage is still loading');
      await log.append(added);
    },
    /**
     * Waits until the files are open, then reads them.
     * @param load runs the reading of the samples, which takes seconds with many series
     * @returns null if the signal aborted first
     */
    recover: async (
      signal: AbortSignal,
      load: <T>(samples: Task<T>) => Promise<T>,
    ): Promise<{
      readonly reader: StateReader;
      /** When this monitor was last running; null if it never was. */
      readonly lastAliveAt: Ms | null;
      /** The same by the stored data alone, so that it doesn't depend on today's clock. */
      readonly storedUntil: Ms | null;
    } | null> => {
      await Promise.race([opened.promise, untilAborted(signal)]);
      if (signal.aborted) return null;
      await termStore?.replay((change) => store.remote().commit(change, null));
      await events.recover(reader);
      damagedRecords = await load(samples.open(folder, headPlace, suspect));
      if (damagedRecords > 0) {
        reportDamage(
          path.join(folder, 'head.db'),
          `${damagedRecords} damaged records of recent samples were left out.`,
        );
        suspect();
      }
      const [first, last] = await Promise.all(
        (['oldest', 'newest'] as const).map(async (order) => {
          const all = { from: null, to: null, kinds: [], cluster: null, node: null };
          return (await reader.readEvents(all, 1, null, order)).events[0]?.at;
        }),
      );
      recordedSince = first ?? clock.wall();
      return {
        reader,
        storedUntil: Math.max(samples.lastAt ?? 0, last ?? 0) || null,
        // A standby's samples go on while nobody leads.
        lastAliveAt: Math.max(term?.ledUntil ?? samples.lastAt ?? 0, last ?? 0) || null,
      };
    },
    /** @param isReady whether everything that was read is in use */
    status: (isReady: boolean): Omit<DataStatus, 'scrapers' | 'canary'> => {
      const waitingSince = Math.min(
        samples.waitingSince ?? Number.POSITIVE_INFINITY,
        health.waitingSince ?? Number.POSITIVE_INFINITY,
      );
      return {
        ready: isReady,
        waitingFor: isReady ? null : { what: 'store', done: events.isRecovered() ? 1 : 0, total: 2 },
        disk: {
          freeBytes: sampleStorage.freeBytes(),
          behindMs: Math.max(0, clock.wall() - waitingSince),
          error: health.error,
        },
        lastEventId: events.lastEventId(),
        damagedRecords,
        recordedSince,
      };
    },
  };
};

export type DataStorage = ReturnType<typeof createDataStorage>;
