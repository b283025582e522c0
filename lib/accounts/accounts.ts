import { LOCAL, needsLogin, ROLE_PERMISSIONS } from '#lib/model/rights/principal.ts';
import type { LoginSettings, Principal } from '#lib/model/rights/principal.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Objects } from '#lib/storage/objects.ts';

import type { GivenToken } from './config/keys.ts';
import { createGrants } from './grants.ts';
import { createPasskeys } from './passkeys.ts';
import { anonymous, SCOPE_PERMISSIONS } from './principal.ts';
import { openReporterTokens } from './reporter-tokens.ts';
import { createSessions } from './sessions.ts';
import { hashSecret, newSecret, Store } from './store.ts';
import { createTokens, tokenGrants } from './tokens.ts';
import { createUsers, invitationGrants } from './users.ts';

/** Whether people need an account, as configured. */
export interface AccountSettings extends LoginSettings {
  /** The API tokens of the configuration. */
  readonly tokens: readonly GivenToken[];
  /** The reverse proxies on other machines, as addresses or CIDRs; absent: none. */
  readonly trustedProxies?: readonly string[];
}

/** What a request carries. */
export interface Credentials {
  /** The secret of a session. */
  readonly session: string | null;
  /** The header `Authorization`. */
  readonly authorization: string | null;
  /** Whether it has come through a proxy; absent: no. */
  readonly isForwarded?: boolean;
}

const BEARER = /^bearer +(\S+)$/i;
const BASIC = /^basic +([\w+/]+=*)$/i;

/** An API token: as `Bearer`, or as the password of any user name, for programs that offer nothing else. */
const tokenIn = (authorization: string): string => {
  const basic = BASIC.exec(authorization)?.[1];
  if (basic === undefined) return BEARER.exec(authorization)?.[1] ?? '';
  const text = Buffer.from(basic, 'base64').toString();
  return text.slice(text.indexOf(':') + 1);
};

/**
 * The users, sessions and API tokens of a data folder.
 * @param onForwarded is called at the first request that needs a login only because a proxy has forwarded it
 */
export const openAccounts = (
  objects: Objects,
  now: () => Ms,
  settings: () => AccountSettings,
  onForwarded: () => void = () => undefined,
) => {
  const store = new Store(objects, now);
  const users = createUsers(store, now);
  const reporters = openReporterTokens(objects, now);
  const grants = createGrants(store, () => settings().tokens.map(({ name }) => name));
  grants.include(() => [...tokenGrants(store), ...invitationGrants(store), ...reporters.grants()]);
  /** The sample cluster's, valid until Quorate stops. */
  const ownToken = newSecret();
  let hasSeenProxy = false;

  const tokenPrincipal = (secret: string): Principal | null => {
    const hash = hashSecret(secret);
    if (hash === hashSecret(ownToken)) return { ...anonymous(false), permissions: SCOPE_PERMISSIONS.ingest };
    const token = store.read().tokens.find((each) => each.hash === hash && store.isCurrent(each));
    const found = token ?? settings().tokens.find((each) => each.hash === hash);
    if (found === undefined) return null;
    if (token !== undefined) store.used(token);
    return {
      kind: 'token',
      name: found.name,
      permissions: SCOPE_PERMISSIONS[found.scope],
      cluster: found.cluster,
      editorOf: found.editorOf,
      user: null,
      credential: token?.id ?? null,
    };
  };
  const sessionPrincipal = (secret: string): Principal | null => {
    const hash = hashSecret(secret);
    const { sessions } = store.read();
    const session = sessions.find((each) => each.hash === hash && store.isCurrent(each));
    if (session === undefined) return null;
    store.used(session);
    const { id, name, role, editorOf } = users.get(session.user);
    return {
      kind: 'user',
      name,
      permissions: ROLE_PERMISSIONS[role],
      cluster: null,
      editorOf,
      user: id,
      credential: session.id,
    };
  };
  return {
    settings,
    /** Whether anybody has to log in, as far as is known. */
    isInUse: (): boolean => needsLogin(settings(), hasSeenProxy),
    users,
    sessions: createSessions(store, now),
    tokens: createTokens(store, grants, now),
    grants,
    passkeys: createPasskeys(store, now),
    reporters,
    ownToken,
    /** Aborted when a session or token is revoked or has expired. */
    ended: (id: string): AbortSignal => store.ended(id),
    /**
     * Who makes a request.
     * @returns null if it has an API token that isn't valid. An expired session makes it anonymous
     */
    authenticate: ({ session, authorization, isForwarded = false }: Credentials): Principal | null => {
      const reporter = authorization === null ? undefined : reporters.holderOf(tokenIn(authorization));
      if (reporter !== undefined)
        return { ...anonymous(false), kind: 'token', name: reporter.name, reportsAs: reporter.kind };
      const login = settings();
      const byToken = authorization === null ? null : tokenPrincipal(tokenIn(authorization));
      // A program such as an assistant gets a token for one cluster so that it doesn't pass on what the others say.
      if (!needsLogin(login, isForwarded)) return byToken?.cluster == null ? LOCAL : byToken;
      if (!login.isRequired && !hasSeenProxy) {
        hasSeenProxy = true;
        onForwarded();
      }
      const principal = byToken ?? (session === null ? null : sessionPrincipal(session));
      if (principal !== null) return principal;
      return authorization === null ? anonymous(login.isAnonymousReader) : null;
    },
  };
};
export type Accounts = ReturnType<typeof openAccounts>;
