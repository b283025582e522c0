import { DNS_PORT, DNS_TYPES, dnsName } from './dns-check.ts';
import type { DnsType } from './dns-check.ts';
import { isIcmp, parseHostPort, portOf, toHostPort } from './host-port.ts';
import type { HostPort } from './host-port.ts';
import { NO_ICMP } from './target-kinds.ts';

/** What the URL of a gRPC or DNS check has in place of a path. */
export interface UrlSettings {
  readonly grpcService?: string | undefined;
  readonly dnsName?: string | undefined;
  readonly dnsType?: DnsType | undefined;
}

/** An address as users type it, such as `10.0.0.1:2379`, `grpc://host:50051/shop.Cart` or `dns://host/name?type=A`. */
export interface TargetUrl {
  /** The check that its scheme asks for; null: none in particular. */
  readonly kind: 'tcp' | 'grpc' | 'dns' | null;
  /** `https` stands for TLS with any protocol. */
  readonly scheme: 'http' | 'https';
  /** Always with a port. */
  readonly address: HostPort;
  /** With the query. */
  readonly path: string;
  readonly settings: UrlSettings;
}

type Failed = { readonly ok: false; readonly error: string };
type Parsed = { readonly ok: true; readonly url: TargetUrl } | Failed;

const SCHEMES = new Map<string, Pick<TargetUrl, 'kind' | 'scheme'>>([
  ['http', { kind: null, scheme: 'http' }],
  ['https', { kind: null, scheme: 'https' }],
  ['tcp', { kind: 'tcp', scheme: 'http' }],
  ['tls', { kind: null, scheme: 'https' }],
  ['grpc', { kind: 'grpc', scheme: 'http' }],
  ['grpcs', { kind: 'grpc', scheme: 'https' }],
  ['dns', { kind: 'dns', scheme: 'http' }],
  ['redis', { kind: null, scheme: 'http' }],
  ['rediss', { kind: null, scheme: 'https' }],
]);

const DNS_FORM = 'write dns://SERVER/NAME?type=A';
const failed = (error: string): Failed => ({ ok: false, error });

/** The host in a URL may be percent-encoded. */
const decoded = (authority: string): string => {
  try {
    return decodeURIComponent(authority);
  } catch {
    return authority;
  }
};

/** The form of the URL is that of RFC 4501. */
const withDnsQuery = (url: TargetUrl, { pathname, search }: URL): Parsed => {
  const name = pathname.slice(1);
  if (name !== '' && !dnsName.safeParse(name).success)
    return failed(`"${name}" isn’t a DNS name; ${DNS_FORM}`);
  const dnsType = DNS_TYPES.find((type) => search.toUpperCase() === `?TYPE=${type}`);
  if (search !== '' && dnsType === undefined)
    return failed(`${DNS_FORM}, with one of the types ${DNS_TYPES.join(', ')}`);
  const settings = {
    ...(name === '' ? {} : { dnsName: name }),
    ...(dnsType === undefined ? {} : { dnsType }),
  };
  return { ok: true, url: { ...url, settings } };
};

const withService = (url: TargetUrl, { pathname, search }: URL): Parsed => {
  if (search !== '' || pathname.includes('%'))
    return failed('write grpc://HOST:PORT/SERVICE, and give a service with special characters separately');
  return { ok: true, url: pathname === '/' ? url : { ...url, settings: { grpcService: pathname.slice(1) } } };
};

/**
 * Parses an address, ignoring spaces around it. An error says how to fix it, and quotes no secrets.
 * @param fallback the scheme of an address that has none
 */
export const parseTargetUrl = (text: string, fallback = 'http'): Parsed => {
  if (isIcmp(text)) return failed(NO_ICMP);
  const [, written = fallback, authority = '', rest = ''] =
    /^(?:([a-z][\w+.-]*):\/\/)?([^/?#]*)(.*)$/is.exec(text.trim()) ?? [];
  const known = SCHEMES.get(written.toLowerCase());
  if (known === undefined)
    return failed(
      `${written}:// isn’t supported; write host:port, or use one of ${[...SCHEMES.keys()].join(', ')}`,
    );
  const { kind, scheme } = known;
  const host = parseHostPort(decoded(authority));
  if (!host.ok) {
    if (text.includes('@'))
      return failed('a user and a password belong in the credentials, not in the address');
    return kind === 'dns' && authority === '' ? failed(`the DNS server is missing; ${DNS_FORM}`) : host;
  }
  const parts = new URL(`http://${host.address}/${rest.replace(/^\//, '')}`);
  const port = portOf(host.address, kind === 'dns' ? DNS_PORT : scheme === 'https' ? 443 : 80);
  const url = { kind, scheme, address: toHostPort(`${parts.hostname}:${port}`), path: '/', settings: {} };
  if (kind === 'dns') return withDnsQuery(url, parts);
  if (kind === 'grpc') return withService(url, parts);
  return { ok: true, url: { ...url, path: `${parts.pathname}${parts.search}` } };
};

interface Shown extends UrlSettings {
  readonly kind: string;
  readonly scheme: TargetUrl['scheme'];
  readonly address: string;
  readonly path?: string;
}

/** The scheme in the URL of a target. */
export const urlSchemeOf = ({ kind, scheme }: Pick<Shown, 'kind' | 'scheme'>): string => {
  if (kind === 'grpc') return scheme === 'https' ? 'grpcs' : 'grpc';
  if (kind.startsWith('redis')) return scheme === 'https' ? 'rediss' : 'redis';
  if (kind === 'tcp') return scheme === 'https' ? 'tls' : 'tcp';
  return kind === 'dns' ? kind : scheme;
};

/** The URL that stands for a target. */
export const formatTargetUrl = (target: Shown): string => {
  const { address, path = '/', grpcService, dnsName: name, dnsType = 'A' } = target;
  // A TCP check uses TLS only if it has a login.
  const origin = `${target.kind === 'tcp' ? 'tcp' : urlSchemeOf(target)}://${address}`;
  if (name) return `${origin}/${name}?type=${dnsType}`;
  if (grpcService) return `${origin}/${grpcService}`;
  return path === '/' ? origin : `${origin}${path}`;
};
