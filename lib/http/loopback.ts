import 'server-only';

import ipaddr from 'ipaddr.js';

import { isLoopbackHost } from './guard.ts';
import { Problem } from './problem.ts';
import { currentResponse } from './server.ts';

const isLoopbackAddress = (address: string): boolean =>
  ipaddr.isValid(address) && ipaddr.process(address).range() === 'loopback';

const SAMPLE_CLUSTER =
  'the sample cluster is started, broken and stopped only on the machine that runs Quorate: open it there by a loopback address';

/**
 * Rejects requests from other machines. Behind a reverse proxy on this machine, every connection is local.
 * `X-Forwarded-For` then identifies the client, and `Host` or `Origin` the address opened in the browser.
 * @param reason what to tell the client
 * @throws Problem `loopback-only`
 */
export const requireLoopback = ({ headers }: Request, reason = SAMPLE_CLUSTER): void => {
  const forwardedFor = (headers.get('x-forwarded-for') ?? '').split(',').map((hop) => hop.trim());
  const addresses = [currentResponse()?.req.socket.remoteAddress ?? '', ...forwardedFor.filter(Boolean)];
  const origin = headers.get('origin');
  const hosts = [headers.get('host') ?? '', ...(origin === null ? [] : [URL.parse(origin)?.host ?? ''])];
  if (addresses.every(isLoopbackAddress) && hosts.every(isLoopbackHost)) return;
  throw new Problem('loopback-only', reason);
};
