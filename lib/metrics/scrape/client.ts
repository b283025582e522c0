import type { Access } from '#lib/model/targets/access.ts';
import { needsHandshake } from '#lib/model/targets/certificate.ts';
import type { Expiries } from '#lib/model/targets/certificate.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import { FallbackConnection } from '#lib/runtime/network/fallback-connection.ts';
import { withPlace } from '#lib/runtime/network/with-place.ts';

import { BodyTooLarge, inflate } from './inflate.ts';

/** The outcome of a request. `body` is decompressed. */
export type HttpResult =
  | {
      readonly ok: true;
      readonly status: number;
      readonly contentType: string | null;
      readonly body: Uint8Array;
      /** Absent without TLS. */
      readonly expiries?: Expiries;
    }
  | { readonly ok: false; readonly error: string; readonly isTooLarge?: boolean };

export interface HttpRequest {
  readonly url: URL;
  readonly headers: Readonly<Record<string, string>>;
  /** Counted after decompression. Reading stops at this limit. */
  readonly maxBytes: number;
}

/** A request in flight. `expire` ends it with an error that names the phase. */
export interface PendingRequest {
  expire(): void;
}

/** A GET-only client for one target with a keep-alive connection. The caller enforces the deadline. */
export interface HttpClient {
  /** @param done gets a body whose memory is used for another one as soon as it returns */
  get(request: HttpRequest, done: (result: HttpResult) => void): PendingRequest;
  /** Closes the connection. Another request would open a new one. */
  close(): void;
}

const headerOf = (
  headers: Readonly<Record<string, string | string[] | undefined>>,
  name: string,
): string | null => {
  const value = headers[name];
  return Array.isArray(value) ? (value[0] ?? null) : (value ?? null);
};

/** How far a request has come. */
export type Phase = 'connect' | 'first byte' | 'body' | 'decompressing';

export const tooLargeResult = (maxBytes: number): HttpResult => ({
  ok: false,
  error: `body is larger than ${maxBytes} bytes; raise body_size_limit or shrink what the target exposes`,
  isTooLarge: true,
});

export const connectionError = (phase: Phase, host: string, message: string): HttpResult => ({
  ok: false,
  error: withPlace(`${phase === 'connect' ? 'connect to' : 'reading from'} ${host}`, message),
});

/** What a target's status says if the time for its response is up. */
export const expiredError = (
  phase: Phase,
  host: string,
  elapsedMs: Ms,
  bytes: number,
  expected: string | null,
): string => {
  const after = `after ${(elapsedMs / 1000).toFixed(1)} s`;
  switch (phase) {
    case 'connect':
      return `no connection to ${host} ${after}`;
    case 'first byte':
      return `no first byte from ${host} ${after}`;
    case 'body':
      return `body stopped at ${bytes} bytes${expected === null ? '' : ` of ${expected}`} ${after}`;
    case 'decompressing':
      return `body of ${bytes} bytes was not decompressed ${after}`;
  }
};

const inflated = async (
  { url, maxBytes }: HttpRequest,
  response: Omit<Extract<HttpResult, { ok: true }>, 'ok'>,
  expiring: () => AbortSignal,
): Promise<HttpResult> => {
  try {
    return { ok: true, ...response, body: await inflate(response.body, maxBytes, expiring) };
  } catch (cause) {
    if (cause instanceof BodyTooLarge) return tooLargeResult(maxBytes);
    return { ok: false, error: `gzip body of ${url.host} is damaged: ${messageOf(cause)}` };
  }
};

/** The result of a complete response. Only decompression takes time. */
export const bodyResult = (
  request: HttpRequest,
  status: number,
  headerOf: (name: string) => string | null,
  body: Uint8Array,
  expiring: () => AbortSignal,
): HttpResult | Promise<HttpResult> => {
  const contentType = headerOf('content-type');
  return headerOf('content-encoding') === 'gzip'
    ? inflated(request, { status, contentType, body }, expiring)
    : { ok: true, status, contentType, body };
};

/** An undici client with one connection per target. */
export const createUndiciClient = (
  origin: string,
  access: Access,
  connector: Connector,
  now: () => Ms,
): HttpClient => {
  const keepAlive = { keepAliveTimeout: 120_000, keepAliveMaxTimeout: 600_000 };
  const connection = new FallbackConnection({ origin, access, connector, keepAlive });
  let openedAt = now();
  const { protocol, hostname, port } = new URL(origin);
  const expiriesOf = (): Expiries | undefined =>
    protocol === 'https:' ? connector.certificates.of(hostname, Number(port || 443), access) : undefined;
  return {
    get: (request, done) => {
      const host = request.url.host;
      const startedAt = now();
      let isInflating = false;
      let settled = false;
      const expiring = new AbortController();
      const settle = (result: HttpResult): void => {
        if (settled) return;
        settled = true;
        const expiries = expiriesOf();
        done(result.ok && expiries !== undefined ? { ...result, expiries } : result);
      };
      if (protocol === 'https:' && needsHandshake(startedAt - openedAt, expiriesOf(), Date.now()))
        connection.drop();
      if (!connection.isOpen) openedAt = startedAt;
      const transfer = connection.send(request, (outcome, { phase, status, headers }) => {
        if (outcome.kind === 'complete') {
          const header = (name: string): string | null => headerOf(headers, name);
          const result = bodyResult(request, status, header, outcome.body, () => expiring.signal);
          isInflating = result instanceof Promise;
          void Promise.resolve(result).then(settle);
        } else if (outcome.kind === 'too-large') settle(tooLargeResult(request.maxBytes));
        else if (outcome.kind === 'no-token') settle({ ok: false, error: messageOf(outcome.cause) });
        else settle(connectionError(phase, host, messageOf(outcome.cause)));
      });
      return {
        expire: () => {
          if (settled) return;
          expiring.abort();
          const phase = isInflating ? 'decompressing' : transfer.phase;
          const expected = headerOf(transfer.headers, 'content-length');
          settle({
            ok: false,
            error: expiredError(phase, host, now() - startedAt, transfer.bytes, expected),
          });
          connection.abort(transfer);
        },
      };
    },
    close: () => connection.drop(),
  };
};
