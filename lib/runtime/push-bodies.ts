import { setTimeout } from 'node:timers/promises';
import { createGunzip, createInflate } from 'node:zlib';

import { codeOf } from '#lib/model/code-of.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { refusal } from '#lib/model/refusal.ts';

import { COST_PER_BYTE, COST_PER_VALUE, Reservation } from './body-budget.ts';
import type { BodyEncoding } from './push-body.ts';
import { PUSH_MAX_BYTES } from './push-route.ts';
import type { PushRequest } from './push-route.ts';
import { blockLength, decompressBlock } from './snappy-block.ts';

/**
 * Reads the body of a push within the budget for bodies.
 * @param parts ending early must leave the connection open for the response
 * @param length as declared; 0: unknown
 * @param use gets the body, or why it wasn't read
 */
export const readPush = async <T>(
  parts: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  length: number,
  use: (body: PushRequest['body']) => Promise<T>,
): Promise<T> => {
  try {
    return await new Reservation('push').during(async (room) =>
      use(await room.read(parts, length, PUSH_MAX_BYTES)),
    );
  } catch (cause) {
    const code = codeOf(cause);
    if (code === 'full' || code === 'too-large') return use(code);
    throw cause;
  }
};

export interface Packing {
  readonly encoding: BodyEncoding | 'snappy';
  /** After decompression. */
  readonly maxBytes: number;
  readonly countValues: (plain: Uint8Array) => number;
}

const STREAMS = { gzip: createGunzip, deflate: createInflate };
const CHUNK_BYTES = 128 * 1024;
/** The values of shorter bodies can't matter, and counting them would slow down the usual push. */
const COUNTED_BYTES = 256 * 1024;

const unpack = async (
  body: Uint8Array,
  { encoding, maxBytes }: Packing,
  room: Reservation,
): Promise<Uint8Array> => {
  try {
    if (encoding === 'snappy') {
      room.fit(blockLength(body) || 0, maxBytes);
      return await decompressBlock(body, maxBytes);
    }
    if (encoding === 'identity' || body.length === 0) return body;
    return await room.read(STREAMS[encoding]({ chunkSize: CHUNK_BYTES }).end(body), 0, maxBytes);
  } catch (cause) {
    if (codeOf(cause) === 'full' || codeOf(cause) === 'too-large') throw cause;
    throw refusal(
      'malformed',
      `${encoding === 'snappy' ? '' : 'the body can’t be decompressed: '}${messageOf(cause)}`,
    );
  }
};

const RETRIES_MS = [50, 150, 400, 900];
let isWaiting = false;

/**
 * Bodies that arrive together can each hold the room that the others need to be unpacked. So one of them tries again
 * while the others are refused.
 */
const patiently = async <T>(attempt: () => Promise<T>): Promise<T> => {
  let isMine = false;
  try {
    for (const ms of RETRIES_MS)
      try {
        return await attempt();
      } catch (cause) {
        if (codeOf(cause) !== 'full' || (isWaiting && !isMine)) throw cause;
        isWaiting = isMine = true;
        await setTimeout(ms);
      }
    return await attempt();
  } finally {
    if (isMine) isWaiting = false;
  }
};

/**
 * Decompresses a body that was read within the budget, and holds what decoding it costs until `use` ends.
 * @throws Error with code `full`, `too-large` or `malformed`
 */
export const withUnpacked = <T>(
  body: Uint8Array,
  packing: Packing,
  use: (plain: Uint8Array, room: Reservation) => Promise<T>,
): Promise<T> =>
  new Reservation('push', body.length * COST_PER_BYTE).during(async (room) => {
    const unpacked = await patiently(async () => {
      const plain = await unpack(body, packing, room);
      if (plain.length > COUNTED_BYTES) room.growTo(packing.countValues(plain) * COST_PER_VALUE);
      return plain;
    });
    return use(unpacked, room);
  });

/** Splits messages into batches that always fit into the budget, for senders that can't be asked to send less. */
export const batchesOf = <T extends { readonly length: number }>(messages: readonly T[]): T[][] => {
  const batches: T[][] = [];
  let size = Infinity;
  for (const message of messages) {
    size += message.length;
    if (size > COUNTED_BYTES) {
      batches.push([]);
      size = message.length;
    }
    batches.at(-1)?.push(message);
  }
  return batches;
};
