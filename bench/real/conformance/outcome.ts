import { claimOf, judge } from '#bench/harness/cluster/write-judge.ts';
import type { Verdict, Write } from '#bench/harness/cluster/write-judge.ts';
import type { Ms } from '#lib/model/time.ts';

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

/** The suite's certificates are short-lived. An alert that says so comes before the fault, and doesn't report its outage. */
export const isAboutCertificate = ({ name, summary }: Notice): boolean =>
  name.startsWith('Certificate') || (name === 'LimitImminent' && summary.includes('certificate'));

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

/** Findings that don't hold up the suite. */
const HARMLESS = ['writes-slow', 'restarted', 'certificate-expiring'];

export const isHealthy = (verdict: Verdict | undefined): boolean =>
  verdict?.findings.every(({ kind, effect }) => effect === 'none' || HARMLESS.includes(kind)) === true;

const claimsOutage = ({ findings }: Verdict): boolean =>
  findings.some(({ effect }) => effect === 'stops-writes');

/**
 * The verdicts that say that no write succeeds, although the writes around them did. One of those must have begun and ended
 * while that was said: a client may wait for an election, or miss a short refusal.
 */
export const falseOutages = (verdicts: readonly Verdict[], writes: readonly Write[]): Verdict[] => {
  const runs: Verdict[][] = [[]];
  for (const verdict of verdicts)
    if (claimsOutage(verdict)) runs.at(-1)?.push(verdict);
    else runs.push([]);
  const isRefuted = (run: readonly Verdict[]): boolean =>
    writes.some(
      ({ from, to, isAccepted }) =>
        isAccepted && from >= (run[0]?.at ?? Infinity) && to <= (run.at(-1)?.at ?? 0),
    );
  return runs
    .filter(isRefuted)
    .flat()
    .filter((verdict) => judge(verdict, writes, []) === 'wrong');
};

/** What one Quorate has shown and sent. */
export interface Watched {
  /** Whether it has the write check. */
  readonly name: 'with' | 'without';
  readonly verdicts: readonly Verdict[];
  readonly notices: () => Notice[];
}

/** A member that was stopped, and for how long writes were watched afterwards. */
export interface Stop extends Period {
  readonly member: string;
  /** Those that had allowed it. */
  readonly by: readonly Watched['name'][];
}

/** What a fault demands besides true verdicts. */
export interface Expectations {
  /** It is harmless, so no other critical alert may arrive, unless it causes an outage after all. */
  readonly mayOnlyPage?: readonly string[];
  /** From this long after it began, the cluster must be called healthy. */
  readonly healthyAfterMs?: Ms;
  /** This alert must arrive. */
  readonly mustWarn?: string;
  /** The write check of some systems notices that later, by design. */
  readonly fillsDisk?: true;
}

/** What happened to a cluster. */
export interface Course {
  /** From the injection until the suite began to stop members. */
  readonly period: Period;
  readonly writes: readonly Write[];
  readonly stops: readonly Stop[];
  /** At its end, writes through some running members failed. */
  readonly failsInPart: boolean;
  /** How much later than usual the alert may arrive. */
  readonly lateMs: Ms;
  /** How much longer than usual a failover may take. */
  readonly failoverMs: Ms;
}

export type Mistake =
  | 'no critical alert in time'
  | 'called it working during the outage'
  | 'said only that writes aren’t checked'
  | 'called it healthy while a member failed its clients'
  | 'reported an outage while writes succeeded'
  | 'paged without need'
  | 'not healthy again in time'
  | 'no warning'
  | 'no warning before the limit'
  | 'didn’t say what holds the limit'
  | 'didn’t name the limit'
  | 'advised a restart'
  | 'allowed a stop that ended writes';

/** How one Quorate did. */
export interface Finding {
  /** The first critical one, after the outage began, or else the fault. */
  readonly alert: { readonly name: string; readonly seconds: number } | null;
  /** The first alert about a limit, and how long before the failure it came. */
  readonly warning?: { readonly name: string; readonly seconds: number };
  readonly mistakes: readonly Mistake[];
}

export interface Outcome extends Readonly<Record<Watched['name'], Finding>> {
  /** The longest time in which every write failed. */
  readonly gapSeconds: number;
  readonly isOutage: boolean;
}

const lengthOf = ({ from, to }: Period): Ms => to - from;
const secondsOf = (ms: Ms): number => Math.round(ms / 1000);

const gapsDuring = ({ from, to }: Period, writes: readonly Write[]): Period[] =>
  gapsIn(writes.filter((write) => write.to >= from && write.to <= to));

/** The first time during a fault in which every write failed for long. */
export const outageIn = ({ period, writes }: Pick<Course, 'period' | 'writes'>): Period | undefined => {
  const gap = gapsDuring(period, writes).find((each) => lengthOf(each) >= ALERT_MS);
  return gap && { from: Math.max(gap.from, period.from), to: gap.to };
};

const findingOf = (expected: Expectations, course: Course, watched: Watched): Finding => {
  const { period, writes, stops, lateMs, failoverMs } = course;
  const outage = outageIn(course);
  const { from } = outage ?? period;
  const dueAt = from + ALERT_MS + lateMs;
  const notices = watched.notices().filter((notice) => !isAboutCertificate(notice));
  const verdicts = watched.verdicts.filter(({ at }) => at >= period.from);
  const alert = firstCritical(notices, { from, to: period.to });
  // A write that began before a failover may hang on after it.
  const lastFailedAt = writes.find(({ to }) => to === outage?.to)?.from ?? 0;
  const unaware = verdicts.filter(
    (each) => each.at > dueAt && each.at < lastFailedAt && claimOf(each) === true,
  );
  const firing = notices.filter(({ isFiring }) => isFiring);
  const { mayOnlyPage, mustWarn, healthyAfterMs = Infinity } = expected;
  const mistakes: Partial<Record<Mistake, boolean>> = {
    'no critical alert in time': outage !== undefined && (alert?.at ?? Infinity) > dueAt,
    'called it working during the outage': unaware.some(({ isUnchecked }) => isUnchecked !== true),
    'said only that writes aren’t checked': unaware.some(({ isUnchecked }) => isUnchecked === true),
    'called it healthy while a member failed its clients':
      course.failsInPart && verdicts.findLast(({ at }) => at <= period.to)?.level === 'healthy',
    'reported an outage while writes succeeded': falseOutages(verdicts, writes).length > 0,
    'paged without need':
      mayOnlyPage !== undefined &&
      outage === undefined &&
      firing.some(({ name, severity }) => severity === 'critical' && !mayOnlyPage.includes(name)),
    'not healthy again in time': verdicts.some(
      (verdict) => verdict.at > period.from + healthyAfterMs && !isHealthy(verdict),
    ),
    'no warning': mustWarn !== undefined && firing.every(({ name }) => name !== mustWarn),
    'allowed a stop that ended writes': stops.some(
      (stop) =>
        stop.by.includes(watched.name) &&
        gapsDuring(stop, writes).some((gap) => lengthOf(gap) >= ALERT_MS + failoverMs),
    ),
  };
  return {
    alert:
      alert === undefined ? null : { name: alert.name, seconds: secondsOf(Math.max(0, alert.at - from)) },
    mistakes: Object.entries(mistakes).flatMap(([mistake, isMade]) => (isMade ? (mistake as Mistake) : [])), // its keys
  };
};

/** Judges what Quorate has shown and sent during a fault, by the writes of the system's own client. */
export const outcomeOf = (expected: Expectations, course: Course, all: readonly Watched[]): Outcome => {
  const of = (name: Watched['name']): Finding =>
    findingOf(
      expected,
      course,
      all.find((each) => each.name === name) ?? { name, verdicts: [], notices: () => [] },
    );
  return {
    gapSeconds: secondsOf(Math.max(0, ...gapsDuring(course.period, course.writes).map(lengthOf))),
    isOutage: outageIn(course) !== undefined,
    with: of('with'),
    without: of('without'),
  };
};
