import type { Agent, Dispatcher } from 'undici';

import { timerMs } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';

interface Outgoing {
  readonly url: Pick<URL, 'origin' | 'pathname' | 'search'>;
  /** For a URL that has no query. */
  readonly query?: Readonly<Record<string, string | number>>;
  readonly method: Dispatcher.HttpMethod;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string | Uint8Array | null;
  /** Until the end of the response's body. */
  readonly timeoutMs?: Ms;
  readonly signal?: AbortSignal | undefined;
}

interface WholeResponse {
  readonly status: number;
  readonly headers: Dispatcher.ResponseData['headers'];
  readonly body: Uint8Array;
}

/**
 * Sends one request. The caller must read or dump the body of the response.
 * @throws Error if the connection fails, the time is up or the signal aborts; no status is an error
 */
export const requestStream = (
  client: Dispatcher,
  { url, headers, timeoutMs, signal, ...rest }: Outgoing,
): Promise<Dispatcher.ResponseData> => {
  const late = timeoutMs === undefined ? null : AbortSignal.timeout(timerMs(timeoutMs));
  return client.request({
    ...rest,
    origin: url.origin,
    path: `${url.pathname}${url.search}`,
    headers: { 'user-agent': 'Quorate', ...headers },
    signal: signal === undefined || late === null ? (signal ?? late) : AbortSignal.any([signal, late]),
  });
};

/** Like `requestStream`, but reads the body, up to the client's `maxResponseSize`. */
export const requestBytes = async (client: Dispatcher, request: Outgoing): Promise<WholeResponse> => {
  const { statusCode, headers, body } = await requestStream(client, request);
  return { status: statusCode, headers, body: await body.bytes() };
};

/** Without a reason, each client would capture and format a stack trace. */
const CLOSED = new Error('the client is closed');

/** Closes a client when the work with it has ended. */
export const withClient = async <T>(client: Dispatcher, work: () => Promise<T>): Promise<T> => {
  try {
    return await work();
  } finally {
    client.destroy(CLOSED).catch(() => undefined);
  }
};

/** As much of `fetch` as the OAuth library needs. */
export const fetchWith =
  (client: Dispatcher, timeoutMs: Ms) =>
  async (
    url: string,
    { method, headers, body }: Pick<Outgoing, 'method' | 'headers'> & { readonly body?: unknown },
  ): Promise<Response> => {
    const text = body == null ? null : String(body);
    const response = await requestStream(client, {
      url: new URL(url),
      method,
      headers,
      body: text,
      timeoutMs,
    });
    return new Response((await response.body.text()) || null, {
      status: response.statusCode,
      headers: Object.entries(response.headers)
        .filter(([name]) => name === 'content-type' || name === 'www-authenticate')
        .map(([name, value]) => [name, String(value)]),
    });
  };

/** An HTTP response, or the error. */
export type Answer =
  | {
      readonly ok: true;
      readonly status: number;
      readonly contentType: string;
      readonly body: Uint8Array;
      readonly rttMs: number;
    }
  | { readonly ok: false; readonly error: string };

export interface Question {
  readonly url: string;
  readonly method: 'GET' | 'POST';
  readonly body: string | null;
  readonly headers?: Readonly<Record<string, string>>;
  readonly timeoutMs: Ms;
  readonly maxBytes: number;
}

const messageOf = (error: unknown): string => {
  if (!(error instanceof Error)) return String(error);
  if (error.name === 'TimeoutError') return 'no answer in time';
  return error.message === '' && error.cause instanceof Error ? error.cause.message : error.message;
};

/** Sends one request, without following redirects. Never throws. */
export const requestOnce = async (question: Question, agent: Agent, now: () => Ms): Promise<Answer> => {
  const began = now();
  try {
    const response = await requestStream(agent, {
      url: new URL(question.url),
      method: question.method,
      timeoutMs: question.timeoutMs,
      headers: {
        ...question.headers,
        ...(question.body === null ? {} : { 'content-type': 'application/json' }),
      },
      body: question.body,
    });
    const parts: Uint8Array[] = [];
    let bytes = 0;
    for await (const part of response.body) {
      const chunk = part as Uint8Array; // undici's bodies are bytes
      bytes += chunk.length;
      if (bytes > question.maxBytes) {
        response.body.destroy();
        return { ok: false, error: `the body is larger than ${question.maxBytes} bytes` };
      }
      parts.push(chunk);
    }
    const type = response.headers['content-type'];
    return {
      ok: true,
      status: response.statusCode,
      contentType: String(Array.isArray(type) ? type[0] : (type ?? '')),
      body: Buffer.concat(parts),
      rttMs: now() - began,
    };
  } catch (cause) {
    return { ok: false, error: messageOf(cause) };
  }
};
