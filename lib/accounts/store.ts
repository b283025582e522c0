import { createHash, randomBytes, randomUUID } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';

import { z } from 'zod';

import { ROLES, SCOPES } from '#lib/model/rights/role.ts';
import type { Ms } from '#lib/model/time.ts';
import { retentionTime } from '#lib/runtime/trusted-time.ts';
import type { Collection } from '#lib/storage/collection.ts';
import type { Objects } from '#lib/storage/objects.ts';

import { ownershipFields } from './ownership.ts';

const passkeyRecord = z.object({
  id: z.string(),
  publicKey: z.base64url(),
  counter: z.number(),
  /** Where it was created, and is valid. */
  origin: z.string(),
  browser: z.string(),
  createdAt: z.number(),
});
export type Passkey = Readonly<z.output<typeof passkeyRecord>>;

/** The clusters in which a viewer, or a token to read, may make changes. */
const editorOf = z.array(z.string()).readonly().default([]);

const userRecord = z.object({
  id: z.string(),
  name: z.string(),
  role: z.enum(ROLES),
  editorOf,
  /** Null until the user has chosen a password. */
  passwordHash: z.string().nullable(),
  /** At the OpenID provider; null: without it. */
  identity: z.object({ issuer: z.string(), subject: z.string() }).nullable().default(null),
  passkeys: z.array(passkeyRecord).readonly().default([]),
  createdAt: z.number(),
});
export type User = Readonly<z.output<typeof userRecord>>;

const sessionRecord = z.object({
  id: z.string(),
  hash: z.string(),
  user: z.string(),
  /** The browser, as its `User-Agent` describes it. */
  browser: z.string(),
  address: z.string(),
  createdAt: z.number(),
  expiresAt: z.number(),
  lastUsedAt: z.number(),
  /** Where the user logs out at the OpenID provider. It may contain the ID token. */
  logoutUrl: z.string().optional(),
});
export type Session = Readonly<z.output<typeof sessionRecord>>;

const tokenRecord = z.object({
  id: z.string(),
  hash: z.string(),
  name: z.string(),
  scope: z.enum(SCOPES),
  /** The only cluster that it may read; null: all. */
  cluster: z.string().nullable().default(null),
  editorOf,
  createdBy: z.string(),
  ...ownershipFields,
  createdAt: z.number(),
  /** Null: never. */
  expiresAt: z.number().nullable(),
  lastUsedAt: z.number().nullable(),
});
export type Token = Readonly<z.output<typeof tokenRecord>>;

const invitationRecord = z.object({
  hash: z.string(),
  user: z.string(),
  createdBy: z.string().optional(),
  owner: ownershipFields.owner,
  expiresAt: z.number(),
});

const accountsFile = z.object({
  users: z.array(userRecord).readonly(),
  sessions: z.array(sessionRecord).readonly(),
  tokens: z.array(tokenRecord).readonly(),
  invitations: z.array(invitationRecord).readonly(),
});
type Content = Readonly<z.output<typeof accountsFile>>;

const SECRET_BYTES = 32;
const USE_MS: Ms = 60_000;
/** Minimum interval between saves that only record uses. */
const SAVE_USES_MS: Ms = 3_600_000;

/** A new secret for a session, a token or an invitation. Only its hash is stored. */
export const newSecret = (): string => randomBytes(SECRET_BYTES).toString('base64url');
export const hashSecret = (secret: string): string => createHash('sha256').update(secret).digest('hex');
export const newId = (): string => randomUUID().slice(0, 8);

/** The stored accounts. They live on the main thread, so that users can log in while all other threads are down. */
export class Store {
  readonly #objects: Objects;
  readonly #now: () => Ms;
  readonly #users: Collection<User>;
  readonly #sessions: Collection<Session>;
  readonly #tokens: Collection<Token>;
  readonly #invitations: Collection<z.output<typeof invitationRecord>>;
  readonly #endings = new Map<
    string,
    { readonly hash: string | undefined; readonly ending: AbortController }
  >();
  #usesSavedAt: Ms = 0;
  /** Is called within the transaction that renames an account, changes its rights, or removes it (null). */
  onUserChange: (id: string, after: User | null) => void = () => undefined;

  constructor(objects: Objects, now: () => Ms) {
    this.#objects = objects;
    this.#now = now;
    this.#users = objects.collection<User>({ name: 'user', schema: userRecord, idOf: ({ id }) => id });
    this.#sessions = objects.collection<Session>({
      name: 'session',
      schema: sessionRecord,
      idOf: ({ id }) => id,
    });
    this.#tokens = objects.collection<Token>({ name: 'token', schema: tokenRecord, idOf: ({ id }) => id });
    this.#invitations = objects.collection({
      name: 'invitation',
      schema: invitationRecord,
      idOf: ({ hash }) => hash,
    });
    // A part of the file could lack the very field that restricts somebody.
    objects.importFile('accounts.json', accountsFile, (content) => this.change(content), {
      isAllOrNothing: true,
    });
  }

  read(): Content {
    return {
      users: this.#users.all(),
      sessions: this.#sessions.all(),
      tokens: this.#tokens.all(),
      invitations: this.#invitations.all(),
    };
  }

  /** Whether a session, token or invitation hasn't expired, and hasn't lost its user. */
  readonly isCurrent = ({ expiresAt = null, user }: { expiresAt?: Ms | null; user?: string }): boolean =>
    (expiresAt === null || expiresAt > this.#now()) &&
    (user === undefined || this.#users.get(user) !== undefined);

  /** Makes each call of a function a transaction. Sessions and tokens that are gone afterwards end their streams. */
  transaction<Args extends unknown[], T>(work: (...args: Args) => T): (...args: Args) => Promise<T> {
    return (...args) => this.#objects.change(() => work(...args)).finally(() => this.#endStreams());
  }

  /**
   * Replaces lists within a transaction, and drops the sessions and invitations that have expired.
   * @param lockedOut an account that stays, but loses all rights
   */
  change(change: Partial<Content>, lockedOut?: string): void {
    const { users, sessions, tokens, invitations } = { ...this.read(), ...change };
    const now = retentionTime(this.#now());
    this.#users.replace(users);
    this.#sessions.replace(sessions.filter(({ expiresAt }) => expiresAt > now));
    this.#tokens.replace(tokens);
    this.#invitations.replace(invitations.filter(({ expiresAt }) => expiresAt > now));
    const next = new Map(users.map((user) => [user.id, user]));
    for (const before of this.#users.all()) {
      const after = before.id === lockedOut ? null : (next.get(before.id) ?? null);
      if (
        after?.name !== before.name ||
        after.role !== before.role ||
        !isDeepStrictEqual(after.editorOf, before.editorOf)
      )
        this.onUserChange(before.id, after);
    }
  }

  /** Replaces one token within a transaction. */
  putToken(token: Token): void {
    this.#tokens.put(token);
  }

  removeInvitation(hash: string): void {
    this.#invitations.remove(hash);
  }

  /** Like `change`, for a login. It takes effect even if the disk fails, which is when people must get in. */
  changeNow(change: Partial<Content>, lockedOut?: string): void {
    this.#objects.changeNow(() => this.change(change, lockedOut));
    this.#endStreams();
  }

  /** Records a use, to the minute. Uses alone are stored once an hour at most. */
  used(record: Session | Token): void {
    const at = this.#now();
    if (record.lastUsedAt !== null && Math.abs(at - record.lastUsedAt) < USE_MS) return;
    const used = { ...record, lastUsedAt: at };
    const isLazy = Math.abs(at - this.#usesSavedAt) < SAVE_USES_MS;
    this.#objects.changeNow(() => ('user' in used ? this.#sessions.put(used) : this.#tokens.put(used)), {
      isLazy,
    });
    if (isLazy) return;
    this.#usesSavedAt = at;
    this.#endStreams();
  }

  /** Aborted when a session or token is revoked, gets another secret or has expired. */
  ended(id: string): AbortSignal {
    const known = this.#endings.get(id) ?? {
      hash: this.#credential(id)?.hash,
      ending: new AbortController(),
    };
    this.#endings.set(id, known);
    return known.ending.signal;
  }

  #credential(id: string): Session | Token | undefined {
    return this.#sessions.get(id) ?? this.#tokens.get(id);
  }

  #endStreams(): void {
    for (const [id, { hash, ending }] of this.#endings) {
      const record = this.#credential(id);
      if (record !== undefined && record.hash === hash && this.isCurrent(record)) continue;
      ending.abort();
      this.#endings.delete(id);
    }
  }
}
