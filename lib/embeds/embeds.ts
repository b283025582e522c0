import { createHmac, randomBytes, timingSafeEqual } from 'node:crypto';

import { z } from 'zod';

import { ownershipFields } from '#lib/accounts/ownership.ts';
import type { Grant, Maker } from '#lib/accounts/ownership.ts';
import { newId } from '#lib/accounts/store.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Objects } from '#lib/storage/objects.ts';

import { scopeOfPanel } from './scope.ts';
import { openSites } from './sites.ts';

const contentFields = {
  panel: z.string(),
  cluster: z.string().nullable(),
  node: z.string().nullable(),
  query: z.string().nullable(),
  at: z.string().nullable(),
  range: z.string().nullable(),
  /** Only the panel `dashboard` has these. */
  dashboard: z.string().optional(),
  variables: z.string().optional(),
};
const embedContent = z.object(contentFields);

/** Everything that determines what an embed shows, as written in its URL; null: not in the URL. */
export type EmbedContent = Readonly<z.infer<typeof embedContent>>;

const embedRecord = z.object({
  ...contentFields,
  id: z.string(),
  createdBy: z.string().optional(),
  ...ownershipFields,
  createdAt: z.number(),
  /** Null: never. */
  expiresAt: z.number().nullable().default(null),
  lastUsedAt: z.number().nullable(),
});

/** A snippet that was created and not revoked. Its token isn't stored, because the signing key can recreate it. */
export type Embed = Readonly<z.infer<typeof embedRecord>>;

interface Signed {
  readonly embed: Embed;
  readonly token: string;
}

const KEY_BYTES = 32;
const embedFile = z.object({
  signingKey: z.base64url().refine((key) => Buffer.from(key, 'base64url').length === KEY_BYTES),
  embeds: z.array(embedRecord).readonly(),
});

class TooManyEmbeds extends Error {
  readonly code = 'conflict';
}

const MAX_EMBEDS = 1000;
/** Minimum interval between saves that only record uses. */
const SAVE_USES_MS = 3_600_000;
const USE_PRECISION_MS = 1000;

/** `<id>.<HMAC-SHA-256>` over the ID and the content (RFC 2104). JSON keeps adjacent fields apart. */
const tokenOf = (signingKey: string, id: string, content: EmbedContent): string => {
  const { panel, cluster, node, query, at, range, dashboard, variables } = content;
  const ofDashboard = dashboard === undefined ? [] : [dashboard, variables];
  const signed = JSON.stringify([id, panel, cluster, node, query, at, range, ...ofDashboard]);
  const key = Buffer.from(signingKey, 'base64url');
  return `${id}.${createHmac('sha256', key).update(signed).digest('base64url')}`;
};

const isEqual = (a: string, b: string): boolean => {
  const [left, right] = [Buffer.from(a), Buffer.from(b)];
  return left.length === right.length && timingSafeEqual(left, right);
};

/**
 * The snippets that other sites may embed, each signed for its content. They live
 * on the main thread, so that tokens can be verified while all other threads are down.
 */
export const openEmbeds = (objects: Objects, now: () => Ms) => {
  const keys = objects.collection({
    name: 'embed_key',
    schema: embedFile.shape.signingKey,
    idOf: () => 'key',
  });
  const embeds = objects.collection<Embed>({ name: 'embed', schema: embedRecord, idOf: ({ id }) => id });
  objects.importFile('embeds.json', embedFile, (content) => {
    keys.put(content.signingKey);
    embeds.put(...content.embeds);
  });
  const newKey = randomBytes(KEY_BYTES).toString('base64url');
  /** Another replica may store one at any time. */
  const signingKey = (): string => keys.get('key') ?? newKey;
  const embedOf = (token: string): Embed | undefined => embeds.get(token.split('.', 1)[0] ?? '');
  let usesSavedAt = 0;
  /** A full disk must not blank a panel. */
  const recordUse = (used: Embed): void => {
    const at = now();
    if (used.lastUsedAt !== null && Math.abs(at - used.lastUsedAt) < USE_PRECISION_MS) return;
    const isLazy = at - usesSavedAt < SAVE_USES_MS;
    if (!isLazy) usesSavedAt = at;
    objects.changeNow(() => embeds.put({ ...used, lastUsedAt: at }), { isLazy });
  };
  /** A token is signed for the ID, so another ID is another secret. */
  const reissue = (before: Embed, changes: Partial<Embed>): Embed => {
    const embed = { ...before, ...changes, id: newId() };
    embeds.remove(before.id);
    embeds.put(embed);
    return embed;
  };
  return {
    grants: (): Grant[] =>
      embeds.all().map((embed) => ({
        kind: 'snippet',
        id: embed.id,
        name: `${embed.panel} ${embed.dashboard ?? embed.query ?? embed.node ?? embed.cluster ?? ''}`.trim(),
        record: embed,
        needs: () => ({ permission: 'write', clusters: scopeOfPanel(embed) }),
        assign: (owner) => embeds.put({ ...embed, owner }),
        stop: (owner) => void reissue(embed, { owner, isStopped: true }),
      })),
    /** Gives a snippet a new owner and a new token. It keeps its date, which says what its variables meant. */
    takeOver: objects.transaction((id: string, maker: Maker): Signed => {
      const before = embeds.get(id);
      if (before === undefined) throw refusal('not-found', `no snippet has the id "${id}"`);
      const embed = reissue(before, { ...maker, isStopped: false, lastUsedAt: null });
      return { embed, token: tokenOf(signingKey(), embed.id, embed) };
    }),
    sites: openSites(objects),
    /** Oldest first. Also those that have expired, so that users find out why a panel is gone. */
    list: (): readonly Embed[] => embeds.all(),
    /**
     * @param expiresAt null: never
     * @throws TooManyEmbeds
     */
    create: objects.transaction(
      (content: EmbedContent, expiresAt: Ms | null = null, maker?: Maker): Signed => {
        if (embeds.all().length >= MAX_EMBEDS)
          throw new TooManyEmbeds(`there are ${MAX_EMBEDS} snippets already; revoke those that nobody uses`);
        const id = newId();
        const embed = { ...content, ...maker, id, createdAt: now(), expiresAt, lastUsedAt: null };
        keys.put(signingKey());
        embeds.put(embed);
        return { embed, token: tokenOf(signingKey(), id, content) };
      },
    ),
    /** The snippet that a token names. It doesn't verify the token. */
    embedOf,
    /** Whether a token was created for exactly this content, and has neither expired nor been revoked. */
    verify: (token: string, content: EmbedContent): boolean => {
      const embed = embedOf(token);
      if (embed === undefined || !isEqual(token, tokenOf(signingKey(), embed.id, content))) return false;
      if (embed.expiresAt !== null && embed.expiresAt <= now()) return false;
      recordUse(embed);
      return true;
    },
    /** @returns false if there is no such snippet */
    revoke: objects.transaction((id: string): boolean => {
      if (embeds.get(id) === undefined) return false;
      embeds.remove(id);
      return true;
    }),
  };
};

export type Embeds = ReturnType<typeof openEmbeds>;
