import type { IncomingMessage } from 'node:http';
import { text } from 'node:stream/consumers';

import { LRUCache } from 'lru-cache';

import type { WriteAnswer, WriteRelay } from '#lib/metrics/api/services.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { Ms } from '#lib/model/time.ts';

import { PEER_HEADER } from './peer-client.ts';
import type { Upstream } from './proxy.ts';

/** The leader checks the sender's own rights. */
const SENT = ['host', 'origin', 'authorization', 'cookie', 'content-type', 'content-encoding'];
const RETURNED = /^(?:retry-after|x-prometheus-remote-write-.*)$/;
/** Less than Prometheus waits. */
const ANSWER_MS: Ms = 25_000;
const REMEMBERED_MS: Ms = 600_000;

const send = async (
  { client, to, signal }: Upstream,
  headers: Pick<Headers, 'get'>,
  body: Uint8Array,
): Promise<WriteAnswer> => {
  const sent = SENT.map((name) => [name, headers.get(name)]).filter(([, value]) => value !== null);
  const request = client.open(to, {
    method: 'POST',
    path: '/api/v1/write',
    headers: Object.fromEntries(sent),
    signal,
  });
  const timer = setTimeout(() => request.destroy(new Error('no answer in time')), ANSWER_MS);
  try {
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      request.on('response', resolve).on('error', reject).end(body);
    });
    const returned = Object.entries(response.headers).filter(([name]) => RETURNED.test(name));
    return {
      status: response.statusCode ?? 502,
      text: (await text(response)) || null,
      headers: Object.fromEntries(returned.map(([name, value]) => [name, String(value)])),
    };
  } finally {
    clearTimeout(timer);
  }
};

/** @param upstream null: no other replica is known to lead */
export const createWriteRelay = (isLeading: () => boolean, upstream: () => Upstream | null): WriteRelay => {
  /** By the `Host` that senders have used lately: whether a standby passed it on. Behind a load balancer, there is only one. */
  const hosts = new LRUCache<string, boolean>({ max: 20, ttl: REMEMBERED_MS });
  return {
    pass: async (headers, body) => {
      if (isLeading()) return null;
      // A request is passed on once at most, so that replicas that disagree make no loop.
      const leader = headers.get(PEER_HEADER) === null ? upstream() : null;
      if (leader === null) throw refusal('not-ready', 'this replica can’t reach a leader; send it again');
      return send(leader, headers, body).catch((cause: unknown) => {
        throw refusal('not-ready', `this replica can’t reach the leader: ${messageOf(cause)}; send it again`);
      });
    },
    mayBeCopy: (headers) => {
      hosts.set(headers.get('host') ?? '', !isLeading() || headers.get(PEER_HEADER) !== null);
      const ways = [...hosts.values()];
      return ways.length > 1 && ways.includes(true);
    },
  };
};
