import type { Replica, ReplicaOptions } from '#lib/replicas/service/replica.ts';
import { DATABASES } from '#lib/storage/contents.ts';
import { openObjects } from '#lib/storage/objects.ts';
import type { Objects } from '#lib/storage/objects.ts';
import type { PostgresSettings } from '#lib/storage/postgres/settings.ts';
import type { AuditStore } from '#lib/storage/state/object-store.ts';
import { SqliteAudit } from '#lib/storage/state/sqlite-audit.ts';

import type { DataFolder } from './data-folder.ts';

/** The stores that the main thread owns. */
export interface MainStores {
  readonly objects: Objects;
  readonly audit: AuditStore;
  /** With PostgreSQL, a process is a replica, even if it is the only one. */
  readonly replica?: Replica;
  /** Closes the store of the objects, and releases the lease. */
  close(): Promise<void>;
}

/**
 * Opens them in the data folder, or in PostgreSQL, which may be away.
 * @param importFormerFiles brings a folder to the current format, before it is copied to a new database
 * @throws Error if waiting for the database wouldn't help
 */
export const openMainStores = async (
  folder: string,
  postgres: PostgresSettings | null,
  { claim, forget }: Pick<DataFolder, 'claim' | 'forget'>,
  importFormerFiles: (folder: string) => Promise<void>,
  asReplica: () => Omit<ReplicaOptions, 'folder' | 'postgres' | 'assertUsable'>,
): Promise<MainStores> => {
  if (postgres === null)
    return {
      objects: await openObjects(folder, claim),
      audit: new SqliteAudit(folder),
      close: async () => undefined,
    };
  const { assertStateNotLeftBehind, copyAtFirstStart } = await import('./first-copy.ts');
  const prepare = (): Promise<void> => {
    claim();
    return importFormerFiles(folder);
  };
  if (await copyAtFirstStart(folder, postgres, prepare)) forget(DATABASES);
  const replicas = await import('#lib/replicas/service/replica.ts');
  const assertUsable = (): Promise<void> => assertStateNotLeftBehind(folder, postgres);
  const replica = new replicas.Replica({ ...asReplica(), folder, postgres, assertUsable });
  await replica.start();
  return { objects: replica.objects, audit: replica.audit, replica, close: () => replica.close() };
};
