import { createServer } from 'node:http';
import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http';
import { createServer as createHttpsServer } from 'node:https';
import type { ServerOptions } from 'node:https';
import { once } from 'node:events';

import Provider from 'oidc-provider';

/** A user of the provider: their claims. */
export type Person = { readonly sub: string } & Readonly<Record<string, unknown>>;

const CLAIMS = ['preferred_username', 'email', 'email_verified', 'groups', 'hd', 'realm_access', '_claim_names'];

export interface ProviderOptions {
  /** Where Quorate is, without a slash at the end. */
  readonly quorate: string;
  /** Who logs in next. */
  readonly person: () => Person;
  /** Whether the user must press a button, as on a login form. */
  readonly asks?: boolean;
  /** Whether the ID token has all claims. Otherwise only UserInfo has them. */
  readonly isTokenFull?: boolean;
  /** Answers in place of the provider if it returns true. */
  readonly intercept?: (request: IncomingMessage, response: ServerResponse) => boolean;
  readonly tls?: ServerOptions;
}

/** Starts an OpenID provider on a loopback port, with the client `quorate` and the secret `not-so-secret`. */
export const startProvider = async ({ quorate, person, asks, isTokenFull, intercept, tls }: ProviderOptions) => {
  const respond: RequestListener = (request, response) => {
    if (intercept?.(request, response) === true) return;
    if (request.url?.startsWith('/interaction') !== true) void provider.callback()(request, response);
    else if (asks === true && request.method === 'GET')
      response.setHeader('content-type', 'text/html').end('<form method="post"><button>Continue</button></form>');
    else void provider.interactionFinished(request, response, { login: { accountId: person().sub } });
  };
  const server = tls === undefined ? createServer(respond) : createHttpsServer(tls, respond);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const bound = server.address();
  const address = `127.0.0.1:${typeof bound === 'object' ? bound?.port : 0}`;
  const issuer = `${tls === undefined ? 'http' : 'https'}://${address}`;
  const provider: Provider = new Provider(issuer, {
    clients: [
      {
        client_id: 'quorate',
        client_secret: 'not-so-secret',
        redirect_uris: [`${quorate}/login/callback`],
        post_logout_redirect_uris: [`${quorate}/login`],
      },
    ],
    claims: { openid: ['sub'], profile: CLAIMS },
    conformIdTokenClaims: isTokenFull !== true,
    features: {
      devInteractions: { enabled: false },
      // The library's own pages load fonts from the internet.
      rpInitiatedLogout: {
        logoutSource: (context, form) => {
          context.body = `<!doctype html>${form}<button form="op.logoutForm" name="logout" value="yes">End session</button>`;
        },
        postLogoutSuccessSource: (context) => {
          context.body = 'Logged out';
        },
      },
    },
    renderError: (context, error) => {
      context.body = error;
    },
    interactions: { url: (_context, { uid }) => `/interaction/${uid}` },
    findAccount: (_context, accountId) => ({ accountId, claims: () => ({ ...person(), sub: accountId }) }),
    loadExistingGrant: async ({ oidc }) => {
      const accountId = oidc.session?.accountId;
      if (accountId === undefined) return undefined;
      const grant = new oidc.provider.Grant({ clientId: 'quorate', accountId });
      grant.addOIDCScope('openid profile');
      await grant.save();
      return grant;
    },
  });
  return {
    address,
    issuer,
    stop: async (): Promise<void> => {
      server.close().closeAllConnections();
      await once(server, 'close');
    },
  };
};

/**
 * What a browser does: follows the provider's redirects with its cookies, until they lead away from it.
 * @param get sends a request without following redirects
 */
export const visitProvider = async (
  start: string,
  get: (url: string, cookie: string) => Promise<{ readonly headers: Pick<Headers, 'get' | 'getSetCookie'> }> = (url, cookie) =>
    fetch(url, { redirect: 'manual', headers: { cookie } }),
): Promise<URL> => {
  let url = new URL(start);
  const jar = new Map<string, string>();
  while (url.origin === new URL(start).origin) {
    const { headers } = await get(url.href, [...jar.values()].join('; '));
    for (const [pair = ''] of headers.getSetCookie().map((each) => each.split(';', 1)))
      jar.set(pair.slice(0, pair.indexOf('=')), pair);
    const location = headers.get('location');
    if (location === null) throw new Error(`the provider stopped at ${url.href}`);
    url = new URL(location, url);
  }
  return url;
};
