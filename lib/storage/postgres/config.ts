import path from 'node:path';

import { z } from 'zod';

import { accessKeys } from '#lib/config/access.ts';
import type { Reading } from '#lib/config/reading.ts';

import { CHANNEL_BINDINGS, SSL_MODES } from './settings.ts';
import type { PostgresSettings } from './settings.ts';
import { parsePostgresUrl } from './url.ts';
import type { PostgresUrl } from './url.ts';

export const postgresKeys = z.strictObject({
  url: z.string().min(1),
  password: z.string().min(1).optional(),
  password_file: z.string().min(1).optional(),
  tls_config: accessKeys.tls_config,
});
type Keys = z.output<typeof postgresKeys>;

const AT = ['storage', 'postgres'];
const AT_URL = [...AT, 'url'];
const TLS_FILES = { sslrootcert: 'ca_file', sslcert: 'cert_file', sslkey: 'key_file' } as const;
const KNOWN = new Set([
  'channel_binding',
  'password',
  'dbname',
  'sslmode',
  'application_name',
  ...Object.keys(TLS_FILES),
]);
/** What Quorate does anyway. */
const IMPLIED = new Set(['target_session_attrs=read-write', 'target_session_attrs=primary']);
const DEMANDS_TLS = /^(?:ssl=(?!false$|0$)|requiressl=1|channel_binding=require$)/;
/** Parameters of libpq that it would be unsafe to ignore. */
const UNSUPPORTED_PROTECTION =
  /^(?:gssencmode=require$|sslcertmode=require$|ssl_min_protocol_version=TLSv1\.3|(?:require_auth|requirepeer|sslcrl|sslcrldir)=)/;

const readTls = (
  given: Keys['tls_config'],
  parameters: PostgresUrl['parameters'],
  { access }: Reading,
): Pick<PostgresSettings, 'sslMode' | 'tls'> => {
  let keys = given;
  for (const [name, key] of Object.entries(TLS_FILES)) {
    const file = parameters[name];
    if (file === undefined) continue;
    if (given?.[key] !== undefined) access.report(AT_URL, `give ${name} or ${key}, not both`);
    keys = { insecure_skip_verify: false, ...keys, ...(file === 'system' ? {} : { [key]: file }) };
  }
  const { tls } = access.read({ tls_config: keys }, AT);
  const withTls = tls?.insecure === true ? 'require' : 'verify-full';
  const isDemanded = Object.entries(parameters).some((pair) => DEMANDS_TLS.test(pair.join('=')));
  const withoutTls = isDemanded ? 'require' : 'prefer';
  const mode = SSL_MODES.find(
    (each) => each === (parameters.sslmode ?? (tls === null ? withoutTls : withTls)),
  );
  if (mode === undefined) access.report(AT_URL, `sslmode must be one of ${SSL_MODES.join(', ')}`);
  else if (
    (tls !== null || isDemanded) &&
    (mode === 'disable' || mode === 'prefer' || (tls?.insecure === true && mode !== 'require'))
  )
    access.report(AT_URL, `sslmode=${mode} contradicts the other TLS settings; remove it`);
  const hasAuthority = tls !== null && tls.ca !== null && !tls.insecure;
  return { tls, sslMode: mode === 'require' && hasAuthority ? 'verify-ca' : (mode ?? 'verify-full') };
};

/** Reads `storage.postgres`. No problem quotes the URL, which may have the password. */
export const readPostgres = (
  keys: Keys | undefined,
  unblockedAddresses: readonly string[],
  reading: Reading,
): PostgresSettings | null => {
  if (keys === undefined) return null;
  const { access, warnings, places } = reading;
  const url = parsePostgresUrl(keys.url);
  if (typeof url === 'string') {
    access.report(AT_URL, `storage.postgres.url: ${url}`);
    return null;
  }
  const { hosts, user, parameters } = url;
  for (const [name, value] of Object.entries(parameters)) {
    const pair = `${name}=${value}`;
    if (UNSUPPORTED_PROTECTION.test(pair))
      access.report(
        AT_URL,
        `${name} in storage.postgres.url asks for protection that Quorate can’t give; replace it with sslmode=verify-full, channel_binding=require or a tls_config`,
      );
    else if (!KNOWN.has(name) && !IMPLIED.has(pair) && !DEMANDS_TLS.test(pair))
      warnings.push(places(AT_URL, `${name} in storage.postgres.url has no effect; remove it`));
  }
  const channelBinding = CHANNEL_BINDINGS.find((each) => each === parameters.channel_binding);
  if (channelBinding !== parameters.channel_binding)
    access.report(AT_URL, `channel_binding must be one of ${CHANNEL_BINDINGS.join(', ')}`);
  const password = access.text(keys, 'password', AT);
  if (password !== null && parameters.password !== undefined)
    access.report(AT_URL, 'give the password in the URL or beside it, not both');
  reading.hosts.push(...hosts.map(({ host }) => ({ at: AT_URL, host, places })));
  return {
    hosts,
    user,
    database: parameters.dbname ?? user,
    password: password ?? parameters.password ?? null,
    passwordFile: keys.password_file === undefined ? null : path.resolve(access.folder, keys.password_file),
    ...readTls(keys.tls_config, parameters, reading),
    channelBinding,
    applicationName: parameters.application_name ?? 'quorate',
    unblockedAddresses,
  };
};
