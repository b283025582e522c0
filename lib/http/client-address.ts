import ipaddr from 'ipaddr.js';

import { parseSubnet } from '#lib/runtime/network/blocked-addresses.ts';

const isTrusted = (address: string, proxies: readonly string[]): boolean => {
  if (!ipaddr.isValid(address)) return false;
  const ip = ipaddr.process(address);
  const subnets = proxies.map(parseSubnet).filter((subnet) => subnet !== null);
  return (
    ip.range() === 'loopback' ||
    subnets.some(([first, bits]) => first.kind() === ip.kind() && ip.match(first, bits))
  );
};

/** Some proxies add the client's port, which changes with each connection. */
const WITH_PORT = /^(?:\[(.+)\]|([\d.]+))(?::\d+)?$/;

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
  const forwarded = (forwardedFor ?? '')
    .split(',')
    .flatMap((hop) => hop.trim().replace(WITH_PORT, '$1$2') || []);
  return [...forwarded, peer].findLast((hop) => !isTrusted(hop, proxies)) ?? forwarded.at(-1) ?? peer;
};
