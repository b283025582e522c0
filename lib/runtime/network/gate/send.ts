import { ExpectedError } from '#lib/model/expected-error.ts';
import type { Ms } from '#lib/model/time.ts';

import type { OpenRequest, QueuedRequest, RequestQueue } from './queue.ts';
import type { Wait } from './waits.ts';

/** How a request stays open after its timeout. */
export interface Kept extends Pick<OpenRequest, 'isUnreached'> {
  /** Absent: `request`. */
  readonly wait?: Wait;
  readonly progress?: unknown;
}

/** A request has timed out, or was held back because the same one has. */
export class TimedOut extends ExpectedError {
  readonly code = 'ETIMEDOUT';
  readonly isUnreached: boolean;

  constructor({ isUnreached = false }: Kept = {}) {
    super('no answer in time');
    this.isUnreached = isUnreached;
  }
}

/** A request was held back by another one, which says nothing about how it would have ended. */
export class NotSent extends TimedOut {}

export interface AwaitedRequest<T> extends Omit<QueuedRequest, 'send' | 'hold'> {
  /** Must end when the request is aborted. It has been answered unless it throws. */
  readonly run: () => Promise<T>;
  /** Is called at the timeout. Null: the server can't be working on it, so it is aborted. */
  readonly kept: () => Kept | null;
  /** How long it may wait in the queue. Absent: until its timeout. */
  readonly queuedMs?: Ms;
}

/**
 * Sends a request through a queue. If the caller's time is up first, the request stays open.
 * @throws TimedOut, NotSent, or the error of `run`
 */
export const sendThrough = <T>(
  queue: RequestQueue,
  given: AwaitedRequest<T>,
  timeout: AbortSignal,
): Promise<T> =>
  new Promise((resolve, reject) => {
    let sentAt: Ms | null = null;
    let isAborted = false;
    let timer: NodeJS.Timeout | undefined;
    const end = (isAnswered: boolean): void => {
      clearTimeout(timer);
      timeout.removeEventListener('abort', timeOut);
      queue.end(request, isAnswered);
      if (timeout.aborted && sentAt !== null) abort();
    };
    const hold = (
      by = queue.slots.overdue.find((each) => each.request.name === given.name)?.request,
    ): void => {
      end(false);
      reject(by !== undefined && queue.slots.timeoutsOf(given) > 0 ? new TimedOut(by) : new NotSent());
    };
    const send = (): void => {
      if (timeout.aborted) return hold();
      clearTimeout(timer);
      sentAt = queue.now();
      given.run().then(
        (result) => (end(!isAborted), resolve(result)),
        (cause: unknown) => (reject(cause), end(false)),
      );
    };
    const timeOut = (): void => {
      if (sentAt === null) return hold();
      const kept = given.kept();
      if (kept === null) return end(false);
      request.isUnreached = kept.isUnreached === true;
      queue.keep(request, kept.wait ?? 'request', sentAt);
      reject(new TimedOut(kept));
    };
    const abort = (): void => {
      isAborted = true;
      given.abort();
    };
    const request: QueuedRequest = { ...given, send, hold, abort, progress: () => given.kept()?.progress };
    if (timeout.aborted) return hold();
    timeout.addEventListener('abort', timeOut, { once: true });
    if (given.queuedMs !== undefined) timer = setTimeout(timeOut, given.queuedMs).unref();
    queue.add(request);
  });
