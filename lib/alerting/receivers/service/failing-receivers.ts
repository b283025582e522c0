import type { ReceiverView } from '#lib/alerting/service/services.ts';
import type { Ms } from '#lib/model/time.ts';
import type { TroubleReport } from '#lib/model/trouble.ts';

/** The first few retries usually get a message past a restart of its receiver. */
const RETRIES_MS: Ms = 30_000;
/** A rate limit counts when it has let nothing through for longer than any pause that Quorate takes for one. */
const LIMITED_MS: Ms = 360_000;
/** If nothing is sent to a receiver for this long, it isn't known to fail any more. */
const KNOWN_MS: Ms = 3_600_000;
const LASTS_MS: Ms = 10_000;

/** Returns a function that finds the receivers whose attempts have all failed for a while. Call it every few seconds. */
export const followFailingReceivers = (): ((
  receivers: readonly Pick<ReceiverView, 'id' | 'waiting' | 'last' | 'acceptedAt' | 'isLimited'>[],
  now: Ms,
) => TroubleReport[]) => {
  let failingSince = new Map<string, Ms>();
  return (receivers, now) => {
    const failing = receivers.flatMap(({ id, waiting, last, acceptedAt = 0, isLimited }) => {
      if (last?.error == null || (waiting === 0 && now - (last.at ?? 0) > KNOWN_MS)) return [];
      // Messages may have arrived between two calls.
      const since = Math.max(failingSince.get(id) ?? last.at ?? now, acceptedAt);
      const patienceMs = (isLimited ?? last.error.startsWith('answered 429')) ? LIMITED_MS : RETRIES_MS;
      return { id, since, patienceMs, subject: last.receiver, reason: last.error };
    });
    failingSince = new Map(failing.map(({ id, since }) => [id, since]));
    return failing
      .filter(({ since, patienceMs }) => now - since >= patienceMs)
      .map(({ subject, reason }) => ({ kind: 'receiver', subject, reason, lastsMs: LASTS_MS }));
  };
};
