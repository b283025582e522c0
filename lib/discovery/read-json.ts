import { json } from 'node:stream/consumers';

/** Parsed, a response takes several times its size, on the thread that serves the pages. */
const MAX_MIB = 32;

/** Parses the response of a discovery server. @throws Error if it is too large, or isn't JSON */
export const readJson = (body: AsyncIterable<Uint8Array>, server: string): Promise<unknown> => {
  async function* limited(): AsyncGenerator<Uint8Array> {
    let bytes = 0;
    for await (const part of body) {
      bytes += part.length;
      if (bytes > MAX_MIB * 2 ** 20) throw new Error(`${server} answered more than ${MAX_MIB} MiB`);
      yield part;
    }
  }
  return json(limited());
};
