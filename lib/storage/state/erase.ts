import { zstdCompressSync, zstdDecompressSync } from 'node:zlib';

import type { Transaction } from 'kysely';

import { applyWithin, chunks } from './changes.ts';
import type { Dialect } from './dialect.ts';
import type { Schema } from './schema.ts';
import type { Erasure, Records } from './state-store.ts';

/** Applies an erasure within the caller's transaction. */
export const eraseWithin = async (
  db: Transaction<Schema>,
  dialect: Dialect,
  { eventIds, from, rewrite, change }: Erasure,
): Promise<void> => {
  for (const ids of chunks(eventIds.map(Number)))
    await db.deleteFrom('event').where('id', 'in', ids).execute();
  const later = await db.selectFrom('checkpoint').select('event_id').where('at', '>=', from).execute();
  for (const { event_id: id } of later) {
    const row = await db
      .selectFrom('checkpoint')
      .selectAll()
      .where('event_id', '=', id)
      .executeTakeFirstOrThrow();
    const stored = JSON.parse(zstdDecompressSync(row.projection).toString()) as Records['projection']; // written by putCheckpoint
    const projection = zstdCompressSync(JSON.stringify(rewrite(stored, row.at)));
    await db.updateTable('checkpoint').set({ projection }).where('event_id', '=', id).execute();
  }
  await applyWithin(db, dialect, change);
};
