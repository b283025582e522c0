import { z } from 'zod';

import type { MetricStore } from '#lib/metrics/config/metric-store.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { UNTRACED } from '#lib/model/targets/untraced.ts';
import { waitFor } from '#lib/model/task.ts';
import type { Task } from '#lib/model/task.ts';
import { formatDuration } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import { describeResponse } from '#lib/runtime/network/describe-response.ts';
import { requestBytes, withClient } from '#lib/runtime/network/request-once.ts';

import { PointSchema, StoreSeriesSchema } from '../result.ts';
import type { Steps, StoreSeries } from '../result.ts';

/** A response is parsed at once, in the thread that also scrapes and notifies. */
const MAX_MIB = 32;
/** Parsed, so many bytes of JSON take the memory of one sample. */
const BYTES_PER_SAMPLE = 4;
const MAX_REASON = 500;

export const aboutStore = (name: string, text: string): string => `metrics store ${name}: ${text}`;

/** The store gave no complete answer. `execution`: it works, but refuses this query. */
export class StoreError extends Error {
  readonly code = 'store-failed';
  readonly store: string;
  readonly reason: string;
  readonly kind: 'unavailable' | 'execution';

  constructor(store: string, reason: string, kind: StoreError['kind'] = 'unavailable') {
    super(aboutStore(store, reason));
    this.store = store;
    this.reason = reason;
    this.kind = kind;
  }
}

/** One use of a store. */
export interface Call {
  readonly store: MetricStore;
  readonly connector: Connector;
  readonly signal: AbortSignal;
  /** Counts the memory of responses, in samples. If it throws, the call ends. */
  readonly onHeld?: (samples: number) => void;
}

/**
 * Asks for complete results at exactly the given times. With its cache, VictoriaMetrics moves the steps of a range and
 * misses samples that came late. With its latency offset, it gives older values for the newest times.
 */
const EXACT: Readonly<Record<MetricStore['type'], Readonly<Record<string, string>>>> = {
  victoriametrics: { nocache: '1', latency_offset: '1ms', deny_partial_response: '1' },
  mimir: {},
  thanos: { dedup: 'true', partial_response: 'false' },
};

const notes = z
  .array(z.string())
  .nullish()
  .transform((texts) => texts ?? []);
const EnvelopeSchema = z.discriminatedUnion('status', [
  z.object({ status: z.literal('error'), error: z.string() }),
  z.object({
    status: z.literal('success'),
    data: z.unknown().optional(),
    isPartial: z.boolean().default(false),
    warnings: notes,
    infos: notes,
  }),
]);
const ResultSchema = z.union([
  z.object({ resultType: z.literal('scalar'), result: PointSchema }),
  z.object({ resultType: z.enum(['vector', 'matrix']), result: z.array(z.unknown()).nullable() }),
]);

const envelopeOf = (body: Uint8Array): z.infer<typeof EnvelopeSchema> | null => {
  try {
    return EnvelopeSchema.parse(JSON.parse(new TextDecoder().decode(body)));
  } catch {
    return null;
  }
};

const reasonOf = (cause: unknown, timeoutMs: Ms): string => {
  const name = cause instanceof Error ? cause.name : '';
  if (name === 'TimeoutError') return `no answer within ${formatDuration(timeoutMs)}`;
  if (name === 'ResponseExceededMaxSizeError')
    return `the response is larger than ${MAX_MIB} MiB; select fewer series or steps`;
  return messageOf(cause);
};

const send = async ({ store, connector, signal }: Call, path: string, form: URLSearchParams) => {
  const { access, timeoutMs } = store;
  const url = new URL(store.url);
  url.pathname = `${url.pathname.replace(/\/+$/, '')}/api/v1/${path}`;
  for (const [name, value] of Object.entries(EXACT[store.type]))
    if (!url.searchParams.has(name)) url.searchParams.set(name, value);
  const isGet = path.startsWith('label/'); // the only route that takes no form
  if (isGet) for (const [name, value] of form) url.searchParams.append(name, value);
  try {
    const client = connector.client(url.origin, access, {
      keepAliveTimeout: 1,
      maxResponseSize: MAX_MIB * 2 ** 20,
    });
    return await withClient(client, async () =>
      requestBytes(client, {
        url,
        method: isGet ? 'GET' : 'POST',
        headers: {
          accept: 'application/json',
          'cache-control': 'no-store',
          ...(!isGet && { 'content-type': 'application/x-www-form-urlencoded' }),
          ...UNTRACED,
          ...(await connector.headers(access)),
        },
        body: isGet ? null : form.toString(),
        timeoutMs,
        signal,
      }),
    );
  } catch (cause) {
    throw new StoreError(store.name, reasonOf(cause, timeoutMs));
  }
};

const parsed = <T>({ store }: Call, schema: z.ZodType<T>, data: unknown): T => {
  const read = schema.safeParse(data);
  if (!read.success) throw new StoreError(store.name, 'its result isn’t in Prometheus’s format');
  return read.data;
};

export interface StoreAnswer<T> {
  readonly data: T;
  readonly warnings: readonly string[];
  readonly infos: readonly string[];
}

/**
 * Asks a route of the store's Prometheus API.
 * @param path below `/api/v1`
 * @throws StoreError unless the answer is complete
 */
export function* ask<T>(
  call: Call,
  path: string,
  form: URLSearchParams,
  schema: z.ZodType<T>,
): Task<StoreAnswer<T>> {
  const { name, type } = call.store;
  const { status, body } = yield* waitFor(send(call, path, form));
  call.onHeld?.(Math.ceil(body.length / BYTES_PER_SAMPLE));
  const envelope = envelopeOf(body);
  if (envelope?.status === 'error' && (status === 400 || status === 422))
    throw new StoreError(name, envelope.error.slice(0, MAX_REASON), 'execution');
  if (status !== 200) throw new StoreError(name, describeResponse(status, body));
  if (envelope?.status !== 'success')
    throw new StoreError(name, `${describeResponse(status, body)} instead of a result`);
  const { data, isPartial, warnings, infos } = envelope;
  // Thanos reports each part that it couldn't read as a warning.
  if (isPartial || (type === 'thanos' && warnings.some((text) => !text.includes('PromQL '))))
    throw new StoreError(name, 'the response is partial, because a part of the store is unavailable');
  return { data: parsed(call, schema, data), warnings, infos };
}

export const seconds = (ms: Ms): string => String(ms / 1000);

/**
 * Has the store evaluate PromQL. A scalar is one series without labels.
 * @throws StoreError
 */
export function* evaluate(
  call: Call,
  query: string,
  when: Ms | Steps,
  lookbackMs: Ms | null = null,
): Task<StoreAnswer<StoreSeries[]>> {
  const { from, to, stepMs } = typeof when === 'number' ? { from: when, to: when, stepMs: 0 } : when;
  const form = new URLSearchParams({
    query,
    timeout: seconds(call.store.timeoutMs),
    ...(from === to
      ? { time: seconds(to) }
      : { start: seconds(from), end: seconds(to), step: seconds(stepMs) }),
  });
  if (lookbackMs !== null)
    form.set(call.store.type === 'victoriametrics' ? 'max_lookback' : 'lookback_delta', seconds(lookbackMs));
  const { data, ...rest } = yield* ask(call, from === to ? 'query' : 'query_range', form, ResultSchema);
  const series: StoreSeries[] = [];
  for (const each of data.resultType === 'scalar'
    ? [{ metric: {}, value: data.result }]
    : (data.result ?? [])) {
    series.push(parsed(call, StoreSeriesSchema, each));
    yield;
  }
  return { ...rest, data: series };
}
