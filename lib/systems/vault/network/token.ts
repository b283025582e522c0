import { LRUCache } from 'lru-cache';
import { z } from 'zod';

import { atMost } from '#lib/model/at-most.ts';
import { hasPassword } from '#lib/model/targets/access.ts';
import type { Access } from '#lib/model/targets/access.ts';
import type { Ms } from '#lib/model/time.ts';
import { requestHttp } from '#lib/probes/client-attempt.ts';
import type { Attempt } from '#lib/probes/client-attempt.ts';

const RETRY_MS: Ms = 10_000;
/** Each renewal is a write, and each request adds to the audit log. */
const LONGEST_PAUSE_MS: Ms = 3_600_000;

const LookupSchema = z.object({ data: z.object({ renewable: z.boolean().default(false) }) });
const RenewalSchema = z.object({ auth: z.object({ lease_duration: z.number() }) });

/** When each token is due, on the monotonic clock. The checks of all members share it. */
const dueAt = new LRUCache<string, Ms>(atMost(2000));

export const hasToken = (access: Access): boolean => access.authorization !== null && !hasPassword(access);

/** Null: the token may not do that. @throws Error if a later try may succeed */
const ask = async <Reply>(
  attempt: Attempt,
  method: string,
  action: string,
  schema: z.ZodType<Reply>,
): Promise<Reply | null> => {
  const { status, text } = await requestHttp(attempt, {
    method,
    path: `/v1/auth/token/${action}`,
    body: null,
  });
  if (status === 400 || status === 403 || status === 404) return null;
  return schema.parse(JSON.parse(text));
};

/** @returns how long the token lasts now; null: it can't be renewed */
const renew = async (attempt: Attempt): Promise<Ms | null> => {
  const token = await ask(attempt, 'GET', 'lookup-self', LookupSchema);
  if (token?.data.renewable !== true) return null;
  const renewed = await ask(attempt, 'POST', 'renew-self', RenewalSchema);
  return renewed && renewed.auth.lease_duration * 1000;
};

/** Renews the token of a check after a third of its lifetime, which leaves time for an outage. Never throws. */
export const renewIfDue = async (attempt: Attempt): Promise<void> => {
  const { clock, target } = attempt;
  const token = target.access.authorization ?? '';
  if (!hasToken(target.access) || clock.mono() < (dueAt.get(token) ?? -Infinity)) return;
  dueAt.set(token, clock.mono() + RETRY_MS);
  try {
    const lifetimeMs = (await renew(attempt)) ?? Infinity;
    dueAt.set(token, clock.mono() + Math.min(lifetimeMs / 3, LONGEST_PAUSE_MS));
  } catch {
    // The check itself has succeeded, and a token that expires is reported where it is refused.
  }
};
