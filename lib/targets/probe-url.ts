import type { TargetUrl } from '#lib/model/targets/target-url.ts';

import type { AddressReport } from './address-report.ts';
import { hasTlsSettings } from './credentials.ts';
import type { Credentials } from './credentials.ts';

type Probe = (url: TargetUrl, credentials: Credentials) => Promise<AddressReport>;

/** How the libraries for MySQL and PostgreSQL say it. */
const HAS_NO_TLS = /does not support (?:secure|SSL)/;

/** Servers answer plain HTTP on a TLS port with 400, or not at all. */
const isOnlyOpen = ({ found, status, missing, recognized }: AddressReport): boolean =>
  (missing ?? recognized) === undefined &&
  (status ?? 400) === 400 &&
  found.length > 0 &&
  found.every(({ kind, failure }) => kind === 'tcp' || (kind === 'heartbeat' && failure !== undefined));

/** Tries with TLS, without it, or both. */
const probeHost = async (probe: Probe, url: TargetUrl, credentials: Credentials): Promise<AddressReport> => {
  const { tls, protocol } = url;
  const secure: TargetUrl = { ...url, scheme: 'https' };
  if (tls === undefined || tls === 'verified') return probe(url, credentials);
  const isVerified = (credentials.ca ?? credentials.serverName) !== undefined;
  if (tls !== 'optional' && !isVerified) {
    const seen = await probe(secure, { insecureSkipVerify: true, ...credentials });
    const mayBePlain = tls === 'preferred' && !hasTlsSettings(credentials);
    if (mayBePlain && HAS_NO_TLS.test(seen.error ?? '')) return probe(url, credentials);
    return credentials.insecureSkipVerify === undefined ? { ...seen, isUnverified: true } : seen;
  }
  if (hasTlsSettings(credentials)) return probe(secure, credentials);
  const plain = await probe(url, credentials);
  const needsTls = plain.missing?.what === 'encryption';
  if (!needsTls && (protocol !== undefined || plain.isMysql === true || !isOnlyOpen(plain))) return plain;
  const secured = await probe(secure, credentials);
  return isOnlyOpen(secured) || secured.found.length === 0 ? plain : secured;
};

/** Detects what runs at a URL, in the ways that it leaves open. Of several hosts, the first that is there counts. */
export const probeUrl = async (
  probe: Probe,
  { others = [], ...url }: TargetUrl,
  credentials: Credentials,
): Promise<AddressReport> => {
  const first = await probeHost(probe, url, credentials);
  if (first.found.length > 0) return first;
  for (const address of others) {
    const seen = await probeHost(probe, { ...url, address }, credentials);
    if (seen.found.length > 0) return seen;
  }
  return first;
};
