import type { Socket } from 'node:net';

import type { Access } from '#lib/model/targets/access.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';

import { bodyResult, connectionError, createUndiciClient, expiredError, tooLargeResult } from './client.ts';
import type { HttpClient, HttpRequest, HttpResult, Phase } from './client.ts';
import { LargeResponse, ResponseReader } from '#lib/runtime/network/response-reader.ts';

/** Every socket reads into it, one at a time, so that arriving data needs no new memory. */
const SHARED = Buffer.allocUnsafeSlow(65_536);
const NONE = Buffer.alloc(0);
/** Limit for the memory that waits for the next bodies. */
const MAX_SPARE_BYTES = 32 * 1024 * 1024;
const CONTROL = /[\0\r\n]/;

interface Exchange {
  readonly request: HttpRequest;
  readonly text: string;
  readonly reader: ResponseReader;
  readonly startedAt: Ms;
  /** Set as soon as something has to know when the time is up. */
  expiring: AbortController | null;
  readonly done: (result: HttpResult) => void;
  phase: Phase;
  /** Whether it was sent over a connection that had been idle, which the target may have closed meanwhile. */
  isRetryable: boolean;
}

/** @throws if a header would end early */
const requestText = ({ url, headers }: HttpRequest, own: Readonly<Record<string, string>>): string => {
  const all = { host: url.host, connection: 'keep-alive', ...headers, ...own };
  const lines = Object.entries(all).map(([name, value]) => {
    if (CONTROL.test(name) || CONTROL.test(value))
      throw new Error(`the header ${name} contains a line break`);
    return `${name}: ${value}\r\n`;
  });
  return `GET ${url.pathname}${url.search} HTTP/1.1\r\n${lines.join('')}\r\n`;
};

/** Writes requests. The next one is usually the same as the last. */
const createTexts = (): typeof requestText => {
  let last: { readonly request: HttpRequest; readonly own: object; readonly text: string } | null = null;
  return (request, own) => {
    if (last?.request.url !== request.url || last.request.headers !== request.headers || last.own !== own)
      last = { request, own, text: requestText(request, own) };
    return last.text;
  };
};

const createBuffers = () => {
  const spare: Buffer[] = [];
  let bytes = 0;
  return {
    take: (): Buffer => {
      const buffer = spare.pop() ?? NONE;
      bytes -= buffer.length;
      return buffer;
    },
    giveBack: (buffer: Buffer): void => {
      if (buffer === NONE || bytes + buffer.length > MAX_SPARE_BYTES) return;
      spare.push(buffer);
      bytes += buffer.length;
    },
  };
};
/** The memory for bodies. All targets share it, because few of them are scraped at the same time. */
const buffers = createBuffers();

const expired = ({ request, phase, reader, startedAt }: Exchange, now: Ms): HttpResult => {
  const length = reader.headers.get('content-length') ?? null;
  return { ok: false, error: expiredError(phase, request.url.host, now - startedAt, reader.bytes, length) };
};

const isRedirect = ({ status, headers }: ResponseReader): boolean =>
  status >= 300 && status < 400 && headers.has('location');

/**
 * An HTTP/1.1 client for one target without TLS or a proxy. Scraping thousands of targets is mostly reading their
 * responses, so their memory is used again.
 */
export const createPlainClient = (
  origin: string,
  access: Access,
  connector: Connector,
  now: () => Ms,
): HttpClient => {
  const { hostname, port } = new URL(origin);
  let socket: Socket | null = null;
  let current: Exchange | null = null;
  /** Follows redirects. Created when there is one. */
  let redirected: HttpClient | null = null;

  const drop = (): void => {
    const old = socket;
    socket = null;
    old?.destroy();
  };
  const textOf = createTexts();
  const settle = (exchange: Exchange, result: HttpResult): void => {
    if (current !== exchange) return;
    current = null;
    exchange.done(result);
    buffers.giveBack(exchange.reader.buffer);
  };
  const fail = (exchange: Exchange, cause: unknown): void => {
    drop();
    settle(
      exchange,
      cause instanceof LargeResponse
        ? tooLargeResult(exchange.request.maxBytes)
        : connectionError(exchange.phase, exchange.request.url.host, messageOf(cause)),
    );
  };

  const finish = (exchange: Exchange): void => {
    const { request, reader } = exchange;
    const expiring = (): AbortSignal => (exchange.expiring ??= new AbortController()).signal;
    if (!reader.isReusable) drop();
    if (isRedirect(reader) && access.http?.followRedirects === true) {
      redirected ??= createUndiciClient(origin, access, connector, now);
      const pending = redirected.get(request, (result) => settle(exchange, result));
      expiring().addEventListener('abort', () => pending.expire(), { once: true });
      return;
    }
    const headerOf = (name: string): string | null => reader.headers.get(name) ?? null;
    if (headerOf('content-encoding') === 'gzip') exchange.phase = 'decompressing';
    const result = bodyResult(request, reader.status, headerOf, reader.body, expiring);
    if (result instanceof Promise) void result.then((inflated) => settle(exchange, inflated));
    else settle(exchange, result);
  };

  const arrived = (exchange: Exchange, chunk: Buffer): void => {
    try {
      exchange.reader.read(chunk);
    } catch (cause) {
      fail(exchange, cause);
      return;
    }
    if (exchange.reader.hasHead) exchange.phase = 'body';
    if (exchange.reader.isDone) finish(exchange);
  };

  const send = (exchange: Exchange): void => {
    exchange.isRetryable = socket !== null;
    exchange.phase = socket === null ? 'connect' : 'first byte';
    socket ??= open();
    socket.write(exchange.text, 'latin1');
  };

  const closed = (from: Socket, error: Error | null): void => {
    if (socket !== from) return;
    socket = null;
    const exchange = current;
    if (exchange === null || exchange.reader.isDone) return;
    if (exchange.reader.end()) finish(exchange);
    else if (exchange.isRetryable && !exchange.reader.hasBegun) send(exchange);
    else fail(exchange, error ?? new Error('other side closed'));
  };

  const open = (): Socket => {
    let error: Error | null = null;
    const opened = connector.tcp(hostname, Number(port || 80), undefined, {
      buffer: SHARED,
      callback: (count: number) => {
        if (socket !== opened) return true;
        if (current !== null && !current.reader.isDone) arrived(current, SHARED.subarray(0, count));
        else drop(); // its rest would be taken for the next response
        return true;
      },
    });
    return opened
      .on('connect', () => {
        if (current?.phase === 'connect') current.phase = 'first byte';
      })
      .on('error', (cause) => (error = cause))
      .on('end', () => closed(opened, null))
      .on('close', () => closed(opened, error));
  };

  return {
    get: (request, done) => {
      const begin = (own: Readonly<Record<string, string>>): Exchange => ({
        request,
        text: textOf(request, own),
        reader: new ResponseReader(buffers.take(), request.maxBytes),
        startedAt: now(),
        expiring: null,
        done,
        phase: 'connect',
        isRetryable: false,
      });
      let exchange: Exchange | null = null;
      let isExpired = false;
      const start = (own: Readonly<Record<string, string>>): void => {
        if (isExpired) return;
        exchange = begin(own);
        current = exchange;
        send(exchange);
      };
      const headers = connector.headers(access);
      if (headers instanceof Promise)
        headers
          .then(start)
          .catch((cause: unknown) => isExpired || done({ ok: false, error: messageOf(cause) }));
      else start(headers);
      return {
        expire: () => {
          if (isExpired) return;
          isExpired = true;
          if (exchange === null) {
            done({ ok: false, error: `no access token for ${request.url.host}` });
            return;
          }
          if (current !== exchange) return;
          exchange.expiring?.abort();
          settle(exchange, expired(exchange, now()));
          drop();
        },
      };
    },
    close: () => {
      drop();
      redirected?.close();
    },
  };
};
