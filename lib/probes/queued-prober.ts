import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import { timerMs } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';
import type { QueuedRequest, RequestQueue } from '#lib/runtime/network/gate/queue.ts';

import { Landing, messageOf } from './probe-result.ts';
import type { Flight, Prober, ProberOptions } from './probe-result.ts';

export interface QueuedOptions extends Omit<ProberOptions, 'connector'> {
  readonly queue: () => RequestQueue;
  readonly slot: string;
  /** Without secrets. */
  readonly url: string;
  /** Counted from when the request is sent. */
  readonly timeoutMs: Ms;
  /** Ends a request at its timeout, because it may never be answered, or its prober awaits it itself. Absent: false. */
  readonly closesAtTimeout?: boolean;
  /** Creates a prober with a connection of its own. */
  readonly open: (onReset: () => void) => Prober;
}

/** How often the timeout of a request over a new connection may begin again. */
const MAX_EXTENSIONS = 4;

interface Request extends QueuedRequest {
  readonly queue: RequestQueue;
  readonly done: (answer: ProbeAnswer) => void;
  /** Null: it is still in the queue. */
  sentAt: Ms | null;
  flight: Flight | null;
  connection: Prober | null;
  isReused: boolean;
  fillsSlot: boolean;
  /** Its progress when it was sent, and each time that its timeout began again. */
  readonly steps: unknown[];
}

/** Probes an endpoint of a member through its queue. A response that comes after its timeout is outdated, and is dropped. */
export class QueuedProber implements Prober, Flight {
  #connection: Prober | null = null;
  /** When that last carried a response; null: its last request got none. */
  #answeredAt: Ms | null = null;
  #request: Request | null = null;
  #timer: NodeJS.Timeout | undefined;
  readonly #options: QueuedOptions;

  constructor(options: QueuedOptions) {
    this.#options = options;
  }

  probe(fresh: boolean, done: (answer: ProbeAnswer) => void): Flight {
    const { slot, url: name, caller } = this.#options;
    const queue = this.#options.queue();
    const request: Request = {
      slot,
      name,
      caller,
      queue,
      done,
      sentAt: null,
      flight: null,
      connection: null,
      isReused: false,
      fillsSlot: false,
      steps: [],
      send: () => this.#send(request, fresh),
      hold: (by) => this.#hold(request, by.name),
      progress: () => request.flight?.progress?.(),
      abort: () => {
        request.flight?.expire();
        request.connection?.close();
      },
    };
    this.#request = request;
    queue.add(request);
    return this;
  }

  /** The time in the queue isn't held against the member. */
  expire(): void {
    const { clock, url, timeoutMs, closesAtTimeout = false } = this.#options;
    const request = this.#request;
    if (request === null) return;
    const sentAt = request.sentAt ?? clock.mono();
    const leftMs = sentAt + Math.max(1, request.steps.length) * timeoutMs - clock.mono();
    if (leftMs > 0) {
      // After a stall of this thread, responses that have arrived are read first.
      this.#timer = setTimeout(() => setImmediate(() => this.expire()), Math.ceil(timerMs(leftMs))).unref();
      return;
    }
    if (this.#extend(request)) return this.expire();
    if (closesAtTimeout || request.flight?.hasReachedServer?.() === false) return request.flight?.expire();
    this.#keep(request, sentAt);
    // The timeout may be that of the connection. A heartbeat is repeated anyway, and its silence is what counts.
    if (request.isReused && request.slot !== 'heartbeat' && request.slot !== 'inspection')
      return this.probe(true, request.done).expire();
    const landing = new Landing(clock, request.done, sentAt);
    landing.land('timeout', `no answer from ${url} after ${landing.elapsedText()}`);
  }

  close(): void {
    const request = this.#request;
    if (request?.sentAt != null && request.flight?.hasReachedServer?.() !== false)
      return this.#keep(request, request.sentAt);
    this.#forget();
    this.#connection?.close();
    request?.queue.end(request);
  }

  #send(request: Request, fresh: boolean): void {
    const { clock } = this.#options;
    const { slots } = request.queue;
    const end = (answer: ProbeAnswer): void => this.#end(request, answer);
    // If another connection was lost without a sign, this one probably was too.
    const mayBeLost = slots.isSilent('heartbeat') || slots.isSilent(request.slot);
    const isFresh = fresh || mayBeLost || (this.#answeredAt ?? Infinity) < slots.lostAt;
    request.sentAt = clock.mono();
    try {
      request.connection = this.#connection ??= this.#open();
      request.flight = request.connection.probe(isFresh, end);
      request.isReused =
        !isFresh && this.#answeredAt !== null && request.flight.hasReachedServer?.() !== false;
      request.steps.push(request.flight.progress?.());
    } catch (cause) {
      new Landing(clock, end).land('unreachable', `the probe could not be sent: ${messageOf(cause)}`);
    }
  }

  /**
   * Gives the first request of a connection more time while the server answers its steps. With a login, it can take ten round
   * trips, and a late response closes its connection, so a distant or busy server would otherwise never be read.
   */
  #extend({ flight, isReused, steps }: Request): boolean {
    const progress = flight?.progress?.();
    if (isReused || !progress || progress === steps.at(-1) || steps.length > MAX_EXTENSIONS) return false;
    steps.push(progress);
    return true;
  }

  #open(): Prober {
    const connection: Prober = this.#options.open(() => {
      if (this.#connection === connection) this.#options.onReset();
    });
    return connection;
  }

  #hold({ name, done }: Request, by: string): void {
    const error =
      by === name
        ? `still no answer from ${name}`
        : `${name} wasn’t requested, because there is no answer from ${by}`;
    this.#forget();
    new Landing(this.#options.clock, done).land('timeout', error);
  }

  #end(request: Request, answer: ProbeAnswer): void {
    const { outcome, isRepeated = false, isStandIn = false } = answer;
    const isAnswered = (outcome === 'ok' || outcome === 'http-status') && !isRepeated && !isStandIn;
    const isAwaited = request === this.#request;
    if (isAwaited) this.#forget();
    request.queue.end(request, isAnswered);
    if (!isAwaited) return queueMicrotask(() => request.connection?.close()); // it is still handling this answer
    this.#answeredAt = isAnswered ? Math.max(answer.monoAt, request.queue.slots.lostAt) : null;
    // A request that is still overdue is more recent than the refusal that this repeats.
    const isOutdated =
      isRepeated && request.queue.slots.overdue.some((each) => each.request.name === request.name);
    if (isOutdated) this.#hold(request, request.name);
    else request.done(answer);
  }

  #keep(request: Request, sentAt: Ms): void {
    this.#forget();
    this.#connection = this.#answeredAt = null;
    // These may wait for another server, and hold one of few threads. Without them, nobody is paged at once.
    request.fillsSlot = request.slot === 'other' && !request.isReused;
    request.queue.keep(
      request,
      request.flight?.wait?.() ?? (request.slot === 'heartbeat' ? 'heartbeat' : 'request'),
      sentAt,
    );
  }

  #forget(): void {
    clearTimeout(this.#timer);
    this.#request = null;
  }
}
