import { readFile } from 'node:fs/promises';
import type { IncomingMessage, ServerResponse } from 'node:http';
import path from 'node:path';

import { withBasePath } from '#lib/model/base-path.ts';
import { DIST } from '#lib/runtime/installation.ts';

const FOLDER = withBasePath('/_next/static/chunks/');
const NAME = /^[\w-]+\.js$/;
/** Browsers name it without a weight. */
const ACCEPTS_BROTLI = /(?:^|,)\s*br\s*(?:,|$)/;

/**
 * Sends a script of the pages as the build compressed it. Next.js only has gzip, and runs it for each request.
 * @returns false if the request is left to Next.js
 */
export const respondWithScript = async (
  { method, url = '', headers }: IncomingMessage,
  response: ServerResponse,
): Promise<boolean> => {
  const name = url.startsWith(FOLDER) ? url.slice(FOLDER.length) : '';
  if (method !== 'GET' || !NAME.test(name) || !ACCEPTS_BROTLI.test(headers['accept-encoding'] ?? ''))
    return false;
  const body = await readFile(path.join(DIST, 'scripts', `${name}.br`)).catch(() => null);
  if (body === null) return false;
  response.writeHead(200, {
    'content-type': 'application/javascript; charset=UTF-8',
    'content-encoding': 'br',
    'content-length': body.length,
    'cache-control': 'public, max-age=31536000, immutable',
    vary: 'Accept-Encoding',
    'x-frame-options': 'DENY',
    'content-security-policy': "frame-ancestors 'none'",
  });
  response.end(body);
  return true;
};
