import { createHash, timingSafeEqual } from 'node:crypto';

import type { ConfigStatus, PushJob } from '#lib/config/config-status.ts';

import { guard } from './guard.ts';
import { Problem, problemOf } from './problem.ts';
import { queryOf } from './request.ts';

const BEARER = /^bearer +(\S+)$/i;

const hasToken = (job: PushJob, token: string): boolean =>
  job.tokenHash !== null &&
  timingSafeEqual(Buffer.from(job.tokenHash, 'hex'), createHash('sha256').update(token).digest());

/**
 * The push jobs that a request may push to: those whose token it carries or, without a token, those that don't need
 * one. `?job=` selects one of them. Requests with a valid token may use any host name for us, all others only the
 * names that `guard` allows. Pages of other origins may never push.
 * @returns the names of the jobs, or the error response
 */
export const pushAccess = (
  request: Request,
  { pushJobs, externalUrl }: Pick<ConfigStatus, 'pushJobs' | 'externalUrl'>,
): readonly string[] | ReturnType<typeof problemOf> => {
  const token = BEARER.exec(request.headers.get('authorization') ?? '')?.[1] ?? null;
  const wanted = queryOf(request).get('job');
  const jobs = pushJobs
    .filter((job) => (token === null ? job.tokenHash === null : hasToken(job, token)))
    .map(({ name }) => name)
    .filter((name) => wanted === null || name === wanted);
  if (jobs.length === 0 && pushJobs.length > 0)
    return problemOf(
      new Problem(
        'unauthorized',
        'no push job takes these heartbeats; send the token of its token_file as "Authorization: Bearer TOKEN"',
      ),
    );
  // A scheme without a default port keeps the host exactly as it was sent.
  const calledBy = `any://${request.headers.get('host') ?? ''}`;
  return guard(request, token !== null && URL.canParse(calledBy) ? calledBy : externalUrl) ?? jobs;
};
