import type { Ms } from '#lib/model/time.ts';

import { waitMs } from './waits.ts';
import type { Wait } from './waits.ts';

export interface SlotRequest {
  /** Requests that may wait for the same thing share a slot. `heartbeat` and `status` need no other server. */
  readonly slot: string;
  /** Requests with the same slot and name ask the same question. */
  readonly name: string;
  /** It doesn't wait for those in its slot that are still in time. Absent: false. */
  readonly isPipelined?: boolean;
  /** Other questions never hold it back, because only it can show an outage. Absent: false. */
  readonly isDecisive?: boolean;
  /** It leaves no room for a second try. Absent: false. */
  readonly fillsSlot?: boolean;
}

/** A request that has timed out. It stays open, because only its end shows that the server has finished it. */
export interface Overdue<Request> {
  readonly request: Request;
  readonly timedOutAt: Ms;
  readonly wait: Wait;
  /** When it is abandoned. */
  readonly until: Ms;
}

/** What has happened to a question since it was last answered in time. */
interface Unanswered {
  readonly firstSentAt: Ms;
  timedOutAt: Ms;
  timeouts: number;
  waits: number;
}

/** One timeout may be the fault of its connection, so a slot has room for a second try. */
const TRIES = 2;
/** With this many overdue requests, only the heartbeat gets one. */
const CROWDED = 4;

const questionOf = ({ slot, name }: SlotRequest): string => `${slot} ${name}`;

/** Decides which requests of one cluster a server gets, by those that it hasn't answered. Times are monotonic. */
export class Slots<Request extends SlotRequest> {
  /** The oldest first. */
  overdue: readonly Overdue<Request>[] = [];
  /** When a second try last showed that a connection was lost. The others from before then probably are, too. */
  lostAt: Ms = -Infinity;
  readonly #silent = new Set<string>();
  #inTime: readonly Request[] = [];
  readonly #unanswered = new Map<string, Unanswered>();

  /** @returns `sent` if it has taken its slot, `queued` if it must ask again when another has ended, or what holds it back */
  ask(request: Request): 'sent' | 'queued' | Overdue<Request> {
    if (!request.isPipelined && !request.isDecisive && this.#inTime.some(({ slot }) => slot === request.slot))
      return 'queued';
    const blocker = this.blockerOf(request);
    if (blocker === undefined) this.#inTime = [...this.#inTime, request];
    return blocker ?? 'sent';
  }

  blockerOf({ slot, name, isDecisive = false }: SlotRequest): Overdue<Request> | undefined {
    if (this.overdue.length === 0) return undefined;
    // An inspection is never needed for a verdict. It gets no second try, and none while the member doesn't speak about itself.
    if (slot === 'inspection')
      return (
        this.overdue.find(({ request }) => [slot, 'heartbeat', 'status'].includes(request.slot)) ??
        this.overdue[CROWDED - 1]
      );
    const inSlot = this.overdue.filter(({ request }) => request.slot === slot);
    const own = inSlot.findLast(({ request }) => request.name === name);
    if (own !== undefined && this.timeoutsOf(own.request) >= TRIES) return own;
    if (own === undefined && isDecisive) return undefined;
    const isFull = inSlot.length >= TRIES || inSlot.some(({ request }) => request.fillsSlot);
    const isCrowded =
      slot !== 'heartbeat' &&
      this.overdue.filter(({ request }) => request.slot !== 'inspection').length >= CROWDED;
    // A member that doesn't even speak about itself has enough to do. Its clients' view is still worth one request.
    const silent = ['heartbeat', 'status'].find(
      (each) => slot !== 'heartbeat' && slot !== each && this.isSilent(each),
    );
    if (silent === undefined && !isCrowded && !isFull) return undefined;
    return (
      own ?? inSlot[0] ?? this.overdue.find(({ request }) => slot === 'other' && request.slot === silent)
    );
  }

  /** Whether a request of a slot has timed out since one was last answered in time. */
  isSilent(slot: string): boolean {
    return this.#silent.has(slot);
  }

  /** How often in a row a question has timed out. */
  timeoutsOf(request: SlotRequest): number {
    return this.#unanswered.get(questionOf(request))?.timeouts ?? 0;
  }

  /** @returns when to abandon it */
  timedOut(request: Request, wait: Wait, sentAt: Ms, at: Ms): Ms {
    const run = this.#unanswered.get(questionOf(request)) ?? {
      firstSentAt: sentAt,
      timedOutAt: -Infinity,
      timeouts: 0,
      waits: 0,
    };
    this.#unanswered.set(questionOf(request), run);
    // Requests that were open together may have shared a connection.
    if (sentAt >= run.timedOutAt) run.timeouts += 1;
    run.timedOutAt = at;
    this.#silent.add(request.slot);
    // The wait of a check includes its timeout, which users choose.
    const until = (wait === 'check' ? sentAt : at) + waitMs(wait, run.waits);
    this.#remove(request);
    this.overdue = [...this.overdue, { request, timedOutAt: at, wait, until }];
    return until;
  }

  ended(request: Request): void {
    const run = this.#settledRun(request);
    // Even an error in time ends the timeouts in a row, so the next one gets its second try.
    if (run !== undefined && this.#inTime.includes(request)) run.timeouts = 0;
    this.#remove(request);
  }

  /** Its wait is over. The server may go on with it, so the next wait is longer. */
  abandoned(request: Request): void {
    this.#remove(request);
    const run = this.#settledRun(request);
    if (run !== undefined) run.waits += 1;
  }

  /** Call it before `ended`. @returns the overdue requests that this answer shows to be lost */
  answered(request: Request, at: Ms): readonly Overdue<Request>[] {
    if (this.#unanswered.size === 0) return [];
    const same = this.overdue.filter((each) => questionOf(each.request) === questionOf(request));
    const position = same.findIndex((each) => each.request === request);
    if (position >= 0) return same.slice(0, position);
    const run = this.#unanswered.get(questionOf(request));
    this.#unanswered.delete(questionOf(request));
    this.#silent.delete(request.slot);
    if (run === undefined || (same.length === 0 && run.waits === 0)) return [];
    this.lostAt = at;
    // What timed out while heartbeats were lost has probably shared their fate.
    return request.slot === 'heartbeat'
      ? this.overdue.filter(({ timedOutAt }) => timedOutAt >= run.firstSentAt)
      : same;
  }

  #remove(request: Request): void {
    this.#inTime = this.#inTime.filter((each) => each !== request);
    if (this.overdue.length > 0) this.overdue = this.overdue.filter((each) => each.request !== request);
  }

  /** What has happened to a question, unless one of its requests is still overdue. */
  #settledRun(request: Request): Unanswered | undefined {
    if (this.#unanswered.size === 0) return undefined;
    const question = questionOf(request);
    const isOverdue = this.overdue.some((each) => questionOf(each.request) === question);
    return isOverdue ? undefined : this.#unanswered.get(question);
  }
}
