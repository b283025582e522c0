import { isDeepStrictEqual } from 'node:util';

import { refusal } from '#lib/model/refusal.ts';
import { LOCAL } from '#lib/model/rights/principal.ts';
import type { Role } from '#lib/model/rights/role.ts';
import type { Ms } from '#lib/model/time.ts';

import { assertLocalLogin } from './local-login.ts';
import type { ExternalUser, Identity } from './oidc/claims.ts';
import type { Grant, Maker } from './ownership.ts';
import { hashPassword } from './password.ts';
import { hashSecret, newId, newSecret } from './store.ts';
import type { Store, User } from './store.ts';

const INVITATION_MS: Ms = 3 * 86_400_000;
const MAX_USERS = 1000;

/** What an invitation is for. A new administrator chooses a name, others have one already. */
export interface Invitation {
  readonly name: string | null;
  readonly role: Role;
}

type NewUser = Pick<User, 'name' | 'role'> & Partial<Pick<User, 'editorOf' | 'passwordHash' | 'identity'>>;

/** The links to choose a password. Whoever has made one can use it, and so log in as its user. */
export const invitationGrants = (store: Store): Grant[] => {
  const { users, invitations } = store.read();
  return invitations.map((invitation) => ({
    kind: 'invitation',
    id: invitation.user,
    name: users.find(({ id }) => id === invitation.user)?.name ?? '',
    record: invitation,
    needs: () => ({ permission: 'administer' }),
    assign: () => undefined, // no name leads to the maker of an older one
    stop: () => store.removeInvitation(invitation.hash),
  }));
};

/** `quorate recover-admin`, which needs no account. */
const OPERATOR: Maker = { createdBy: LOCAL.name, owner: null };

/** Accounts. New users get a link, which is valid once, to choose their password. */
export const createUsers = (store: Store, now: () => Ms) => {
  /** For the first administrator. It isn't stored: the next start creates another. */
  let first: string | null = null;
  const known = (id: string): User => {
    const user = store.read().users.find((each) => each.id === id);
    if (user === undefined) throw refusal('not-found', `no account has the id "${id}"`);
    return user;
  };
  const withIdentity = ({ issuer, subject }: Identity): User | undefined =>
    store.read().users.find(({ identity }) => identity?.subject === subject && identity.issuer === issuer);
  const mayLogIn = ({ passwordHash, identity }: User): boolean => passwordHash !== null || identity !== null;
  const hasAdministrator = (users: readonly User[]): boolean =>
    users.some((user) => user.role === 'administrator' && mayLogIn(user));
  const named = (name: string): User | undefined =>
    store.read().users.find((user) => user.name.toLowerCase() === name.toLowerCase());
  const assertFree = (name: string): void => {
    if (named(name) !== undefined) throw refusal('conflict', `there is an account "${name}" already`);
  };
  /** The provider's name for a user, with a suffix if somebody else has it. */
  const freeName = ({ name, identity }: ExternalUser, own: User | undefined): string => {
    const { host } = new URL(identity.issuer);
    let free = name;
    for (let count = 1; (named(free) ?? own)?.id !== own?.id; count += 1)
      free = `${name} (${host}${count === 1 ? '' : ` ${count}`})`;
    return free;
  };
  const replace = (changed: User): readonly User[] =>
    store.read().users.map((user) => (user.id === changed.id ? changed : user));
  const assertAdministrator = (users: readonly User[]): void => {
    if (!hasAdministrator(users))
      throw refusal('conflict', 'this is the only administrator; make another account administrator first');
  };
  const add = ({ name, role, editorOf = [], passwordHash = null, identity = null }: NewUser): User => {
    assertFree(name);
    const { users } = store.read();
    if (users.length >= MAX_USERS) throw refusal('too-large', `there are ${MAX_USERS} accounts already`);
    const user = {
      id: newId(),
      name,
      role,
      editorOf,
      passwordHash,
      identity,
      passkeys: [],
      createdAt: now(),
    };
    store.change({ users: [...users, user] });
    return user;
  };
  /** Whose password an invitation sets; null: the first administrator's. */
  const invited = (secret: string): User | null => {
    if (first !== null && secret === first && !hasAdministrator(store.read().users)) return null;
    const hash = hashSecret(secret);
    const invitation = store.read().invitations.find((each) => each.hash === hash && store.isCurrent(each));
    if (invitation === undefined)
      throw refusal('invalid-token', 'this link is no longer valid; ask an administrator for a new one');
    return known(invitation.user);
  };
  const changePassword = (id: string, passwordHash: string, keep: string | null): User => {
    const changed = { ...known(id), passwordHash };
    assertLocalLogin(changed);
    store.change({
      users: replace(changed),
      sessions: store.read().sessions.filter((session) => session.user !== id || session.id === keep),
      invitations: store.read().invitations.filter(({ user }) => user !== id),
    });
    return changed;
  };
  const invite = ({ id }: User, maker = OPERATOR): string => {
    const secret = newSecret();
    const others = store.read().invitations.filter(({ user }) => user !== id);
    const invitation = { hash: hashSecret(secret), user: id, ...maker, expiresAt: now() + INVITATION_MS };
    store.change({ invitations: [...others, invitation] });
    return secret;
  };
  const setHash = store.transaction(changePassword);
  const acceptHashed = store.transaction((secret: string, name: string, passwordHash: string): User => {
    const user = invited(secret); // again, because the link may have been used meanwhile
    return user === null
      ? add({ name, role: 'administrator', passwordHash })
      : changePassword(user.id, passwordHash, null);
  });
  return {
    list: (): readonly User[] => store.read().users,
    get: known,
    /** The secret of the link that makes the first administrator; null if there is one. */
    firstInvitation: (): string | null => {
      if (hasAdministrator(store.read().users)) return null;
      return (first ??= newSecret());
    },
    /** @param editorOf the clusters in which a viewer is an editor */
    create: store.transaction((name: string, role: Role, editorOf: readonly string[] = []): User =>
      add({ name, role, editorOf }),
    ),
    /** Replaces the role, and the clusters in which a viewer is an editor. */
    setRole: store.transaction((id: string, role: Role, editorOf: readonly string[] = []): User => {
      const changed = { ...known(id), role, editorOf };
      const users = replace(changed);
      assertAdministrator(users);
      store.change({ users });
      return changed;
    }),
    remove: store.transaction((id: string): void => {
      known(id);
      const users = store.read().users.filter((user) => user.id !== id);
      assertAdministrator(users);
      const { sessions, invitations } = store.read();
      store.change({
        users,
        sessions: sessions.filter(({ user }) => user !== id),
        invitations: invitations.filter(({ user }) => user !== id),
      });
    }),
    /** Creates the secret of a link to choose a password. It replaces earlier links of this account. */
    invite: store.transaction((id: string, maker?: Maker): string => {
      const user = known(id);
      assertLocalLogin(user);
      return invite(user, maker);
    }),
    /**
     * Makes the account of a name an administrator, and invites it. An account of the OpenID provider becomes a local
     * one, since the provider may be the reason why nobody can log in.
     * @returns the secret of the link, and the account's former role; null: it was created
     */
    recover: store.transaction((name: string): { secret: string; formerRole: Role | null } => {
      const user = named(name);
      if (user !== undefined)
        store.change({ users: replace({ ...user, role: 'administrator', editorOf: [], identity: null }) });
      return { secret: invite(user ?? add({ name, role: 'administrator' })), formerRole: user?.role ?? null };
    }),
    /** @throws if the link isn't valid */
    invitation: (secret: string): Invitation => {
      const user = invited(secret);
      return user === null ? { name: null, role: 'administrator' } : { name: user.name, role: user.role };
    },
    /** Sets the password of an invited user, and ends the user's other sessions. */
    accept: async (secret: string, name: string, password: string): Promise<User> => {
      if (invited(secret) === null) assertFree(name);
      const user = await acceptHashed(secret, name, await hashPassword(password));
      if (secret === first) first = null;
      return user;
    },
    /**
     * The account of a user whom the OpenID provider knows. The first login creates it, and later ones update it. Names don't identify users: an
     * account with the same name may be somebody else's.
     */
    external: store.transaction((external: ExternalUser): User => {
      const { identity, role, editorOf, isRoleGiven, isNameKnown } = external;
      const user = withIdentity(identity);
      const name = freeName(external, user);
      if (role === 'administrator') first = null; // or that link would be valid again once this user loses the role
      if (user === undefined) return add({ name, role, editorOf, identity });
      const changed = { ...user, ...(isNameKnown && { name }), ...(isRoleGiven && { role, editorOf }) };
      if (isDeepStrictEqual(changed, user)) return user;
      store.change({ users: replace(changed) });
      return changed;
    }),
    /**
     * Takes the roles and sessions of a user to whom the OpenID provider no longer gives a role. Like a login, it takes
     * effect even if the disk fails.
     * @returns the account before and after; null: there is none
     */
    revokeExternal: (identity: Identity): { readonly before: User; readonly after: User } | null => {
      const before = withIdentity(identity);
      if (before === undefined) return null;
      const after: User = { ...before, role: 'viewer', editorOf: [] };
      store.changeNow(
        {
          users: replace(after),
          sessions: store.read().sessions.filter(({ user }) => user !== before.id),
        },
        before.id,
      );
      return { before, after };
    },
    /**
     * Sets the password, and ends the user's other sessions and any link to choose one.
     * @param keep the session that stays, which changes the password
     */
    setPassword: async (id: string, password: string, keep: string | null): Promise<void> => {
      await setHash(id, await hashPassword(password), keep);
    },
  };
};
