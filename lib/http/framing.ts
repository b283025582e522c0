import type { RequestOutline } from './request.ts';

/** Pages that other origins may frame. The group captures the panel's name. */
export const EMBED_PAGE = /^\/embed\/([^/]+)$/;
/** The same for a status page. The group captures its slug. */
export const STATUS_PAGE = /^\/status\/([^/]+)$/;
/** Defines `<quorate-panel>`. It contains no data, so every page may load it. */
export const ELEMENT_SCRIPT = '/quorate-panel.js';
const DIRECTIVES =
  "default-src 'self'; script-src 'self' 'unsafe-inline'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; worker-src 'self' blob:; object-src 'none'; base-uri 'none'; form-action 'self'";

const policy = (ancestors: string): string => `${DIRECTIVES}; frame-ancestors ${ancestors}`;

/**
 * The headers that control who may frame a page. Only embeds and status pages can be framed, and only by the allowed
 * origins; without any, nothing can be framed. These pages omit `x-frame-options`, because it doesn't
 * support a list of origins (CSP Level 3, §6.4.2: `frame-ancestors` replaces it).
 * @param pathname the path as requested
 * @param allowedOrigins null while the engine isn't running
 */
export const framingHeaders = (
  pathname: string,
  allowedOrigins: readonly string[] | null,
): Readonly<Record<string, string>> => {
  if (!EMBED_PAGE.test(pathname) && !(STATUS_PAGE.test(pathname) && Boolean(allowedOrigins?.length)))
    return { 'x-frame-options': 'DENY', 'content-security-policy': policy("'none'") };
  const ancestors =
    allowedOrigins === null || allowedOrigins.length === 0 ? "'none'" : allowedOrigins.join(' ');
  return { 'content-security-policy': policy(ancestors) };
};

/** Whether a request comes from one of our own pages, or from no browser. */
export const isOwnOrigin = ({ headers }: RequestOutline): boolean => {
  const origin = headers.get('origin');
  return origin === null || URL.parse(origin)?.host === headers.get('host');
};

/**
 * Whether a request may read the data of a signed embed. Our own pages and non-browser clients always
 * may. Pages of another origin may if that origin is allowed to frame us. Sandboxed frames have no origin to check,
 * so they may if any origin is allowed.
 */
export const mayReadEmbed = (request: RequestOutline, allowedOrigins: readonly string[]): boolean => {
  const origin = request.headers.get('origin') ?? '';
  if (origin === 'null') return allowedOrigins.length > 0;
  return allowedOrigins.includes(origin) || isOwnOrigin(request);
};

/**
 * A sandboxed frame has no origin, so it needs CORS even for our own data. No credentials are sent (Fetch, "CORS
 * protocol").
 */
export const EMBED_CORS = {
  'access-control-allow-origin': '*',
  'access-control-allow-methods': 'GET',
  'access-control-expose-headers': 'age, etag',
};
