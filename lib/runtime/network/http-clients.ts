import type { Socket } from 'node:net';

import { Client, interceptors, Pool, ProxyAgent } from 'undici';
import type { buildConnector, Dispatcher } from 'undici';

import { tlsOptions } from '#lib/model/targets/access.ts';
import type { Access } from '#lib/model/targets/access.ts';
import { timerMs } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';

import type { createCertificates } from './certificates.ts';
import { proxyFor } from './proxy.ts';
import { secureOptions } from './secure-options.ts';

type KeepAlive = Pick<
  Client.Options,
  | 'keepAliveTimeout'
  | 'keepAliveMaxTimeout'
  | 'keepAliveTimeoutThreshold'
  | 'maxResponseSize'
  | 'connectTimeout'
>;

/** As many as Go's HTTP client follows. */
const MAX_REDIRECTIONS = 10;
/** A redirected request may outlive its client, so it needs a time limit of its own. */
const REDIRECTED_MS: Ms = 60_000;

/** What keeps connections away from blocked addresses; see `connector.ts`. */
interface Ways {
  readonly connect: (options: buildConnector.BuildOptions, access: Access) => buildConnector.connector;
  readonly lookup: NonNullable<Extract<buildConnector.BuildOptions, { lookup?: unknown }>['lookup']>;
  /** Why the host of a URL may not be reached. */
  readonly errorOf: (url: URL) => Error | null;
  readonly certificates: ReturnType<typeof createCertificates>;
}

/** Makes HTTP clients that use proxies and follow redirects as configured. */
export const createHttpClients = ({ connect, lookup, errorOf, certificates }: Ways) => {
  /** Notes the certificate at the far end of a proxy's tunnel. */
  const noting =
    (tunnel: buildConnector.connector, access: Access): buildConnector.connector =>
    (to, done) =>
      tunnel(to, (...result) => {
        const [failure, socket] = result;
        if (failure === null) certificates.note(to.hostname, Number(to.port || 443), access, socket);
        done(...result);
      });

  /** HTTP requests to one origin through the proxy that its settings name, if any. */
  const connection = (
    origin: string,
    access: Access,
    keepAlive: KeepAlive,
    socketPath: string | undefined,
  ): Dispatcher => {
    const options = { ...keepAlive, pipelining: 1, headersTimeout: 0, bodyTimeout: 0 };
    const proxy = proxyFor(new URL(origin), access.http?.proxy ?? null);
    if (proxy === null)
      return new Client(origin, {
        ...options,
        connect: connect(
          {
            timeout: timerMs(keepAlive.connectTimeout ?? 0),
            ...(socketPath === undefined ? {} : { socketPath }),
            ...(origin.startsWith('https:') ? secureOptions(access) : tlsOptions(access)),
          },
          access,
        ),
      });
    const error = errorOf(new URL(proxy));
    if (error !== null) return new Client(origin, { connect: (_to, done) => done(error, null) });
    return new ProxyAgent({
      ...options,
      uri: proxy,
      headers: { ...access.http?.proxy?.headers },
      proxyTls: { lookup },
      requestTls: tlsOptions(access),
      factory: (to, given: Pool.Options) =>
        new Pool(
          to,
          typeof given.connect === 'function' ? { ...given, connect: noting(given.connect, access) } : given,
        ),
    });
  };

  /**
   * An HTTP client for one origin with one connection, without timeouts: the caller sets its own deadlines. It
   * follows redirects if the settings say so; other origins don't get the headers that belong to this one.
   * @param socketPath a Unix socket to connect to instead
   */
  return (origin: string, access: Access, keepAlive: KeepAlive, socketPath?: string): Dispatcher => {
    const direct = connection(origin, access, keepAlive, socketPath);
    if (access.http?.followRedirects !== true) return direct;
    const { headers } = access.http;
    return direct.compose(
      (dispatch) => (options, handler) => {
        if (options.origin === origin) return dispatch(options, handler);
        const elsewhere = connection(new URL(options.origin ?? origin).origin, access, keepAlive, undefined);
        const limits = { headersTimeout: REDIRECTED_MS, bodyTimeout: REDIRECTED_MS };
        const isSent = elsewhere.dispatch({ ...options, ...limits }, handler);
        elsewhere.close().catch(() => undefined); // after this request
        return isSent;
      },
      interceptors.redirect({
        maxRedirections: MAX_REDIRECTIONS,
        throwOnMaxRedirect: true,
        stripHeadersOnCrossOriginRedirect: Object.keys(headers),
      }),
    );
  };
};

/** An HTTP client on a connection that the connector has opened. @param maxResponseSize in bytes */
export const clientOver = (socket: Socket, origin: string, maxResponseSize: number): Client =>
  new Client(origin, { connect: (_to, done) => queueMicrotask(() => done(null, socket)), maxResponseSize });
