import type { PostgresHost } from './settings.ts';

export interface PostgresUrl {
  readonly hosts: readonly PostgresHost[];
  readonly user: string;
  /** With `password` and `dbname`, wherever the URL has them. */
  readonly parameters: Readonly<Record<string, string>>;
}

const INVALID =
  'write it as postgres://USER@HOST:5432/DATABASE, and percent-encode any of /?#%@ in its parts';
const URL_PARTS =
  /^postgres(?:ql)?:\/\/(?:([^:/?#]*)(?::([^/?#]*))?@)?([^@/?#]*)(?:\/([^@/?#]*))?(?:\?([^@#]*))?$/;
const HOST_PARTS = /^(?:\[([\da-f:.]+)\]|([^:\s]*))(?::(\d+))?$/i;

const parse = (text: string): PostgresUrl | string => {
  const [whole, login, password, authority = '', dbname, query = ''] = URL_PARTS.exec(text) ?? [];
  if (whole === undefined) return INVALID;
  const pairs = [
    ...Object.entries({ user: login, password, dbname }),
    ...query.split('&').map((pair) => pair.split(/=(.*)/)),
  ];
  const {
    host: named,
    port = '',
    user,
    ...parameters
  }: Record<string, string> = Object.fromEntries(
    pairs.flatMap(([name = '', value]) => (value ? [[name, decodeURIComponent(value)]] : [])),
  );
  const addresses = (named ?? decodeURIComponent(authority)).split(',');
  const ports = port.split(',');
  if (ports.length > 1 && ports.length !== addresses.length)
    return `it has ${ports.length} ports for ${addresses.length} hosts; give one port for all, or one for each`;
  const hosts = addresses.map((address, i) => {
    const isBareIpv6 = named !== undefined && /^[\da-f]*:[\da-f]*:/i.test(address);
    const [, ipv6, name = '', own = (ports[i] ?? port) || '5432'] =
      HOST_PARTS.exec(isBareIpv6 ? `[${address}]` : address) ?? [];
    return { host: ipv6 ?? name, port: Number(own) };
  });
  const isValid = hosts.every(
    (each) => each.host !== '' && Number.isInteger(each.port) && each.port > 0 && each.port < 65_536,
  );
  return isValid && user !== undefined ? { hosts, user, parameters } : INVALID;
};

/**
 * Parses a URL of libpq (PostgreSQL documentation, "Connection URIs"). Neither `URL` nor `pg` reads one with several hosts.
 * @returns what to correct, if it is invalid, or a part of the password could be taken for something else
 */
export const parsePostgresUrl = (text: string): PostgresUrl | string => {
  try {
    return parse(text.trim());
  } catch {
    return INVALID; // a stray %
  }
};
