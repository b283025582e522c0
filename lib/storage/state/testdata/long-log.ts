import { randomUUID } from 'node:crypto';
import { statSync } from 'node:fs';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';

import { emptyProjection, projectionToJson } from '#lib/events/projection.ts';
import type { NewEvent } from '#lib/model/event.ts';

import { withDatabase } from '../../sqlite/reading.ts';
import { openStateReader } from '../../testdata/state-reader.ts';
import { openStateWriter } from '../sqlite.ts';

export const MIB = 2 ** 20;
export const EVENTS = 10_000;

export const eventAt = (at: number): NewEvent => ({
  ...{ key: randomUUID(), at, kind: 'node.up', severity: 'info', monitor: 'm', actor: null, cluster: null },
  ...{ node: `n${at}`, title: { code: 'x', params: {} }, detail: { text: 'x'.repeat(1000) } },
});

export const fill = async (folder: string): Promise<void> => {
  const writer = await openStateWriter(folder);
  for (let at = 500; at <= EVENTS; at += 500) {
    const stored = await writer.appendEvents(Array.from({ length: 500 }, (_, i) => eventAt(at - 499 + i)));
    await writer.putCheckpoint({
      eventId: stored.at(-1)?.id ?? '',
      at,
      projection: projectionToJson(emptyProjection),
    });
  }
  await writer.close();
};

export const asEarlierRelease = (folder: string, statements = ''): void =>
  withDatabase(new DatabaseSync(path.join(folder, 'state.db')), (db) =>
    db.exec(`PRAGMA auto_vacuum=none; VACUUM; ${statements}`),
  );

export const mibOf = (folder: string): number => statSync(path.join(folder, 'state.db')).size / MIB;

export const timesIn = async (folder: string): Promise<number[]> => {
  const reader = openStateReader(folder);
  const events = await reader.eventsAfter('0', EVENTS);
  await reader.close();
  return events.map(({ at }) => at);
};
export const LAST = Array.from({ length: 500 }, (_, i) => EVENTS - 499 + i);

