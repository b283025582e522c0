import type { Socket } from 'node:net';

import type { Dispatcher } from 'undici';

import type { ProbeTarget } from '#lib/model/probe.ts';
import { maskQuery } from '#lib/model/secret.ts';
import type { Ms } from '#lib/model/time.ts';
import { describeResponse } from '#lib/runtime/network/describe-response.ts';
import { LargeResponse, MalformedResponse, ResponseReader } from '#lib/runtime/network/response-reader.ts';
import { withPlace } from '#lib/runtime/network/with-place.ts';
import { UNTRACED } from '#lib/traces/propagation/untraced.ts';

import { classify, createConfirmation, createLanding, MAX_BODY_BYTES, messageOf } from './probe-result.ts';
import type { Prober, ProberOptions } from './probe-result.ts';

type HttpTarget = Extract<ProbeTarget, { kind: 'http' }>;
type Landing = ReturnType<typeof createLanding>;

const USER_AGENT = 'Quorate';
/** Undici's code if it closed the connection itself, since the server wouldn't take another request. */
const CLOSED_BY_US = 'UND_ERR_INFO';
/** Every socket reads into it, one at a time, so that thousands of heartbeats a second need no new memory. */
const SHARED = Buffer.allocUnsafeSlow(65_536);

const headersOf = ({ headers, body, access }: HttpTarget): Readonly<Record<string, string>> => ({
  'user-agent': USER_AGENT,
  ...UNTRACED,
  accept: '*/*',
  ...headers,
  ...(body === null ? {} : { 'content-type': 'application/json' }),
  ...(access.authorization === null ? {} : { authorization: access.authorization }),
});

/** Most responses within a second have the same date. */
let lastDate = { text: '', at: Number.NaN };

/** When the server sent the response, by its own clock; undefined: no date, or the response came from a cache. */
const dateOf = (date: string | null, age: string | null): Ms | undefined => {
  if (date === null || age !== null) return undefined;
  if (date !== lastDate.text) lastDate = { text: date, at: Date.parse(date) };
  return Number.isNaN(lastDate.at) ? undefined : lastDate.at;
};

const dateIn = ({ headers }: ResponseReader): Ms | undefined =>
  dateOf(headers.get('date') ?? null, headers.get('age') ?? null);

const landResponse = (
  { url, status: expected }: HttpTarget,
  landing: Landing,
  response: { readonly status: number; readonly date: Ms | undefined; readonly body: Buffer },
): void => {
  const { status, date, body } = response;
  if (expected.includes(status)) landing.land('ok', null, response);
  else {
    const text = `${maskQuery(url)} ${describeResponse(status, body)}, expected ${expected.join(' or ')}`;
    landing.land('http-status', text, { status, date });
  }
};

const landLarge = ({ url }: HttpTarget, landing: Landing, status: number, date: Ms | undefined): void =>
  landing.land('http-status', `${maskQuery(url)} answered more than 4 MiB`, { status, date });

/** A probe that waits for its response. */
interface Exchange {
  readonly reader: ResponseReader;
  readonly landing: Landing;
}

/** Probes a plain HTTP endpoint. Most nodes of a large fleet are monitored like this, so it takes little CPU time. */
const createPlainProber = (target: HttpTarget, options: ProberOptions): Prober => {
  const url = new URL(target.url);
  const port = Number(url.port || 80);
  const where = `${url.hostname}:${port}`;
  const body = target.body ?? '';
  const lines = Object.entries({
    host: url.host,
    connection: 'keep-alive',
    ...headersOf(target),
    ...(target.body === null ? {} : { 'content-length': String(Buffer.byteLength(body)) }),
  }).map(([name, value]) => `${name}: ${value.replace(/[\r\n\0]/g, ' ')}\r\n`);
  const method = target.body === null ? 'GET' : 'POST';
  const text = `${method} ${url.pathname}${url.search} HTTP/1.1\r\n${lines.join('')}\r\n`;
  const request = Buffer.concat([Buffer.from(text, 'latin1'), Buffer.from(body)]);
  const confirmation = createConfirmation(() => options.connector.tcp(url.hostname, port));
  let socket: Socket | null = null;
  let current: Exchange | null = null;
  let isClosed = false;

  const drop = (): void => {
    const old = socket;
    socket = null;
    old?.destroy();
  };
  const finish = ({ reader, landing }: Exchange): void => {
    current = null;
    if (!reader.isReusable) drop();
    landResponse(target, landing, { status: reader.status, date: dateIn(reader), body: reader.body });
  };
  const fail = ({ reader, landing }: Exchange, cause: unknown): void => {
    current = null;
    drop();
    if (cause instanceof LargeResponse) landLarge(target, landing, reader.status, dateIn(reader));
    else
      landing.land(
        cause instanceof MalformedResponse ? 'http-status' : classify(cause),
        withPlace(where, messageOf(cause)),
      );
  };
  const arrived = (exchange: Exchange, count: number): void => {
    try {
      exchange.reader.read(SHARED.subarray(0, count));
    } catch (cause) {
      fail(exchange, cause);
      return;
    }
    if (exchange.reader.isDone) finish(exchange);
  };
  const closed = (from: Socket, error: Error | null): void => {
    if (socket !== from) return;
    socket = null;
    const exchange = current;
    if (exchange === null) {
      if (!isClosed) options.onReset();
    } else if (exchange.reader.end()) finish(exchange);
    else fail(exchange, error ?? Object.assign(new Error('other side closed'), { code: 'ECONNRESET' }));
  };
  const open = (): Socket => {
    let error: Error | null = null;
    const opened = options.connector.tcp(url.hostname, port, undefined, {
      buffer: SHARED,
      callback: (count: number) => {
        if (socket !== opened) return true;
        if (current !== null) arrived(current, count);
        else drop(); // nobody asked for more
        return true;
      },
    });
    return opened
      .on('error', (cause) => (error = cause))
      .on('end', () => closed(opened, null))
      .on('close', () => closed(opened, error));
  };

  return {
    probe: (fresh, done) => {
      if (fresh) drop();
      const landing = createLanding(options.clock, (answer) => {
        if (answer.outcome !== 'timeout') confirmation.end();
        done(answer);
      });
      const exchange = { reader: new ResponseReader(null, MAX_BODY_BYTES), landing };
      current = exchange;
      socket ??= open();
      socket.write(request);
      return {
        expire: () => {
          if (landing.landed()) return;
          if (current === exchange) {
            current = null;
            drop();
          }
          const late = `no answer from ${maskQuery(target.url)} after ${landing.elapsedText()}`;
          landing.land('timeout', late, { accepted: confirmation.request() });
        },
      };
    },
    close: () => {
      isClosed = true;
      confirmation.end();
      drop();
    },
  };
};

/** Probes an endpoint with TLS or through a proxy. */
const createUndiciProber = (target: HttpTarget, options: ProberOptions): Prober => {
  const url = new URL(target.url);
  const headers = headersOf(target);
  const port = Number(url.port || (url.protocol === 'https:' ? 443 : 80));
  const where = `${url.hostname}:${port}`;
  const confirmation = createConfirmation(() => options.connector.tcp(url.hostname, port));
  let client: Dispatcher | null = null;
  let inFlight = 0;
  let closed = false;

  const open = (): Dispatcher => {
    const opened = options.connector.client(url.origin, target.access, {
      keepAliveTimeout: 600_000,
      keepAliveMaxTimeout: 3_600_000,
    });
    opened.on('disconnect', (_origin, _targets, error) => {
      if (client !== opened) return;
      client = null;
      opened.destroy().catch(() => undefined);
      // Some servers close each connection after their response, and say so.
      if (inFlight === 0 && !closed && error.code !== CLOSED_BY_US) options.onReset();
    });
    return opened;
  };
  const drop = (): void => {
    const old = client;
    client = null;
    old?.destroy().catch(() => undefined);
  };

  return {
    probe: (fresh, done) => {
      if (fresh) drop();
      client ??= open();
      const used = client;
      inFlight += 1;
      const landing = createLanding(options.clock, (answer) => {
        inFlight -= 1;
        if (answer.outcome !== 'timeout') confirmation.end();
        done(answer);
      });
      let status = 0;
      let date: Ms | undefined;
      let bytes = 0;
      const parts: Uint8Array[] = [];
      used.dispatch(
        {
          method: target.body === null ? 'GET' : 'POST',
          path: `${url.pathname}${url.search}`,
          headers,
          body: target.body,
        },
        {
          onRequestStart: () => undefined,
          onResponseStart: (_controller, code, answered) => {
            status = code;
            date = dateOf(String(answered.date ?? ''), answered.age === undefined ? null : '');
          },
          onResponseData: (_controller, chunk) => {
            bytes += chunk.length;
            if (bytes <= MAX_BODY_BYTES) parts.push(chunk);
            else if (!landing.landed()) {
              if (client === used) client = null; // we close the connection ourselves: not a reset
              landLarge(target, landing, status, date);
              used.destroy().catch(() => undefined);
            }
          },
          onResponseEnd: () => landResponse(target, landing, { status, date, body: Buffer.concat(parts) }),
          onResponseError: (_controller, error) => {
            if (!landing.landed() && client === used) drop();
            landing.land(classify(error), withPlace(where, messageOf(error)));
          },
        },
      );
      return {
        expire: () => {
          if (landing.landed()) return;
          const text = `no answer from ${maskQuery(target.url)} after ${landing.elapsedText()}`;
          landing.land('timeout', text, { accepted: confirmation.request() });
          if (client === used) drop();
          else used.destroy().catch(() => undefined);
        },
      };
    },
    close: () => {
      closed = true;
      confirmation.end();
      drop();
    },
  };
};

export const createHttpProber = (target: HttpTarget, options: ProberOptions): Prober =>
  (target.url.startsWith('http:') && target.access.http?.proxy == null
    ? createPlainProber
    : createUndiciProber)(target, options);
