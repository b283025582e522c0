import type { MessagePort } from 'node:worker_threads';

import type { Appender } from '#lib/metrics/tsdb/appender.ts';
import { SAMPLE_NAMESPACE } from '#lib/model/sample-cluster.ts';
import type { SeriesBatch } from '#lib/model/series/sample.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { createPeerLink } from '#lib/runtime/peer-link.ts';
import { link } from '#lib/runtime/rpc.ts';
import { limitReached } from '#lib/runtime/troubles.ts';

import { SpanMetrics } from '../span-metrics.ts';
import { isOfSampleCluster } from '../span.ts';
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

const MARK = { service_namespace: SAMPLE_NAMESPACE };
const marked = ({ at, values, stale }: SeriesBatch): SeriesBatch => ({
  at,
  values: values.map((value) => ({ ...value, labels: { ...value.labels, ...MARK } })),
  stale: stale.map((labels) => ({ ...labels, ...MARK })),
});

/** Counts spans, and stores the counts as series. Without spans, it does nothing. */
export const createSpanSeries = ({ wall }: Clock) => {
  const data = createPeerLink<SeriesPeer>('data');
  const metrics = new SpanMetrics(wall());
  /** Counted apart, so that they can be removed although a user's service has the same name. */
  const ofSample = new SpanMetrics(wall());
  let batches: SeriesBatch[] = [];
  let timer: NodeJS.Timeout | null = null;
  const send = async (): Promise<void> => {
    batches.push(...metrics.collect(wall()));
    if (!ofSample.isEmpty) batches.push(...ofSample.collect(wall()).map(marked));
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
    if (timer !== null || (metrics.isEmpty && ofSample.isEmpty && batches.length === 0)) return;
    timer = setTimeout(() => void send(), SEND_MS);
    timer.unref();
  };
  return {
    connect: (port: MessagePort): void => data.connect(port),
    add: (spans: readonly Span[]): void => {
      (spans.every(isOfSampleCluster) ? ofSample : metrics).add(spans, wall());
      sendLater();
    },
  };
};
