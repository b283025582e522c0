import { Objects, openObjects } from '#lib/storage/objects.ts';
import type { FenceOf } from '#lib/storage/postgres/fence.ts';
import type { PostgresSettings } from '#lib/storage/postgres/settings.ts';
import type { AuditStore } from '#lib/storage/state/object-store.ts';
import { SqliteAudit } from '#lib/storage/state/sqlite-audit.ts';

/** The stores that the main thread owns. */
export interface MainStores {
  readonly objects: Objects;
  readonly audit: AuditStore;
  /** Closes the store of the objects. */
  close(): Promise<void>;
}

/**
 * Opens them in the data folder, or in PostgreSQL.
 * @param claim is called before each write to the folder, and throws if it must not be written
 * @throws with code `unavailable` while PostgreSQL is away
 */
export const openMainStores = async (
  folder: string,
  postgres: PostgresSettings | null,
  claim: () => void,
  fence?: FenceOf,
): Promise<MainStores> => {
  if (postgres === null)
    return {
      objects: await openObjects(folder, claim),
      audit: new SqliteAudit(folder),
      close: async () => undefined,
    };
  const { assertStateNotLeftBehind } = await import('./left-behind.ts');
  await assertStateNotLeftBehind(folder, postgres);
  const { openPostgresAudit, openPostgresObjects } = await import('#lib/storage/postgres/objects.ts');
  const store = openPostgresObjects(postgres, fence);
  return {
    objects: new Objects(folder, await store.load(), store.commit),
    audit: openPostgresAudit(postgres, fence),
    close: store.close,
  };
};
