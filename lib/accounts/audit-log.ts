import { z } from 'zod';

import { messageOf } from '#lib/model/message-of.ts';
import type { Principal } from '#lib/model/rights/principal.ts';
import { CHANGE_ACTIONS } from '#lib/model/rights/role.ts';
import type { Ms } from '#lib/model/time.ts';
import type { AuditStore } from '#lib/storage/state/object-store.ts';

const MAX_ENTRIES = 100_000;
/** Longer texts are cut. */
const MAX_TEXT = 65_536;

/** Who changed what. */
export interface Change {
  readonly at: Ms;
  readonly actor: string;
  readonly by: Principal['kind'];
  readonly action: (typeof CHANGE_ACTIONS)[number];
  /** What it is, as in the path of its resource: `rules`. */
  readonly kind: string;
  /** Its name, or else its ID. */
  readonly subject: string;
  /** Its settings as YAML, without secrets. Null: it didn't exist, or its settings aren't known. */
  readonly before: string | null;
  readonly after: string | null;
}

const row = z.object({
  id: z.number(),
  at: z.number(),
  actor: z.string(),
  by: z.enum(['local', 'anonymous', 'user', 'token']),
  action: z.enum(CHANGE_ACTIONS),
  kind: z.string(),
  subject: z.string(),
  before: z.string().nullable(),
  after: z.string().nullable(),
});
export type StoredChange = Readonly<z.output<typeof row>>;

/** How many changes are kept while the disk fails. */
const MAX_WAITING = 1000;

const cut = (text: string | null): string | null => text?.slice(0, MAX_TEXT) ?? null;

/** The newest 100,000 changes. It opens whatever the state of the store. */
export const openAuditLog = (store: AuditStore) => {
  let waiting: readonly Change[] = [];
  /** Stores what waits. @returns why it can't; null: it did */
  const append = async (): Promise<string | null> => {
    const changes = waiting;
    waiting = [];
    try {
      await store.append(changes, MAX_ENTRIES);
      return null;
    } catch (cause) {
      waiting = [...changes, ...waiting].slice(-MAX_WAITING);
      return messageOf(cause);
    }
  };
  let last = append();
  const flush = (): Promise<string | null> => (last = last.then(append));
  const flushOrLog = async ({ actor, action, kind, subject }: Change): Promise<void> => {
    const error = await flush();
    if (error !== null)
      console.error(
        `quorate: ${actor} ${action} ${kind} ${subject}, which the audit log can’t record yet: ${error}`,
      );
  };
  return {
    /** A change that can't be recorded has happened nevertheless, so it is logged, and waits for the disk. */
    record: (change: Change): void => {
      waiting = [...waiting, { ...change, before: cut(change.before), after: cut(change.after) }];
      void flushOrLog(change);
    },
    /**
     * The newest changes first.
     * @param before only older ones than the one with this ID; null: all
     */
    read: async (limit: number, before: number | null): Promise<readonly StoredChange[]> => {
      await flush();
      return row.array().parse(await store.read(limit, before));
    },
    close: async (): Promise<void> => {
      await flush();
      await store.close();
    },
  };
};
export type AuditLog = ReturnType<typeof openAuditLog>;
