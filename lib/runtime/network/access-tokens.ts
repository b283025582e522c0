import { createPrivateKey, randomUUID } from 'node:crypto';

import { SignJWT } from 'jose';
import {
  allowInsecureRequests,
  ClientSecretBasic,
  ClientSecretPost,
  customFetch,
  genericTokenEndpointRequest,
  processGenericTokenEndpointResponse,
  ResponseBodyError,
  WWWAuthenticateChallengeError,
} from 'oauth4webapi';
import type { ClientAuth, TokenEndpointResponse } from 'oauth4webapi';
import type { Dispatcher } from 'undici';

import type { Access, Assertion, OAuth2 } from '#lib/model/targets/access.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Gate } from './gate/gate.ts';
import { oauthErrorOf } from './oauth-error.ts';
import { fetchWith } from './request-once.ts';

/** A token is renewed this long before it expires. */
const EARLY_MS = 10_000;
const TIMEOUT_MS = 10_000;
const UNAUTHORIZED = [400, 401];

interface Held {
  readonly token: Promise<string>;
  /** Infinity until the server has responded, and if the token doesn't expire. */
  expiresAt: Ms;
}

const isRefusal = (cause: unknown): boolean =>
  (cause instanceof ResponseBodyError || cause instanceof WWWAuthenticateChallengeError) &&
  UNAUTHORIZED.includes(cause.status);

const request = async (
  { tokenUrl, clientId }: OAuth2,
  authentication: ClientAuth,
  grant: string,
  parameters: Readonly<Record<string, string>>,
  client: Dispatcher,
): Promise<TokenEndpointResponse> => {
  const { origin } = new URL(tokenUrl);
  const server = { issuer: origin, token_endpoint: tokenUrl };
  const response = await genericTokenEndpointRequest(
    server,
    { client_id: clientId },
    authentication,
    grant,
    parameters,
    {
      [allowInsecureRequests]: true, // as Prometheus does
      [customFetch]: fetchWith(client, TIMEOUT_MS),
    },
  );
  return processGenericTokenEndpointResponse(server, { client_id: clientId }, response);
};

const sign = ({ clientId, scopes }: OAuth2, assertion: Assertion): Promise<string> => {
  const { key, keyId, algorithm, issuer, audience, claims } = assertion;
  return new SignJWT({ ...(scopes.length === 0 ? {} : { scope: scopes.join(' ') }), ...claims })
    .setProtectedHeader({ alg: algorithm, typ: 'JWT', ...(keyId === null ? {} : { kid: keyId }) })
    .setIssuer(issuer)
    .setSubject(clientId)
    .setAudience(audience)
    .setJti(randomUUID())
    .setIssuedAt()
    .setExpirationTime('10m')
    .sign(createPrivateKey(key));
};

const requestToken = async (settings: OAuth2, client: Dispatcher): Promise<TokenEndpointResponse> => {
  const { scopes, assertion, clientSecret } = settings;
  const parameters = {
    ...(scopes.length === 0 ? {} : { scope: scopes.join(' ') }),
    ...settings.parameters,
  };
  if (assertion !== null) {
    const signed = { ...parameters, assertion: await sign(settings, assertion) };
    const unauthenticated = (): void => undefined; // the signature says who we are
    return request(settings, unauthenticated, 'urn:ietf:params:oauth:grant-type:jwt-bearer', signed, client);
  }
  const withSecret = (authentication: ClientAuth): Promise<TokenEndpointResponse> =>
    request(settings, authentication, 'client_credentials', parameters, client);
  // Servers must support the first way; some only support the second.
  return withSecret(ClientSecretBasic(clientSecret)).catch((cause: unknown) => {
    if (isRefusal(cause)) return withSecret(ClientSecretPost(clientSecret));
    throw cause;
  });
};

/**
 * Access tokens for our own client credentials (RFC 6749, section 4.4), each shared by all requests with the same
 * settings until it expires.
 * @param open connects to the token server
 */
export const createAccessTokens = (
  open: (origin: string, access: Access) => Dispatcher,
  now: () => Ms,
  gate: Gate,
) => {
  const held = new Map<string, Held>();

  const fetchToken = async (settings: OAuth2): Promise<TokenEndpointResponse> => {
    const { tokenUrl, access } = settings;
    const attempts = gate.attempts(tokenUrl, { ...access, authorization: JSON.stringify(settings) });
    const standing = attempts.standing(tokenUrl, now());
    if (standing !== null) throw new Error(standing.error);
    const client = open(new URL(tokenUrl).origin, access);
    try {
      const response = await requestToken(settings, client);
      attempts.accepted(tokenUrl);
      return response;
    } catch (cause) {
      const said = await oauthErrorOf(cause);
      const error = `no access token from ${tokenUrl}: ${said?.error_description ?? said?.error ?? messageOf(cause)}`;
      if (isRefusal(cause)) attempts.refused(tokenUrl, { kind: 'login', error }, now());
      throw new Error(error, { cause });
    } finally {
      client.destroy().catch(() => undefined);
    }
  };

  return (settings: OAuth2): Promise<string> => {
    for (const [key, { expiresAt }] of held) if (expiresAt <= now()) held.delete(key);
    const key = JSON.stringify(settings);
    const known = held.get(key);
    if (known !== undefined) return known.token;
    const entry: Held = {
      expiresAt: Infinity,
      token: fetchToken(settings).then(
        ({ access_token: token, expires_in: seconds }) => {
          if (seconds !== undefined) entry.expiresAt = now() + seconds * 1000 - EARLY_MS;
          return token;
        },
        (cause: unknown) => {
          held.delete(key);
          throw cause;
        },
      ),
    };
    held.set(key, entry);
    return entry.token;
  };
};
