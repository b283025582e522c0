import { promisify } from 'node:util';
import { zstdCompress } from 'node:zlib';

import type { Transaction } from 'kysely';

import { applyWithin, forgetDeleted, insertEvents } from './changes.ts';
import type { Dialect } from './dialect.ts';
import { eraseWithin } from './erase.ts';
import type { Schema } from './schema.ts';
import type { StateWriter } from './state-store.ts';

const compress = promisify(zstdCompress);

/** Runs work in one transaction. */
export type Transact = <T>(work: (db: Transaction<Schema>) => Promise<T>) => Promise<T>;

/** The writes of the state, in either database. @param transactLong for those that may touch millions of rows */
export const stateWrites = (
  dialect: Dialect,
  transact: Transact,
  transactLong = transact,
): Omit<StateWriter, 'close'> => ({
  appendEvents: (events) => transact((db) => insertEvents(db, dialect, events)),
  hasEvents: async ([first]) =>
    first !== undefined &&
    (await transact((db) =>
      db.selectFrom('event').select('id').where('key', '=', first.key).executeTakeFirst(),
    )) !== undefined,
  commit: (change) => transact((db) => applyWithin(db, dialect, change)),
  putCheckpoint: async (checkpoint) => {
    const projection = await compress(JSON.stringify(checkpoint.projection));
    await transact((db) =>
      db
        .insertInto('checkpoint')
        .values({ event_id: Number(checkpoint.eventId), at: checkpoint.at, projection })
        .onConflict((conflict) => conflict.column('event_id').doUpdateSet({ at: checkpoint.at, projection }))
        .execute(),
    );
  },
  putPools: (pools) =>
    transact(async (transaction) => {
      for (const [name, state] of Object.entries(pools))
        await transaction
          .insertInto('pool')
          .values({ name, state })
          .onConflict((conflict) => conflict.expression(dialect.unique('name')).doUpdateSet({ state }))
          .execute();
    }),
  retain: (before) =>
    transactLong(async (transaction) => {
      await transaction.deleteFrom('outbox').where('settled_at', '<', before).execute();
      await forgetDeleted(transaction, before);
      const edge = await transaction
        .selectFrom('checkpoint')
        .select(['event_id', 'at'])
        .where('at', '<=', before)
        .orderBy('event_id', 'desc')
        .executeTakeFirst();
      if (edge === undefined) return; // without a checkpoint, the state at the cutoff couldn't be rebuilt
      await transaction.deleteFrom('event').where('id', '<=', edge.event_id).execute();
      await transaction.deleteFrom('checkpoint').where('event_id', '<', edge.event_id).execute();
    }),
  erase: (erasure) => transactLong((db) => eraseWithin(db, dialect, erasure)),
});
