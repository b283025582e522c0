import type { ProbeAnswer, RequestKind } from '#lib/model/targets/probe.ts';
import { timerMs } from '#lib/model/time.ts';
import type { Clock, Ms } from '#lib/model/time.ts';

import type { MemberQueue, QueuedRequest } from './member-queue.ts';
import { Landing, messageOf } from './probe-result.ts';
import type { Flight, Prober } from './probe-result.ts';

type Done = (answer: ProbeAnswer) => void;

export interface QueuedOptions {
  readonly clock: Clock;
  readonly queue: MemberQueue;
  readonly kind: RequestKind;
  /** Without secrets. */
  readonly url: string;
  /** Counted from when the request is sent. */
  readonly timeoutMs: Ms;
  /** Ends a request at its timeout, because it may never be answered, or its prober awaits it itself. Absent: false. */
  readonly closesAtTimeout?: boolean;
  /** Creates a prober with a connection of its own. */
  readonly open: (onReset: () => void) => Prober;
  readonly onReset: () => void;
  /** Gets the result of a request that was sent after its probe had been reported as timed out. */
  readonly onLate: Done;
}

class Request implements QueuedRequest {
  /** Null: it waits for its turn. */
  sentAt: Ms | null = null;
  flight: Flight | null = null;
  timer: NodeJS.Timeout | undefined;
  isFresh = false;
  /** Set once nobody waits for it: its connection, which is closed when it ends. */
  kept: Prober | null = null;
  readonly kind: RequestKind;
  readonly name: string;
  readonly #prober: QueuedProber;

  constructor(prober: QueuedProber, kind: RequestKind, url: string) {
    this.#prober = prober;
    this.kind = kind;
    this.name = url;
  }

  send(): void {
    this.#prober.send(this);
  }

  abort(): void {
    this.#prober.giveUp(this);
  }

  progress(): unknown {
    return this.flight?.progress?.();
  }
}

/**
 * Probes an endpoint of a member, in turn with its others. A request that times out is reported, but stays open, because
 * only its end shows that the member has finished it. Its response is outdated by then, and is dropped.
 */
export class QueuedProber implements Prober, Flight {
  #prober: Prober | null = null;
  /** The request that waits for its turn, or for its response. */
  #request: Request | null = null;
  /** Null: no probe waits for a result. */
  #done: Done | null = null;
  /** Whether its last request was answered in time. */
  #isAnswering = false;
  readonly #options: QueuedOptions;

  constructor(options: QueuedOptions) {
    this.#options = options;
  }

  probe(fresh: boolean, done: Done): Flight {
    const { queue, kind, url } = this.#options;
    this.#done = done;
    if (this.#request !== null) this.#request.isFresh ||= fresh;
    else {
      // A status that may hang must not take the heartbeat's place.
      this.#request = new Request(this, kind === 'status' && !this.#isAnswering ? 'other' : kind, url);
      this.#request.isFresh = fresh;
      queue.add(this.#request);
    }
    return this;
  }

  /** The time in the queue isn't held against the member, unless it is spent behind a request that has timed out. */
  expire(): void {
    const { queue, url } = this.#options;
    const request = this.#request;
    if (request === null) return;
    const overdue = queue.blocker();
    if (request.sentAt !== null) this.#timeOutWhenDue(request);
    else if (overdue === undefined) this.#expireIn(request, this.#options.timeoutMs);
    else if (overdue.name === url) this.#reportTimeout(`still no answer from ${url}`);
    else this.#reportTimeout(`${url} wasn’t requested, because there is no answer from ${overdue.name}`);
  }

  close(): void {
    const request = this.#request;
    this.#done = null;
    if (request?.sentAt != null && request.flight?.hasReachedServer?.() !== false) return this.#keep(request);
    this.#forget();
    this.#prober?.close();
    if (request !== null) this.#options.queue.remove(request);
  }

  /** For its queue. */
  send(request: Request): void {
    const { clock, queue, timeoutMs } = this.#options;
    request.sentAt = clock.mono();
    if (this.#done === null) this.#expireIn(request, timeoutMs);
    try {
      // If the heartbeat's connection was lost without a sign, the others probably were too.
      const isFresh = request.isFresh || queue.isSilent();
      request.flight = (this.#prober ??= this.#open()).probe(isFresh, (answer) => this.#end(request, answer));
    } catch (cause) {
      const landing = new Landing(clock, (answer) => this.#end(request, answer));
      landing.land('unreachable', `the probe could not be sent: ${messageOf(cause)}`);
    }
  }

  /** For its queue. */
  giveUp(request: Request): void {
    request.flight?.expire();
    request.kept?.close();
    this.#options.queue.remove(request);
  }

  #open(): Prober {
    const prober: Prober = this.#options.open(() => {
      if (this.#prober === prober) this.#options.onReset();
    });
    return prober;
  }

  #end(request: Request, answer: ProbeAnswer): void {
    const { queue } = this.#options;
    if (request !== this.#request) {
      queueMicrotask(() => request.kept?.close()); // it is still handling this answer
      return queue.remove(request);
    }
    this.#forget();
    this.#isAnswering = answer.outcome !== 'timeout';
    queue.remove(request, this.#isAnswering);
    this.#report(answer);
  }

  #timeOutWhenDue(request: Request): void {
    const { clock, url, timeoutMs, closesAtTimeout = false } = this.#options;
    const sentAt = request.sentAt ?? 0;
    const elapsedMs = clock.mono() - sentAt;
    if (elapsedMs < timeoutMs) return this.#expireIn(request, timeoutMs - elapsedMs);
    if (request.flight?.hasReachedServer?.() === false) return request.flight.expire();
    if (closesAtTimeout) return request.flight?.expire();
    this.#keep(request);
    this.#reportTimeout(`no answer from ${url} after ${(elapsedMs / 1000).toFixed(1)} s`, sentAt);
  }

  /** After a stall of this thread, responses that have arrived are read first. */
  #expireIn(request: Request, ms: Ms): void {
    const expire = (): void => {
      if (request === this.#request) this.expire();
    };
    clearTimeout(request.timer);
    request.timer = setTimeout(() => setImmediate(expire), Math.ceil(timerMs(ms))).unref();
  }

  #keep(request: Request): void {
    this.#forget();
    this.#isAnswering = false;
    request.kept = this.#prober;
    this.#prober = null;
    this.#options.queue.keep(request);
  }

  #forget(): void {
    if (this.#request?.timer !== undefined) clearTimeout(this.#request.timer);
    this.#request = null;
  }

  #report(answer: ProbeAnswer): void {
    const done = this.#done ?? this.#options.onLate;
    this.#done = null;
    done(answer);
  }

  #reportTimeout(error: string, sentAt?: Ms): void {
    new Landing(this.#options.clock, (answer) => this.#report(answer), sentAt).land('timeout', error);
  }
}
