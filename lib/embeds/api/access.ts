import { createHmac, timingSafeEqual } from 'node:crypto';

import { isLoopbackAddress } from '#lib/http/client-address.ts';
import { isForwarded } from '#lib/http/forwarded.ts';
import { EMBED_PAGE, isOwnOrigin, mayReadEmbed } from '#lib/http/framing.ts';
import type { RequestOutline } from '#lib/http/request.ts';
import { needsLogin } from '#lib/model/rights/principal.ts';

import type { EmbedServices } from './services.ts';
import { embedContent, hasValidToken } from './token.ts';

type RequestHeaders = Pick<Headers, 'get'>;

/** Why a panel isn't shown: the name of its message. */
export type EmbedRefusal =
  | 'invalid-token'
  | 'refused'
  | 'unsigned-accounts'
  | 'unsigned-proxy'
  | 'unsigned-dashboard'
  | 'unsigned';

/** Whether an embed URL has no token. A wrong token never counts as none. */
export const isUnsigned = (query: URLSearchParams): boolean => (query.get('token') ?? '') === '';

/** The sites that may frame a panel at this address. */
export const framingOrigins = (engine: EmbedServices, query: URLSearchParams): readonly string[] => {
  const isSigned = !isUnsigned(query) && query.getAll('token').length === 1;
  const sites = isSigned ? engine.embeds.sites.list() : [];
  return [...engine.allowedOrigins(), ...sites.map(({ origin }) => origin)];
};

/**
 * Lets the page of an unsigned embed refresh its own content, until Quorate restarts. In a sandboxed frame it has no
 * origin, like the sandboxed frames of any other site; but no other site can read this key from its HTML.
 */
export const frameKey = ({ accounts }: EmbedServices, panel: string, query: URLSearchParams): string =>
  createHmac('sha256', accounts.ownToken)
    .update(JSON.stringify(embedContent(panel, query)))
    .digest('base64url');

const hasFrameKey = (engine: EmbedServices, panel: string, query: URLSearchParams): boolean => {
  const [sent, expected] = [
    Buffer.from(query.get('frame') ?? ''),
    Buffer.from(frameKey(engine, panel, query)),
  ];
  return sent.length === expected.length && timingSafeEqual(sent, expected);
};

/** Next.js puts the other end of the connection into `X-Forwarded-For`. */
const isFromThisMachine = (headers: RequestHeaders): boolean =>
  !isForwarded(headers) && isLoopbackAddress(headers.get('x-forwarded-for') ?? '::1');

/** Why the page of a panel may not be opened; null: it may. `framingHeaders` controls who may frame it. */
export const pageRefusal = (
  engine: EmbedServices,
  panel: string,
  query: URLSearchParams,
  headers: RequestHeaders,
): EmbedRefusal | null => {
  if (!isUnsigned(query)) return hasValidToken(engine.embeds, panel, query) ? null : 'invalid-token';
  const login = engine.accounts.settings();
  if (needsLogin(login, isForwarded(headers)))
    return login.isRequired ? 'unsigned-accounts' : 'unsigned-proxy';
  // It may show logs, and its variables become part of its queries.
  if (panel === 'dashboard') return 'unsigned-dashboard';
  const { allowedOrigins, allowUnsigned } = engine.config();
  // A reverse proxy may publish `/embed/` only for the signed link of a status page.
  return allowedOrigins.length > 0 || allowUnsigned || isFromThisMachine(headers) ? null : 'unsigned';
};

/** Why a request may not read the data of a panel; null: it may. */
export const dataRefusal = (
  engine: EmbedServices,
  panel: string,
  query: URLSearchParams,
  request: RequestOutline,
): EmbedRefusal | null => {
  if (!isUnsigned(query))
    return isOwnOrigin(request) || mayReadEmbed(request, framingOrigins(engine, query))
      ? pageRefusal(engine, panel, query, request.headers)
      : 'refused';
  const { allowedOrigins, allowUnsigned } = engine.config();
  const origin = request.headers.get('origin') ?? '';
  const mayRead =
    origin === 'null'
      ? allowedOrigins.length > 0 && hasFrameKey(engine, panel, query)
      : isOwnOrigin(request) || (allowUnsigned && allowedOrigins.includes(origin));
  return pageRefusal(engine, panel, query, request.headers) ?? (mayRead ? null : 'unsigned');
};

/** The HTTP status of a page: 403 for an embed that is refused. Next pages can't set their own status. */
export const embedPageStatus = (engine: EmbedServices, url: URL, headers: RequestHeaders): 200 | 403 => {
  const panel = EMBED_PAGE.exec(url.pathname)?.[1];
  return panel === undefined || pageRefusal(engine, panel, url.searchParams, headers) === null ? 200 : 403;
};
