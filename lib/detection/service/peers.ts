import type { SeriesReading } from '#lib/detection/from-series/readings.ts';
import type { Past } from '#lib/detection/machine.ts';
import type { ReachedLimit } from '#lib/model/risks/limit.ts';
import type { MachineReading } from '#lib/model/clusters/machine-reading.ts';

import type { Delivery } from '#lib/events/service/outbox.ts';

/** RPC interfaces between the threads `watch` and `data`. */

/** Methods of `data` that `watch` calls. */
export interface DataPeer {
  ingest(delivery: Delivery): Promise<void>;
  putPools(pools: Readonly<Record<string, string>>): Promise<void>;
}

/** Methods of `watch` that `data` calls. */
export interface WatchPeer {
  /** Restores the stored state from before this start. Nodes that were down stay down until they are heard. */
  restore(past: Past): void;
  /** Machine readings from exporters, all of them each time. */
  measured(machines: readonly MachineReading[]): void;
  /** The limits that would explain a failure, all of them each time. */
  reached(limits: readonly ReachedLimit[]): void;
  /** What stored series say about clusters, all of them each time. */
  series(readings: readonly SeriesReading[]): void;
}
