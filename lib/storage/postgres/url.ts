import type { PostgresHost } from './settings.ts';

export interface PostgresUrl {
  readonly hosts: readonly PostgresHost[];
  /** With `user`, `password` and `dbname`, wherever the URL has them. */
  readonly parameters: Readonly<Record<string, string>>;
}

const URL_PARTS =
  /^postgres(?:ql)?:\/\/(?:([^:/?#]*)(?::([^/?#]*))?@)?([^@/?#]*)(?:\/([^@/?#]*))?(?:\?([^@#]*))?$/;
const HOST_PARTS = /^(?:\[([\da-f:.]+)\]|([^:\s]*))(?::(\d+))?$/i;

const parse = (text: string): PostgresUrl | null => {
  const [whole, user, password, authority = '', dbname, query = ''] = URL_PARTS.exec(text) ?? [];
  if (whole === undefined) return null;
  const pairs = [
    ...Object.entries({ user, password, dbname }),
    ...query.split('&').map((pair) => pair.split(/=(.*)/)),
  ];
  const {
    host: named,
    port = '5432',
    ...parameters
  }: Record<string, string> = Object.fromEntries(
    pairs.flatMap(([name = '', value]) => (value ? [[name, decodeURIComponent(value)]] : [])),
  );
  const hosts = (named ?? decodeURIComponent(authority)).split(',').map((address) => {
    const [, ipv6, name = '', own = port] = HOST_PARTS.exec(address) ?? [];
    return { host: ipv6 ?? name, port: Number(own) };
  });
  const isValid = hosts.every(
    (each) => each.host !== '' && Number.isInteger(each.port) && each.port > 0 && each.port < 65_536,
  );
  return isValid ? { hosts, parameters } : null;
};

/**
 * Parses a URL of libpq (PostgreSQL documentation, "Connection URIs"). Neither `URL` nor `pg` reads one with several hosts.
 * @returns null if it is invalid, or a part of the password could be taken for something else
 */
export const parsePostgresUrl = (text: string): PostgresUrl | null => {
  try {
    return parse(text.trim());
  } catch {
    return null; // a stray %
  }
};
