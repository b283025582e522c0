import type { CheckFailure } from '#lib/model/clusters/check-failure.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Confirmation } from './silence-limit.ts';

/**
 * What a failed probe shows:
 * - `bad-news`: the process itself says that it doesn't work.
 * - `denied`: something answers, but turns us away or isn't understood.
 * - `closed`: what a connection limit causes, but also a proxy in front of a dead process.
 */
export type Sign = 'bad-news' | 'denied' | 'closed' | 'refused' | 'nothing';

const signOf = ({ outcome, status }: ProbeAnswer): Sign => {
  if (outcome === 'reset' || status === 502 || status === 504) return 'closed';
  if (outcome === 'http-status') return status === 500 || status === 503 ? 'bad-news' : 'denied';
  if (outcome === 'tls') return 'denied';
  return outcome === 'refused' ? 'refused' : 'nothing';
};

/** Whether a probe failed because of what came back, which rules out host and network. */
export const isWrongAnswer = (outcome: string | undefined): boolean =>
  outcome === 'http-status' || outcome === 'tls';

const failureOf = ({ outcome, error, isHeldWorking }: ProbeAnswer): CheckFailure => ({
  kind: isWrongAnswer(outcome)
    ? 'answer'
    : outcome === 'reset' || isHeldWorking === true
      ? 'closed'
      : 'unreached',
  error: error ?? outcome,
});

const RESTARTED: CheckFailure = { kind: 'restarted', error: 'no answer since its port opened again' };

/** Another reason replaces the reported one after this many probes in a row, since each change is an event. */
const REPEATS = 3;

/** The probes of a node that have failed since its last heartbeat. Times are monotonic. */
export interface FailedChecks {
  readonly last: ProbeAnswer;
  readonly sign: Sign;
  readonly count: number;
  /** When the first one ended, or was overdue. */
  readonly since: Ms;
  /** Whether nothing has come back from any of them, not even a refusal. */
  readonly isSilence: boolean;
  readonly wasHostLost: boolean;
  /** Whether one was refused, and none has got an answer since. */
  readonly wasRefused?: boolean;
  /** How many in a row have ended like the last one. */
  readonly repeats: number;
  /** How many in a row have had the error of the last one. */
  readonly errorRepeats: number;
  /** Since when something has come back each time; null: nothing did the last time. */
  readonly answeringSince: Ms | null;
  /** When something last came back; -Infinity: never. */
  readonly answeredAt: Ms;
  readonly failure: CheckFailure;
}

/** Adds a failed probe. @param before null: it is the first */
export const withFailedCheck = (before: FailedChecks | null, last: ProbeAnswer): FailedChecks => {
  const sign = signOf(last);
  const isAnswered = sign !== 'refused' && sign !== 'nothing';
  const isSame = before?.last.outcome === last.outcome && before.last.status === last.status;
  const repeats = isSame ? before.repeats + 1 : 1;
  const errorRepeats = isSame && before.last.error === last.error ? before.errorRepeats + 1 : 1;
  const wasRestarted = before?.failure.kind === 'restarted';
  const isRestarted = sign === 'nothing' && before?.wasRefused === true && (last.accepted ?? wasRestarted);
  const failure = isRestarted ? RESTARTED : failureOf(last);
  // A dying process closes connections, too, so a refusal after that says more.
  const isNews =
    before === null ||
    repeats === REPEATS ||
    errorRepeats === REPEATS ||
    isRestarted !== wasRestarted ||
    last.isHeldWorking !== before.last.isHeldWorking ||
    (sign === 'refused' && before.failure.kind === 'closed') ||
    (failure.kind === 'answer' && before.failure.kind !== 'answer');
  return {
    last,
    sign,
    count: (before?.count ?? 0) + 1,
    since: before?.since ?? last.monoAt,
    isSilence: sign === 'nothing' && before?.isSilence !== false,
    wasHostLost: last.isHostLost === true || before?.wasHostLost === true,
    wasRefused: sign === 'refused' || (!isAnswered && before?.wasRefused === true),
    repeats,
    errorRepeats,
    answeringSince: isAnswered ? (before?.answeringSince ?? last.monoAt) : null,
    answeredAt: isAnswered ? last.monoAt : (before?.answeredAt ?? -Infinity),
    failure: isNews && failure.error !== before?.failure.error ? failure : (before?.failure ?? failure),
  };
};

/** What the probes since the last heartbeat show about a silence. */
export const confirmationOf = (failed: FailedChecks | null): Confirmation => {
  if (failed?.last.isHostLost === true) return 'host-lost';
  if (failed === null || failed.count < 2) return 'none';
  return failed.last.isHeldWorking === true ? 'new-connections' : 'silent';
};
