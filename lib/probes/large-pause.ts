import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import type { Clock, Ms } from '#lib/model/time.ts';

import type { MemberQueue } from './member-queue.ts';
import { ENDED_FLIGHT, isTooLarge, repeatedFailure, tooLarge } from './probe-result.ts';
import type { Prober } from './probe-result.ts';

const FIRST_MS: Ms = 30_000;
const LONGEST_MS: Ms = 900_000;

interface Pause {
  readonly answer: ProbeAnswer;
  readonly ms: Ms;
}

/** By member and URL. Probers come and go, and the search for members has its own. */
const pausesAt = new WeakMap<MemberQueue, Map<string, Pause>>();

/** Asks ever more rarely for a response that is too large to read. It costs the server much, and tells us nothing. */
export const withPauseIfTooLarge = (
  prober: Prober,
  member: MemberQueue,
  url: string,
  clock: Clock,
): Prober => ({
  probe: (fresh, done) => {
    const pause = pausesAt.get(member)?.get(url);
    if (pause !== undefined && clock.mono() < pause.answer.monoAt + pause.ms) {
      done(repeatedFailure(clock, pause.answer.error ?? tooLarge(), pause.answer.status));
      return ENDED_FLIGHT;
    }
    return prober.probe(fresh, (answer) => {
      if (isTooLarge(answer.error)) {
        const ms = pause === undefined ? FIRST_MS : Math.min(LONGEST_MS, 2 * pause.ms);
        pausesAt.set(member, (pausesAt.get(member) ?? new Map<string, Pause>()).set(url, { answer, ms }));
      } else if (pause !== undefined) pausesAt.get(member)?.delete(url);
      done(answer);
    });
  },
  close: () => prober.close(),
});
