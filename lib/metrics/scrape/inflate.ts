import { addAbortSignal } from 'node:stream';
import { constants, createGunzip, gunzipSync } from 'node:zlib';

const SYNC_INPUT_BYTES = 1024 * 1024;
const SYNC_OUTPUT_BYTES = 8 * 1024 * 1024;
/** Large, because each chunk waits for a turn of the event loop, which may be busy. */
const PIECE_BYTES = 1024 * 1024;

/** The decompressed body exceeds its size limit. */
export class BodyTooLarge extends Error {}

const isTooLarge = (cause: unknown): boolean =>
  cause instanceof Error && 'code' in cause && cause.code === 'ERR_BUFFER_TOO_LARGE';

/** A gzip body ends with its size. With room for that and one more byte, the result needn't be joined from pieces. */
const chunkSizeFor = ({ buffer, byteOffset, length }: Uint8Array): number => {
  const stated = length < 4 ? 0 : new DataView(buffer).getUint32(byteOffset + length - 4, true);
  return Math.min(Math.max(stated + 1, constants.Z_DEFAULT_CHUNK), PIECE_BYTES);
};

/** Node keeps a result until the whole heap is collected. Transferred, which copies nothing, it is freed soon after its use. */
const takenOver = (result: Buffer<ArrayBuffer>): Uint8Array => {
  const { buffer, byteOffset, length } = result;
  const mayBePooled = length < Buffer.poolSize / 2;
  return mayBePooled ? result : Buffer.from(buffer.transfer(), byteOffset, length);
};

/**
 * Decompresses a gzip body. Small bodies are inflated synchronously. Larger ones, such as gzip bombs, are inflated
 * asynchronously until the signal aborts, so that an abandoned body doesn't hold memory.
 * @throws BodyTooLarge beyond `maxBytes`
 */
export const inflate = async (
  body: Uint8Array,
  maxBytes: number,
  signal: () => AbortSignal,
): Promise<Uint8Array> => {
  if (body.length <= SYNC_INPUT_BYTES)
    try {
      const result = gunzipSync(body, {
        maxOutputLength: Math.min(maxBytes, SYNC_OUTPUT_BYTES),
        chunkSize: chunkSizeFor(body),
      });
      return takenOver(result);
    } catch (cause) {
      if (!isTooLarge(cause)) throw cause;
      if (maxBytes <= SYNC_OUTPUT_BYTES) throw new BodyTooLarge();
    }
  const gunzip = addAbortSignal(signal(), createGunzip({ chunkSize: PIECE_BYTES }));
  gunzip.end(body);
  const parts: Uint8Array[] = [];
  let bytes = 0;
  for await (const part of gunzip as AsyncIterable<Uint8Array>) {
    bytes += part.length;
    if (bytes > maxBytes) throw new BodyTooLarge(); // destroys the stream
    parts.push(part);
  }
  return Buffer.concat(parts);
};
