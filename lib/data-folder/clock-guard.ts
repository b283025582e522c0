import { followClock, isImplausible, trusting } from '#lib/model/clock-trust.ts';
import type { ClockTrust } from '#lib/model/clock-trust.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { reportTrouble } from '#lib/runtime/troubles.ts';
import { shareTrustedTime } from '#lib/runtime/trusted-time.ts';

/** Well below the tolerance, so that the start after a crash finds no gap. */
const SAVE_MS: Ms = 600_000;
const TROUBLE_MS: Ms = 10_000;

const minuteOf = (at: Ms): string => `${new Date(at).toISOString().slice(0, 16).replace('T', ' ')} UTC`;

/** Keeps the time by which the data of a folder ages, and reports a clock that is far from it. */
export class ClockGuard {
  readonly #clock: Clock;
  #trust: ClockTrust | undefined;
  #saved: ClockTrust | undefined;
  /** Monotonic. */
  #checkedAt: Ms;

  /** @param stored undefined for a new or restored folder, or one of an earlier release; nothing ages until `begin` */
  constructor(clock: Clock, stored: ClockTrust | undefined) {
    this.#clock = clock;
    this.#trust = stored;
    this.#checkedAt = clock.mono();
    shareTrustedTime('unknown');
  }

  /** Counts from the newest stored data, unless the folder had a trusted time. @param storedUntil null: there is no data */
  begin(storedUntil: Ms | null): void {
    this.#trust ??= trusting(storedUntil ?? this.#clock.wall());
    this.check();
  }

  /** Trusts the clock as it is now. */
  confirm(): void {
    this.#trust = trusting(this.#clock.wall());
    this.#saved = undefined;
    this.check();
  }

  /** Call it every few seconds. @returns what to store, which changes rarely */
  check(): ClockTrust | undefined {
    const [wall, mono, before] = [this.#clock.wall(), this.#clock.mono(), this.#trust];
    const trust = before && followClock(before, wall, mono - this.#checkedAt);
    [this.#trust, this.#checkedAt] = [trust, mono];
    if (trust === undefined) return undefined;
    shareTrustedTime(trust.at);
    const reason = `The clock went from ${minuteOf(trust.at)} to ${minuteOf(wall)}. Deletion by age waits.`;
    if (isImplausible(trust.gapMs))
      reportTrouble({ kind: 'clock', subject: 'clock', reason, lastsMs: TROUBLE_MS });
    else if (trust.gapMs > 0 && before?.gapMs === 0) console.info(`${reason} It goes on in an hour.`);
    if (Math.abs(trust.at - (this.#saved?.at ?? Infinity)) >= SAVE_MS) this.#saved = trust;
    return this.#saved;
  }

  close(): void {
    shareTrustedTime(null);
  }
}
