import { Resolver } from 'node:dns/promises';
import { readFileSync, statSync } from 'node:fs';
import { hostname, networkInterfaces } from 'node:os';

import type { Ms } from '#lib/model/time.ts';

import { createQuery } from './servers.ts';
import type { Query } from './servers.ts';
import { parseHosts, parseSearch, parseSystemTurn } from './settings.ts';
import type { Search, SystemTurn } from './settings.ts';

/** How a machine resolves names at the moment. */
export interface Machine {
  readonly hosts: ReturnType<typeof parseHosts>;
  readonly search: Search;
  readonly query: Query;
  readonly systemTurn: SystemTurn;
  /** Whether it has an IPv6 address that reaches other networks. */
  readonly hasIpv6: boolean;
}

const REREAD_MS: Ms = 1000;
const HOSTS =
  process.platform === 'win32' ? `${process.env.SystemRoot}\\System32\\drivers\\etc\\hosts` : '/etc/hosts';

/** Parses a file again when it has changed. A missing one counts as empty, and an unreadable one as unchanged. */
const follow = <T>(file: string, parse: (text: string) => T): (() => T) => {
  let known: { readonly version: string; readonly value: T } | undefined;
  return () => {
    try {
      const stats = statSync(file, { throwIfNoEntry: false });
      const version = `${stats?.ino} ${stats?.ctimeMs} ${stats?.size}`;
      if (known?.version !== version)
        known = { version, value: parse(stats === undefined ? '' : readFileSync(file, 'utf8')) };
    } catch {
      known ??= { version: '', value: parse('') };
    }
    return known.value;
  };
};

const hasIpv6 = (): boolean => {
  try {
    return Object.values(networkInterfaces())
      .flat()
      .some((each) => each?.family === 'IPv6' && !each.internal && !each.address.startsWith('fe80:'));
  } catch {
    return true; // a sandbox may forbid the question
  }
};

/** Returns the settings of this machine, at most a second old. */
export const followMachine = (): (() => Machine) => {
  const hosts = follow(HOSTS, parseHosts);
  const systemTurn = follow('/etc/nsswitch.conf', parseSystemTurn);
  const dns = follow('/etc/resolv.conf', (text) => ({
    search: parseSearch(text, hostname(), process.env),
    query: createQuery(new Resolver().getServers()), // only a new one reads the file again
  }));
  let machine: Machine | undefined;
  let readAt: Ms = 0;
  return () => {
    if (machine !== undefined && performance.now() - readAt < REREAD_MS) return machine;
    readAt = performance.now();
    machine = {
      ...dns(),
      hosts: hosts(),
      // Other systems choose servers by domain, as for a VPN, and no file says how.
      systemTurn: process.platform === 'linux' ? systemTurn() : 'before',
      hasIpv6: hasIpv6(),
    };
    return machine;
  };
};
