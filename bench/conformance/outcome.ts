import type { Ms } from '#lib/model/time.ts';

import { judge } from '../real/write-judge.ts';
import type { Verdict, Write } from '../real/write-judge.ts';

/** If every write fails for this long, that is an outage, and a critical alert must have arrived. */
export const ALERT_MS: Ms = 20_000;

export interface Period {
  readonly from: Ms;
  readonly to: Ms;
}

/** An alert as a receiver got it. */
export interface Notice {
  readonly at: Ms;
  readonly id: string;
  readonly name: string;
  readonly severity: string;
  readonly isFiring: boolean;
  readonly summary: string;
}

/** The periods in which every write failed, in order. */
export const gapsIn = (writes: readonly Write[]): Period[] => {
  const gaps: Period[] = [];
  for (const [i, { from, to, isAccepted }] of writes.entries()) {
    if (isAccepted) continue;
    const earlier = writes[i - 1]?.isAccepted === false ? gaps.pop() : undefined;
    gaps.push({ from: earlier?.from ?? from, to });
  }
  return gaps;
};

/** The critical alerts that a receiver takes to be firing at some time. */
export const criticalAt = (notices: readonly Notice[], time: Ms): Notice[] =>
  [...new Map(notices.filter(({ at }) => at <= time).map((notice) => [notice.id, notice])).values()].filter(
    ({ isFiring, severity }) => isFiring && severity === 'critical',
  );

/** The first critical alert that was firing in a period. It may have arrived earlier. */
export const firstCritical = (notices: readonly Notice[], { from, to }: Period): Notice | undefined =>
  criticalAt(notices, from)[0] ??
  notices.find(({ at, isFiring, severity }) => at > from && at <= to && isFiring && severity === 'critical');

/** The verdicts that say that no write succeeds, although the writes around them did. */
export const falseOutages = (verdicts: readonly Verdict[], writes: readonly Write[]): Verdict[] =>
  verdicts.filter(
    (verdict) =>
      verdict.findings.some(({ effect }) => effect === 'stops-writes') &&
      judge(verdict, writes, []) === 'wrong',
  );
