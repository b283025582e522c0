import ipaddr from 'ipaddr.js';

import { refusal } from '#lib/model/refusal.ts';
import type { Ms } from '#lib/model/time.ts';

import { createAttempts } from './attempts.ts';
import { assertLocalLogin } from './local-login.ts';
import { verifyPassword } from './password.ts';
import { hashSecret, newId, newSecret } from './store.ts';
import type { Session, Store, User } from './store.ts';

const SESSION_MS: Ms = 30 * 86_400_000;
/** Of one user. The oldest ends when there are more. */
const MAX_SESSIONS = 50;
const MAX_FAILURES_BY_NAME_AND_ADDRESS = 10;
/** An address has more, because the people of an office share one. */
const MAX_FAILURES_BY_ADDRESS = 30;
/** An account has more, so that others can hardly lock its user out. */
const MAX_FAILURES_BY_NAME = 50;
const MAX_BROWSER_LENGTH = 200;

/** The part of an address that a client can't choose: an IPv6 client has a whole /64 network. */
const networkOf = (address: string): string => {
  if (!ipaddr.isValid(address)) return address;
  const ip = ipaddr.process(address);
  return ip.kind() === 'ipv6' ? ip.toNormalizedString().split(':', 4).join(':') : ip.toString();
};

/** Where a user logs in from. */
export interface Client {
  readonly browser: string;
  readonly address: string;
}

export const createSessions = (store: Store, now: () => Ms) => {
  const attempts = createAttempts(now);
  const verify = async (user: User | undefined, name: string, password: string, address: string) => {
    const keys = [
      [`both ${networkOf(address)} ${name.toLowerCase()}`, MAX_FAILURES_BY_NAME_AND_ADDRESS],
      [`address ${networkOf(address)}`, MAX_FAILURES_BY_ADDRESS],
      [`name ${name.toLowerCase()}`, MAX_FAILURES_BY_NAME],
    ] as const;
    if (!keys.every(([key, max]) => attempts.start(key, max)))
      throw refusal('too-many-attempts', 'too many failed attempts; try again in 15 minutes');
    if (!(await verifyPassword(password, user?.passwordHash ?? null))) return false;
    for (const [key] of keys) attempts.succeeded(key);
    return true;
  };
  const open = (user: User, { browser, address }: Client, logoutUrl: string | null = null): string => {
    const secret = newSecret();
    const session = {
      id: newId(),
      hash: hashSecret(secret),
      user: user.id,
      browser: browser.slice(0, MAX_BROWSER_LENGTH),
      address,
      createdAt: now(),
      expiresAt: now() + SESSION_MS,
      lastUsedAt: now(),
      ...(logoutUrl !== null && { logoutUrl }),
    };
    const { sessions } = store.read();
    const own = sessions.filter((each) => each.user === user.id);
    const ended = new Set(own.slice(0, Math.max(0, own.length + 1 - MAX_SESSIONS)));
    store.changeNow({ sessions: [...sessions.filter((each) => !ended.has(each)), session] });
    return secret;
  };
  return {
    list: (): readonly Session[] => store.read().sessions.filter(store.isCurrent),
    open,
    /** Opens a session. @returns its secret */
    logIn: async (name: string, password: string, client: Client): Promise<string> => {
      const same = name.trim().toLowerCase();
      const user = store.read().users.find((each) => each.name.toLowerCase() === same);
      if (!(await verify(user, same, password, client.address)) || user === undefined)
        throw refusal('wrong-password', 'the name or the password is wrong');
      assertLocalLogin(user);
      return open(user, client);
    },
    /** Checks the password of a user who is logged in. */
    assertPassword: async (user: User, password: string, address: string): Promise<void> => {
      if (!(await verify(user, user.name, password, address)))
        throw refusal('wrong-password', 'the current password is wrong');
    },
    revoke: store.transaction((id: string): void =>
      store.change({ sessions: store.read().sessions.filter((session) => session.id !== id) }),
    ),
  };
};
