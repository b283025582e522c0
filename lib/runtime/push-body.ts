import { promisify } from 'node:util';
import { gunzip, gunzipSync, inflate, inflateSync } from 'node:zlib';

import { messageOf } from '#lib/model/message-of.ts';
import { PUSH_LOSSES } from '#lib/model/push-loss.ts';
import type { PushLoss } from '#lib/model/push-loss.ts';
import { refusal } from '#lib/model/refusal.ts';
import { machineFault } from '#lib/model/machine-fault.ts';

import { largestBody } from './body-budget.ts';
import { PUSH_MAX_BYTES } from './push-route.ts';
import type { PushRequest } from './push-route.ts';

const ENCODINGS = {
  gzip: { now: gunzipSync, later: promisify(gunzip) },
  deflate: { now: inflateSync, later: promisify(inflate) },
} as const;
export type BodyEncoding = keyof typeof ENCODINGS | 'identity';

/** Below this size, it takes less time than handing the work to another thread. */
const SMALL_BYTES = 64 * 1024;
const OPTIONS = { maxOutputLength: PUSH_MAX_BYTES, chunkSize: 256 * 1024 };

const tooLarge = (): Error =>
  refusal('too-large', `the body is larger than ${largestBody(PUSH_MAX_BYTES)} bytes`);

/** How the body of a request is compressed. @throws Error with code `unsupported` */
export const encodingOf = ({ headers }: PushRequest): BodyEncoding => {
  const named = headers['content-encoding']?.trim().toLowerCase() ?? '';
  if (named === '' || named === 'identity') return 'identity';
  if (named === 'gzip' || named === 'x-gzip') return 'gzip';
  if (named === 'deflate') return 'deflate';
  throw refusal('unsupported', `the body is compressed as ${named}; send it as gzip`);
};

/**
 * Decompresses a body that was accepted earlier, whatever the budget for bodies is now.
 * @throws Error with code `too-large`, or `malformed` if it isn't compressed like that
 */
export const decompressed = async (body: Uint8Array, encoding: BodyEncoding): Promise<Uint8Array> => {
  if (encoding === 'identity' || body.length === 0) return body;
  try {
    const { now, later } = ENCODINGS[encoding];
    return body.length <= SMALL_BYTES ? now(body, OPTIONS) : await later(body, OPTIONS);
  } catch (cause) {
    if (cause instanceof RangeError) throw tooLarge();
    throw refusal('malformed', `the body can’t be decompressed: ${messageOf(cause)}`);
  }
};

/** The body of a request. @throws Error with code `too-large` or `full` */
export const receivedBody = ({ body }: PushRequest): Uint8Array => {
  if (body === 'too-large') throw tooLarge();
  if (body === 'full') throw refusal(body, 'too much arrives at the same time; send it later');
  return body;
};

const STATUSES: Partial<Record<PushLoss, number>> = {
  malformed: 400,
  'too-large': 413,
  unsupported: 415,
  full: 429,
};
/** Exporters of OpenTelemetry give up after five retries or ten seconds, and at once if they should wait longer. */
const RETRY_AFTER_SECONDS = 2;

export interface Refusal {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly reason: PushLoss;
  readonly message: string;
}

/** How to respond to a request that failed. Senders repeat it after a 429 or 503. */
export const refusalOf = (cause: unknown): Refusal => {
  const code: unknown = cause instanceof Error && 'code' in cause ? cause.code : undefined;
  const reason = PUSH_LOSSES.find((loss) => loss === code) ?? 'unavailable';
  const status = STATUSES[reason] ?? 503;
  return {
    status,
    headers: status === 429 || status === 503 ? { 'retry-after': String(RETRY_AFTER_SECONDS) } : {},
    reason,
    message: (reason === 'unavailable' ? machineFault(cause) : null) ?? messageOf(cause),
  };
};
