import { LRUCache } from 'lru-cache';

import { atMost } from '#lib/model/at-most.ts';
import { credentialsOf } from '#lib/consensus/readings/login.ts';
import { ClientError, LoginRefused, readError, statusError } from '#lib/probes/client-attempt.ts';
import type { Attempt, ClientRequest } from '#lib/probes/client-attempt.ts';
import { credentialWanted, etcdReasonIn } from '#lib/probes/etcd/auth.ts';
import type { SystemClient } from '#lib/systems/service/driver.ts';

import { requestGateway } from './gateway.ts';
import type { GatewayResponse } from './gateway.ts';

/** The header that was last asked for, by member and credentials. Each login costs etcd a password hash. */
const headers = new LRUCache<string, string>(atMost(2000));

const errorOf = ({ status, text }: { readonly status: number; readonly text: string }): ClientError => {
  const reason = etcdReasonIn(text);
  if (reason?.includes('authentication failed') === true) return new LoginRefused(reason);
  const isOurs = /permission denied|auth|user name is empty|not supported for learner/.test(reason ?? '');
  return isOurs ? new ClientError('denied', reason ?? '') : statusError(status, reason);
};

const logIn = async (attempt: Attempt, authorization: string): Promise<string> => {
  const { username: name, password } = credentialsOf(authorization);
  const response = await requestGateway(attempt, '/v3/auth/authenticate', { name, password }, null);
  const token = /"token":\s*"([\w.-]+)"/.exec(response.text)?.[1];
  if (token === undefined) throw errorOf(response);
  return token;
};

/** Calls etcd, with a password only if the response asks for credentials. */
const call = async (attempt: Attempt, path: string, body: object): Promise<GatewayResponse> => {
  const {
    host,
    port,
    access: { authorization },
  } = attempt.target;
  const key = `${host} ${port} ${authorization}`;
  if (authorization?.startsWith('Basic ') !== true) return requestGateway(attempt, path, body, authorization);
  const sent = headers.get(key) ?? null;
  const response = await requestGateway(attempt, path, body, sent);
  const wanted = credentialWanted(sent, response.status, response.text);
  if (wanted === null) return response;
  headers.delete(key);
  const header = wanted === 'token' ? await logIn(attempt, authorization) : authorization;
  headers.set(key, header);
  return requestGateway(attempt, path, body, header);
};

const base64 = (text: string): string => Buffer.from(text).toString('base64');

/** A range is linearizable by default: the member asks the leader, which asks a majority. */
const read: ClientRequest = async (attempt) => {
  const response = await call(attempt, '/v3/kv/range', {
    key: base64('/quorate/read-check'),
    count_only: true,
  });
  if (response.status === 200 && response.text.includes('"header"'))
    return { durationMs: response.durationMs };
  // The gateway's own errors have a gRPC code.
  throw response.text.includes('"code"') ? errorOf(response) : readError(response.status);
};

/**
 * A put would leave a revision behind each time. This transaction is committed and applied like one, and is subject to
 * the same quota and permission, but its put is in the branch that never runs.
 */
const write: ClientRequest = async (attempt) => {
  const key = base64(attempt.target.write?.name ?? '/quorate/write-check');
  const response = await call(attempt, '/v3/kv/txn', {
    failure: [{ request_put: { key, value: base64('1') } }],
  });
  if (response.status !== 200 || !response.text.includes('"succeeded"')) throw errorOf(response);
  return { durationMs: response.durationMs };
};

export const client: SystemClient = { read, write };
