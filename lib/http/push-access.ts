import { createHash, timingSafeEqual } from 'node:crypto';

import type { ConfigStatus, PushJob } from '#lib/config/config-status.ts';

import { comesFrom, isLoopbackAddress } from './client-address.ts';
import { isForwarded } from './forwarded.ts';
import { guard, isAddressHost } from './guard.ts';
import { Problem, problemOf } from './problem.ts';
import { queryOf } from './request.ts';

const BEARER = /^bearer +(\S+)$/i;

const NO_JOB =
  'no push job takes these heartbeats; send the token of its token_file as "Authorization: Bearer TOKEN"';
const NOT_LOCAL =
  'heartbeats from another machine or through a proxy need a token. Give the job a token_file, or send an API token that may send data, as "Authorization: Bearer TOKEN"; or list the sender in the job’s push.trusted_networks';

export interface Pusher {
  /** The other end of its connection. */
  readonly peer: string;
  /** Whether it has an API token that may send data. */
  readonly mayIngest: boolean;
}

const hasToken = (job: PushJob, token: string | null): boolean =>
  job.tokenHash !== null &&
  token !== null &&
  timingSafeEqual(Buffer.from(job.tokenHash, 'hex'), createHash('sha256').update(token).digest());

const isTrusted = (
  { trusted }: PushJob,
  headers: Headers,
  peer: string,
  proxies: readonly string[],
): boolean => {
  if (trusted === 'everybody' || (isLoopbackAddress(peer) && !isForwarded(headers))) return true;
  const forwardedFor = headers.get('x-forwarded-for');
  const hidesClient = headers.has('via') && forwardedFor === null;
  return !hidesClient && comesFrom(trusted, peer, forwardedFor, proxies);
};

/**
 * The push jobs that a request may push to. A job with a token takes only that. Other jobs take an API token, and
 * requests from this machine or a trusted network. `?job=` selects one of them. Requests with a valid token may use any
 * host name for us, all others only addresses and the names that `guard` allows. Pages of other origins may never push.
 * @returns the names of the jobs, or the error response
 */
export const pushAccess = (
  request: Request,
  { peer, mayIngest }: Pusher,
  {
    pushJobs,
    externalUrl,
    trustedProxies,
  }: Pick<ConfigStatus, 'pushJobs' | 'externalUrl' | 'trustedProxies'>,
): readonly string[] | ReturnType<typeof problemOf> => {
  const { headers } = request;
  const token = BEARER.exec(headers.get('authorization') ?? '')?.[1] ?? null;
  const wanted = queryOf(request).get('job');
  const candidates = pushJobs.filter(({ name }) => wanted === null || name === wanted);
  const own = candidates.filter((job) => hasToken(job, token));
  const tokenless = candidates.filter(({ tokenHash }) => tokenHash === null && (token === null || mayIngest));
  const jobs =
    own.length > 0
      ? own
      : tokenless.filter((job) => mayIngest || isTrusted(job, headers, peer, trustedProxies));
  if (jobs.length === 0 && pushJobs.length > 0)
    return problemOf(new Problem('unauthorized', tokenless.length > 0 ? NOT_LOCAL : NO_JOB));
  const host = headers.get('host') ?? '';
  // A scheme without a default port keeps the host exactly as it was sent.
  const calledBy = `any://${host}`;
  const isAnyName = (token !== null || mayIngest || isAddressHost(host)) && URL.canParse(calledBy);
  return guard(request, isAnyName ? calledBy : externalUrl) ?? jobs.map(({ name }) => name);
};
