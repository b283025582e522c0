import path from 'node:path';
import type { MessagePort } from 'node:worker_threads';

import type { Clock } from '#lib/model/time.ts';
import type { PushRoute } from '#lib/runtime/push-route.ts';

import type { Span } from '../span.ts';
import { createSpanRoutes, readSpans } from './receive.ts';
import type { Senders } from './senders.ts';
import { createSpanSeries } from './span-series.ts';
import { createSpanStore } from './span-store.ts';
import type { SpanLimits } from './span-store.ts';
import { createTracesService } from './traces-service.ts';
import type { TracesService } from './traces-service.ts';

export interface TracesOptions {
  readonly folder: string;
  readonly clock: Clock;
  readonly limits: () => SpanLimits;
  /** Says which nodes spans belong to, and counts what is received. */
  readonly senders: Senders;
  /** Gets all spans that were received. */
  readonly onReceived?: (spans: readonly Span[]) => void;
}

export interface Traces {
  readonly service: TracesService;
  readonly routes: readonly PushRoute[];
  /** Connects thread `data`, which stores the counts of spans as series. */
  attach(port: MessagePort): void;
  run(signal: AbortSignal): Promise<void>;
}

export const createTraces = ({ folder, clock, limits, senders, onReceived }: TracesOptions): Traces => {
  const store = createSpanStore({
    folder: path.join(folder, 'traces'),
    clock,
    limits,
    readSpans,
    isWatched: senders.isOnAwayNode,
  });
  const series = createSpanSeries(clock);
  const append: typeof store.append = async (spans, request) => {
    await store.append(spans, request);
    senders.sentSpans(spans);
    series.add(spans);
    onReceived?.(spans);
  };
  return {
    service: createTracesService(store, senders.nodeOf),
    routes: createSpanRoutes(append, clock, store.assertRoom),
    attach: series.connect,
    run: store.run,
  };
};
