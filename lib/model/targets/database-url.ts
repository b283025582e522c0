import { parseHostPort, portOf, toHostPort } from './host-port.ts';
import type { HostPort } from './host-port.ts';

/** What a URL has for the credentials. */
export interface UrlLogin {
  readonly username?: string;
  readonly password?: string;
  readonly database?: string;
}

/**
 * - `optional`: without TLS, unless the server or the credentials need it.
 * - `preferred`: with TLS if the server has it.
 * - `required` and `preferred` verify the certificate only if the credentials say how.
 */
export type TlsMode = 'optional' | 'preferred' | 'required' | 'verified';

/** A connection string, such as `postgres://user:password@a,b:5433/shop?sslmode=require`. */
export interface DatabaseUrl {
  /** As endpoints name it. */
  readonly protocol: string;
  readonly addresses: readonly [HostPort, ...HostPort[]];
  readonly tls: TlsMode;
  readonly login: UrlLogin;
  /** The URL without its login, and without the parameters that Quorate ignores. */
  readonly shown: string;
}

interface Dialect {
  readonly protocol: string;
  readonly port: number;
  /** The mode for `prefer`, which is the default. Our client for PostgreSQL itself uses TLS where it can. */
  readonly prefer: TlsMode;
  /** Whether Quorate logs in to one database. */
  readonly hasDatabase: boolean;
}

const POSTGRESQL: Dialect = { protocol: 'postgresql', port: 5432, prefer: 'optional', hasDatabase: true };
const MYSQL: Dialect = { protocol: 'mysql', port: 3306, prefer: 'preferred', hasDatabase: false };
const DIALECTS = new Map([
  ['postgres', POSTGRESQL],
  ['postgresql', POSTGRESQL],
  ['mysql', MYSQL],
  ['mariadb', MYSQL],
]);
export const DATABASE_SCHEMES: readonly string[] = [...DIALECTS.keys()];

/** The words of libpq, of MySQL's clients, and of their drivers. Quorate never verifies a CA without the name. */
const MODES: readonly (readonly [RegExp, TlsMode | 'prefer'])[] = [
  [/^(?:disabled?|allow|false|0)$/, 'optional'],
  [/^prefer(?:red)?$/, 'prefer'],
  [/^(?:required?|skip-verify|no-verify|trust)$/, 'required'],
  [/^(?:verify[-_](?:ca|full|identity)|true|1)$/, 'verified'],
];
const MODE_KEYS = ['sslmode', 'ssl-mode', 'ssl_mode', 'ssl', 'tls'];
const MAX_HOSTS = 10;

/** JDBC and SQLAlchemy add their own words to the scheme. */
const SCHEME = /^(?:jdbc:)?([a-z]+)(?:\+\w+)?:\/\//i;
/** An `@` after the hosts may end a password with a `/` or `?`, whose beginning would be taken for a host. */
const PARTS = /^(?:([^:/?#]*)(?::([^/?#]*))?@)?([^@/?#]*)(?:\/([^@/?#]*))?(?:\?([^@#]*))?$/;

const addressOf = (host: string, port: number): HostPort | null => {
  const parsed = parseHostPort(host);
  if (!parsed.ok) return null;
  return toHostPort(`${new URL(`http://${parsed.address}`).hostname}:${portOf(parsed.address, port)}`);
};

/** @returns null if it is malformed @throws URIError */
const parse = (scheme: string, dialect: Dialect, rest: string): DatabaseUrl | string | null => {
  const [whole, user = '', secret = '', hosts = '', path = '', query = ''] = PARTS.exec(rest) ?? [];
  if (whole === undefined) return null;
  // Unlike in a form, a plus sign is no space.
  const pairs = query.split('&').map((pair) => pair.split(/=(.*)/s, 2).map(decodeURIComponent));
  const given = new Map(pairs.map(([name = '', value = '']) => [name.toLowerCase(), value]));
  const port = given.get('port') ?? String(dialect.port);
  if (!/^[1-9]\d*$/.test(port) || Number(port) > 65_535) return null;
  const listed = (given.get('host') ?? decodeURIComponent(hosts)).split(',');
  const addresses = listed.flatMap((host) => addressOf(host, Number(port)) ?? []);
  const [first, ...others] = new Set(addresses);
  if (first === undefined || addresses.length < listed.length) return null;
  if (listed.length > MAX_HOSTS)
    return `it has more than ${MAX_HOSTS} hosts; one is enough to find the others`;
  const word = MODE_KEYS.flatMap((key) => given.get(key)?.toLowerCase() ?? [])[0];
  const [, mode] = MODES.find(([words]) => words.test(word ?? 'prefer')) ?? [];
  if (mode === undefined)
    return 'its sslmode is unknown; use disable, prefer, require, verify-ca or verify-full';
  const username = given.get('user') ?? decodeURIComponent(user);
  const password = given.get('password') ?? decodeURIComponent(secret);
  const database = dialect.hasDatabase ? (given.get('dbname') ?? decodeURIComponent(path)) : '';
  if (/\p{Cc}/u.test(`${username}${password}${database}`)) return null;
  return {
    protocol: dialect.protocol,
    addresses: [first, ...others],
    tls: mode === 'prefer' ? dialect.prefer : mode,
    login: {
      ...(username === '' ? {} : { username }),
      ...(password === '' ? {} : { password }),
      ...(database === '' ? {} : { database }),
    },
    shown: `${scheme}://${[first, ...others].join(',')}${word === undefined ? '' : `?sslmode=${word}`}`,
  };
};

/** @returns null if it has no scheme of a database; or what to correct, which quotes nothing, since any part may be a password */
export const parseDatabaseUrl = (text: string): DatabaseUrl | string | null => {
  const [start = '', written = ''] = SCHEME.exec(text) ?? [];
  const scheme = written.toLowerCase();
  const dialect = DIALECTS.get(scheme);
  if (dialect === undefined) return null;
  const invalid = `write ${scheme}://USER:PASSWORD@HOST:${dialect.port}, and percent-encode any of /?#%@ in its parts`;
  try {
    return parse(scheme, dialect, text.slice(start.length)) ?? invalid;
  } catch {
    return invalid; // a stray %
  }
};
