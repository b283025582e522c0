import { uncompress, uncompressSync } from 'snappy';

import { messageOf } from '#lib/model/message-of.ts';

/** The length of a block before compression, which is its first number (snappy, "Format description"). */
export const blockLength = (compressed: Uint8Array): number => {
  let length = 0;
  for (const [i, byte] of compressed.subarray(0, 5).entries()) {
    length += (byte & 0x7f) * 2 ** (7 * i);
    if (byte < 0x80) return length;
  }
  return Number.NaN;
};

/** Below this size, it takes less time than handing the work to another thread. */
const SMALL_BYTES = 512 * 1024;

/** A copy of a small block costs less than a buffer that the library has to free after a garbage collection. */
const COPIED = { copyOutputData: true };

const failure = (code: 'too-large' | 'bad-request', text: string): Error =>
  Object.assign(new Error(text), { code });

/**
 * Decompresses a body that is one snappy block.
 * @throws Error with code `too-large` if it would be larger than `maxBytes`, or `bad-request` if it isn't such a block
 */
export const decompressBlock = async (compressed: Uint8Array, maxBytes: number): Promise<Buffer> => {
  const length = blockLength(compressed);
  if (length > maxBytes) throw failure('too-large', `the body is larger than ${maxBytes} bytes`);
  try {
    const body = length <= SMALL_BYTES ? uncompressSync(compressed, COPIED) : await uncompress(compressed);
    return typeof body === 'string' ? Buffer.from(body) : body;
  } catch (cause) {
    throw failure('bad-request', `the body isn’t compressed with snappy: ${messageOf(cause)}`);
  }
};
