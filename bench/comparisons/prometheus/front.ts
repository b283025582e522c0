import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, get } from 'node:http';
import type { IncomingHttpHeaders, IncomingMessage } from 'node:http';
import { createSecureServer } from 'node:http2';
import type { Server } from 'node:net';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';

import { freePort } from '#bench/harness/ports.ts';

const FRESH_MS = 1000;
const SERVER_NAME = 'exporter.test';
/** As in Go, idle connections stay open. */
const NO_TIMEOUTS = { keepAliveTimeout: 0, headersTimeout: 0, requestTimeout: 0 };
const LIKE_GO = { allowHTTP1: true, handshakeTimeout: 2 ** 31 - 1 };

/** A response in either version of HTTP. */
interface Outgoing {
  writeHead(status: number, headers: IncomingHttpHeaders): { end(body: Uint8Array | string): unknown };
}

const only = (headers: IncomingHttpHeaders, ...names: string[]): IncomingHttpHeaders =>
  Object.fromEntries(Object.entries(headers).filter(([name]) => names.includes(name)));

const scrape = async (exporter: string, headers: IncomingHttpHeaders) => {
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    get(`http://${exporter}/metrics`, { headers }, resolve).on('error', reject);
  });
  return {
    status: response.statusCode ?? 502,
    headers: only(response.headers, 'content-type', 'content-encoding'),
    body: await buffer(response),
  };
};

/**
 * Serves a few real exporters at many addresses, because a small machine can't render a body for each scrape. A scraper
 * gets the bytes that the exporter returned for the same `Accept` headers at most a second ago.
 * @param folder gets the certificate
 */
export const createFront = async (folder: string) => {
  const request = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout front.key -out front.pem -days 30 -subj /CN=${SERVER_NAME} -addext subjectAltName=DNS:${SERVER_NAME}`;
  execFileSync('openssl', request.split(' '), { cwd: folder, stdio: 'pipe' });
  const [cert, key] = ['front.pem', 'front.key'].map((name) => readFileSync(path.join(folder, name)));
  const port = await freePort();
  const servers = new Map<string, Server>();
  const recent = new Map<string, ReturnType<typeof scrape>>();

  const responseOf = (exporter: string, headers: IncomingHttpHeaders): ReturnType<typeof scrape> => {
    const id = JSON.stringify([exporter, headers]);
    const known = recent.get(id);
    if (known !== undefined) return known;
    const response = scrape(exporter, headers);
    recent.set(id, response);
    setTimeout(() => recent.delete(id), FRESH_MS);
    return response;
  };
  const close = (address: string): void => {
    servers.get(address)?.close();
    servers.delete(address);
  };
  return {
    tlsConfig: { ca_file: path.join(folder, 'front.pem'), server_name: SERVER_NAME },
    /** @returns the exporter's new address */
    open: async (exporter: string, host: string, hasTls: boolean): Promise<string> => {
      const respond = (request: Pick<IncomingMessage, 'headers'>, response: Outgoing): void =>
        void responseOf(exporter, only(request.headers, 'accept', 'accept-encoding')).then(
          ({ status, headers, body }) => response.writeHead(status, headers).end(body),
          () => response.writeHead(502, {}).end(''),
        );
      const server = hasTls
        ? Object.assign(createSecureServer({ ...LIKE_GO, cert, key }, respond), NO_TIMEOUTS)
        : createServer(NO_TIMEOUTS, respond);
      await once(server.listen(port, host), 'listening');
      servers.set(`${host}:${port}`, server);
      return `${host}:${port}`;
    },
    close,
    [Symbol.dispose]: (): void => servers.keys().forEach(close),
  };
};
