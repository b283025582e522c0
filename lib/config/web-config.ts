// The file of `--web.config.file` (Prometheus's exporter-toolkit, "Web configuration").
import { readFileSync } from 'node:fs';

import { z } from 'zod';

import { decodeText } from '#lib/model/strings/decode-text.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { flag } from '#lib/model/yaml/scalar.ts';
import { assertUsable, isKnownCipher } from '#lib/runtime/network/server-tls.ts';
import type { ServerTls } from '#lib/runtime/network/server-tls.ts';

import { createAccessReader, tlsVersion } from './access.ts';
import { problemText } from './problem.ts';
import { createReading, parseConfig, parseKeys } from './reading.ts';
import type { Reading } from './reading.ts';

export interface WebConfig {
  /** Null: plain HTTP. */
  readonly tls: ServerTls | null;
  /** For every response. */
  readonly headers: Readonly<Record<string, string>>;
  readonly warnings: readonly string[];
  /** All that were read. */
  readonly files: readonly string[];
}

/** OpenSSL's name for one of Go's. Those of TLS 1.3 are the same. */
const cipherName = (name: string): string =>
  name.includes('_WITH_')
    ? name.replaceAll(/^TLS_(?:RSA_)?|WITH_|CBC_|(?<=AES)_|(?<=POLY1305)_SHA256/g, '').replaceAll('_', '-')
    : name;

const text = z.string().optional();
const tlsKeys = z.strictObject({
  cert: text,
  cert_file: text,
  key: text,
  key_file: text,
  client_ca: text,
  client_ca_file: text,
  client_auth_type: z
    .enum([
      '',
      'NoClientCert',
      'RequestClientCert',
      'RequireAnyClientCert',
      'RequireClientCert',
      'VerifyClientCertIfGiven',
      'RequireAndVerifyClientCert',
    ])
    .default(''),
  client_allowed_sans: z.array(z.string()).optional(),
  min_version: tlsVersion.optional(),
  max_version: tlsVersion.optional(),
  cipher_suites: z
    .array(
      z.string().transform(cipherName).refine(isKnownCipher, 'isn’t a supported cipher suite; remove it'),
    )
    .default([]),
  prefer_server_cipher_suites: flag.default(true),
  curve_preferences: z
    .array(z.enum(['CurveP256', 'CurveP384', 'CurveP521', 'X25519', 'X25519MLKEM768']))
    .default([]),
});

const header = z
  .string()
  .regex(/^[ -~]*$/, 'must be one line of ASCII')
  .default('');
/** A protection that Quorate lacks is an error: with a warning, the port would be more open than the file says. */
export const webKeys = z.strictObject({
  tls_server_config: tlsKeys.optional(),
  http_server_config: z
    .strictObject({
      http2: flag.optional(),
      headers: z
        .strictObject({
          'Strict-Transport-Security': header,
          'X-Content-Type-Options': z.enum(['', 'nosniff']).default(''),
          'X-XSS-Protection': header,
          'X-Frame-Options': header,
          'Content-Security-Policy': header.refine(
            (value) => value === '',
            'isn’t supported, because Quorate sets its own; remove it, or let a reverse proxy add it',
          ),
        })
        .prefault({}),
    })
    .prefault({}),
  basic_auth_users: z
    .record(z.string(), z.unknown())
    .refine(
      (users) => Object.keys(users).length === 0,
      'isn’t supported. Remove it, and set auth.accounts: true in the configuration: people then log in, and programs send an API token as their basic_auth password',
    )
    .optional(),
  rate_limit: z
    .strictObject({ interval: text, burst: text })
    .refine(
      ({ interval = '' }) => !/[1-9]/.test(interval),
      'isn’t supported; remove it, and limit requests in a reverse proxy',
    )
    .optional(),
});

/** @throws Error that says why a server can't use these settings */
const tlsOf = (keys: z.infer<typeof tlsKeys>, { access }: Reading): ServerTls | null => {
  const given = Object.fromEntries(Object.entries(keys).filter(([, value]) => value !== ''));
  const [cert, key, ca] = ['cert', 'key', 'client_ca'].map((name) =>
    access.text(given, name, ['tls_server_config']),
  );
  const type = keys.client_auth_type || 'NoClientCert';
  const clients = {
    isRequested: type !== 'NoClientCert',
    isRequired: type.startsWith('Require'),
    isVerified: type.includes('Verify'),
  };
  const [minVersion, maxVersion] = [keys.min_version ?? 'TLSv1.2', keys.max_version ?? 'TLSv1.3'];
  if (
    cert === null &&
    key === null &&
    ca === null &&
    !clients.isRequested &&
    keys.client_allowed_sans === undefined
  )
    return null;
  if (!cert || !key) throw new Error('needs a certificate and its key; give cert_file and key_file');
  if ((ca !== null && !clients.isVerified) || (keys.client_allowed_sans !== undefined && !clients.isRequired))
    throw new Error(`with ${type}, clients aren’t checked; set client_auth_type: RequireAndVerifyClientCert`);
  if (clients.isVerified && !ca?.includes('BEGIN CERTIFICATE'))
    throw new Error(`${type} needs a client_ca_file with certificates in PEM format`);
  if (maxVersion < minVersion || maxVersion < 'TLSv1.2')
    throw new Error('max_version is below min_version or TLS12; raise it');
  const ciphers = keys.cipher_suites.join(':');
  const context = {
    cert,
    key,
    minVersion,
    maxVersion,
    ...(ca ? { ca } : {}),
    ...(ciphers === '' ? {} : { ciphers }),
    honorCipherOrder: keys.prefer_server_cipher_suites,
    ecdhCurve: keys.curve_preferences.join(':').replaceAll('CurveP', 'P-') || 'auto',
  };
  assertUsable(context);
  return { context, clients, allowedNames: keys.client_allowed_sans ?? null };
};

/**
 * Reads a web configuration with its certificates.
 * @param file undefined or empty: there is none
 * @throws Error with one line for each problem
 */
export const readWebConfig = (file: string | undefined): WebConfig => {
  if (!file) return { tls: null, headers: {}, warnings: [], files: [] };
  const parsed = parseConfig(decodeText(readFileSync(file), file), file);
  if (!parsed.ok) throw new Error(parsed.problems.map(problemText).join('\n'));
  const reading = createReading(parsed, file, (report) => createAccessReader(file, report));
  const { problems, warnings, places, access } = reading;
  const data = parseKeys(webKeys, reading.writtenAt([]), reading);
  let tls: ServerTls | null = null;
  try {
    if (data?.tls_server_config !== undefined) tls = tlsOf(data.tls_server_config, reading);
  } catch (cause) {
    // An unreadable file is the better explanation.
    if (problems.length === 0)
      problems.push(places(['tls_server_config'], `tls_server_config: ${messageOf(cause)}`));
  }
  if (data === null || problems.length > 0) throw new Error(problems.map(problemText).join('\n'));
  const { 'X-Frame-Options': framing, ...headers } = data.http_server_config.headers;
  if (data.http_server_config.http2)
    warnings.push(places(['http_server_config', 'http2'], 'http2 has no effect: Quorate serves HTTP/1.1'));
  if (tls === null && data.tls_server_config !== undefined)
    warnings.push(places(['tls_server_config'], 'TLS is off, because there is no cert_file'));
  if (framing !== '')
    warnings.push(
      places(
        ['http_server_config', 'headers', 'X-Frame-Options'],
        'X-Frame-Options has no effect: other sites can frame only embeds, and only if embed.allowed_origins names them',
      ),
    );
  if ((tls?.context.minVersion ?? 'TLSv1.2') < 'TLSv1.2')
    warnings.push(places(['tls_server_config', 'min_version'], 'min_version has no effect below TLS12'));
  return {
    tls,
    headers: Object.fromEntries(Object.entries(headers).filter(([, value]) => value !== '')),
    warnings: warnings.map(problemText),
    files: [file, ...access.files],
  };
};
