import type { MessagePort } from 'node:worker_threads';

import { keptForIncidents } from '#lib/incidents/service/kept-events.ts';
import type { SampleStorePeer } from '#lib/metrics/storage/store-peer.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { SampleRun } from '#lib/model/sample-cluster.ts';
import type { Ms } from '#lib/model/time.ts';
import { pause, repeat } from '#lib/runtime/clock.ts';
import { link } from '#lib/runtime/rpc.ts';
import type { Remote } from '#lib/runtime/rpc.ts';
import { isCorrupt, isUnavailable } from '#lib/runtime/sqlite-errors.ts';
import { reportFailureOf } from '#lib/runtime/task-failures.ts';
import type { ThreadContent } from '#lib/runtime/thread.ts';
import type { Fence } from '#lib/storage/postgres/fence.ts';
import { isPostgresFailure } from '#lib/storage/postgres/settings.ts';
import type { PostgresSettings } from '#lib/storage/postgres/settings.ts';
import { REFUSALS } from '#lib/storage/state/state-store.ts';
import type { StateWriter } from '#lib/storage/state/state-store.ts';
import type { Places, StoreReaderPeer } from '#lib/storage/store-peer.ts';

import { DatabaseKeeper } from './database-keeper.ts';
import type { FolderOwner } from './database-keeper.ts';
import type { Databases } from './databases.ts';

export interface StoreOptions {
  readonly folder: string;
  /** Whether the thread was restarted because a database is damaged. */
  readonly isSuspect?: boolean;
  /** Has the state instead of `state.db`. */
  readonly postgres?: PostgresSettings | null;
  /** Of all writes to PostgreSQL; without one, they are refused. */
  readonly fence?: Fence | null;
}

/** Removes what the sample cluster has left. The signals stand in for deadlines. */
export interface SampleEraser {
  /** Thread `data` must not run. @returns the names whose history stays */
  eraseHistory(runs: readonly SampleRun[], signal: AbortSignal): Promise<string[]>;
  /** Thread `telemetry` must not run. */
  eraseTelemetry(runs: readonly SampleRun[], signal: AbortSignal): Promise<void>;
}

/** Loaded on demand, since it brings the decoders of spans and log lines. */
const eraser = () => import('./sample/erase.ts');

const MAINTAIN_MS: Ms = 2000;
/** Deleting months of events goes on after the call, whose caller has samples to store. */
const RETAIN_WAIT_MS: Ms = 2000;

/** Marks an error that is about the change rather than the disk, so that nobody retries it. */
const refusalOf = (cause: unknown): unknown => {
  if (!(cause instanceof Error)) return cause;
  const isAboutDisk = isUnavailable(cause) || isCorrupt(cause) || isPostgresFailure(cause);
  const isMarked = 'code' in cause && REFUSALS.has(cause.code);
  return isAboutDisk || isMarked ? cause : refusal('change-refused', cause.message);
};

/** The content of the `store` thread, the only writer of the data folder: a slow disk holds up no other thread. */
export const createStore = (
  { folder, isSuspect = false, postgres = null, fence = null }: StoreOptions,
  owner: FolderOwner,
): ThreadContent => {
  const keeper = new DatabaseKeeper(folder, owner, isSuspect);
  const opened = Promise.withResolvers<void>();
  const closing = new AbortController();
  const shared =
    postgres === null
      ? null
      : import('#lib/replicas/storage/term-state.ts').then(({ openTermState }) =>
          openTermState(folder, postgres, fence),
        );
  let sharedPlace: Places['state'] | undefined;
  const placed = (local: Places): Places => ({ ...local, state: sharedPlace ?? local.state });
  const write = async <T>(work: (databases: Databases) => T | Promise<T>): Promise<T> => {
    await opened.promise;
    try {
      return await work(keeper.writable());
    } catch (cause) {
      if (isCorrupt(cause)) keeper.suspect();
      throw cause;
    }
  };
  /** PostgreSQL is written whatever the state of the disk. */
  const writeState = <T>(work: (state: StateWriter) => Promise<T>): Promise<T> =>
    shared?.then(({ writer }) => work(writer)) ?? write(({ state }) => work(state));
  const peer: SampleStorePeer = {
    suspect: async () => keeper.suspect(),
    commit: (change, until) =>
      writeState(async (state) => {
        const isLate = until !== null && Date.now() > until;
        if (isLate && !(await state.hasEvents(change.events ?? [])))
          throw new Error('the disk was busy for too long');
        try {
          return await state.commit(change);
        } catch (cause) {
          throw refusalOf(cause);
        }
      }),
    putCheckpoint: (checkpoint) => writeState((state) => state.putCheckpoint(checkpoint)),
    putPools: (pools) => writeState((state) => state.putPools(pools)),
    journal: (record) => write(({ samples }) => samples.journal(record)),
    seal: (block) =>
      write(async ({ samples }) => {
        await samples.seal(block);
        samples.merge().catch(() => undefined); // tried again after the next block
      }),
    addImported: (block, maxBytes) =>
      write(({ samples }) => samples.addImported(block, maxBytes, Date.now())),
    mergeImported: (at, maxBytes) => write(({ samples }) => samples.mergeImported(at, maxBytes, Date.now())),
    end: (refs, at) => write(({ samples }) => samples.end(refs, at)),
    position: (name, position) => write(({ samples }) => samples.position(name, position)),
    bury: (tomb) => write(({ samples }) => samples.bury(tomb, Date.now())),
    clean: (memoryFrom) => write(({ samples }) => samples.clean(memoryFrom)),
    snapshot: (skipHead) => write(({ samples }) => samples.snapshot(skipHead)),
    retain: (before, limits = { before: [before, before, before], maxBytes: null }) =>
      write(async ({ samples }) => {
        samples.retain(limits.before, limits.maxBytes);
        const deleting = writeState((state) => state.retain(before, keptForIncidents));
        await Promise.race([deleting, pause(RETAIN_WAIT_MS, closing.signal)]);
        deleting.catch(reportFailureOf('deleting old samples and events', {}, closing.signal));
      }),
  };

  const sample: SampleEraser = {
    eraseHistory: (runs) =>
      write(async (databases) =>
        (await eraser()).eraseHistory(
          {
            ...databases,
            places: placed(databases.places),
            state: (await shared)?.writer ?? databases.state,
          },
          runs,
          Date.now(),
        ),
      ),
    eraseTelemetry: async (runs) => (await eraser()).eraseTelemetry(folder, runs),
  };

  const readers = new Map<string, Remote<StoreReaderPeer>>();
  let places: Places | null = null;
  const announce = (next: Places | null): void => {
    if (next === null) return;
    places = placed(next);
    for (const reader of readers.values()) reader.readFrom(places).catch(() => undefined); // it may have died
  };
  let served: MessagePort | null = null;
  return {
    services: { sample },
    attach: (name, port: MessagePort) => {
      if (name === 'data') {
        // Pending writes of a dead thread must not be stored after its successor has read the files.
        served?.close();
        served = port;
      }
      readers.set(
        name,
        link<StoreReaderPeer>(port, name === 'data' ? peer : { suspect: peer.suspect }).remote,
      );
      announce(places);
    },
    run: async (signal) => {
      sharedPlace = (await shared)?.place;
      void (await shared)?.follow(signal);
      announce(await keeper.open());
      opened.resolve();
      await repeat(MAINTAIN_MS, signal, async () => announce(await keeper.maintain()));
      closing.abort();
      await keeper.close();
      await (await shared)?.writer.close();
    },
  };
};
