import { fork } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

import { Pool } from 'undici';
import { z } from 'zod';

import { freePort } from '#bench/harness/ports.ts';
import { Random } from '#bench/harness/random.ts';
import { encodeOtlpProtobuf } from '#lib/traces/otlp/encode-protobuf.ts';
import type { Span } from '#lib/traces/span.ts';

import { Shop } from './shop.ts';

const BATCH = 512;
const CONNECTIONS = 8;
/** Spans that are generated. Longer runs repeat them with other trace ids. */
const GENERATED = 300_000;
/** How many acknowledged requests are looked up after a restart. */
const LOOKUPS = 500;
const Usage = z.object({
  cpuSeconds: z.number(),
  peakBytes: z.number(),
  spans: z.number(),
  missing: z.number(),
});

type SpanName = Pick<Span, 'traceId' | 'id'>;
interface Batch {
  readonly body: Buffer;
  /** Where its trace ids end. */
  readonly ends: readonly number[];
  readonly last: SpanName;
}

const batchOf = (spans: readonly Span[], { traceId, id }: Span): Batch => {
  const body = Buffer.from(encodeOtlpProtobuf(spans));
  let end = 0;
  const ends = spans.map((span) => (end = body.indexOf(span.traceId, end, 'hex') + 16));
  return { body, ends, last: { traceId, id } };
};

/** Endless requests, with the spans of each service in batches, as exporters send them. No span occurs twice. */
const createRequests = (): (() => Omit<Batch, 'ends'>) => {
  const shop = new Shop(new Random(7));
  const bySource = new Map<Span['source'], Span[]>();
  const batches: Batch[] = [];
  for (let startUs = Date.now() * 1000; batches.length * BATCH < GENERATED; startUs += 100)
    for (const span of shop.trace(startUs)) {
      const spans = bySource.get(span.source) ?? [];
      bySource.set(span.source, spans);
      if (spans.push(span) === BATCH) batches.push(batchOf(spans.splice(0), span));
    }
  let count = 0;
  return () => {
    const batch = batches[count % batches.length];
    if (batch === undefined) throw new RangeError('no spans were generated');
    const round = Math.floor(count++ / batches.length);
    const body = Buffer.from(batch.body);
    for (const end of batch.ends) body.writeUInt16BE(round, end - 2);
    const traceId = batch.last.traceId.slice(0, -4) + round.toString(16).padStart(4, '0');
    return { body, last: { traceId, id: batch.last.id } };
  };
};

const startReceiver = async (folder: string) => {
  const port = await freePort();
  const child = fork(path.join(import.meta.dirname, 'receiver.ts'), [folder, String(port)]);
  const exited = once(child, 'exit');
  const message = async (): Promise<unknown> => (await Promise.race([once(child, 'message'), exited]))[0];
  await message();
  return {
    url: `http://127.0.0.1:${port}`,
    usage: async (wanted: readonly SpanName[] = []) => {
      child.send(wanted);
      return Usage.parse(await message());
    },
    kill: async (): Promise<void> => {
      child.kill('SIGKILL');
      await exited;
    },
  };
};

/** Numbers of spans, unless they say otherwise. */
export interface Ingest {
  readonly sent: number;
  readonly acknowledged: number;
  /** With 429 and `Retry-After`. */
  readonly refused: number;
  /** Those that were acknowledged, but aren't there after the receiver was killed and restarted. */
  readonly lost: number;
  /** Until the last response. */
  readonly seconds: number;
  readonly cpuSeconds: number;
  readonly peakBytes: number;
  readonly slowestMs: number;
}

/**
 * Sends spans to a receiver of its own for some time. Requests that fail aren't repeated.
 * @param perSecond sent whether or not earlier requests were answered; null: as fast as they are answered
 */
export const measureIngest = async (
  folder: string,
  forSeconds: number,
  perSecond: number | null,
): Promise<Ingest> => {
  const nextRequest = createRequests();
  const receiver = await startReceiver(folder);
  const pool = new Pool(receiver.url, { connectTimeout: 120_000 });
  const stored: SpanName[] = [];
  let [sent, refused, slowestMs] = [0, 0, 0];
  const send = async (): Promise<void> => {
    const { body, last } = nextRequest();
    const sentAt = performance.now();
    const headers = { 'content-type': 'application/x-protobuf' };
    sent += BATCH;
    const response = await pool
      .request({ path: '/v1/traces', method: 'POST', headers, body })
      .catch(() => null);
    await response?.body.dump();
    if (response?.statusCode === 200) stored.push(last);
    else if (response?.statusCode === 429 && Number(response.headers['retry-after']) > 0) refused += BATCH;
    slowestMs = Math.max(slowestMs, performance.now() - sentAt);
  };

  const before = await receiver.usage();
  const startedAt = performance.now();
  const elapsed = (): number => (performance.now() - startedAt) / 1000;
  const sendInTurn = async (): Promise<void> => {
    while (elapsed() < forSeconds) await send();
  };
  const sending = perSecond === null ? Array.from({ length: CONNECTIONS }, sendInTurn) : [];
  if (perSecond !== null)
    for (let due = 0; due < forSeconds; due += BATCH / perSecond) {
      if (due > elapsed()) await pause(1000 * (due - elapsed()));
      sending.push(send());
    }
  await Promise.all(sending);
  const seconds = elapsed();
  const after = await receiver.usage();
  await receiver.kill();
  await pool.destroy();

  const restarted = await startReceiver(folder);
  const { spans, missing } = await restarted.usage([
    ...new Random(1).shuffled(stored.slice(0, -CONNECTIONS)).slice(0, LOOKUPS),
    ...stored.slice(-CONNECTIONS),
  ]);
  await restarted.kill();
  const acknowledged = stored.length * BATCH;
  const cpuSeconds = after.cpuSeconds - before.cpuSeconds;
  const lost = Math.max(acknowledged - spans, missing);
  return { sent, acknowledged, refused, lost, seconds, cpuSeconds, peakBytes: after.peakBytes, slowestMs };
};
