import { BlockList, isIP } from 'node:net';

import type { Proxy } from '#lib/model/targets/access.ts';

const familyOf = (ip: string): 'ipv4' | 'ipv6' => (isIP(ip) === 6 ? 'ipv6' : 'ipv4');

const isInNetwork = (ip: string, network: string): boolean => {
  const [base = '', bits = ''] = network.split('/');
  if (isIP(ip) === 0 || isIP(ip) !== isIP(base) || !/^\d{1,3}$/.test(bits)) return false;
  const most = isIP(base) === 6 ? 128 : 32;
  if (Number(bits) > most) return false;
  const list = new BlockList();
  list.addSubnet(base, Number(bits), familyOf(base));
  return list.check(ip, familyOf(ip));
};

const isLoopback = (host: string): boolean =>
  host === 'localhost' || host === '::1' || isInNetwork(host, '127.0.0.0/8');

/**
 * Whether a request goes to its host directly, as Go's `httpproxy.Config` decides, which Prometheus uses.
 * @param except what `NO_PROXY` contains: hosts, domains with a leading dot, IP addresses, networks, or `*`. All but
 *   networks may have a port.
 */
const isExcepted = (url: URL, except: string): boolean => {
  const host = url.hostname.replace(/^\[|\]$/g, '').toLowerCase();
  const port = url.port === '' ? (url.protocol === 'https:' ? '443' : '80') : url.port;
  if (isLoopback(host)) return true;
  return except.split(',').some((written) => {
    const entry = written.trim().toLowerCase();
    if (entry === '') return false;
    if (entry === '*' || isInNetwork(host, entry)) return true;
    const [, named = entry, onlyPort = port] = /^(\[.+\]|[^:]+):(\d+)$/.exec(entry) ?? [];
    const name = named.replace(/^\[|\]$/g, '').replace(/^\*\./, '.');
    if (onlyPort !== port) return false;
    if (isIP(host) !== 0) return name === host;
    return name.startsWith('.') ? host.endsWith(name) : host === name || host.endsWith(`.${name}`);
  });
};

/** The URL of the proxy for a request; null: it goes to its host directly. */
export const proxyFor = (url: URL, proxy: Proxy | null): string | null => {
  if (proxy === null || (proxy.except !== null && isExcepted(url, proxy.except))) return null;
  return url.protocol === 'https:' ? proxy.https : proxy.http;
};
