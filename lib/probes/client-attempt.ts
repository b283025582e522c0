import { once } from 'node:events';
import type { Socket } from 'node:net';

import { codeOf } from '#lib/model/code-of.ts';
import { ExpectedError } from '#lib/model/expected-error.ts';
import type { ClientResult } from '#lib/model/targets/client-check.ts';
import type { ClientTarget } from '#lib/model/targets/probe-target.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { UNTRACED } from '#lib/model/targets/untraced.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import type { Kept } from '#lib/runtime/network/gate/send.ts';
import type { Caller, Wait } from '#lib/runtime/network/gate/waits.ts';
import { clientOver } from '#lib/runtime/network/http-clients.ts';
import type { Refusal } from '#lib/runtime/network/gate/refusals.ts';
import { requestBytes, withClient } from '#lib/runtime/network/request-once.ts';

import { classify, messageOf, shortened, tooLarge } from './probe-result.ts';

/** One try of a client check, at the host and port of its target. */
export interface Attempt {
  readonly target: ClientTarget;
  readonly clock: Clock;
  readonly connector: Connector;
  readonly caller?: Caller | undefined;
  /** Aborts at the timeout, and when the check is over. */
  readonly signal: AbortSignal;
  /** `keep` is called at the timeout. Unless it returns null, the signal waits until the request ends or is given up. */
  readonly keepOpen?: ((keep: () => Kept | null) => void) | undefined;
}

/** A request of a system's client. It must end when the signal aborts. @throws ClientError, or any error of a socket */
export type ClientRequest = (attempt: Attempt) => Promise<Partial<ClientResult>>;

type Failure = Exclude<ClientResult['outcome'], 'ok'>;

/** Its text should be the same each time, since it becomes part of the verdict. */
export class ClientError extends ExpectedError {
  readonly outcome: Failure;
  /** When to repeat a check that was denied. Undefined: as usual. */
  readonly wait: Wait | undefined;

  constructor(outcome: Failure, text: string, wait?: Wait) {
    super(shortened(text));
    this.wait = wait;
    this.outcome = outcome;
  }
}

/** The server doesn't accept the credentials, as opposed to a missing permission. */
export class LoginRefused extends ClientError {
  constructor(text: string, wait: Wait = 'login') {
    super('denied', text, wait);
  }
}

/** The response is longer than we read. That says nothing about other clients. */
export class TooLarge extends ClientError {
  constructor(maxBytes: number) {
    super('denied', `it ${tooLarge(maxBytes)}`, 'too-large');
  }
}

/** What an error of a request means. */
export const failureOf = (
  cause: unknown,
  signal: AbortSignal,
): { readonly outcome: Failure; readonly error: string } => {
  if (cause instanceof ClientError) return { outcome: cause.outcome, error: cause.message };
  if (signal.aborted) return { outcome: 'failed', error: 'no answer in time' };
  const kind = classify(cause);
  return {
    outcome: kind === 'tls' || kind === 'http-status' ? 'denied' : 'unreachable',
    error: messageOf(cause),
  };
};

/**
 * The result of a read that the server has refused, which still shows that it takes connections.
 * @param isOwnLogin whether the login was given for this port, so that its refusal is worth a warning
 */
export const refusedRead = ({ kind, error }: Refusal, isOwnLogin: boolean): Partial<ClientResult> => ({
  did: 'connect',
  error,
  ...(isOwnLogin && kind === 'login' && { isLoginRefused: true }),
});

const KEEP_ALIVE_MS: Ms = 1000;

/** Opens a new connection, which closes with the attempt. @param protocols those to offer by ALPN */
export const connect = async (
  { target: { host, port, isTls, access }, connector, signal, keepOpen }: Attempt,
  protocols?: string[],
): Promise<Socket> => {
  signal.throwIfAborted();
  const socket = connector
    .tcp(host, port, isTls ? access : undefined, undefined, protocols)
    .on('error', () => undefined);
  signal.addEventListener('abort', () => socket.destroy(), { once: true });
  await once(socket, isTls ? 'secureConnect' : 'connect', { signal }).catch((cause: unknown) => {
    throw signal.aborted ? new ClientError('unreachable', 'no connection in time') : cause;
  });
  // Without packets, we would never learn that its host is gone, or that its address has moved.
  keepOpen?.(() =>
    socket.setKeepAlive(true, KEEP_ALIVE_MS).destroyed
      ? null
      : { progress: `${socket.localPort} ${socket.bytesRead}` },
  );
  return socket;
};

/** A status or the reply to a check has a few kilobytes. */
export const MAX_REPLY_BYTES = 1024 * 1024;

/** Sends bytes, if any, and reads until `parse` finds a whole reply in what has arrived. */
export const exchange = async <Reply>(
  socket: Socket,
  request: string | Uint8Array,
  parse: (bytes: Buffer) => Reply | null,
): Promise<Reply> => {
  let received = Buffer.alloc(0);
  if (request.length > 0) socket.write(request);
  for await (const part of socket.iterator({ destroyOnReturn: false })) {
    received = Buffer.concat([received, part]);
    const reply = parse(received);
    if (reply !== null) return reply;
    if (received.length > MAX_REPLY_BYTES) throw new TooLarge(MAX_REPLY_BYTES);
  }
  throw new Error('it closed the connection');
};

/** Sends an HTTP request over a new connection. No status is an error. */
export const requestHttp = async (
  attempt: Attempt,
  { method, path, body }: { readonly method: string; readonly path: string; readonly body: string | null },
  authorization = attempt.target.access.authorization,
): Promise<{ readonly status: number; readonly text: string; readonly durationMs: number }> => {
  const { target, signal, clock } = attempt;
  const socket = await connect(attempt);
  const url = new URL(
    `http://${target.host.includes(':') ? `[${target.host}]` : target.host}:${target.port}${path}`,
  );
  const client = clientOver(socket, url.origin, MAX_REPLY_BYTES);
  const headers = {
    ...UNTRACED,
    ...(body === null ? {} : { 'content-type': 'application/json' }),
    ...(authorization === null ? {} : { authorization }),
  };
  const began = clock.mono();
  const response = await withClient(client, () =>
    requestBytes(client, { url, method, headers, body, signal }),
  ).catch((cause: unknown) => {
    throw codeOf(cause) === 'UND_ERR_RES_EXCEEDED_MAX_SIZE' ? new TooLarge(MAX_REPLY_BYTES) : cause;
  });
  return {
    status: response.status,
    text: new TextDecoder().decode(response.body),
    durationMs: clock.mono() - began,
  };
};

/** Statuses that are about the request or its sender, not about the cluster. */
const OF_THE_CHECK: readonly number[] = [400, 401, 403, 404, 405, 407, 415, 422, 501];

/** The error for an HTTP status other than 2xx. @param reason the system's own words */
export const statusError = (status: number, reason?: string): ClientError => {
  const text = reason ?? `it answered ${status}`;
  if (status === 401) return new LoginRefused(text);
  // A rate limit is about our address. But etcd and Elasticsearch also say 429 when they are full, and name that reason.
  if (status === 429 && reason === undefined) return new ClientError('denied', text, 'passing');
  return new ClientError(OF_THE_CHECK.includes(status) || status < 400 ? 'denied' : 'failed', text);
};

/** Statuses with which a proxy says that it has no route for a request. */
const OF_A_PROXY: readonly number[] = [502, 503, 504];

/** The error of a default read. Nobody has asked for that read, so a proxy may well not let it through. */
export const readError = (status: number, reason?: string): ClientError =>
  reason === undefined && OF_A_PROXY.includes(status)
    ? new ClientError('denied', `it answered ${status}`, 'passing')
    : statusError(status, reason);
