import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { IncomingMessage, RequestListener, Server } from 'node:http';
import { createServer as createHttpsServer } from 'node:https';
import type { AddressInfo, Socket } from 'node:net';
import { isDeepStrictEqual } from 'node:util';

import { readWebConfig } from '#lib/config/web-config.ts';
import type { WebConfig } from '#lib/config/web-config.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';
import { superviseHttpServer } from '#lib/http/server.ts';
import { taskFailed } from '#lib/runtime/task-failures.ts';
import { watchFiles } from '#lib/runtime/watch-files.ts';
import { expiryOf, isAllowed } from '#lib/runtime/network/server-tls.ts';

/** Kubernetes replaces a secret by a link, without an event for the file's name. */
const REFRESH_MS: Ms = 10_000;
const HANDSHAKE_MS: Ms = 15_000;
/** As much as nginx passes on. The cookies and tokens of a proxy's login can exceed Node's 16 KiB. */
const MAX_HEADER_BYTES = 32 * 1024;

let servedTls: WebConfig['tls'] = null;

/** The certificate of our own port and its key; null: it has no TLS. */
export const ownTls = (): { readonly cert: string; readonly key: string } | null =>
  servedTls?.context ?? null;

const logLoaded = ({ tls, warnings }: WebConfig): void => {
  for (const warning of warnings) console.warn(warning);
  if (tls === null) return;
  const expiry = expiryOf(tls);
  if (expiry.getTime() < Date.now())
    console.error(`the TLS certificate expired at ${expiry.toISOString()}; renew it`);
  else console.info(`TLS certificate loaded, valid until ${expiry.toISOString()}`);
};

/**
 * Creates the server of pages and API as a web configuration says, and follows changes to it and its certificates.
 * @param file undefined: plain HTTP
 * @throws Error if the file is invalid
 */
export const createWebServer = (
  file: string | undefined,
  respond: RequestListener,
  mayUpgrade: (request: IncomingMessage) => boolean,
): { readonly server: Server; readonly isTls: boolean } => {
  let config = readWebConfig(file);
  servedTls = config.tls;
  let rejection = '';
  /** Reading a certificate is too much work for each request. */
  let allowed = new WeakSet<Socket>();
  const admits = ({ socket }: IncomingMessage): boolean => {
    if (config.tls?.clients.isRequested !== true) return true;
    if (!allowed.has(socket) && isAllowed(socket, config.tls)) allowed.add(socket);
    return allowed.has(socket);
  };
  const options = {
    maxHeaderSize: MAX_HEADER_BYTES,
    shouldUpgradeCallback: (request: IncomingMessage) => mayUpgrade(request) && admits(request),
  };
  const { tls } = config;
  const secure =
    tls &&
    createHttpsServer({
      ...options,
      ...tls.context,
      requestCert: tls.clients.isRequested,
      rejectUnauthorized: tls.clients.isRequired && tls.clients.isVerified,
      handshakeTimeout: HANDSHAKE_MS,
    });
  secure?.on('tlsClientError', (cause) => console.debug(`TLS handshake failed: ${messageOf(cause)}`));
  const server = secure ?? createServer(options);
  superviseHttpServer(server);
  server.on('request', (request, response) => {
    for (const [name, value] of Object.entries(config.headers)) response.setHeader(name, value);
    if (admits(request)) respond(request, response);
    else response.writeHead(403, { connection: 'close' }).end('An allowed client certificate is required.\n');
  });

  const reload = (): void => {
    try {
      const next = readWebConfig(file);
      if (!isDeepStrictEqual(next.tls?.clients, tls?.clients))
        throw new Error('restart Quorate to turn TLS on or off, or to change client_auth_type');
      rejection = '';
      if (isDeepStrictEqual(next, config)) return;
      if (next.tls !== null) secure?.setSecureContext(next.tls.context);
      config = next;
      servedTls = config.tls;
      allowed = new WeakSet();
      logLoaded(config);
    } catch (cause) {
      taskFailed('reloading the web configuration', cause, { everyMs: REFRESH_MS });
      if (rejection === messageOf(cause)) return;
      rejection = messageOf(cause);
      console.error(`web configuration rejected; the previous one stays active: ${rejection}`);
    }
  };
  const closed = new AbortController();
  server.once('close', () => closed.abort());
  if (file) watchFiles(config.files, REFRESH_MS, reload, closed.signal);
  logLoaded(config);
  return { server, isTls: secure !== null };
};

/**
 * Opens a port on loopback for the spans and log lines of the sample cluster, which has no certificates.
 * @returns its OTLP endpoint, whose path is a secret
 */
export const openSamplePort = async (respond: RequestListener): Promise<string> => {
  const prefix = `/${randomUUID()}`;
  const server = createServer((request, response) => {
    request.url = ['/v1/traces', '/v1/logs'].find((path) => request.url === `${prefix}${path}`);
    if (request.url === undefined) response.writeHead(404).end();
    else respond(request, response);
  });
  superviseHttpServer(server);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}${prefix}`; // it listens on a port
};
