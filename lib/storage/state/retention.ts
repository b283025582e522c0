import { setImmediate as nextTurn } from 'node:timers/promises';

import { sql } from 'kysely';
import type { Transaction } from 'kysely';

import type { Ms } from '#lib/model/time.ts';

import { forgetDeleted } from './changes.ts';
import type { Dialect } from './dialect.ts';
import { stateReads } from './reads.ts';
import type { Schema, Transact } from './schema.ts';
import type { ChooseKept } from './state-store.ts';

/** @returns the ids of the checkpoints to delete up to, oldest first, and of the events that stay */
const plan = async (
  db: Transaction<Schema>,
  dialect: Dialect,
  before: Ms,
  chooseKept: ChooseKept,
): Promise<{ readonly steps: readonly number[]; readonly kept: readonly number[] }> => {
  const log = stateReads(db, dialect);
  const edge = await log.checkpointBefore(before);
  if (edge === null) return { steps: [], kept: [] }; // without a checkpoint, the state at the cutoff couldn't be rebuilt
  const kept = await chooseKept(log, edge);
  for (const { id, detail } of kept) {
    const text = JSON.stringify(detail);
    await db
      .updateTable('event')
      .set({ detail: text })
      .where('id', '=', Number(id))
      .where('detail', '!=', text)
      .execute();
  }
  const due = await db
    .selectFrom('checkpoint')
    .select('event_id')
    .where('event_id', '<=', Number(edge.eventId))
    .orderBy('event_id')
    .execute();
  return { steps: due.map(({ event_id }) => event_id), kept: kept.map(({ id }) => Number(id)) };
};

/** Deletes one checkpoint's events at a time: a single transaction would need as much free space as it is to free. */
export const retain = async (
  dialect: Dialect,
  transact: Transact,
  before: Ms,
  chooseKept: ChooseKept = async () => [],
): Promise<void> => {
  const { steps, kept } = await transact((db) => plan(db, dialect, before, chooseKept));
  // They may be more than a statement has parameters.
  const isExpired = sql<boolean>`id not in (${sql.raw([0, ...kept].join())})`;
  for (const last of steps) {
    await transact(async (db) => {
      await db.deleteFrom('event').where('id', '<=', last).where(isExpired).execute();
      await db.deleteFrom('checkpoint').where('event_id', '<', last).execute();
    });
    await nextTurn();
  }
  await transact(async (db) => {
    await db.deleteFrom('outbox').where('settled_at', '<', before).execute();
    await forgetDeleted(db, before);
  });
};
