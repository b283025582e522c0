import type { MessagePort } from 'node:worker_threads';

import type { Appender } from '#lib/metrics/tsdb/appender.ts';
import type { SeriesBatch } from '#lib/model/series/sample.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { createPeerLink } from '#lib/runtime/peer-link.ts';
import { link } from '#lib/runtime/rpc.ts';
import { limitReached } from '#lib/runtime/troubles.ts';

import { SpanMetrics } from '../span-metrics.ts';
import type { Span } from '../span.ts';

/** What thread `data` serves to `telemetry`. */
interface SeriesPeer {
  appendSeries(batches: readonly SeriesBatch[]): void;
}

/** Lets thread `telemetry` store series. */
export const serveSeries = (port: MessagePort, appender: Appender, isReady: () => boolean): void => {
  const peer: SeriesPeer = {
    appendSeries: (batches) => {
      if (!isReady()) throw refusal('not-ready', 'storage is still loading');
      for (const batch of batches) appender.append(batch);
    },
  };
  link(port, peer);
};

const SEND_MS: Ms = 10_000;
/** For about five minutes without thread `data`. */
const MAX_BATCHES = 60;

/** Counts spans, and stores the counts as series. Without spans, it does nothing. */
export const createSpanSeries = ({ wall }: Clock) => {
  const data = createPeerLink<SeriesPeer>('data');
  const metrics = new SpanMetrics(wall());
  let batches: SeriesBatch[] = [];
  let timer: NodeJS.Timeout | null = null;
  const send = async (): Promise<void> => {
    batches.push(...metrics.collect(wall()));
    const sent = batches.splice(0);
    try {
      await data.remote().appendSeries(sent);
    } catch {
      if (sent.length + batches.length > MAX_BATCHES)
        limitReached('queue of span metrics', 'the oldest samples are dropped, because they can’t be stored');
      batches = [...sent, ...batches].slice(-MAX_BATCHES); // the next call repeats them
    }
    timer = null;
    sendLater();
  };
  const sendLater = (): void => {
    if (timer !== null || (metrics.isEmpty && batches.length === 0)) return;
    timer = setTimeout(() => void send(), SEND_MS);
    timer.unref();
  };
  return {
    connect: (port: MessagePort): void => data.connect(port),
    add: (spans: readonly Span[]): void => {
      metrics.add(spans, wall());
      sendLater();
    },
  };
};
