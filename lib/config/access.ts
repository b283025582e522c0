import { readFileSync } from 'node:fs';
import path from 'node:path';
import { z } from 'zod';

import { codeOf } from '#lib/model/code-of.ts';
import { decodeText } from '#lib/model/strings/decode-text.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import { flag } from '#lib/model/yaml/scalar.ts';
import type { Access, TlsAccess, TlsVersion } from '#lib/model/targets/access.ts';

import { isHiddenFile } from './environment.ts';

const text = z.string().min(1);
const VERSIONS: Readonly<Record<string, TlsVersion>> = {
  TLS10: 'TLSv1',
  TLS11: 'TLSv1.1',
  TLS12: 'TLSv1.2',
  TLS13: 'TLSv1.3',
};
export const tlsVersion = z.enum(Object.keys(VERSIONS)).transform((name) => VERSIONS[name] ?? null);

/** Credentials, with the keys of `http_config` (Prometheus and Alertmanager documentation, "Configuration"). */
const credentialKeys = {
  basic_auth: z
    .strictObject({
      username: text.optional(),
      username_file: text.optional(),
      password: text.optional(),
      password_file: text.optional(),
    })
    .optional(),
  authorization: z
    .strictObject({
      type: text.default('Bearer'),
      credentials: text.optional(),
      credentials_file: text.optional(),
    })
    .optional(),
  /** The former names of `authorization`. */
  bearer_token: text.optional(),
  bearer_token_file: text.optional(),
};

/** Credentials and TLS settings, with the keys of a scrape job (Prometheus documentation, "Configuration"). */
export const accessKeys = {
  ...credentialKeys,
  tls_config: z
    .strictObject({
      ca: text.optional(),
      ca_file: text.optional(),
      cert: text.optional(),
      cert_file: text.optional(),
      key: text.optional(),
      key_file: text.optional(),
      server_name: text.optional(),
      insecure_skip_verify: flag.default(false),
      min_version: tlsVersion.optional(),
      max_version: tlsVersion.optional(),
    })
    .optional(),
};

const BEARER_TOKEN = /^[\w.~+/-]+=*$/;

const keys = z.object(accessKeys);
type AccessKeys = z.infer<typeof keys>;
type CredentialKeys = Omit<AccessKeys, 'tls_config'>;

export type Path = readonly PropertyKey[];

/**
 * Decides about a file that doesn't exist.
 * @returns a text to go on with; null: it is a problem
 */
export type OnMissing = (at: Path, file: string) => string | null;

/** Reads credentials, and keeps a list of the files they come from. */
export interface AccessReader {
  /**
   * @param at the path of the job or cluster in the configuration
   * @returns the access settings; an unreadable file is reported at its key
   */
  read(from: AccessKeys, at: Path): Access;
  /** The value of the `Authorization` header; null: none. */
  authorization(from: CredentialKeys, at: Path): string | null;
  /** The text of `key`, or of the file that `<key>_file` names; null if there is neither. */
  text(from: Readonly<Record<string, unknown>>, key: string, at: Path): string | null;
  /** The bearer token from `token` or `token_file` (RFC 6750); null if there is none. */
  token(from: { readonly token_file?: string | undefined }, at: Path): string | null;
  /** The text of a file; null if it can't be read, which is reported. */
  file(name: string, at: Path): string | null;
  report(at: Path, message: string): void;
  /** A reader for the settings in another file, which shares the list of files. */
  within(file: string, report: AccessReader['report']): AccessReader;
  /** The same reader, with its own decision about missing files. */
  tolerating(onMissing: OnMissing): AccessReader;
  /** The same reader, whose problems go elsewhere. */
  reportingTo(report: AccessReader['report']): AccessReader;
  readonly files: readonly string[];
  /** Relative file names start here. */
  readonly folder: string;
}

/**
 * @param file the configuration file; other files are relative to its folder
 * @param report reports a problem at a path in the configuration
 */
export const createAccessReader = (
  file: string | null,
  report: (at: Path, message: string) => void,
  onMissing: OnMissing = () => null,
  files: string[] = [],
): AccessReader => {
  const folder = file === null ? process.cwd() : path.dirname(path.resolve(file));
  const readAt = (name: string, at: Path, what: string): string | null => {
    const full = path.resolve(folder, name);
    if (isHiddenFile(full)) {
      report(at, 'a submitted configuration can’t name files in /proc');
      return null;
    }
    files.push(full);
    try {
      return decodeText(readFileSync(full));
    } catch (cause) {
      const substitute = codeOf(cause) === 'ENOENT' ? onMissing(at, full) : null;
      if (substitute === null) report(at, `${what} cannot be read: ${messageOf(cause)}`);
      return substitute;
    }
  };
  /** A value from the configuration or from a separate file. */
  const valueOf = (block: Readonly<Record<string, unknown>>, key: string, at: Path): string | null => {
    const inline = block[key];
    const named = block[`${key}_file`];
    if (typeof named !== 'string' || named === '') return typeof inline === 'string' ? inline : null;
    if (inline !== undefined && inline !== '') report([...at, key], `give ${key} or ${key}_file, not both`);
    return readAt(named, [...at, `${key}_file`], `${key}_file`);
  };

  const authorizationOf = (from: CredentialKeys, at: Path): string | null => {
    const hasToken = from.bearer_token !== undefined || from.bearer_token_file !== undefined;
    const ways = [
      ...(from.basic_auth === undefined ? [] : ['basic_auth']),
      ...(from.authorization === undefined ? [] : ['authorization']),
      ...(hasToken ? ['bearer_token'] : []),
    ];
    if (ways.length > 1) report([...at, ways[1] ?? ''], `give ${ways[0]} or ${ways[1]}, not both`);
    if (from.basic_auth !== undefined) {
      const place = [...at, 'basic_auth'];
      const user = valueOf(from.basic_auth, 'username', place)?.trim() ?? '';
      const password = valueOf(from.basic_auth, 'password', place)?.trim() ?? '';
      return `Basic ${Buffer.from(`${user}:${password}`).toString('base64')}`;
    }
    if (hasToken) return `Bearer ${valueOf(from, 'bearer_token', at)?.trim() ?? ''}`;
    if (from.authorization === undefined) return null;
    const credentials = valueOf(from.authorization, 'credentials', [...at, 'authorization']);
    return `${from.authorization.type} ${credentials?.trim() ?? ''}`.trim();
  };

  const tlsOf = (from: AccessKeys, at: Path): TlsAccess | null => {
    const { tls_config: tls } = from;
    if (tls === undefined) return null;
    const place = [...at, 'tls_config'];
    const cert = valueOf(tls, 'cert', place);
    const key = valueOf(tls, 'key', place);
    const named = (name: 'cert' | 'key'): boolean =>
      tls[name] !== undefined || tls[`${name}_file`] !== undefined;
    if (named('cert') !== named('key'))
      report(place, 'a client certificate needs both cert_file and key_file');
    return {
      ca: valueOf(tls, 'ca', place),
      cert,
      key,
      serverName: tls.server_name ?? null,
      insecure: tls.insecure_skip_verify,
      minVersion: tls.min_version ?? null,
      maxVersion: tls.max_version ?? null,
    };
  };

  const readText: AccessReader['text'] = (from, key, at) => valueOf(from, key, at)?.trim() ?? null;

  return {
    files,
    folder,
    within: (other, reportThere) => createAccessReader(other, reportThere, onMissing, files),
    reportingTo: (other) => createAccessReader(file, other, onMissing, files),
    tolerating: (decide) => createAccessReader(file, report, decide, files),
    report,
    file: (name, at) => readAt(name, at, name),
    text: readText,
    token: (from, at) => {
      const token = readText(from, 'token', at);
      const key = from.token_file === undefined ? 'token' : 'token_file';
      if (token !== null && !BEARER_TOKEN.test(token))
        report([...at, key], `${key} must hold one token of letters, digits and -._~+/`);
      return token;
    },
    authorization: authorizationOf,
    read: (from, at) => {
      const access = { authorization: authorizationOf(from, at), tls: tlsOf(from, at) };
      return access.authorization === null && access.tls === null ? OPEN_ACCESS : access;
    },
  };
};
