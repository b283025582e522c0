import type { MessagePort } from 'node:worker_threads';

import type { SeriesReading } from '#lib/detection/from-series/readings.ts';
import type { NewEvent } from '#lib/model/event.ts';
import { projectionToJson } from '#lib/events/projection.ts';
import type { Projection } from '#lib/events/projection.ts';
import { createInbox, DELIVERY_BATCHES } from '#lib/events/service/outbox.ts';
import type { Appender } from '#lib/metrics/tsdb/appender.ts';
import type { MachineReading } from '#lib/model/clusters/machine-reading.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { ReachedLimit } from '#lib/model/risks/limit.ts';
import type { Ms } from '#lib/model/time.ts';
import { pause, repeat } from '#lib/runtime/clock.ts';
import { createPeerLink } from '#lib/runtime/peer-link.ts';
import type { Remote } from '#lib/runtime/rpc.ts';
import { taskFailed } from '#lib/runtime/task-failures.ts';
import type { StateReader } from '#lib/storage/state/state-store.ts';

import type { DataPeer, WatchPeer } from './peers.ts';

const MACHINES_MS = 10_000;
const CLUSTERS_MS = 2000;
const RESTORE_RETRY_MS = 2000;
const FIRST_SERIES_MS = 10_000;

export interface WatchLinkOptions {
  readonly storage: Pick<DataPeer, 'putPools'> & {
    readonly events: { projection(): Projection };
    append(events: readonly NewEvent[]): Promise<void>;
  };
  readonly now: () => Ms;
  readonly appender: Pick<Appender, 'append'>;
  /** Called when new events have taken effect, before the series that came with them are added. */
  readonly onEvents: () => Promise<void>;
  /** Called when the series that belong to new events have been added. */
  readonly onChanged: () => void;
  readonly readMachines: () => Promise<MachineReading[]>;
  readonly readClusters: () => Promise<SeriesReading[]>;
  /** What was read at the start; null until everything is ready. */
  readonly recovered: () => {
    readonly reader: Pick<StateReader, 'pools'>;
    readonly lastAliveAt: Ms | null;
  } | null;
}

/** The link of thread `data` to thread `watch`: events and series arrive, stored state and machine readings leave. */
export const createWatchLink = <Others extends object>(options: WatchLinkOptions) => {
  const { storage, onEvents } = options;
  const seriesCame = Promise.withResolvers<void>();
  /** Whether the series of delivered events may not have fit into their delivery. */
  let areSeriesOwed = false;
  let deliveredAt: Ms | null = null;
  const inbox = createInbox((batch, refs) => {
    try {
      options.appender.append(batch, refs);
    } catch (cause) {
      // `watch` must get rid of its events even if there is no room for the series of new nodes.
      taskFailed('storing the series of new nodes, which get no alerts meanwhile', cause);
    }
  });
  const served: DataPeer = {
    ingest: async (delivery) => {
      // Events of a start without the stored status must not replace it before `watch` has got it.
      // Series would get the references of stored ones.
      if (options.recovered() === null) throw refusal('not-ready', 'storage is still loading');
      await storage.append(delivery.events);
      if (delivery.events.length > 0) await onEvents();
      inbox.take(delivery);
      deliveredAt = options.now();
      if (delivery.events.length > 0 || areSeriesOwed) {
        areSeriesOwed = delivery.series.lists.length >= DELIVERY_BATCHES;
        options.onChanged();
      }
      if (delivery.series.lists.length > 0) seriesCame.resolve();
    },
    putPools: storage.putPools,
  };
  const watch = createPeerLink<WatchPeer>('watch', served);

  let hasRestoreFailed = false;
  const restore = async (): Promise<void> => {
    const recovered = options.recovered();
    if (recovered === null) return;
    const { reader } = recovered;
    const lastAliveAt = deliveredAt ?? recovered.lastAliveAt; // `watch` alone may have been started again
    const projection = projectionToJson(storage.events.projection());
    hasRestoreFailed = false;
    await reader
      .pools()
      .then((pools) => watch.remote().restore({ projection, pools, lastAliveAt }))
      .catch((cause: unknown) => {
        hasRestoreFailed = true;
        taskFailed('restoring the state of nodes', cause);
      });
  };
  const sendMachineReadings = (): Promise<void> =>
    options
      .readMachines()
      .then((machines) => watch.remote().measured(machines))
      .catch((cause: unknown) => taskFailed('reading the metrics of hosts', cause, { everyMs: MACHINES_MS }));
  const sendClusterReadings = (): Promise<void> =>
    options
      .readClusters()
      .then((readings) => watch.remote().series(readings))
      .catch((cause: unknown) => taskFailed('reading clusters from their series', cause));

  return {
    /** What other features serve in `watch`. */
    remote: watch.remote as () => Remote<WatchPeer> & Remote<Others>, // the same port carries their calls
    restore,
    sendReached: (limits: readonly ReachedLimit[]): void =>
      void Promise.try(() => watch.remote().reached(limits)).catch((cause: unknown) =>
        taskFailed('passing on the limits that were reached', cause, { everyMs: MACHINES_MS }),
      ),
    /** After a restart, the stored series may be too old to match, so rules wait a while for new ones. */
    firstSeries: (signal: AbortSignal): Promise<void> =>
      Promise.race([seriesCame.promise, pause(FIRST_SERIES_MS, signal)]),
    connect: (port: MessagePort): void => {
      watch.connect(port);
      void restore();
    },
    run: async (signal: AbortSignal): Promise<void> => {
      await Promise.all([
        repeat(MACHINES_MS, signal, sendMachineReadings),
        repeat(CLUSTERS_MS, signal, sendClusterReadings),
        repeat(RESTORE_RETRY_MS, signal, async () => hasRestoreFailed && restore()),
      ]);
    },
  };
};
