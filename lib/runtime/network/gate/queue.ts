import type { Ms } from '#lib/model/time.ts';

import { Slots } from './slots.ts';
import type { Overdue, SlotRequest } from './slots.ts';
import { PROGRESSING_MS, reasonOf } from './waits.ts';
import type { Caller, Wait } from './waits.ts';

export interface OpenRequest extends SlotRequest {
  /** Closes its connection. */
  abort(): void;
  /** For a request of several steps, such as a login and a query: changes when the server answers one. */
  progress?(): unknown;
  /** Once it has timed out: nothing has come back at all, so the server may be out of our reach. */
  isUnreached?: boolean;
}

export interface QueuedRequest extends OpenRequest {
  readonly caller?: Caller | undefined;
  send(): void;
  /** It won't be sent. */
  hold(by: OpenRequest): void;
}

/** Carries out what the slots of one server decide: it sends requests in their order, and ends each wait. */
export class RequestQueue {
  readonly slots = new Slots<OpenRequest>();
  /** Monotonic. */
  readonly now: () => Ms;
  #waiting: readonly QueuedRequest[] = [];
  /** Who was held back by whose request, the earliest first. */
  readonly #passedOver = new Map<Caller, OpenRequest>();
  readonly #timers = new Map<OpenRequest, NodeJS.Timeout>();

  constructor(now: () => Ms) {
    this.now = now;
  }

  /** Sends a request or holds it back, as soon as the one before it has ended or timed out. */
  add(request: QueuedRequest): void {
    if (!this.#offer(request)) this.#waiting = [...this.#waiting, request];
  }

  /** A request has ended, or is no longer wanted. */
  end(request: OpenRequest, isAnswered = false): void {
    const lost = isAnswered ? this.slots.answered(request, this.now()) : [];
    this.#remove(request);
    this.#close(lost);
  }

  /** A request has timed out. It keeps its place until it ends, or its wait does. */
  keep(request: OpenRequest, wait: Wait, sentAt: Ms): void {
    const until = this.slots.timedOut(request, wait, sentAt, this.now());
    const progress = request.progress?.();
    const abandon = (): void => {
      if (request.progress?.() !== progress && until - sentAt < PROGRESSING_MS)
        return this.keep(request, wait, sentAt);
      this.slots.abandoned(request);
      this.#close([{ request }]);
    };
    this.#timers.set(request, setTimeout(abandon, Math.max(0, until - this.now())).unref());
    this.#advance();
  }

  /** Closes overdue requests before their time. @param slot absent: those of all slots */
  release(slot?: string): void {
    this.#close(this.slots.overdue.filter(({ request }) => request.slot === (slot ?? request.slot)));
  }

  /** Tells a caller why its request isn't sent. */
  explain(held: SlotRequest, { request, wait, until }: Overdue<OpenRequest>, caller?: Caller): void {
    const reason = this.slots.timeoutsOf(held) > 0 ? reasonOf(wait) : 'busy';
    if (caller?.onFree !== undefined && held.name !== request.name) this.#passedOver.set(caller, request);
    caller?.onHold?.({ reason, remainingMs: until - this.now() }, () => this.release(request.slot));
  }

  /** @returns false if it has to wait */
  #offer(request: QueuedRequest): boolean {
    const decision = this.slots.ask(request);
    if (decision === 'queued') return false;
    if (this.#waiting.length > 0) this.#waiting = this.#waiting.filter((each) => each !== request);
    if (decision === 'sent') request.send();
    else {
      this.explain(request, decision, request.caller);
      request.hold(decision.request);
    }
    return true;
  }

  #advance(): void {
    for (const request of this.#waiting) if (this.#waiting.includes(request)) this.#offer(request);
  }

  #remove(request: OpenRequest): void {
    clearTimeout(this.#timers.get(request));
    this.#timers.delete(request);
    this.slots.ended(request);
    if (this.#waiting.length > 0) this.#waiting = this.#waiting.filter((each) => each !== request);
  }

  #close(overdue: readonly { readonly request: OpenRequest }[]): void {
    for (const { request } of overdue) this.#remove(request);
    for (const { request } of overdue) request.abort();
    this.#advance();
    if (this.#passedOver.size === 0) return;
    for (const [caller, by] of Array.from(this.#passedOver))
      if (!this.#timers.has(by) && this.#passedOver.delete(caller)) caller.onFree?.();
  }
}
