import type { Notice } from '#lib/alerting/notice/notice.ts';
import type { Ms } from '#lib/model/time.ts';

import type { IncidentMessage } from '../incident-message.ts';
import type { Receipt } from '../notification-log.ts';
import type { Paging } from '../pages.ts';
import type { WebhookPayload } from '../payload.ts';
import type { Integration } from '../route.ts';
import type { Outcome } from '../throttle.ts';

/** One message to an integration. */
export interface Delivery extends Pick<
  Integration,
  'kind' | 'settings' | 'authorization' | 'connection' | 'timeoutMs'
> {
  readonly message: WebhookPayload;
  /** Absent: it is derived from the message. */
  readonly notice?: Notice | undefined;
  /** Deduplication key, sent as `Idempotency-Key`. All attempts use the same key. */
  readonly key: string;
  /** The same for all messages of a group; absent: it is derived from the message. */
  readonly dedupKey?: string | undefined;
  /** Absent: the group has only its first page. */
  readonly paging?: Paging | undefined;
  /** The integration already knows its most severe alerts. */
  readonly isLesser?: boolean | undefined;
  /** Null or absent: the message neither updates another nor is updated. */
  readonly incident?: IncidentMessage | null;
}

/** The outcome of one attempt. `error` is null if the receiver accepted the message. */
export interface Posted {
  readonly status: number | null;
  readonly error: string | null;
  /** The delay that the receiver requested with `Retry-After` (RFC 9110, in seconds); null: none. */
  readonly retryAfterMs: Ms | null;
  /** Whether the receiver may take the message later, if it said so in another way than by an HTTP status. */
  readonly isTemporary?: boolean;
  readonly post?: Receipt['post'];
}

/**
 * Whether a failed message can be retried, like Alertmanager's `Retrier`: there was no response, the server failed
 * (5xx), or it is rate limiting (429, or an error code of its own). Any other response is about the message or its address, so a retry would
 * give the same result.
 */
export const isPassing = ({ status, isTemporary }: Posted): boolean =>
  isTemporary ?? (status === null || status >= 500 || status === 429);

export const outcomeOf = (posted: Posted): Outcome => {
  if (posted.error === null) return 'accepted';
  if (!isPassing(posted)) return 'rejected';
  return posted.status === 429 || posted.isTemporary === true ? 'limited' : 'failed';
};

/** The errors of a connection that never opened. */
const UNCONNECTED = /ECONNREFUSED|ENOTFOUND|EAI_AGAIN|EHOSTUNREACH|ENETUNREACH|connection refused/i;

/**
 * Whether the message of a failed attempt may have been delivered all the same.
 * @param isPager it then counts after any server error, because closing what isn't open disturbs nobody
 */
export const mayHaveArrived = ({ status, error }: Posted, isPager: boolean): boolean =>
  status === null ? !UNCONNECTED.test(error ?? '') : status === 504 || (isPager && status >= 500);
