import 'server-only';

import { stringify } from 'yaml';

import { isLoopbackListen } from '#lib/config/listen.ts';
import { clientAddress } from '#lib/http/client-address.ts';
import { iso, isoOrNull } from '#lib/http/dto.ts';
import { principal } from '#lib/http/principal.ts';
import { Problem } from '#lib/http/problem.ts';
import { currentPeer } from '#lib/http/server.ts';
import { servicesOrNull } from '#lib/http/services.ts';
import { BASE_PATH, withBasePath } from '#lib/model/base-path.ts';
import type { Principal } from '#lib/model/rights/principal.ts';

import type { Accounts } from '../accounts.ts';
import type { ExternalUser, Identity } from '../oidc/claims.ts';
import type { Maker } from '../ownership.ts';
import type { Client } from '../sessions.ts';
import type { User } from '../store.ts';
import { cookieName } from './authenticate.ts';
import type { SessionDto, UserDto } from './schema.ts';
import { live } from './services.ts';
import type { AccountServices } from './services.ts';

/** As long as the longest session. The server decides when a session ends. */
export const COOKIE_S = 30 * 86_400;

/** @throws Problem `not-enabled` if the sender needs no account: those that they made would be valid later */
export const accounts = (): Accounts => {
  const found = live().accounts;
  const { kind, reportsAs } = principal();
  if (found.settings().isRequired || (kind !== 'local' && reportsAs === undefined)) return found;
  throw new Problem(
    'not-enabled',
    'nobody needs an account here; auth.accounts: true in quorate.yml turns accounts on',
  );
};

/** Who answers for a secret that the current request makes. */
export const maker = (): Maker => live().accounts.grants.makerOf(principal());

/** Where a request comes from. */
export const clientOf = ({ headers }: Request): Client => ({
  browser: headers.get('user-agent') ?? '',
  address: clientAddress(
    currentPeer(),
    headers.get('x-forwarded-for'),
    live().accounts.settings().trustedProxies ?? [],
  ),
});

/** A cookie that scripts can't read, and that requests of other sites' pages don't have; null removes it. */
export const cookieOf = (
  name: string,
  value: string | null,
  maxAgeS: number,
  isHttps: boolean,
  path = '/',
): string =>
  [
    `${name}=${value ?? ''}`,
    `Path=${withBasePath(path)}`,
    `Max-Age=${value === null ? 0 : maxAgeS}`,
    'HttpOnly',
    'SameSite=Lax',
    ...(isHttps ? ['Secure'] : []),
  ].join('; ');

/** Sets or removes the session's cookie. Browsers send an `Origin` with each change, which shows if they use HTTPS. */
export const withCookie = ({ headers, url }: Request, secret: string | null, body: object = {}): Response => {
  const isHttps = url.startsWith('https:') || headers.get('origin')?.startsWith('https:') === true;
  const cookie = cookieOf(cookieName(live()), secret, COOKIE_S, isHttps);
  return Response.json(body, { headers: { 'set-cookie': cookie, 'cache-control': 'no-store' } });
};

/** Records a new session. */
export const recordLogin = (request: Request, secret: string): void => {
  const user = live().accounts.authenticate({ session: secret, authorization: null, isForwarded: true });
  live().audit.record({
    at: Date.now(),
    actor: user?.name ?? '',
    by: 'user',
    action: 'logged-in',
    kind: 'sessions',
    subject: clientOf(request).address,
    before: null,
    after: null,
  });
};

/** Records it if the OpenID provider has created an account or changed its name or roles. */
const recordChange = (before: User | undefined, after: User): void => {
  const isRenamed = before !== undefined && before.name !== after.name;
  const textOf = ({ name, role, editorOf }: User): string =>
    stringify({ ...(isRenamed && { name }), role, editorOf });
  const texts = { before: before === undefined ? null : textOf(before), after: textOf(after) };
  if (texts.before !== texts.after)
    live().audit.record({
      at: Date.now(),
      actor: live().oidc.name() ?? '',
      by: 'user',
      action: before === undefined ? 'created' : 'changed',
      kind: 'users',
      subject: after.name,
      ...texts,
    });
};

/** The account of somebody whom the OpenID provider knows. */
export const externalAccount = async (external: ExternalUser): Promise<User> => {
  const { users } = accounts();
  const known = users.list();
  const user = await users.external(external);
  const before = known.find(({ id }) => id === user.id);
  recordChange(before, user);
  return user;
};

/** Ends the access of somebody to whom the OpenID provider no longer gives a role. */
export const revokeExternalAccount = (identity: Identity): void => {
  const change = accounts().users.revokeExternal(identity);
  if (change !== null) recordChange(change.before, change.after);
};

/** Responds with the cookie of a new session, and records it. */
export const logInAs = (request: Request, secret: string): Response => {
  recordLogin(request, secret);
  return withCookie(request, secret);
};

/** The user who makes the request. @throws Problem if a program does */
export const currentUser = (): User => {
  const { user } = principal();
  if (user === null) throw new Problem('forbidden', 'only people with an account can do this');
  return accounts().users.get(user);
};

/** @param reader null: with an API token that isn’t valid */
export const sessionOf = (reader: Principal | null): SessionDto => {
  const engine = servicesOrNull<AccountServices>();
  if (engine === null) return { accounts: false, isExposed: false, user: null };
  const { settings, users } = engine.accounts;
  if (reader?.kind === 'local') {
    const { listen, externalUrl } = engine.config();
    const isReached = !isLoopbackListen(listen) || externalUrl !== null;
    return { accounts: false, isExposed: isReached && settings().isRequiredIfForwarded !== true, user: null };
  }
  const user = reader?.user == null ? null : users.get(reader.user);
  return {
    accounts: true,
    isExposed: false,
    user:
      user === null
        ? null
        : {
            id: user.id,
            name: user.name,
            role: user.role,
            editorOf: user.editorOf,
            isExternal: user.identity !== null,
          },
  };
};

export const userDto = (user: User): UserDto => {
  const uses = accounts()
    .sessions.list()
    .flatMap((session) => (session.user === user.id ? session.lastUsedAt : []));
  return {
    id: user.id,
    name: user.name,
    role: user.role,
    editorOf: user.editorOf,
    createdAt: iso(user.createdAt),
    lastSeenAt: isoOrNull(uses.length === 0 ? null : Math.max(...uses)),
    hasPassword: user.passwordHash !== null,
    isExternal: user.identity !== null,
  };
};

/** Our own address, as the browser knows it: with the sub-path, and without a slash at the end. */
export const baseUrlOf = ({ headers, url }: Request): string =>
  live().config().externalUrl?.replace(/\/$/, '') ??
  (headers.get('origin') ?? new URL(url).origin) + BASE_PATH;

/** The same without the sub-path. */
export const originOf = (request: Request): string => new URL(baseUrlOf(request)).origin;

/** The address where somebody chooses a password. */
export const invitationLink = (request: Request, secret: string): string =>
  `${baseUrlOf(request)}/login#${secret}`;
