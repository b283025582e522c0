import {
  Kysely,
  PostgresAdapter,
  PostgresIntrospector,
  PostgresQueryCompiler,
  sql,
  WithSchemaPlugin,
} from 'kysely';
import type { Transaction } from 'kysely';

import { refusal } from '#lib/model/refusal.ts';

import type { Schema } from '../state/schema.ts';
import { PrimaryDriver } from './driver.ts';
import type { DriverOptions } from './driver.ts';
import { isCurrent } from './fence.ts';
import type { Fence } from './fence.ts';
import { lock, migrate } from './schema.ts';
import type { Lock } from './schema.ts';
import { nameOf } from './settings.ts';
import type { PostgresSettings } from './settings.ts';

/** Connections to the database, which are made when needed. `PrimaryDriver` explains the codes of errors. */
export interface Postgres {
  readonly db: Kysely<Schema>;
  /**
   * Runs a transaction after all others with the same lock, even those that their client has given up.
   * @throws with code `fenced` if the lease has moved on
   */
  write<T>(name: Lock, fence: Fence | null, work: (db: Transaction<Schema>) => Promise<T>): Promise<T>;
  close(): Promise<void>;
}

const DEFAULTS: DriverOptions = { size: 1, timeoutMs: 5000, isReported: true };

/** Opens the database as it is. */
export const connect = (
  settings: PostgresSettings,
  options: Partial<DriverOptions>,
  init = async (): Promise<void> => undefined,
): Kysely<Schema> =>
  new Kysely<Schema>({
    plugins: [new WithSchemaPlugin('quorate')],
    dialect: {
      createAdapter: () => new PostgresAdapter(),
      createDriver: () => new PrimaryDriver(settings, { ...DEFAULTS, ...options }, init),
      createIntrospector: (db) => new PostgresIntrospector(db),
      createQueryCompiler: () => new PostgresQueryCompiler(),
    },
  });

/** The first statement creates or migrates the tables, or fails with code `unusable-database`. */
export const openPostgres = (settings: PostgresSettings, options: Partial<DriverOptions> = {}): Postgres => {
  const db = connect(settings, options, async () => {
    const bare = connect(settings, {
      ...options,
      timeoutMs: Math.max(DEFAULTS.timeoutMs, options.timeoutMs ?? 0),
    });
    await migrate(bare, nameOf(settings)).finally(() => bare.destroy());
  });
  return {
    db,
    write: (name, fence, work) =>
      db.transaction().execute(async (transaction) => {
        if (fence !== null) {
          // Until the commit, this lock holds up a new counter, which is a key, but not a renewal.
          const held = await sql`select 1 from quorate.lease where ${isCurrent(fence)} for key share`.execute(
            transaction,
          );
          if (held.rows.length === 0)
            throw refusal('fenced', `${nameOf(settings)}: this replica no longer has the lease`);
        }
        await lock(transaction, name);
        return work(transaction);
      }),
    close: () => db.destroy().catch(() => undefined), // it repeats the error of a first statement
  };
};

/** Does one job with the database. Failures are left to the caller to report. */
export const withPostgres = <T>(
  settings: PostgresSettings,
  options: Partial<DriverOptions>,
  work: (postgres: Postgres) => Promise<T>,
): Promise<T> => {
  const postgres = openPostgres(settings, { isReported: false, ...options });
  return work(postgres).finally(postgres.close);
};
