import { isHandlerPath, routedPath } from '#lib/model/handler-path.ts';
import type { LoginSettings } from '#lib/model/rights/principal.ts';

import { ELEMENT_SCRIPT, EMBED_PAGE, STATUS_PAGE } from './framing.ts';
import type { RequestOutline } from './request.ts';
import type { ProblemDto } from './schema.ts';

const LOOPBACK = /^(localhost|127(?:\.\d{1,3}){3}|\[::1\])(?::\d+)?$/i;
const ADDRESS = /^(?:\d{1,3}(?:\.\d{1,3}){3}|\[[\da-f:.]+\])(?::\d+)?$/i;
const SAFE = new Set(['GET', 'HEAD', 'OPTIONS']);
const EMBED_DATA = /^\/embed\/[^/]+\/data$/;
/** Images are requested without an `Origin`, so only their token decides. */
const EMBED_IMAGE = /^\/embed\/(?:cluster\/badge|[^/]+\/image)$/;

interface Rejection {
  readonly status: number;
  readonly body: ProblemDto;
}

/** Whether the `Host` header is a loopback name. Protects against DNS rebinding. */
export const isLoopbackHost = (host: string): boolean => LOOPBACK.test(host);

/** Whether it is an IP address, which can't be made to lead elsewhere. */
export const isAddressHost = (host: string): boolean => ADDRESS.test(host);

/**
 * Whether a browser sent the request for another site's page. `Sec-Fetch-Site` (Fetch Metadata) is the best signal,
 * but browsers send it only to HTTPS and loopback addresses. Elsewhere, `Origin` and `Referer` are used instead.
 * Non-browser clients send none of the three. `X-Forwarded-Host` is ignored, because any client can set it.
 */
const isForeign = ({ headers }: RequestOutline, external: URL | null): boolean => {
  const isOurs = (address: string): boolean => {
    const url = URL.parse(address);
    return url !== null && (url.host === headers.get('host') || url.origin === external?.origin);
  };
  const site = headers.get('sec-fetch-site');
  if (site !== null && site !== 'same-origin' && site !== 'none') return true;
  const from = headers.get('origin') ?? (site === null ? headers.get('referer') : null);
  return from !== null && !isOurs(from);
};

/**
 * Whether another site may make this request: it may open our pages in their own tab, as when a user follows a
 * link, and load embeds and status pages. `framingHeaders` controls who may frame an embed, and `mayReadEmbed` who may read its
 * data, which requires an `Origin` header.
 */
const isOpenToForeigners = (request: RequestOutline): boolean => {
  if (!SAFE.has(request.method)) return false;
  const path = routedPath(request.url);
  if (EMBED_IMAGE.test(path) || path === ELEMENT_SCRIPT) return true;
  if (EMBED_DATA.test(path)) return request.headers.has('origin');
  if (isHandlerPath(path)) return false;
  const mode = request.headers.get('sec-fetch-mode');
  if (mode === null) return true; // old browsers don't send it, so this may be a followed link
  const isPrefetch = request.headers.get('sec-purpose')?.includes('prefetch') ?? false;
  const isTab = request.headers.get('sec-fetch-dest') === 'document';
  return mode === 'navigate' && !isPrefetch && (isTab || EMBED_PAGE.test(path) || STATUS_PAGE.test(path));
};

/**
 * Whether accounts prevent DNS rebinding, so that Quorate may have any name: a page at a name that leads here has no
 * session. Where everybody may read, only addresses are accepted.
 */
const mayHaveAnyName = (host: string, accounts: LoginSettings | null): boolean =>
  accounts?.isRequired === true && (!accounts.isAnonymousReader || isAddressHost(host));

/**
 * Rejects requests of other sites' pages, which may neither read nor change anything. The request's host must be ours (a
 * loopback name or `external_url`), which prevents DNS rebinding.
 * @param accounts null while the engine isn't running
 * @param isShared whether the user lets the sender's origin make this request
 * @returns null if the request may proceed
 */
export const guard = (
  request: RequestOutline,
  externalUrl: string | null,
  accounts: LoginSettings | null = null,
  isShared = false,
): Rejection | null => {
  const host = request.headers.get('host') ?? '';
  const external = externalUrl === null ? null : new URL(externalUrl);
  // Parsed with the scheme of `external_url`, so that a proxy may include the default port.
  const isExternal = external !== null && URL.parse(`${external.protocol}//${host}`)?.host === external.host;
  if (!isLoopbackHost(host) && !isExternal && !mayHaveAnyName(host, accounts))
    return {
      status: 403,
      body: {
        code: 'foreign-host',
        message: `the host "${host}" is not one of ours: use a loopback name, or set self.external_url`,
      },
    };
  if (isShared || !isForeign(request, external) || isOpenToForeigners(request)) return null;
  const origin = request.headers.get('origin');
  return {
    status: 403,
    body: {
      code: 'foreign-origin',
      message: `pages of ${origin === null || origin === 'null' ? 'another origin' : origin} may neither read nor change anything here; if Quorate itself is served there, set self.external_url`,
    },
  };
};
