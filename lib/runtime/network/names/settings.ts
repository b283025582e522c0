import type { LookupAddress } from 'node:dns';
import { isIP } from 'node:net';

/** Parses the files that say how this machine resolves names. */

const linesOf = (text: string): string[][] =>
  text.split('\n').map((line) =>
    line
      .replace(/[#;].*/s, '')
      .trim()
      .split(/\s+/),
  );

/** The addresses in a hosts file (hosts(5)), by name in lower case. */
export const parseHosts = (text: string): ReadonlyMap<string, readonly LookupAddress[]> => {
  const hosts = new Map<string, LookupAddress[]>();
  for (const [address = '', ...names] of linesOf(text)) {
    const family = isIP(address);
    if (family === 0) continue;
    for (const name of names.map((each) => each.toLowerCase()))
      hosts.set(name, [...(hosts.get(name) ?? []), { address, family }]);
  }
  return hosts;
};

export interface Search {
  readonly domains: readonly string[];
  /** A name with fewer dots is tried in the domains first. */
  readonly ndots: number;
}

const MAX_NDOTS = 15;

/** The search list of resolv.conf(5). The environment overrides the file, and the default is the machine's own domain. */
export const parseSearch = (
  text: string,
  hostname: string,
  { LOCALDOMAIN, RES_OPTIONS = '' }: Readonly<Record<string, string | undefined>>,
): Search => {
  let domains: readonly string[] = /\.(.+)/.exec(hostname)?.slice(1) ?? [];
  let ndots = 1;
  const overrides = `options ${RES_OPTIONS}\n${LOCALDOMAIN === undefined ? '' : `search ${LOCALDOMAIN}`}`;
  for (const [key, ...values] of linesOf(`${text}\n${overrides}`)) {
    if (key === 'search' || key === 'domain') domains = values;
    if (key === 'options')
      for (const value of values) ndots = Number(/^ndots:(\d+)$/.exec(value)?.[1] ?? ndots);
  }
  return { domains, ndots: Math.min(ndots, MAX_NDOTS) };
};

/** The full names to ask DNS for, in order. */
export const candidatesOf = (name: string, { domains, ndots }: Search): string[] => {
  if (name.endsWith('.')) return [name.slice(0, -1)];
  const searched = domains.map((domain) => `${name}.${domain}`.replace(/\.+$/, ''));
  return [...new Set(name.split('.').length > ndots ? [name, ...searched] : [...searched, name])];
};

/** When the system's resolver is asked, relative to DNS. */
export type SystemTurn = 'never' | 'after' | 'before';

/** Sources whose names DNS doesn't have, so that their order doesn't matter. */
const LOCAL_SOURCE = /^(?:files|myhostname|mymachines|mdns.*)$/;

/** Whether nsswitch.conf(5) lists sources of names besides the hosts file and DNS, and whether they override DNS. */
export const parseSystemTurn = (text: string): SystemTurn => {
  const line = /^\s*hosts\s*:([^#\n]*)/m.exec(text)?.[1] ?? 'files dns';
  const sources: string[] = line.replaceAll(/\[.*?\]/g, ' ').match(/\S+/g) ?? [];
  if (sources.includes('dns') && sources.every((each) => each === 'files' || each === 'dns')) return 'never';
  const first = sources.find((each) => !LOCAL_SOURCE.test(each));
  return first === 'dns' || first === 'resolve' ? 'after' : 'before';
};
