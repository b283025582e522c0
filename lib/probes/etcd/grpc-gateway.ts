import { unescape } from 'node:querystring';

import { LRUCache } from 'lru-cache';

import { atMost } from '#lib/model/at-most.ts';
import type { Ms } from '#lib/model/time.ts';

import { framed, unframed } from '../grpc-messages.ts';
import type { GrpcConnection } from '../network/grpc-session.ts';
import { WrongAnswer } from '../wrong-answer.ts';
import { etcdReasonIn } from './auth.ts';
import { decode, encode } from './messages.ts';
import type { Method } from './messages.ts';

/**
 * With `--listen-client-http-urls`, etcd's client port speaks only gRPC. Quorate then does what etcd's JSON gateway does, so
 * that everything else sees the same responses.
 */

/** By gRPC's code, as the gateway translates it. Any other is 500. */
const HTTP_STATUS: Readonly<Record<number, number>> = {
  3: 400,
  4: 504,
  7: 403,
  8: 429,
  9: 400,
  12: 501,
  14: 503,
  16: 401,
};

/**
 * Calls a method with the gateway's JSON, and returns the response in that form.
 * @param token that of a login
 * @throws WrongAnswer with the status that the gateway would answer, and etcd's reason
 */
export const callByGrpc = async (
  connection: GrpcConnection,
  { path, request, response }: Method,
  json: string,
  token: string | null,
): Promise<object> => {
  const metadata = token === null ? {} : { token };
  const {
    code,
    message = '',
    body,
  } = await connection.call(path, metadata, framed(encode(request, JSON.parse(json))));
  if (code === 0) return decode(response, unframed(body));
  if (code === null) throw new WrongAnswer('it answered without a gRPC status');
  const reason = etcdReasonIn(unescape(message));
  const status = HTTP_STATUS[code] ?? 500;
  throw new WrongAnswer(`${path} answered ${status}${reason === undefined ? '' : `: ${reason}`}`, status);
};

/** What a gRPC server answers to another request, if the connection has HTTP/2. Otherwise it closes the connection. */
export const NOT_GRPC = 415;

/** An address that is neither gets an additional connection only this often. */
const RETRY_MS: Ms = 30_000;

/** What each address has answered in since its process started, or when gRPC last failed there. */
const spoken = new LRUCache<string, 'http' | 'grpc' | Ms>(atMost(10_000));

/** Remembers which protocol the client port of one member speaks. */
export const portAt = (host: string, port: number) => {
  const place = `${host} ${port}`;
  return {
    isGrpc: (): boolean => spoken.get(place) === 'grpc',
    /** Whether to try gRPC after HTTP was turned away. A port that has answered HTTP also speaks gRPC, but has more to offer. */
    mayBeGrpc: (now: Ms): boolean => {
      const known = spoken.get(place) ?? -Infinity;
      return typeof known === 'number' ? now - known >= RETRY_MS : known === 'grpc';
    },
    answered: (protocol: 'http' | 'grpc'): void => void spoken.set(place, protocol),
    failedGrpc: (now: Ms): void => void spoken.set(place, now),
    /** Its process may come back with other flags. */
    closed: (): void => void spoken.delete(place),
  };
};
