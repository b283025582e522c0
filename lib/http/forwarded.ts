import type { IncomingMessage } from 'node:http';

import { isLoopbackAddress } from './client-address.ts';
import { isLoopbackHost } from './guard.ts';

const PROXY_HEADER = /^(?:via|forwarded|x-forwarded-.+|x-real-ip|x-envoy-.+|cf-connecting-ip)$/;

/** A request as it arrives. One by HTTP/2 has only its headers. */
export type Arrival = Pick<IncomingMessage, 'headers'> &
  Partial<Pick<IncomingMessage, 'httpVersion' | 'socket'>>;

/** Whether a request shows traces of a proxy. With nothing but `proxy_pass`, nginx leaves only one: it speaks HTTP/1.0. */
export const hasPassedProxy = ({ headers, httpVersion, socket }: Arrival): boolean =>
  Object.keys(headers).some((name) => PROXY_HEADER.test(name)) ||
  (httpVersion === '1.0' && isLoopbackAddress(socket?.remoteAddress ?? ''));

/**
 * Gives a request that has passed a proxy the header `Via`. Call it on arrival: later, the other traces prove nothing,
 * because Next.js adds `X-Forwarded-For` to every request.
 */
export const markForwarded = (request: IncomingMessage): void => {
  if (!hasPassedProxy(request)) return;
  request.headers.via = `${request.httpVersion} proxy`;
  request.rawHeaders.push('via', request.headers.via);
};

/** Whether a request has passed a proxy, or was meant for another name than this machine's, which a tunnel leaves as it is. */
export const isForwarded = (headers: Pick<Headers, 'get'>): boolean =>
  headers.get('via') !== null || !isLoopbackHost(headers.get('host') ?? 'localhost');
