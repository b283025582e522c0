import { gzipSync } from 'node:zlib';

import { Hono } from 'hono';
import { compress } from 'hono/compress';

import { BufferedResponse } from './buffered-response.ts';

export const MIN_BYTES = 1024;
/** Compressing this much blocks the thread for about a millisecond. */
export const MAX_SYNC_BYTES = 65_536;
const ACCEPTS_ANY = /gzip|deflate|\*/i;
/** As browsers and Go ask. */
const PREFERS_GZIP = /^gzip(?:,|$)/;

const streaming = new Hono<{ Bindings: { response: Response } }>()
  .use(compress({ threshold: MIN_BYTES }))
  .all('*', ({ env }) => env.response);

/**
 * A response in an encoding that the request accepts; for HEAD, without its body. Small JSON, which open pages ask for
 * every second, is compressed at once: the streams for it would cost more than the rest of the request.
 */
export const compressed = (request: Request, response: Response): Response | Promise<Response> => {
  if (request.method === 'HEAD') return streaming.fetch(request, { response });
  const accepted = request.headers.get('accept-encoding') ?? '';
  if (!ACCEPTS_ANY.test(accepted) || response.headers.has('content-encoding')) return response;
  const { headers, status } = response;
  if (response instanceof BufferedResponse && headers.get('content-type') === 'application/json') {
    const bytes = Number(headers.get('content-length'));
    if (bytes < MIN_BYTES) return response;
    if (bytes <= MAX_SYNC_BYTES && PREFERS_GZIP.test(accepted)) {
      headers.append('vary', 'Accept-Encoding');
      const own = { ...Object.fromEntries(headers), 'content-encoding': 'gzip' };
      return new BufferedResponse([gzipSync(Buffer.concat(response.parts))], own, status);
    }
  }
  return streaming.fetch(request, { response });
};
