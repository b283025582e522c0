import { LRUCache } from 'lru-cache';
import { generateRandomCodeVerifier, generateRandomNonce, generateRandomState } from 'oauth4webapi';

import { refusal } from '#lib/model/refusal.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';

import type { OidcSettings } from '../config/keys.ts';
import { userOf } from './claims.ts';
import type { ExternalUser } from './claims.ts';
import { discoverProvider } from './provider.ts';
import type { Attempt, Provider } from './provider.ts';

/** How long a user may take at the provider. */
export const LOGIN_MS: Ms = 15 * 60_000;
const MAX_STARTED = 10_000;

/** What a login has brought. */
export interface Finished {
  readonly user: ExternalUser;
  /** What an administrator should know about it; null: nothing. */
  readonly warning: string | null;
  /** Where the user logs out at the provider; null: nowhere. */
  readonly logoutUrl: string | null;
}

/** A login that was started. */
export interface Started {
  /** The page that the user wanted. */
  readonly to: string;
  readonly isExpired: () => boolean;
  /**
   * @param callback the URL that the provider sent the browser to
   * @throws NoRoleError if the user may not log in
   */
  readonly finish: (callback: URL) => Promise<Finished>;
}

const finish = async (
  settings: OidcSettings,
  provider: Provider,
  attempt: Attempt,
  callback: URL,
): Promise<Finished> => {
  const { profile, logoutUrl } = await provider.redeem(attempt, callback);
  return { ...userOf(settings, profile), logoutUrl };
};

/** The logins that are under way at the OpenID provider. */
export const createOidc = (
  connector: Pick<Connector, 'client'>,
  settings: () => OidcSettings | null,
  now: () => Ms,
) => {
  /** Expired logins stay, because their users still want their page. */
  const started = new LRUCache<string, Started>({ max: MAX_STARTED });
  return {
    /** The name of the provider; null: there is none. */
    name: (): string | null => settings()?.name ?? null,
    /**
     * Starts a login. The browser must keep `state` until it comes back, so that nobody can finish a login in somebody
     * else's browser.
     */
    start: async (
      redirectUri: string,
      to: string,
    ): Promise<{ readonly url: string; readonly state: string }> => {
      const given = settings();
      if (given === null) throw refusal('not-found', 'the configuration has no auth.oidc');
      const provider = await discoverProvider(connector, given);
      const state = generateRandomState();
      const attempt = {
        state,
        nonce: generateRandomNonce(),
        verifier: generateRandomCodeVerifier(),
        redirectUri,
      };
      const until = now() + LOGIN_MS;
      started.set(state, {
        to,
        isExpired: () => until <= now(),
        finish: (callback) => finish(given, provider, attempt, callback),
      });
      return { url: await provider.loginUrl(attempt), state };
    },
    /** Returns a login once; null: it was taken, or started before Quorate did. */
    take: (state: string): Started | null => {
      const login = started.get(state) ?? null;
      started.delete(state);
      return login;
    },
  };
};
export type Oidc = ReturnType<typeof createOidc>;
