import { isBrowser } from '#lib/http/browser.ts';
import { isForwarded } from '#lib/http/forwarded.ts';
import { perEngine, servicesOrNull } from '#lib/http/services.ts';
import { LOCAL } from '#lib/model/rights/principal.ts';
import type { Principal } from '#lib/model/rights/principal.ts';

import type { AccountServices } from './services.ts';

/** The status of the configuration is too much work for each request. */
const ownName = perEngine(
  'cookie-name',
  (engine) => `quorate_${/\d+$/.exec(engine.config().listen)?.[0] ?? ''}`,
);

/** Browsers send the cookies of one host to all its ports, so each Quorate has a name of its own. */
export const cookieName = (engine: AccountServices): string => {
  if (engine.isReplica === true) return 'quorate_replicas'; // they share their sessions, whatever their ports
  return ownName(engine);
};

/** The value of a cookie; null: there is none. */
export const cookieIn = (header: string | null, name: string): string | null => {
  const found = (header ?? '').split(';').find((pair) => pair.trim().startsWith(`${name}=`));
  return found === undefined ? null : found.slice(found.indexOf('=') + 1).trim();
};

const SESSION_COOKIES = /(?:^|;)\s*quorate_(?:\d+|replicas)=([\w-]+)/g;
const MAX_COOKIES = 8;

/**
 * Who makes a request; null if its API token isn't valid. Before the engine runs, pages can be opened, but have no data.
 */
export const authenticate = ({ headers }: { readonly headers: Pick<Headers, 'get'> }): Principal | null => {
  const engine = servicesOrNull<AccountServices>();
  if (engine === null) return LOCAL;
  const cookies = headers.get('cookie') ?? '';
  const way = { isForwarded: isForwarded(headers) };
  // Our pages send no token, so a browser's invalid one is its login at a proxy.
  const by = (session: string | null): Principal | null =>
    engine.accounts.authenticate({ ...way, session, authorization: headers.get('authorization') }) ??
    (session !== null || isBrowser(headers)
      ? engine.accounts.authenticate({ ...way, session, authorization: null })
      : null);
  const principal = by(cookieIn(cookies, cookieName(engine)));
  if (principal !== null && principal.kind !== 'anonymous') return principal;
  // A session keeps the name of its cookie when the state moves to PostgreSQL or back.
  const moved = cookies
    .matchAll(SESSION_COOKIES)
    .take(MAX_COOKIES)
    .map(([, secret = null]) => by(secret));
  return moved.find((each) => each?.kind === 'user') ?? principal;
};
