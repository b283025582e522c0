import {
  allowInsecureRequests,
  authorizationCodeGrantRequest,
  calculatePKCECodeChallenge,
  ClientSecretPost,
  customFetch,
  discoveryRequest,
  getValidatedIdTokenClaims,
  None,
  processAuthorizationCodeResponse,
  processDiscoveryResponse,
  processUserInfoResponse,
  userInfoRequest,
  validateApplicationLevelSignature,
  validateAuthResponse,
} from 'oauth4webapi';
import type { AuthorizationServer, ClientAuth } from 'oauth4webapi';

import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import { proxyFor } from '#lib/runtime/network/proxy.ts';
import { fetchWith, withClient } from '#lib/runtime/network/request-once.ts';

import type { OidcSettings } from '../config/keys.ts';
import { isComplete, withUserInfo } from './claims.ts';
import type { Profile } from './claims.ts';
import { reasonOf } from './failure.ts';
import { logoutParams } from './logout.ts';

const REQUEST_MS: Ms = 10_000;
const MAX_RESPONSE_BYTES = 1 << 20;

/** What ties the provider's answer to one login. */
export interface Attempt {
  readonly state: string;
  readonly nonce: string;
  readonly verifier: string;
  readonly redirectUri: string;
}

const authentication = (
  { clientId, clientSecret, secretMethod }: OidcSettings,
  server: AuthorizationServer,
): ClientAuth => {
  if (clientSecret === null) return None();
  const methods = secretMethod === null ? server.token_endpoint_auth_methods_supported : [secretMethod];
  if (methods?.includes('client_secret_basic') === false) return ClientSecretPost(clientSecret);
  // The library also escapes `-`, `.` and `_`. That is valid, but some providers don't decode it.
  const login = btoa([clientId, clientSecret].map(encodeURIComponent).join(':'));
  return (_server, _client, _body, headers) => headers.set('authorization', `Basic ${login}`);
};

/** An address for a browser; null if the endpoint is no web address. */
const pageOf = (
  endpoint: string | undefined,
  query: Readonly<Record<string, string | null>>,
): string | null => {
  const url = URL.parse(endpoint ?? '');
  if (url === null || !/^https?:$/.test(url.protocol)) return null;
  for (const [name, value] of Object.entries(query)) if (value !== null) url.searchParams.set(name, value);
  return url.href;
};

/**
 * Reads what a provider offers, to log in there by the authorization code flow with PKCE (OpenID Connect Core 1.0,
 * section 3.1). All its errors say which request has failed, and why.
 */
export const discoverProvider = async (connector: Pick<Connector, 'client'>, settings: OidcSettings) => {
  const { access, clientId, issuer } = settings;
  const send: ReturnType<typeof fetchWith> = (url, request) => {
    const limits = { connectTimeout: REQUEST_MS, maxResponseSize: MAX_RESPONSE_BYTES };
    const client = connector.client(new URL(url).origin, access, limits);
    return withClient(client, () => fetchWith(client, REQUEST_MS)(url, request));
  };
  const options = {
    [allowInsecureRequests]: true, // a provider on the same machine; the issuer in the configuration says which scheme
    [customFetch]: send,
  };
  const step = async <T>(what: string, address: string | undefined, work: () => Promise<T>): Promise<T> => {
    try {
      return await work();
    } catch (cause) {
      const url = URL.parse(address ?? '');
      const proxy = URL.parse((url && proxyFor(url, access.http?.proxy ?? null)) ?? '');
      const where =
        url === null ? '' : ` at ${url.href}${proxy === null ? '' : ` through the proxy ${proxy.host}`}`;
      throw new Error(`${what} failed${where}: ${await reasonOf(cause)}`, { cause });
    }
  };
  const server = await step('discovery', issuer, async () =>
    processDiscoveryResponse(new URL(issuer), await discoveryRequest(new URL(issuer), options)),
  );
  const us = { client_id: clientId };

  const readTokens = async ({ state, nonce, verifier, redirectUri }: Attempt, callback: URL) => {
    const code = await step('authorization', undefined, async () =>
      validateAuthResponse(server, us, callback, state),
    );
    const { response, tokens } = await step('the token request', server.token_endpoint, async () => {
      const login = authentication(settings, server);
      const response = await authorizationCodeGrantRequest(
        server,
        us,
        login,
        code,
        redirectUri,
        verifier,
        options,
      );
      const expected = { expectedNonce: nonce, requireIdToken: true };
      return { response, tokens: await processAuthorizationCodeResponse(server, us, response, expected) };
    });
    await step('the signature check', server.jwks_uri, () =>
      validateApplicationLevelSignature(server, response, options),
    );
    return tokens;
  };

  /** Many providers keep the ID token short, and some refuse UserInfo although their token has all. */
  const completed = async (claims: Profile['claims'], accessToken: string): Promise<Profile> => {
    const profile = { issuer: server.issuer, claims, userInfoFailure: null };
    if (server.userinfo_endpoint === undefined || isComplete(settings, claims)) return profile;
    return step('the UserInfo request', server.userinfo_endpoint, async () =>
      processUserInfoResponse(
        server,
        us,
        claims.sub,
        await userInfoRequest(server, us, accessToken, options),
      ),
    ).then(
      (more) => ({ ...profile, claims: withUserInfo(claims, more) }),
      (cause: unknown) => ({ ...profile, userInfoFailure: messageOf(cause) }),
    );
  };

  const logoutUrl = (idToken = ''): string | null => {
    const params = logoutParams(settings, server.issuer, idToken);
    return params && pageOf(server.end_session_endpoint, params);
  };

  return {
    /** Where the user logs in. */
    loginUrl: async ({ state, nonce, verifier, redirectUri }: Attempt): Promise<string> => {
      const url = pageOf(server.authorization_endpoint, {
        client_id: clientId,
        redirect_uri: redirectUri,
        response_type: 'code',
        scope: settings.scopes.join(' '),
        state,
        nonce,
        code_challenge: await calculatePKCECodeChallenge(verifier),
        code_challenge_method: 'S256',
      });
      if (url === null) throw new Error(`${issuer} names no authorization_endpoint`);
      return url;
    },
    /**
     * Exchanges the code for what the provider knows about the user.
     * @param callback the URL that the provider sent the browser to
     * @returns also where this user logs out at the provider; null: nowhere
     */
    redeem: async (
      attempt: Attempt,
      callback: URL,
    ): Promise<{ readonly profile: Profile; readonly logoutUrl: string | null }> => {
      const tokens = await readTokens(attempt, callback);
      const claims = getValidatedIdTokenClaims(tokens);
      if (claims === undefined) throw new Error('the provider sent no ID token');
      return { profile: await completed(claims, tokens.access_token), logoutUrl: logoutUrl(tokens.id_token) };
    },
  };
};
export type Provider = Awaited<ReturnType<typeof discoverProvider>>;
