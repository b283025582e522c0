import 'server-only';

import { text } from '#lib/http/query.ts';
import { route } from '#lib/http/route.ts';
import { withBasePath } from '#lib/model/base-path.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { ownTarget } from '#lib/model/own-target.ts';

import { NoRoleError } from '../oidc/claims.ts';
import { LOGIN_MS } from '../oidc/logins.ts';
import type { Started } from '../oidc/logins.ts';
import {
  accounts,
  baseUrlOf,
  clientOf,
  COOKIE_S,
  cookieOf,
  externalAccount,
  originOf,
  recordLogin,
  revokeExternalAccount,
} from './accounts.ts';
import { cookieIn, cookieName } from './authenticate.ts';
import { live } from './services.ts';

const HTML = 'text/html';
const CALLBACK = '/login/callback';

/** A redirect, which can set several cookies. */
const redirect = (location: string, cookies: readonly string[] = []): Response => {
  const headers = new Headers({ location, 'cache-control': 'no-store', 'content-type': HTML });
  for (const cookie of cookies) headers.append('set-cookie', cookie);
  return new Response(null, { status: 303, headers });
};

const isHttps = (request: Request): boolean => originOf(request).startsWith('https:');

/** Each login has a cookie of its own, so that several tabs can log in at once. */
const stateName = (state: string): string => `${cookieName(live())}_state_${state.slice(0, 8)}`;
const stateCookie = (request: Request, state: string, value: string | null): string =>
  cookieOf(stateName(state), value, LOGIN_MS / 1000, isHttps(request), CALLBACK);

const startPath = (to: string): string => `/login/oidc?to=${encodeURIComponent(to)}`;
const doing = (): string => `quorate: logging in with ${live().oidc.name() ?? 'OpenID Connect'}`;

/**
 * Reports a failed login in our output, because the reason may help attackers.
 * @param kind what the login page says: 1 is a refusal
 * @returns the address of the login page, which still leads to `to`
 */
const failed = (kind: '1' | 'unreachable' | 'lost', to: string, reason: unknown): string => {
  console.error(`${doing()} failed: ${messageOf(reason)}`);
  return withBasePath(`/login?failed=${kind}${to === '/' ? '' : `&to=${encodeURIComponent(to)}`}`);
};

/** Whether the browser may have another name for us than the one that the provider sends it back to. */
const isElsewhere = (request: Request): boolean =>
  new URL(request.url).host !== new URL(originOf(request)).host;

const finish = async (request: Request, login: Started, cookies: readonly string[]): Promise<Response> => {
  try {
    const { user, warning, logoutUrl } = await login.finish(new URL(request.url));
    if (warning !== null) console.warn(`${doing()}: ${warning}`);
    const secret = accounts().sessions.open(await externalAccount(user), clientOf(request), logoutUrl);
    recordLogin(request, secret);
    const session = cookieOf(cookieName(live()), secret, COOKIE_S, isHttps(request));
    return redirect(withBasePath(login.to), [session, ...cookies]);
  } catch (cause) {
    if (cause instanceof NoRoleError) revokeExternalAccount(cause.identity);
    return redirect(failed('1', login.to, cause), cookies);
  }
};

/** Login at the OpenID provider. The provider sends browsers back, so these paths are outside of `/api`. */
export const oidcRoutes = [
  route('get /login/oidc', {
    summary: 'Log in at the OpenID provider',
    access: 'open',
    query: {
      to: text('the page to open afterwards'),
      moved: text('1: the browser was already sent on to self.external_url'),
    },
    answer: HTML,
    status: 303,
    handle: async ({ request, query }) => {
      accounts();
      const to = ownTarget(query.to ?? '/', originOf(request));
      // The cookie must be set at the address of the callback. Only once, because a proxy may hide that address from us.
      if (isElsewhere(request) && query.moved !== '1')
        return redirect(`${baseUrlOf(request)}${startPath(to)}&moved=1`);
      try {
        const { url, state } = await live().oidc.start(baseUrlOf(request) + CALLBACK, to);
        return redirect(url, [stateCookie(request, state, state)]);
      } catch (cause) {
        return redirect(failed('unreachable', to, cause));
      }
    },
  }),
  route('get /login/callback', {
    summary: 'Where the OpenID provider sends browsers back',
    access: 'open',
    answer: HTML,
    status: 303,
    handle: async ({ request }) => {
      accounts();
      const state = new URL(request.url).searchParams.get('state') ?? '';
      const login = live().oidc.take(state);
      if (login === null)
        return redirect(
          failed('lost', '/', 'this login was already used, or began before Quorate was started'),
        );
      // By now the user is known to the provider, so a new login passes without a question.
      if (login.isExpired()) return redirect(withBasePath(startPath(login.to)));
      if (cookieIn(request.headers.get('cookie'), stateName(state)) === state)
        return finish(request, login, [stateCookie(request, state, null)]);
      const reason = `the browser lacks the cookie of this login: it began in another browser, or cookies don’t pass at ${baseUrlOf(request)}`;
      return redirect(failed('lost', login.to, reason));
    },
  }),
] as const;
