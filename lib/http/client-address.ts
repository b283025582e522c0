import ipaddr from 'ipaddr.js';

import { parseSubnet } from '#lib/runtime/network/blocked-addresses.ts';

export const isLoopbackAddress = (address: string): boolean =>
  ipaddr.isValid(address) && ipaddr.process(address).range() === 'loopback';

/** @param networks addresses and CIDRs */
const isIn = (address: string, networks: readonly string[]): boolean => {
  if (!ipaddr.isValid(address)) return false;
  const ip = ipaddr.process(address);
  const subnets = networks.map(parseSubnet).filter((subnet) => subnet !== null);
  return subnets.some(([first, bits]) => first.kind() === ip.kind() && ip.match(first, bits));
};

const isProxy = (address: string, proxies: readonly string[]): boolean =>
  isLoopbackAddress(address) || isIn(address, proxies);

/** Some proxies add the client's port, which changes with each connection. */
const WITH_PORT = /^(?:\[(.+)\]|([\d.]+))(?::\d+)?$/;

const hopsIn = (forwardedFor: string | null): string[] =>
  (forwardedFor ?? '').split(',').flatMap((hop) => hop.trim().replace(WITH_PORT, '$1$2') || []);

/**
 * The address of a client: the last one on the request's way that isn't a trusted proxy. Each proxy appends its peer to
 * `X-Forwarded-For`, so everything before that address may be made up.
 * @param peer the other end of the connection
 * @param proxies addresses and CIDRs; this machine is always trusted
 */
export const clientAddress = (
  peer: string,
  forwardedFor: string | null,
  proxies: readonly string[],
): string => {
  const forwarded = hopsIn(forwardedFor);
  return [...forwarded, peer].findLast((hop) => !isProxy(hop, proxies)) ?? forwarded.at(-1) ?? peer;
};

/**
 * Whether a request began in one of some networks, and passed nothing but them and trusted proxies. A proxy inside such a
 * network doesn't lend its address to its clients.
 */
export const comesFrom = (
  networks: readonly string[],
  peer: string,
  forwardedFor: string | null,
  proxies: readonly string[],
): boolean => {
  const [first = peer, ...later] = [...hopsIn(forwardedFor), peer];
  return isIn(first, networks) && later.every((hop) => isIn(hop, networks) || isProxy(hop, proxies));
};
