import { message } from '#lib/messages/message.ts';
import type { EventDraft } from '#lib/model/event.ts';
import type { Ms } from '#lib/model/time.ts';
import { retryDelayMs } from '#lib/runtime/network/retry.ts';
import type { TaskTiming } from '#lib/runtime/task-failures.ts';
import { retentionTime } from '#lib/runtime/trusted-time.ts';
import type { Attempt, OutboxRow } from '#lib/storage/state/state-store.ts';

import type { Posted } from './delivery.ts';
import { isPassing, outcomeOf } from './delivery.ts';

/** For a group whose messages are rejected. Its maximum is also the longest pause that a receiver can ask for. */
export const BACK_OFF = { minMs: 1000, maxMs: 300_000 };
/** For a message after a temporary failure. It is short, so that the message arrives soon after its receiver is back. */
const RETRY = { minMs: 1000, maxMs: 15_000 };
/** For tasks that are tried again with that back-off. */
export const RETRIED: TaskTiming = { everyMs: BACK_OFF.maxMs };
const GIVE_UP_MS = 86_400_000;

/** The id of an integration: its receiver and its index there. */
export const integrationOf = (receiver: string, webhook: number): string => `${receiver}#${webhook}`;

/** The outcome of an attempt. */
export const attemptOf = (
  row: OutboxRow,
  posted: Posted,
  isLast: boolean,
  at: Ms,
  random: number,
): Attempt => {
  const attempts = row.attempts + 1;
  const base = { key: row.key, attempts, lastError: posted.error };
  if (posted.error === null) return { ...base, state: 'sent', nextAt: at, settledAt: at };
  if (isLast || !isPassing(posted) || retentionTime(at) - row.createdAt >= GIVE_UP_MS)
    return { ...base, state: 'failed', nextAt: at, settledAt: at };
  const requestedMs = Math.min(BACK_OFF.maxMs, posted.retryAfterMs ?? 0);
  const nextAt = at + retryDelayMs(RETRY, attempts, { requestedMs, jitter: random / 2 });
  return { ...base, state: 'waiting', nextAt, settledAt: null };
};

export const attemptEvent = (
  row: OutboxRow,
  name: string,
  posted: Posted,
  attempt: Attempt,
  at: Ms,
): EventDraft => {
  const params = { receiver: name, alerts: row.alerts.length };
  const detail = {
    key: row.key,
    receiver: name,
    lane: integrationOf(row.receiver, row.webhook),
    status: posted.status,
    attempts: attempt.attempts,
    alerts: row.alerts,
  };
  if (posted.error === null)
    return {
      kind: 'notification.sent',
      severity: 'info',
      cluster: null,
      node: null,
      title: message(posted.post?.isUpdate === true ? 'notification.updated' : 'notification.sent', params),
      detail,
    };
  const title =
    attempt.state === 'failed'
      ? message('notification.given-up', { ...params, error: posted.error })
      : message('notification.failed', { ...params, error: posted.error, againMs: attempt.nextAt - at });
  return {
    kind: 'notification.failed',
    severity: 'warning',
    cluster: null,
    node: null,
    title,
    detail: { ...detail, error: posted.error, ...(attempt.state === 'failed' && { variant: 'given-up' }) },
  };
};

/** How long an integration gets no message at all after a response, because a rate limit applies to all its groups. */
export const pauseAfter = (posted: Posted): Ms => {
  if (!isPassing(posted)) return 0;
  const usualMs = outcomeOf(posted) === 'limited' ? BACK_OFF.minMs : 0;
  return Math.min(BACK_OFF.maxMs, posted.retryAfterMs ?? usualMs);
};
