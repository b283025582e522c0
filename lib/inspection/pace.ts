import type { Ms } from '#lib/model/time.ts';

/** No member is asked the same question more often, whoever wants it. */
export const LOOK_MS: Ms = 30_000;
const LONGEST_MS: Ms = 3_600_000;
/** Findings that keep changing would otherwise get a look, and an event, twice a minute for as long as that lasts. */
const MAX_PROMPT_LOOKS = 10;
/** A shipper takes some seconds to deliver a line, and a process to give up. */
const FIRST_READS_MS: readonly Ms[] = [3000, 4000, 5000, 8000];

/** What has been done about one trouble. Times are monotonic. */
export interface Progress {
  readonly looks: number;
  readonly lookedAt: Ms;
  /** It has a finding that it didn't have at the last look. */
  readonly hasNews: boolean;
  /** The last look has shown a fault. */
  readonly hasMeasuredFault: boolean;
  readonly reads: number;
  readonly readAt: Ms;
}

/** When the members are inspected next. */
export const nextLookAt = ({ looks, lookedAt, hasNews, hasMeasuredFault }: Progress): Ms => {
  if (hasNews && looks < MAX_PROMPT_LOOKS) return lookedAt + LOOK_MS;
  // A cause that was measured is named only for as long as that is recent.
  return (
    lookedAt + Math.min(hasMeasuredFault ? 2 * LOOK_MS : LONGEST_MS, LOOK_MS * 2 ** Math.max(0, looks - 1))
  );
};

/** When their logs are read next. That costs them nothing. */
export const nextReadAt = ({ reads, readAt }: Progress): Ms =>
  reads === 0 ? -Infinity : readAt + (FIRST_READS_MS[reads - 1] ?? LOOK_MS);
