import { faultWordsIn } from '#lib/model/clusters/stated-fault.ts';
import { ClientError, LoginRefused, readError, statusError } from '#lib/probes/client-attempt.ts';
import type { ClientRequest } from '#lib/probes/client-attempt.ts';
import { requestExpecting } from '#lib/systems/hashicorp/network/request.ts';
import type { SystemClient } from '#lib/systems/service/driver.ts';

import { closedAtStandby } from './standby.ts';
import { hasToken, renewIfDue } from './token.ts';

/** Errors don't quote bodies, except for these short reasons. */
const REASON =
  /permission denied|local node not active|node is not the leader|leadership lost|timed out enqueuing operation/;

/** Vault tells its clients no more than this about a request that it couldn't record. */
const UNRECORDED = /(?:"|\* )internal error(?:"|\\n)/;

/** A standby that can't forward a request sends the client to the active node, as it does during each failover. */
const REDIRECT = 307;

const errorOf = (create: typeof readError, status: number, text: string): ClientError => {
  if (status === REDIRECT) return new ClientError('failed', 'it can’t forward requests to the active node');
  if (status === 429) return new ClientError('denied', 'a rate limit quota rejects the check', 'passing');
  if (status === 403 && text.includes('invalid token')) return new LoginRefused('invalid token');
  if (status === 500 && UNRECORDED.test(text))
    return create(status, 'internal error, as when no audit device can be written');
  return create(status, faultWordsIn(text) ?? REASON.exec(text)?.[0]);
};

/**
 * This path needs no token. But like any request of a client, and unlike `sys/health`, it is forwarded to the active node,
 * which must record it in an audit device.
 */
const read: ClientRequest = async (attempt) => {
  const { status, text, durationMs } = await requestExpecting([])(attempt, {
    method: 'GET',
    path: '/v1/identity/oidc/.well-known/openid-configuration',
    body: null,
  });
  // Clients may well get through there, and a denial would pause the check.
  if (status === REDIRECT) return { did: 'connect' };
  if (status !== 200) throw errorOf(readError, status, text);
  await renewIfDue(attempt);
  return { durationMs };
};

/** A token's cubbyhole is in the Raft storage like any secret. It needs no mount, keeps no versions, and ends with the token. */
const write: ClientRequest = async (attempt) => {
  const { access, write: check } = attempt.target;
  if (!hasToken(access)) throw new ClientError('denied', 'the write check needs a token');
  const { status, text, durationMs } = await requestExpecting(['token'])(attempt, {
    method: 'PUT',
    path: `/v1/cubbyhole/${(check?.name ?? 'quorate/write-check').replace(/^\/+/, '')}`,
    body: '{"value":"1"}',
  });
  if (status !== 204 && status !== 200) throw errorOf(statusError, status, text);
  await renewIfDue(attempt);
  return { durationMs };
};

export const client: SystemClient = { read: closedAtStandby(read), write: closedAtStandby(write) };
