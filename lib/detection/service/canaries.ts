import { getServers } from 'node:dns';
import { readFileSync } from 'node:fs';
import { hostname, networkInterfaces } from 'node:os';

import { isLocal } from '#lib/consensus/readings/addresses.ts';
import { parseHostPort } from '#lib/model/targets/host-port.ts';
import type { HostPort } from '#lib/model/targets/host-port.ts';

import type { NodesConfig } from '../config/config.ts';
import type { MonitorConfig } from '../monitor-config.ts';

/** The port to probe on gateways and name servers. A refused connection counts as a response too. */
const DNS_PORT = 53;

/**
 * The default gateways in a routing table in the format of `/proc/net/route`: hexadecimal, lowest byte first
 * (proc(5)).
 */
export const gatewaysIn = (routes: string): string[] =>
  routes.split('\n').flatMap((line) => {
    const [, destination, gateway = ''] = line.split('\t');
    if (destination !== '00000000' || !/^[\dA-F]{8}$/.test(gateway) || gateway === '00000000') return [];
    return [[6, 4, 2, 0].map((at) => Number.parseInt(gateway.slice(at, at + 2), 16)).join('.')];
  });

const readRoutes = (): string => {
  try {
    return readFileSync('/proc/net/route', 'utf8');
  } catch {
    return ''; // not Linux: use the other canaries
  }
};

const serverAddress = (server: string): string =>
  server.startsWith('[') || !server.includes(':') ? server : `[${server}]`;

export const ownHosts = (): string[] => {
  const name = hostname().toLowerCase();
  try {
    return [
      name,
      ...Object.values(networkInterfaces()).flatMap((all = []) => all.map(({ address }) => address)),
    ];
  } catch {
    return [name]; // a sandbox may forbid listing interfaces
  }
};

/** Adds canaries found on this machine if none are configured: gateways, name servers, our own external address. */
export const withCanaries = (config: NodesConfig): NodesConfig & MonitorConfig => {
  const { canary, externalUrl } = config.self;
  if (canary !== null || process.env.QUORATE_DEFAULT_CANARIES === 'off') return config;
  const outside = externalUrl === null ? null : new URL(externalUrl);
  const texts = [
    ...[...gatewaysIn(readRoutes()), ...getServers().map(serverAddress)].map((host) =>
      /:\d+$/.test(host) ? host : `${host}:${DNS_PORT}`,
    ),
    ...(outside === null
      ? []
      : [`${outside.hostname}:${outside.port || (outside.protocol === 'https:' ? 443 : 80)}`]),
  ];
  const found = texts.flatMap((text): HostPort[] => {
    const parsed = parseHostPort(text);
    return parsed.ok && !isLocal(parsed.address) ? [parsed.address] : [];
  });
  return { ...config, defaultCanaries: { addresses: [...new Set(found)], ownHosts: ownHosts() } };
};
