import { createHash, randomBytes, randomUUID } from 'node:crypto';
import path from 'node:path';

import { z } from 'zod';

import { ROLES, SCOPES } from '#lib/model/rights/role.ts';
import type { Ms } from '#lib/model/time.ts';
import { readJsonFile, writeJsonFile } from '#lib/runtime/json-file.ts';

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
  createdAt: z.number(),
  /** Null: never. */
  expiresAt: z.number().nullable(),
  lastUsedAt: z.number().nullable(),
});
export type Token = Readonly<z.output<typeof tokenRecord>>;

const invitationRecord = z.object({ hash: z.string(), user: z.string(), expiresAt: z.number() });

const accountsFile = z.object({
  users: z.array(userRecord).readonly(),
  sessions: z.array(sessionRecord).readonly(),
  tokens: z.array(tokenRecord).readonly(),
  invitations: z.array(invitationRecord).readonly(),
});
type Content = Readonly<z.output<typeof accountsFile>>;

const FILE = 'accounts.json';
const OWNER_ONLY = 0o600;
const SECRET_BYTES = 32;
const USE_MS: Ms = 60_000;
/** Minimum interval between saves that only record uses. */
const SAVE_USES_MS: Ms = 3_600_000;

/** A new secret for a session, a token or an invitation. Only its hash is stored. */
export const newSecret = (): string => randomBytes(SECRET_BYTES).toString('base64url');
export const hashSecret = (secret: string): string => createHash('sha256').update(secret).digest('hex');
export const newId = (): string => randomUUID().slice(0, 8);

/**
 * The accounts in a data folder. They have their own file and live on the main thread, so that users can log in while
 * all other threads are down.
 */
export const openStore = (folder: string, now: () => Ms) => {
  const file = path.join(folder, FILE);
  // A part of the file could lack the very record that restricts somebody.
  let content: Content = readJsonFile(file, accountsFile, { isAllOrNothing: true }) ?? {
    users: [],
    sessions: [],
    tokens: [],
    invitations: [],
  };
  let usesSavedAt = 0;
  /** Aborted when a session or token ends. */
  const endings = new Map<string, AbortController>();
  const isCurrent = ({ expiresAt }: { readonly expiresAt: Ms | null }): boolean =>
    expiresAt === null || expiresAt > now();
  const endOthers = (): void => {
    const valid = new Set([...content.sessions, ...content.tokens].filter(isCurrent).map(({ id }) => id));
    for (const [id, ending] of endings)
      if (!valid.has(id)) {
        ending.abort();
        endings.delete(id);
      }
  };
  return {
    read: (): Content => content,
    isCurrent,
    /**
     * Stores a change, without what has expired. Sessions and tokens that are gone end their streams.
     * @param isLogin it takes effect even if the disk fails, which is when people must get in
     */
    change: (change: Partial<Content>, { isLogin = false } = {}): void => {
      const next = { ...content, ...change };
      const kept = {
        ...next,
        sessions: next.sessions.filter(isCurrent),
        invitations: next.invitations.filter(isCurrent),
      };
      try {
        writeJsonFile(file, kept, OWNER_ONLY);
      } catch (cause) {
        if (!isLogin) throw cause;
      }
      content = kept;
      endOthers();
    },
    /** Records a use, to the minute. The file is written once an hour at most. */
    used: ({ id, lastUsedAt }: Session | Token): void => {
      const at = now();
      if (lastUsedAt !== null && at - lastUsedAt < USE_MS) return;
      const touch = <T extends { readonly id: string }>(records: readonly T[]): readonly T[] =>
        records.map((record) => (record.id === id ? { ...record, lastUsedAt: at } : record));
      content = { ...content, sessions: touch(content.sessions), tokens: touch(content.tokens) };
      if (at - usesSavedAt < SAVE_USES_MS) return;
      usesSavedAt = at;
      endOthers();
      try {
        writeJsonFile(file, content, OWNER_ONLY);
      } catch {
        // A full disk must not lock users out. Disk monitoring reports the error.
      }
    },
    /** Aborted when a session or token is revoked or has expired. */
    ended: (id: string): AbortSignal => {
      const ending = endings.get(id) ?? new AbortController();
      endings.set(id, ending);
      return ending.signal;
    },
  };
};
export type Store = ReturnType<typeof openStore>;
