import { compress } from 'snappy';

import type { MetricMetadata } from '#lib/metrics/exposition/metadata.ts';
import { encodeWriteRequest } from '#lib/metrics/remote-write/encode-request.ts';
import type { SentSeries, WriteVersion } from '#lib/metrics/remote-write/write-request.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { UNTRACED } from '#lib/model/targets/untraced.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import { describeResponse } from '#lib/runtime/network/describe-response.ts';
import { requestBytes } from '#lib/runtime/network/request-once.ts';
import { retryAfterMs, retryDelayMs } from '#lib/runtime/network/retry.ts';

import { GROUP_LABEL } from '../config/metric-store.ts';
import type { RemoteWriteConfig } from '../config/remote.ts';

const ANSWER_BYTES = 16 * 1024;
const KEEP_ALIVE_MS: Ms = 60_000;

const HEADERS: Readonly<Record<WriteVersion, Readonly<Record<string, string>>>> = {
  1: { 'content-type': 'application/x-protobuf', 'x-prometheus-remote-write-version': '0.1.0' },
  2: {
    'content-type': 'application/x-protobuf;proto=io.prometheus.write.v2.Request',
    'x-prometheus-remote-write-version': '2.0.0',
  },
};
/** Receivers of version 2.0 say how many samples they have stored. Older ones accept its requests and store nothing. */
const WRITTEN = 'x-prometheus-remote-write-samples-written';

/** Refused batches may cost this many further requests at once, and then one for each batch. */
const MAX_SPARE_REQUESTS = 100;
/** Mimir stores the valid part of a request, and names the first error (Mimir documentation, "Distributor"). */
const MIMIR_ERROR = /\berr-mimir-[a-z-]{1,60}/;
/** The server has these samples or newer ones, as when a span is sent again after a crash. */
const ALREADY_THERE = /out.of.order.sample|sample.out.of.order|duplicate.(?:sample|timestamp)/;

/**
 * The halves of a refused batch. The later series come first, because after a restart a batch may begin with series
 * that the server already has. The samples of one series stay in order.
 */
const halves = (series: readonly SentSeries[]): (readonly SentSeries[])[] => {
  const [first] = series;
  if (first === undefined) return [];
  if (series.length > 1) {
    const middle = series.length >> 1;
    return [series.slice(middle), series.slice(0, middle)];
  }
  const { labels, samples } = first;
  const middle = samples.length >> 1;
  return samples.length < 2
    ? []
    : [samples.slice(0, middle), samples.slice(middle)].map((part) => [{ labels, samples: part }]);
};

const countOf = (series: readonly SentSeries[]): number =>
  series.reduce((sum, { samples }) => sum + samples.length, 0);

const withoutHistograms = (series: readonly SentSeries[]): SentSeries[] =>
  series
    .map((each) => ({ ...each, samples: each.samples.filter(({ histogram }) => histogram === undefined) }))
    .filter(({ samples, exemplars = [] }) => samples.length + exemplars.length > 0);

/** What the server did with a batch. */
type Settled =
  | { readonly kind: 'accepted' }
  /** `isWhole`: one bad sample may have kept the server from storing the others. */
  | {
      readonly kind: 'rejected';
      readonly error: string;
      readonly isWhole: boolean;
      readonly isLoss: boolean;
    };

/** What happened to one request. */
type Outcome =
  | Settled
  | { readonly kind: 'unknown-version' }
  | { readonly kind: 'failed'; readonly error: string; readonly afterMs: Ms };

/** What a destination did so far, for its metrics and status. */
export interface SendCounters {
  samples: number;
  /** Samples that the destination refused, so that they aren't sent again. */
  failed: number;
  retried: number;
  exemplars: number;
  metadata: number;
  bytes: number;
  requests: number;
}

export interface DestinationOptions {
  readonly clock: Clock;
  readonly connector: Connector;
  readonly pause: (ms: Ms, signal: AbortSignal) => Promise<void>;
  /** Called with series whose samples the server may never get. */
  readonly onLoss?: (series: readonly SentSeries[], error: string) => void;
}

/** Sends batches to one server, and repeats each until the server has accepted or refused it. */
export const createDestination = (config: RemoteWriteConfig, options: DestinationOptions) => {
  const { clock, connector, pause } = options;
  const url = new URL(config.url);
  const backOff = { minMs: config.minBackoffMs, maxMs: config.maxBackoffMs };
  const counters: SendCounters = {
    samples: 0,
    failed: 0,
    retried: 0,
    exemplars: 0,
    metadata: 0,
    bytes: 0,
    requests: 0,
  };
  const idle: ReturnType<Connector['client']>[] = [];
  let version: WriteVersion = config.version;
  /** Why the last request failed; null: it was accepted. */
  let error: string | null = null;
  /** Why each request that is being repeated has failed. */
  const retrying = new Map<readonly SentSeries[], string>();
  let spareRequests = MAX_SPARE_REQUESTS;

  const request = async (body: Uint8Array, sent: WriteVersion, signal: AbortSignal): Promise<Outcome> => {
    const client =
      idle.pop() ??
      connector.client(url.origin, config.access, {
        keepAliveTimeout: KEEP_ALIVE_MS,
        maxResponseSize: ANSWER_BYTES,
      });
    try {
      const {
        status,
        headers,
        body: text,
      } = await requestBytes(client, {
        url,
        method: 'POST',
        headers: {
          ...HEADERS[sent],
          'content-encoding': 'snappy',
          ...UNTRACED,
          ...(await connector.headers(config.access)),
        },
        body,
        timeoutMs: config.timeoutMs,
        signal,
      });
      idle.push(client);
      if (sent === 2 && (status === 415 || (status < 300 && headers[WRITTEN] === undefined)))
        return { kind: 'unknown-version' };
      if (status >= 200 && status < 300) return { kind: 'accepted' };
      const answer = new TextDecoder().decode(text);
      const errorId = MIMIR_ERROR.exec(answer)?.[0];
      const reason = `${describeResponse(status, text)}${errorId === undefined ? '' : `: ${errorId}`}`;
      const isRetried = status >= 500 || (status === 429 && config.retriesRateLimit);
      return isRetried
        ? { kind: 'failed', error: reason, afterMs: retryAfterMs(headers['retry-after'], clock.wall()) }
        : {
            kind: 'rejected',
            error: reason,
            isWhole: status === 400 && headers[WRITTEN] === undefined && errorId === undefined,
            isLoss: !ALREADY_THERE.test(answer),
          };
    } catch (cause) {
      client.destroy().catch(() => undefined);
      return { kind: 'failed', error: messageOf(cause), afterMs: 0 };
    }
  };

  /**
   * Repeats a request until the server has accepted or refused it.
   * @returns null if the signal aborted first
   */
  const settle = async (
    series: readonly SentSeries[],
    metadata: readonly MetricMetadata[],
    signal: AbortSignal,
  ): Promise<Settled | null> => {
    let failures = 0;
    while (!signal.aborted) {
      const sent = version;
      const body = await compress(Buffer.from(encodeWriteRequest(series, metadata, sent)));
      const outcome = await request(body, sent, signal);
      counters.requests += 1;
      if (outcome.kind === 'unknown-version') {
        version = 1;
        continue;
      }
      error = 'error' in outcome ? outcome.error : null;
      if (outcome.kind !== 'failed') {
        retrying.delete(series);
        if (outcome.kind === 'accepted') counters.bytes += body.length;
        return outcome;
      }
      if (signal.aborted) break;
      retrying.set(series, outcome.error);
      counters.retried += countOf(series);
      failures += 1;
      await pause(retryDelayMs(backOff, failures, { requestedMs: outcome.afterMs }), signal);
    }
    return null;
  };

  return {
    counters,
    error: (): string | null => error,
    /** Why a request is being repeated; null: none is. */
    retryError: (): string | null => retrying.values().next().value ?? null,
    version: (): WriteVersion => version,
    /**
     * Sends a batch. Resolves when the server has accepted or refused it. Some servers refuse a whole request because
     * of one sample, so the parts of a refused batch are sent by themselves.
     * @returns whether it was settled before the signal aborted
     */
    send: async (
      selected: readonly SentSeries[],
      metadata: readonly MetricMetadata[],
      signal: AbortSignal,
    ): Promise<boolean> => {
      const all = config.sendsHistograms ? selected : withoutHistograms(selected);
      if (all.length + metadata.length === 0) return true;
      spareRequests = Math.min(MAX_SPARE_REQUESTS, spareRequests + 1);
      // Mimir's HA tracker treats a whole request like its first series.
      const byTracking = Map.groupBy(all, ({ labels }) => GROUP_LABEL in labels);
      /** The next one is at the end. */
      const parts: (readonly SentSeries[])[] = all.length === 0 ? [all] : [...byTracking.values()];
      for (let series = parts.pop(); series !== undefined; series = parts.pop()) {
        const outcome = await settle(series, metadata, signal);
        if (outcome === null) return false;
        if (outcome.kind === 'accepted') {
          counters.samples += countOf(series);
          counters.exemplars += series.reduce((sum, { exemplars = [] }) => sum + exemplars.length, 0);
          counters.metadata += metadata.length;
          continue;
        }
        const smaller = outcome.isWhole && spareRequests >= 2 ? halves(series) : [];
        spareRequests -= smaller.length;
        parts.push(...smaller.toReversed());
        if (smaller.length > 0 || countOf(series) === 0) continue;
        counters.failed += countOf(series);
        if (outcome.isLoss) options.onLoss?.(series, outcome.error);
      }
      return true;
    },
    close: (): void => {
      for (const client of idle.splice(0)) client.destroy().catch(() => undefined);
    },
  };
};

export type Destination = ReturnType<typeof createDestination>;
