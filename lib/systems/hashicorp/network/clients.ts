import { faultWordsIn } from '#lib/model/clusters/stated-fault.ts';
import { LoginRefused, readError, statusError } from '#lib/probes/client-attempt.ts';
import type { Attempt } from '#lib/probes/client-attempt.ts';
import type { SystemClient } from '#lib/systems/service/driver.ts';

import { consul } from '../consul.ts';

import { requestExpecting } from './request.ts';

/** Errors don't quote bodies, except for the short reasons of Consul and Nomad. */
const REASON =
  /No cluster leader|leadership lost[a-z ]{0,40}|timed out enqueuing operation|Permission denied|ACL not found/;

const errorOf = (create: typeof readError, status: number, text: string): Error => {
  const reason = faultWordsIn(text) ?? REASON.exec(text)?.[0];
  return reason === 'ACL not found' ? new LoginRefused(reason) : create(status, reason);
};

/** Both expect a token. */
const call = requestExpecting(consul.expects);

const keyOf = ({ target }: Attempt): string =>
  (target.write?.name ?? 'quorate/write-check').replace(/^\/+/, '');

export const consulClient: SystemClient = {
  // The leader asks a majority before it answers.
  read: async (attempt) => {
    const { status, text, durationMs } = await call(attempt, {
      method: 'GET',
      path: '/v1/kv/quorate/read-check?consistent',
      body: null,
    });
    if (status === 200 || (status === 404 && text === '')) return { durationMs };
    throw errorOf(readError, status, text);
  },
  write: async (attempt) => {
    const path = `/v1/kv/${keyOf(attempt)}`;
    const { status, text, durationMs } = await call(attempt, { method: 'PUT', path, body: '1' });
    if (status === 200 && text.trim() === 'true') return { durationMs };
    throw errorOf(statusError, status, text);
  },
};

export const nomadClient: SystemClient = {
  // Without `stale`, the server forwards it to the leader, as it does a client's request. It needs no permission.
  read: async (attempt) => {
    const request = { method: 'GET', path: '/v1/status/leader', body: null };
    const { status, text, durationMs } = await call(attempt, request);
    if (status === 200) return { durationMs };
    throw errorOf(readError, status, text);
  },
  write: async (attempt) => {
    const request = { method: 'PUT', path: `/v1/var/${keyOf(attempt)}`, body: '{"Items":{"value":"1"}}' };
    const { status, text, durationMs } = await call(attempt, request);
    if (status === 200) return { durationMs };
    throw errorOf(statusError, status, text);
  },
};
