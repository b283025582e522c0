import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import { timerMs } from '#lib/model/time.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import type { RequestQueue } from '#lib/runtime/network/gate/queue.ts';
import type { Caller } from '#lib/runtime/network/gate/waits.ts';

import type { HostConfirmation } from './host-confirmation.ts';
import { ENDED_FLIGHT, Landing, provisionalTimeout } from './probe-result.ts';
import type { Flight, Prober } from './probe-result.ts';

/** How long a check uses one connection. */
export const RENEW_MS: Ms = 5000;
/** Probes are due on a grid, but never exactly. */
const EARLY_MS: Ms = 250;
/** Requests that are open at once. The server goes on with one that we close, so a further one isn't sent. */
const MAX_OPEN = 3;
/** For how long a server is taken to handle one connection at a time. */
const SERIAL_MS: Ms = 3_600_000;

const CHECK = { slot: 'check', name: 'check' };

export interface CheckOptions {
  readonly clock: Clock;
  readonly caller: Caller | undefined;
  /** Gets the requests that are past their deadline. */
  readonly queue: () => RequestQueue;
  /** Creates a prober with a connection of its own. */
  readonly open: () => Prober;
  /** Returns null if plain connections say nothing about the endpoint. */
  readonly confirm: (onLost: (answer: ProbeAnswer) => void) => HostConfirmation | null;
  /** For errors; without secrets. */
  readonly url: string;
  readonly deadlineMs: Ms;
  /** When to replace the first connection; Infinity: each probe connects by itself. */
  readonly firstRenewalMs: Ms;
  /** Gets the results that come after a probe was reported as overdue. */
  readonly onLate: (answer: ProbeAnswer) => void;
}

class Request implements Flight {
  flight: Flight | null = null;
  timer: NodeJS.Timeout | undefined;
  isOver = false;
  /** It was reported as timed out, so its response is outdated. */
  isPastDeadline = false;
  readonly slot = CHECK.slot;
  readonly name = CHECK.name;
  readonly sentAt: Ms;
  readonly connection: Prober;
  /** Null: it was reported as overdue. */
  done: ((answer: ProbeAnswer) => void) | null;
  readonly #check: CheckProber;

  constructor(check: CheckProber, connection: Prober, sentAt: Ms, done: (answer: ProbeAnswer) => void) {
    this.#check = check;
    this.connection = connection;
    this.sentAt = sentAt;
    this.done = done;
  }

  expire(): void {
    if (!this.isOver) this.#check.expire(this);
  }

  /** After a stall of this thread, responses that have arrived are read first. */
  expireIn(ms: Ms): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => setImmediate(() => this.expire()), Math.ceil(timerMs(ms)));
  }

  abort(): void {
    this.isOver = true;
    clearTimeout(this.timer);
    this.flight?.expire();
    this.connection.close();
  }
}

/** A connection that is being replaced. While new ones fail, requests over it show whether only they do. */
interface Previous {
  readonly connection: Prober;
  isAsked: boolean;
}

/**
 * Checks an endpoint as a new client would. It holds a connection, whose end shows a crash at once, but replaces it every
 * few seconds. A request that is overdue goes on beside the next ones, so that a slow service isn't taken for a frozen one.
 * It also stays open beyond its deadline, because only its end shows that the server has finished it.
 */
export class CheckProber implements Prober {
  /** Idle; null: the next probe connects. */
  #held: Prober | null = null;
  #current: Request | null = null;
  #renewAt: Ms;
  /** When the latest request with a response was sent, and how long it took. */
  #answeredAt: Ms = -Infinity;
  #lastRttMs: Ms = 0;
  /** How many requests have been overdue since then. */
  #unanswered = 0;
  /** When its host last accepted no connection. Requests from before may never have arrived. */
  #lostAt: Ms = -Infinity;
  #isOk = false;
  /** The error of the last request, if its name or route failed. That takes seconds, so the next ones are overdue first. */
  #unreachable: string | null = null;
  #previous: Previous | null = null;
  #isPreviousWorking = false;
  #serialUntil: Ms = -Infinity;
  /** The requests that were reported as overdue. Those that are over stay until the next probe. */
  #overdue: readonly Request[] = [];
  /** Null: no request has passed its deadline since the last response. */
  #queue: RequestQueue | null = null;
  #confirmation: HostConfirmation | null = null;
  readonly #clock: Clock;
  readonly #options: CheckOptions;

  constructor(options: CheckOptions) {
    this.#options = options;
    this.#clock = options.clock;
    this.#renewAt = options.clock.mono() + options.firstRenewalMs;
  }

  probe(fresh: boolean, done: (answer: ProbeAnswer) => void): Flight {
    const now = this.#clock.mono();
    if (this.#overdue.length > 0 && !this.#makeRoom()) {
      done(this.#explained(provisionalTimeout(this.#clock, `still no answer from ${this.#options.url}`)));
      return ENDED_FLIGHT;
    }
    const isRenewal = now >= this.#renewAt;
    if (isRenewal) this.#renew(now, fresh);
    const request = new Request(this, this.#held ?? this.#options.open(), now, done);
    this.#held = null;
    this.#current = request;
    request.flight = request.connection.probe(fresh || isRenewal, (answer) => this.#finish(request, answer));
    return request;
  }

  /** Reports a request as overdue, or ends it at its deadline. */
  expire(request: Request): void {
    const { deadlineMs, url } = this.#options;
    const elapsedMs = this.#clock.mono() - request.sentAt;
    if (elapsedMs >= deadlineMs) return this.#timeOut(request);
    const { done } = request;
    // A service that is known to be slow gets no further requests while it works on one.
    const dueMs = done === null ? deadlineMs : Math.min(deadlineMs, 2 * this.#lastRttMs);
    if (done === null || elapsedMs < dueMs) return request.expireIn(dueMs - elapsedMs);
    this.#setAside(request);
    request.expireIn(deadlineMs - elapsedMs);
    const error = `no answer from ${url} after ${(elapsedMs / 1000).toFixed(1)} s`;
    const overdue = provisionalTimeout(this.#clock, this.#unreachable ?? error);
    done(this.#explained(this.#unreachable === null ? overdue : { ...overdue, outcome: 'unreachable' }));
  }

  close(): void {
    for (const request of [this.#current, ...this.#overdue]) request?.abort();
    this.#queue?.release();
    this.#held?.close();
    this.#closePrevious();
    this.#confirmation?.end();
  }

  /** Whether the server may be working on a request. It isn't stuck if it has answered a later one. */
  #mayBeWorkedOn({ flight, sentAt }: Request): boolean {
    return flight?.hasReachedServer?.() !== false && sentAt >= Math.max(this.#answeredAt, this.#lostAt);
  }

  /** @returns whether a further request may be sent */
  #makeRoom(): boolean {
    this.#overdue = this.#overdue.filter(({ isOver }) => !isOver);
    const blocker = (this.#queue &&= this.#options.queue())?.slots.blockerOf(CHECK);
    if (blocker !== undefined) {
      this.#queue?.explain(CHECK, blocker, this.#options.caller);
      return false;
    }
    // After so many, it isn't the fault of a connection, and one request at a time shows the recovery.
    if (this.#unanswered >= MAX_OPEN && this.#overdue.some((request) => this.#mayBeWorkedOn(request)))
      return false;
    if (this.#overdue.length + Number(this.#previous?.isAsked === true) < MAX_OPEN) return true;
    // The older ones may still be answered before their deadline.
    const spare = this.#overdue.findLast((request) => !this.#mayBeWorkedOn(request));
    spare?.abort();
    return spare !== undefined;
  }

  #timeOut(request: Request): void {
    if (request.isPastDeadline) return;
    if (!this.#mayBeWorkedOn(request)) return request.flight?.expire();
    const { url, onLate } = this.#options;
    const report = request.done ?? onLate;
    if (request.done !== null) this.#setAside(request);
    request.isPastDeadline = true;
    (this.#queue = this.#options.queue()).keep(request, request.flight?.wait?.() ?? 'check', request.sentAt);
    const landing = new Landing(this.#clock, (answer) => report(this.#explained(answer)), request.sentAt);
    landing.land('timeout', `no answer from ${url} after ${landing.elapsedText()}`);
  }

  #setAside(request: Request): void {
    request.done = null;
    this.#unanswered += 1;
    this.#current = null;
    this.#overdue = [...this.#overdue, request];
  }

  #renew(now: Ms, isHeldClosed: boolean): void {
    this.#renewAt = now + RENEW_MS - EARLY_MS;
    if (this.#held === null || isHeldClosed || !this.#isOk || now < this.#serialUntil) return;
    this.#previous = { connection: this.#held, isAsked: false };
    this.#held = null;
  }

  #finish(request: Request, answer: ProbeAnswer): void {
    if (request.isOver) return;
    request.isOver = true;
    if (request.timer !== undefined) clearTimeout(request.timer);
    if (request.isPastDeadline) {
      this.#queue?.end(request, answer.status !== null);
      return queueMicrotask(() => request.connection.close()); // it is still handling this answer
    }
    if (request.done !== null) this.#current = null;
    if (this.#held === null && this.#current === null && answer.outcome !== 'timeout')
      this.#held = request.connection;
    else queueMicrotask(() => request.connection.close()); // it is still handling this answer
    const report = request.done ?? this.#options.onLate;
    if (request.sentAt < this.#answeredAt)
      return report(answer.outcome === 'ok' ? answer : { ...answer, isOvertaken: true });
    this.#unreachable = answer.outcome === 'unreachable' ? answer.error : null;
    if (answer.outcome !== 'ok' && answer.outcome !== 'http-status') return report(this.#explained(answer));
    this.#answeredAt = request.sentAt;
    this.#queue?.end(request, true);
    this.#queue = null;
    this.#unanswered = 0;
    this.#lastRttMs = answer.rttMs ?? 0;
    this.#isOk = answer.outcome === 'ok';
    this.#isPreviousWorking = false;
    this.#closePrevious();
    this.#confirmation?.end();
    this.#confirmation = null;
    report(answer);
  }

  /** Adds to a probe without a response what other connections to the endpoint show. */
  #explained(failed: ProbeAnswer): ProbeAnswer {
    const { confirm, onLate } = this.#options;
    this.#isOk = false;
    this.#lastRttMs = 0;
    this.#confirmation ??= confirm((lost) => onLate(this.#noted(lost)));
    const answer = this.#confirmation?.follow(failed) ?? failed;
    if (answer.accepted === false) {
      this.#lostAt = this.#clock.mono() + 1;
      this.#queue?.release();
    }
    const previous = this.#previous;
    if (previous === null) this.#isPreviousWorking &&= answer.accepted === true;
    else if (previous.isAsked) this.#isPreviousWorking &&= answer.isProvisional !== true;
    else if (this.#isPreviousWorking && answer.accepted === true) {
      // The server may only serve the new connection once ours is closed.
      this.#serialUntil = this.#clock.mono() + SERIAL_MS;
      this.#closePrevious();
    } else this.#ask(previous);
    return this.#noted(answer);
  }

  #noted(answer: ProbeAnswer): ProbeAnswer {
    if (!this.#isPreviousWorking) return answer;
    const error = `new connections fail, although an open one still worked: ${answer.error}`;
    return { ...answer, error, isHeldWorking: true };
  }

  #ask(previous: Previous): void {
    if (this.#overdue.filter((each) => !each.isOver && this.#mayBeWorkedOn(each)).length >= MAX_OPEN) return;
    previous.isAsked = true;
    previous.connection.probe(false, ({ outcome }) => {
      if (this.#previous !== previous) return;
      previous.isAsked = false;
      this.#isPreviousWorking = outcome === 'ok';
      if (outcome !== 'ok') this.#closePrevious();
    });
  }

  #closePrevious(): void {
    const previous = this.#previous;
    this.#previous = null;
    previous?.connection.close();
  }
}
