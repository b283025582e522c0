import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import type { Instant, Ms } from '#lib/model/time.ts';

/** How far a clock is ahead of ours, and the largest possible error. */
export interface ClockOffset {
  readonly ms: Ms;
  readonly errorMs: Ms;
}

const READINGS = 3;
/** Dates are in whole seconds (RFC 9110, section 5.6.7), and servers may reuse the last one for a moment. */
const DATE_MS = 1000 + 250;
/** A larger difference means that our own clock was set, which invalidates earlier readings. */
const STEP_MS = 100;

/** Estimates the wall clock of a node from the dates of its responses. */
export class RemoteClock {
  /**
   * Three numbers for each of the last responses: the least and the most offset that it allows, since its date was written
   * between request and response, and our own wall clock minus the monotonic one.
   */
  readonly #readings: number[] = [];
  #count = 0;

  answered({ date, sentAt, at, monoAt }: ProbeAnswer): void {
    if (date === undefined) return;
    const place = 3 * (this.#count % READINGS);
    this.#readings[place] = date - at;
    this.#readings[place + 1] = date + DATE_MS - sentAt;
    this.#readings[place + 2] = at - monoAt;
    this.#count += 1;
  }

  /** Null: fewer than three dates so far, dates that contradict each other, or our own clock was set in between. */
  offset({ wall, mono }: Instant): ClockOffset | null {
    if (this.#count < READINGS) return null;
    const column = (first: number): Ms[] => this.#readings.filter((_, i) => i % 3 === first);
    const least = Math.max(...column(0));
    const most = Math.min(...column(1));
    const isOfNow = column(2).every((ownMs) => Math.abs(wall - mono - ownMs) <= STEP_MS);
    return !isOfNow || least > most ? null : { ms: (least + most) / 2, errorMs: (most - least) / 2 };
  }
}
