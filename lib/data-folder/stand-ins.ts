import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';

import { restoreIndex } from '#lib/metrics/storage/index-copy.ts';
import { registerBlocks } from '#lib/metrics/storage/registering.ts';
import { HEAD_CHECKS, prepare } from '#lib/metrics/storage/schema.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { reportDamage } from '#lib/runtime/troubles.ts';
import { openForReading, withDatabase } from '#lib/storage/sqlite/reading.ts';
import { salvageText } from '#lib/storage/sqlite/repair.ts';
import { salvage } from '#lib/storage/sqlite/salvage.ts';
import type { RowChecks } from '#lib/storage/sqlite/salvage.ts';
import { migrate, STATE_CHECKS } from '#lib/storage/state/schema.ts';
import type { Places } from '#lib/storage/store-peer.ts';

/**
 * Copies of the two databases in memory, which all threads read while the files can't be opened for writing. They
 * never change: new data waits for the disk, as when that fails later.
 */
export interface StandIns {
  readonly places: Places;
  /** False if a file couldn't be read. What was built on its empty stand-in must never be written to it. */
  readonly areFaithful: boolean;
  close(): void;
}

const RECENT_EVENTS = 20_000;

/** The latest checkpoint from which at least the recent events follow. */
const firstEventOf = (file: string): number => {
  const select =
    'SELECT max(event_id) AS id FROM checkpoint WHERE event_id <= (SELECT max(id) FROM event) - ?';
  try {
    return withDatabase(openForReading(file), (db) => Number(db.prepare(select).get(RECENT_EVENTS)?.id ?? 0));
  } catch {
    return 0;
  }
};

const copyOf = (
  file: string,
  checks: RowChecks,
  firstKeys: Readonly<Record<string, number>> = {},
): { readonly place: string; readonly db: DatabaseSync; readonly isRead: boolean } => {
  const place = `file:/${randomUUID()}?vfs=memdb`; // by the slash, all connections of the process share it
  const db = new DatabaseSync(place);
  try {
    const lost = existsSync(file) ? salvage(file, db, checks, firstKeys) : [];
    if (lost?.length !== 0)
      reportDamage(file, `${salvageText(lost)} The damaged file is set aside once the disk can be written.`);
    return { place, db, isRead: true };
  } catch (cause) {
    reportDamage(file, `It can’t be read (${messageOf(cause)}). Quorate runs without it until it can.`);
    return { place, db, isRead: false };
  }
};

/** Reads what can be read of the databases, whatever their state and schema. It writes nothing to them. */
export const openStandIns = async (folder: string): Promise<StandIns> => {
  const stateFile = path.join(folder, 'state.db');
  const first = firstEventOf(stateFile);
  const state = copyOf(stateFile, STATE_CHECKS, { event: first, checkpoint: first });
  await migrate(state.db);
  const head = copyOf(path.join(folder, 'head.db'), HEAD_CHECKS);
  prepare(head.db, 'head');
  let areFaithful = state.isRead && head.isRead;
  try {
    restoreIndex(folder, head.db);
    registerBlocks(folder, head.db);
  } catch {
    areFaithful = false;
  }
  return {
    places: { state: state.place, head: head.place },
    areFaithful,
    close: () => [state, head].forEach(({ db }) => db.close()),
  };
};
