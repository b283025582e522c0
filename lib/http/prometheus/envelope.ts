import { messageOf } from '#lib/model/message-of.ts';
import { machineFault } from '#lib/model/machine-fault.ts';

import { BufferedResponse } from '../buffered-response.ts';
import { retryHeaders } from '../problem.ts';

const STATUS = {
  bad_data: 400,
  not_found: 404,
  execution: 422,
  canceled: 499,
  internal: 500,
  timeout: 503,
  unavailable: 503,
} as const;
export type ErrorType = keyof typeof STATUS;

/** An error with the type and message that Prometheus uses (Prometheus documentation, "HTTP API"). */
export class ApiError extends Error {
  readonly type: ErrorType;
  readonly status: number;

  constructor(type: ErrorType, message: string, status: number = STATUS[type]) {
    super(message);
    this.type = type;
    this.status = status;
  }
}

export const invalidParameter = (name: string, message: string): ApiError =>
  new ApiError('bad_data', `invalid parameter "${name}": ${message}`);

/**
 * A successful result. `data` is JSON text or its UTF-8 bytes in parts, so that timestamps keep their three decimals. Null: the
 * response has no body.
 */
export interface Answer {
  readonly data: string | readonly Uint8Array[] | null;
  readonly warnings?: readonly string[];
  readonly infos?: readonly string[];
}

const HEADERS = { 'content-type': 'application/json', 'cache-control': 'no-store' };
const NOT_READY = new Set(['not-ready', 'unavailable', 'thread-dead']);

const codeOf = (cause: unknown): unknown =>
  cause instanceof Error && 'code' in cause ? cause.code : undefined;

/** Whether an error means that the engine or its store is currently unavailable. */
const isNotReady = (cause: unknown): boolean => {
  const code = codeOf(cause);
  return typeof code === 'string' && NOT_READY.has(code);
};

const errorOf = (cause: unknown): ApiError => {
  if (cause instanceof ApiError) return cause;
  if (codeOf(cause) === 'too-large') return new ApiError('bad_data', messageOf(cause));
  if (codeOf(cause) === 'bad-source') return invalidParameter('source', messageOf(cause));
  if (codeOf(cause) === 'store-failed') return new ApiError('unavailable', messageOf(cause));
  // Until the store is first ready, the proxy responds in plain text. This covers a data thread that died later.
  if (isNotReady(cause)) return new ApiError('unavailable', 'Service Unavailable');
  if (codeOf(cause) === 'deadline')
    return new ApiError('timeout', 'query timed out in expression evaluation');
  const fault = codeOf(cause) === 'full' ? messageOf(cause) : machineFault(cause);
  return fault === null ? new ApiError('internal', messageOf(cause)) : new ApiError('unavailable', fault);
};

const list = (name: string, texts: readonly string[] | undefined): string =>
  texts === undefined || texts.length === 0 ? '' : `,"${name}":${JSON.stringify(texts)}`;

const START = Buffer.from('{"status":"success","data":');

/** A response whose body is in memory. */
interface Reply {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly parts: readonly Uint8Array[];
}

const success = ({ data, warnings, infos }: Answer): Reply => {
  if (data === null) return { status: 204, headers: {}, parts: [] };
  const end = Buffer.from(`${list('warnings', warnings)}${list('infos', infos)}}`);
  const parts = typeof data === 'string' ? [Buffer.from(data)] : data;
  return { status: 200, headers: HEADERS, parts: [START, ...parts, end] };
};

const failure = (cause: unknown): Reply => {
  const { type, message, status } = errorOf(cause);
  const text = JSON.stringify({ status: 'error', errorType: type, error: message });
  // A query that timed out would take just as long again.
  const retry = type === 'timeout' ? {} : retryHeaders(status);
  return { status, headers: { ...HEADERS, ...retry }, parts: [Buffer.from(text)] };
};

/** The result of some work, or its error, in Prometheus's envelope. */
export const replyOf = (work: () => Promise<Answer>): Promise<Reply> => work().then(success, failure);

const responseOf = ({ status, headers, parts }: Reply): Response =>
  status === 204 ? new Response(null, { status }) : new BufferedResponse(parts, headers, status);

/**
 * Runs a route and responds in Prometheus's envelope.
 * @param work may also make a response without the envelope
 */
export const respondPrometheus = async (work: () => Promise<Answer | Response>): Promise<Response> => {
  try {
    const answer = await work();
    return answer instanceof Response ? answer : responseOf(success(answer));
  } catch (cause) {
    return responseOf(failure(cause));
  }
};
