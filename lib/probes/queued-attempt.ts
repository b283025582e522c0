import { setMaxListeners } from 'node:events';

import { CLIENT_CHECK } from '#lib/model/targets/client-check.ts';
import type { RequestQueue } from '#lib/runtime/network/gate/queue.ts';
import { NotSent, sendThrough, TimedOut } from '#lib/runtime/network/gate/send.ts';
import type { AwaitedRequest, Kept } from '#lib/runtime/network/gate/send.ts';

import { ClientError } from './client-attempt.ts';
import type { Attempt } from './client-attempt.ts';

/** How long a read may wait in the queue. The member needs the rest of its timeout. */
const QUEUED_MS = CLIENT_CHECK.timeoutMs / 3;

/** Without a reason, each abort would capture a stack trace. */
export const ENDED = new DOMException('the check has ended', 'AbortError');

type Run<T> = (attempt: Attempt) => Promise<T>;

export const queueOf = ({ target, connector, clock, caller }: Omit<Attempt, 'signal'>): RequestQueue =>
  connector.gate.queue(`${target.host}:${target.port}`, clock, caller);

const unreached = (): ClientError => new ClientError('unreachable', 'no connection in time');

const send = async <T>(
  attempt: Attempt,
  place: Pick<AwaitedRequest<T>, 'slot' | 'name' | 'queuedMs' | 'isDecisive'>,
  run: Run<T>,
): Promise<T> => {
  const own = new AbortController();
  setMaxListeners(0, own.signal);
  const abort = (): void => own.abort(ENDED);
  let keep = (): Kept | null => null;
  const keepOpen: Attempt['keepOpen'] = (given) => void (keep = given);
  const request = {
    ...place,
    caller: attempt.caller,
    abort,
    kept: () => keep(),
    run: () => run({ ...attempt, signal: own.signal, keepOpen }).finally(abort),
  };
  try {
    return await sendThrough(queueOf(attempt), request, attempt.signal);
  } catch (cause) {
    if (cause instanceof NotSent || !(cause instanceof TimedOut)) throw cause;
    throw cause.isUnreached ? unreached() : new ClientError('failed', cause.message);
  }
};

/**
 * Runs one try of a client check through the queue of its member.
 * @throws NotSent, a ClientError if the member doesn't answer in time, or the error of `run`
 */
export const runCheck = <T>(attempt: Attempt, name: string, run: Run<T>): Promise<T> => {
  const { write, fallback } = attempt.target;
  // A server that only clients use gets no other heartbeats than the read.
  const slot = write === null && fallback === null ? 'heartbeat' : 'client';
  return send(attempt, { slot, name, isDecisive: write !== null, queuedMs: QUEUED_MS }, run);
};

/**
 * Runs one step of a write check at the address of `attempt`, for a check that says at its timeout how far it came.
 * @throws ClientError if the member doesn't answer in time, or the error of `run`
 */
export const runStep = <T>(attempt: Attempt, name: 'lookup' | 'create' | 'write', run: Run<T>): Promise<T> =>
  send(attempt, { slot: name, name }, run).catch((cause: unknown) => {
    // Only the same step can have been before it, and that hasn't got a connection.
    throw cause instanceof NotSent ? unreached() : cause;
  });
