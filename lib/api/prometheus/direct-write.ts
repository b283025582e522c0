import 'server-only';

import type { IncomingMessage, ServerResponse } from 'node:http';

import { engineOrNull } from '#lib/engine/handle.ts';

import { authenticate } from '../authenticate.ts';
import { guard } from '../guard.ts';
import { refusalOf } from '../principal.ts';
import { hasBeenReady } from './unready.ts';
import { MAX_WRITE_BYTES, receiveWrite, writeRoute } from './write.ts';

/** What the checks read of a request. */
const outlineOf = ({ method = '', url, headers }: IncomingMessage) => {
  const get = (name: string): string | null => headers[name]?.toString() ?? null;
  return { method, url: `http://localhost${url}`, headers: { get, has: (name: string) => name in headers } };
};

const bodyOf = (incoming: IncomingMessage): Promise<Buffer> =>
  new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    incoming
      .on('data', (chunk: Buffer) => chunks.push(chunk))
      .on('end', () => resolve(Buffer.concat(chunks)))
      .on('error', reject);
  });

/**
 * Responds to a remote write that passes all checks of its route, without a `Request` and a `Response`: these would take
 * a tenth of its CPU time.
 * @param common the headers of every response
 * @returns false for all other requests, which take the usual way, also to be refused
 */
export const writeDirectly = (
  incoming: IncomingMessage,
  outgoing: ServerResponse,
  common: Readonly<Record<string, string>>,
): boolean => {
  if (incoming.url !== writeRoute.path || incoming.method !== 'POST' || !hasBeenReady()) return false;
  const engine = engineOrNull();
  const request = outlineOf(incoming);
  const isUsual =
    engine !== null &&
    Number(incoming.headers['content-length']) <= MAX_WRITE_BYTES &&
    guard(request, engine.externalUrl(), engine.accounts.settings()) === null &&
    refusalOf(authenticate(request), writeRoute, {}, request) === null;
  if (!isUsual) return false;
  void receiveWrite(request.headers, () => bodyOf(incoming)).then(({ status, text, headers }) => {
    const type = text === null ? {} : { 'content-type': 'text/plain; charset=utf-8' };
    outgoing.writeHead(status, { ...common, ...type, ...headers }).end(text);
  });
  return true;
};
