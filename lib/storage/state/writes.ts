import { promisify } from 'node:util';
import { zstdCompress } from 'node:zlib';

import { applyWithin, insertEvents } from './changes.ts';
import type { Dialect } from './dialect.ts';
import { eraseWithin } from './erase.ts';
import { retain } from './retention.ts';
import type { Transact } from './schema.ts';
import type { StateWriter } from './state-store.ts';

const compress = promisify(zstdCompress);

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
  retain: (before, chooseKept) => retain(dialect, transactLong, before, chooseKept),
  erase: (erasure) => transactLong((db) => eraseWithin(db, dialect, erasure)),
});
