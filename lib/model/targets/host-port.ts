import { maskQuery } from '../rights/secret.ts';
import { NO_ICMP } from './target-kinds.ts';

declare const checked: unique symbol;
/** Created only by `parseHostPort`: `host:port`, or `host` alone for the scheme's default port. */
export type HostPort = string & { readonly [checked]: true };

export type ParsedHostPort =
  | { readonly ok: true; readonly address: HostPort }
  /** What is wrong with the text and how to fix it. Quotes the text, but no secrets in it. */
  | { readonly ok: false; readonly error: string };

const MAX_PORT = 65_535;
const MAX_SHOWN = 100;
/** Characters that end a host in a URL, or that URL parsers drop or decode. */
const NOT_IN_HOST = /[\s/?#@\\%]/;

const urlOf = (text: string): URL | null => URL.parse(`http://${text}`);

export const isHostPort = (text: string): text is HostPort =>
  !NOT_IN_HOST.test(text) && !text.endsWith(':') && (urlOf(text)?.hostname ?? '') !== '';

/** Whether a text has the scheme of a ping. */
export const isIcmp = (text: string): boolean => /^\s*(?:icmp|ping)(?:v?[46])?:\//i.test(text);

/** Parses an address. Hosts are names, IPv4 addresses, or IPv6 addresses in brackets. Ports are 1–65535. */
export const parseHostPort = (text: string): ParsedHostPort => {
  if (isIcmp(text)) return { ok: false, error: NO_ICMP };
  if (text.includes('@')) return { ok: false, error: 'an address contains credentials; write host:port' };
  const port = /^(?:[^:]*|\[.*\]):(\d+)$/.exec(text)?.[1];
  if (port !== undefined && (Number(port) < 1 || Number(port) > MAX_PORT))
    return { ok: false, error: `${text}: port ${port} is not between 1 and ${MAX_PORT}; correct the port` };
  if (isHostPort(text)) return { ok: true, address: text };
  return {
    ok: false,
    error: `"${maskQuery(text).slice(0, MAX_SHOWN)}" is not an address; write host:port, for example 10.0.0.1:9100 or [::1]:9100`,
  };
};

/** Like `parseHostPort`, but a port alone, such as `:9100`, is one of this machine, as in Prometheus. */
export const parseScrapeAddress = (text: string): ParsedHostPort =>
  parseHostPort(/^:\d+$/.test(text) ? `127.0.0.1${text}` : text);

/** For addresses that this program generates. @throws if the address is invalid */
export const toHostPort = (text: string): HostPort => {
  const parsed = parseHostPort(text);
  if (parsed.ok) return parsed.address;
  throw new Error(parsed.error);
};

/** The host as normalized by URLs, without brackets: `0x7f.1` is `127.0.0.1`. */
export const hostOf = (address: HostPort): string =>
  (urlOf(address)?.hostname ?? address).replace(/^\[|\]$/g, '');

/** The host in a text that may be an address; otherwise the text. */
export const hostIn = (text: string): string => (isHostPort(text) ? hostOf(text) : text);

/** @param fallback the port to return if the address has none */
export const portOf = (address: HostPort, fallback: number): number =>
  Number(/:(\d+)$/.exec(address.replace(/^\[.*\]/, ''))?.[1] ?? fallback);
