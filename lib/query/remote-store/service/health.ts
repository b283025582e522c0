import type { MetricStore } from '#lib/metrics/config/metric-store.ts';
import type { Loss } from '#lib/metrics/service/lost-samples.ts';
import { TooManySeries } from '#lib/metrics/tsdb/appender.ts';
import type { Appender } from '#lib/metrics/tsdb/appender.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { repeat } from '#lib/runtime/clock.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import type { Scheduler } from '#lib/runtime/scheduler.ts';
import { reportTrouble } from '#lib/runtime/troubles.ts';

import { createCatchUp, WATERMARK } from '../watermarks.ts';
import { checkStore } from './check.ts';
import type { Findings } from './check.ts';

export interface StoreOptions {
  readonly clock: Clock;
  readonly connector: Connector;
  readonly scheduler: Scheduler;
  readonly monitor: string;
  readonly appender: Appender;
  readonly store: () => MetricStore | null;
  /** The last samples that an entry of `remote_write` lost. @param metric absent: of any */
  readonly lastLoss: (destination: string, metric?: string) => Loss | null;
}

const TURN_MS: Ms = 1000;
const CHECK_MS: Ms = 5000;
/** Longer than the time between checks, so that one lost request pages nobody. */
const PATIENCE_MS: Ms = 8000;
const TROUBLE_MS: Ms = 15_000;

/** Writes the watermark, checks the store of `read_from.metrics` regularly, and reports what is wrong as troubles. */
export const createStoreHealth = (options: StoreOptions) => {
  const { clock, connector, scheduler, monitor, appender } = options;
  const stopping = new AbortController();
  const { signal } = stopping;
  const catchUp = createCatchUp();
  let last: { readonly store: MetricStore; readonly at: Ms; readonly findings: Findings } | null = null;
  let checking: Promise<Findings> | null = null;
  let markedAt = 0;
  /** Monotonic: when nothing was known to be wrong last. */
  let wellAt = 0;

  const findings = async (store: MetricStore, maxAgeMs: Ms): Promise<Findings> => {
    if (last?.store === store && clock.mono() - last.at < maxAgeMs) return last.findings;
    const writer = store.replicaGroup ?? monitor;
    checking ??= scheduler
      .run('rules', checkStore({ store, connector, signal }, writer, catchUp, clock.wall()))
      .then((found) => {
        last = { store, at: clock.mono(), findings: found };
        checking = null;
        return found;
      });
    return checking;
  };
  /** The watermark proves only its own batch, so other batches may be lost behind it. */
  const lossOf = (metric?: string): string | undefined => {
    const store = options.store();
    const loss = store?.writtenBy
      .flatMap((name) => options.lastLoss(name, metric) ?? [])
      .find(({ at }) => clock.wall() - at < store.delayMs + store.lossMs);
    return loss && `it lacks samples that it refused: ${loss.error}`;
  };
  const known = (): Findings => {
    const lack = last?.findings.lack ?? lossOf();
    return { ...last?.findings, ...(lack !== undefined && { lack }) };
  };
  const mark = ({ writtenBy, replicaGroup }: MetricStore): void => {
    const at = Math.floor(clock.wall() / 1000) * 1000; // the same on all replicas
    if (writtenBy.length === 0 || at === markedAt) return;
    markedAt = at;
    const labels = { __name__: WATERMARK, writer: replicaGroup ?? monitor };
    try {
      appender.append({ at, values: [{ labels, value: at / 1000 }], stale: [] });
    } catch (cause) {
      if (!(cause instanceof TooManySeries)) throw cause; // that limit reports itself
    }
  };
  const turn = async (): Promise<void> => {
    const store = options.store();
    if (store === null) last = null;
    const { failure, lack, copies } = known();
    const reason = failure ?? lack;
    if (reason === undefined) wellAt = clock.mono();
    if (store === null) return;
    mark(store);
    void findings(store, CHECK_MS);
    const trouble = { subject: store.name, lastsMs: TROUBLE_MS };
    // After a start, the first samples are still on their way.
    const patienceMs = PATIENCE_MS + (failure === undefined ? store.delayMs : 0);
    if (reason !== undefined && clock.mono() - wellAt > patienceMs)
      reportTrouble({ ...trouble, kind: 'metrics-store', reason });
    if (copies !== undefined) reportTrouble({ ...trouble, kind: 'metrics-copies', reason: copies });
  };

  return {
    /** Aborts when this monitor stops. */
    signal,
    /** What the last check found. */
    known,
    /** Why recent samples of a metric, or of any, are missing; undefined: none were lost. */
    lossOf,
    /** Checks the store, unless that was just done. */
    fresh: (store: MetricStore): Promise<Findings> => findings(store, TURN_MS),
    run: (until: AbortSignal): Promise<void> => repeat(TURN_MS, until, turn).finally(() => stopping.abort()),
  };
};

export type StoreHealth = ReturnType<typeof createStoreHealth>;
