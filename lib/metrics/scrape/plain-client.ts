import type { Access } from '#lib/model/targets/access.ts';
import { needsHandshake } from '#lib/model/targets/certificate.ts';
import type { Expiries } from '#lib/model/targets/certificate.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import { PlainConnection, READ_BUFFER, requestHead } from '#lib/runtime/network/plain-connection.ts';
import { LargeResponse, ResponseReader } from '#lib/runtime/network/response-reader.ts';

import { bodyResult, connectionError, createUndiciClient, expiredError, tooLargeResult } from './client.ts';
import type { HttpClient, HttpRequest, HttpResult, PendingRequest, Phase } from './client.ts';

const NONE = Buffer.alloc(0);
/** Limit for the memory that waits for the next bodies. */
const MAX_SPARE_BYTES = 32 * 1024 * 1024;

interface Exchange {
  readonly request: HttpRequest;
  readonly head: Buffer;
  readonly reader: ResponseReader;
  readonly startedAt: Ms;
  /** Set as soon as something has to know when the time is up. */
  expiring: AbortController | null;
  readonly done: (result: HttpResult) => void;
  phase: Phase;
  /** Whether it was sent over a connection that had been idle, which the target may have closed meanwhile. */
  isRetryable: boolean;
}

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

const refusesHttp1 = (error: Error | null): boolean =>
  error?.message.includes('no application protocol') === true;

const isRedirect = ({ status, headers }: ResponseReader): boolean =>
  status >= 300 && status < 400 && headers.has('location');

/**
 * An HTTP/1.1 client for one target without a proxy. Scraping thousands of targets is mostly reading their
 * responses, so their memory is used again.
 */
class PlainClient extends PlainConnection implements HttpClient {
  readonly #origin: string;
  readonly #access: Access;
  readonly #now: () => Ms;
  #current: Exchange | null = null;
  /** The next request is usually the same as the last. */
  #last: { readonly request: HttpRequest; readonly own: object; readonly head: Buffer } | null = null;
  /** Follows redirects, and speaks HTTP/2. Created when it is needed. */
  #fallback: HttpClient | null = null;
  #needsHttp2 = false;
  /** The last TLS handshake. */
  #handshake: { readonly at: Ms; readonly expiries: Expiries | undefined } | null = null;

  constructor(origin: string, access: Access, connector: Connector, now: () => Ms) {
    super(new URL(origin), connector, origin.startsWith('https:') ? access : undefined);
    this.#origin = origin;
    this.#access = access;
    this.#now = now;
  }

  get(request: HttpRequest, done: (result: HttpResult) => void): PendingRequest {
    if (this.#needsHttp2 && this.#fallback !== null) return this.#fallback.get(request, done);
    const begin = (own: Readonly<Record<string, string>>): Exchange => ({
      request,
      head: this.#headOf(request, own),
      reader: new ResponseReader(buffers.take(), request.maxBytes),
      startedAt: this.#now(),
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
      this.#current = exchange;
      this.#send(exchange);
    };
    const headers = this.connector.headers(this.#access);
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
        if (this.#current !== exchange) return;
        exchange.expiring?.abort();
        this.#settle(exchange, expired(exchange, this.#now()));
        this.drop();
      },
    };
  }

  close(): void {
    this.drop();
    this.#fallback?.close();
  }

  protected override onConnect(): void {
    if (this.#current?.phase === 'connect') this.#current.phase = 'first byte';
    if (!this.#origin.startsWith('https:')) return;
    const expiries = this.connector.certificates.of(this.host, this.port, this.#access);
    this.#handshake = { at: this.#current?.startedAt ?? this.#now(), expiries };
  }

  protected override onData(count: number): void {
    const exchange = this.#current;
    // Data that nobody asked for would be taken for the next response.
    if (exchange === null || exchange.reader.isDone) return this.drop();
    try {
      exchange.reader.read(READ_BUFFER.subarray(0, count));
    } catch (cause) {
      return this.#fail(exchange, cause);
    }
    if (exchange.reader.hasHead) exchange.phase = 'body';
    if (exchange.reader.isDone) this.#finish(exchange);
  }

  protected override onClose(error: Error | null): void {
    const exchange = this.#current;
    if (exchange === null || exchange.reader.isDone) return;
    this.#needsHttp2 = refusesHttp1(error);
    if (exchange.reader.end()) this.#finish(exchange);
    else if (exchange.isRetryable && !exchange.reader.hasBegun) this.#send(exchange);
    else if (this.#needsHttp2) this.#fallBack(exchange);
    else this.#fail(exchange, error ?? new Error('other side closed'));
  }

  #headOf(request: HttpRequest, own: Readonly<Record<string, string>>): Buffer {
    const { url, headers } = request;
    const last = this.#last;
    if (last?.request.url === url && last.request.headers === headers && last.own === own) return last.head;
    const head = Buffer.from(requestHead('GET', url, { ...headers, ...own }), 'latin1');
    this.#last = { request, own, head };
    return head;
  }

  #send(exchange: Exchange): void {
    const last = this.#handshake;
    if (last !== null && needsHandshake(this.#now() - last.at, last.expiries, Date.now())) this.drop();
    exchange.isRetryable = this.isOpen;
    exchange.phase = this.isOpen ? 'first byte' : 'connect';
    this.write(exchange.head);
  }

  #settle(exchange: Exchange, result: HttpResult): void {
    if (this.#current !== exchange) return;
    this.#current = null;
    const expiries = this.#handshake?.expiries;
    exchange.done(result.ok && expiries !== undefined ? { expiries, ...result } : result);
    buffers.giveBack(exchange.reader.buffer);
  }

  #fail(exchange: Exchange, cause: unknown): void {
    this.drop();
    this.#settle(
      exchange,
      cause instanceof LargeResponse
        ? tooLargeResult(exchange.request.maxBytes)
        : connectionError(exchange.phase, exchange.request.url.host, messageOf(cause)),
    );
  }

  #fallBack(exchange: Exchange): void {
    this.#fallback ??= createUndiciClient(this.#origin, this.#access, this.connector, this.#now);
    const pending = this.#fallback.get(exchange.request, (result) => this.#settle(exchange, result));
    exchange.expiring ??= new AbortController();
    exchange.expiring.signal.addEventListener('abort', () => pending.expire(), { once: true });
  }

  #finish(exchange: Exchange): void {
    const { request, reader } = exchange;
    const expiring = (): AbortSignal => (exchange.expiring ??= new AbortController()).signal;
    if (!reader.isReusable) this.drop();
    if (isRedirect(reader) && this.#access.http?.followRedirects === true) return this.#fallBack(exchange);
    const headerOf = (name: string): string | null => reader.headers.get(name) ?? null;
    if (headerOf('content-encoding') === 'gzip') exchange.phase = 'decompressing';
    const result = bodyResult(request, reader.status, headerOf, reader.body, expiring);
    if (result instanceof Promise) void result.then((inflated) => this.#settle(exchange, inflated));
    else this.#settle(exchange, result);
  }
}

export const createPlainClient: typeof createUndiciClient = (...given) => new PlainClient(...given);
