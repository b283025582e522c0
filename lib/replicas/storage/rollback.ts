import { sql } from 'kysely';
import type { Kysely } from 'kysely';
import { z } from 'zod';

import type { Alert } from '#lib/alerting/rules/rule.ts';
import type { Ms } from '#lib/model/time.ts';
import { reportDamage } from '#lib/runtime/troubles.ts';
import type { Fence } from '#lib/storage/postgres/fence.ts';
import { isMadeByPeople, readObjects } from '#lib/storage/postgres/objects.ts';
import { isBehind } from '#lib/storage/postgres/position.ts';
import type { Position } from '#lib/storage/postgres/position.ts';
import { changeReads } from '#lib/storage/state/changes.ts';
import type { ObjectRow } from '#lib/storage/state/object-store.ts';
import type { Schema } from '#lib/storage/state/schema.ts';
import { VERSION_TABLES } from '#lib/storage/state/state-store.ts';

import { differencesOf, differencesText, listed } from '../differences.ts';
import type { Differences, StoredItem } from '../differences.ts';
import { LEASE_MS } from '../role.ts';
import { RECENT_MS } from '../service/term-journal.ts';
import { readMirror } from './mirror.ts';

/** What a database has lost by going back in time. */
export interface Rollback {
  /** The time of its state; null: it is empty. */
  readonly to: Ms | null;
  readonly differences: Differences;
  /** The firing alerts that it doesn't have. */
  readonly alerts: readonly Alert[];
  /** Whether an alert may have lost its rule or target, so that its end would say nothing about its condition. */
  readonly hasOtherRules: boolean;
}

const ALERTING_KINDS = new Set(['rule', 'objective', 'watchdog', 'target']);
const NAMES_IN_NOTICE = 4;
const MAX_NAME = 40;

const label = z.string().optional().catch(undefined);
const named = z.looseObject({ name: label, title: label, address: label, comment: label }).catch({});

const itemOf = ({ kind, id, value }: ObjectRow): StoredItem => {
  const fields = named.parse(JSON.parse(value));
  const name = fields.name || fields.title || fields.address || fields.comment || '';
  return {
    kind,
    id,
    name: name.slice(0, MAX_NAME),
    content: JSON.stringify({ ...fields, lastUsedAt: null }),
  };
};

/** Versions without an actor are left out: they are read from files again. */
const readItems = async (db: Kysely<Schema>, objects: readonly ObjectRow[]): Promise<StoredItem[]> => {
  const rows = objects.filter(isMadeByPeople);
  for (const table of Object.values(VERSION_TABLES)) {
    const versions = await db.selectFrom(table).selectAll().orderBy('version').execute();
    for (const { id, change, draft, actor } of new Map(versions.map((each) => [each.id, each])).values())
      if (change !== 'deleted' && actor !== null)
        rows.push({ kind: table.replace('_version', ''), id, value: draft });
  }
  return rows.map(itemOf);
};

const readFiring = async (db: Kysely<Schema>): Promise<Alert[]> =>
  (await changeReads(db).alerts()).filter(({ state }) => state === 'firing');

/** What a replica has of the state before it takes the lease. */
export interface KnownState {
  readonly folder: string;
  readonly objects: () => readonly ObjectRow[];
}

/**
 * Compares a database with the mirror. If it has gone back, it is prepared for a leader that accepts its state.
 * @param fence of the current term; null: this replica isn't the leader
 * @returns null if nothing is lost, or the leader will store it again
 * @throws with code `unavailable`
 */
export const acceptRollback = async (
  db: Kysely<Schema>,
  found: Position,
  { folder, objects }: KnownState,
  fence: Fence | null,
): Promise<Rollback | null> => {
  const known = await readMirror(folder, async (mirror, position) => {
    const isRepairable =
      fence !== null &&
      found.counter <= fence.counter &&
      found.counter > 0 &&
      found.tableOid === position.tableOid &&
      position.expiresAt - found.expiresAt < RECENT_MS;
    if (isRepairable || !isBehind(found, position)) return null;
    const waiting = await mirror.selectFrom('outbox').select('key').execute();
    return {
      counter: Math.max(position.counter, fence?.counter ?? 0),
      items: await readItems(mirror, objects()),
      firing: await readFiring(mirror),
      waiting: waiting.map(({ key }) => key),
    };
  });
  if (known === null) return null;
  const differences = differencesOf(known.items, await readItems(db, await readObjects(db)));
  const firing = new Set((await readFiring(db)).map(({ id }) => id));
  // The gap in the counter keeps a former leader from continuing its term. A message that has been settled since may
  // be a "resolved" that is no longer true; its group starts anew instead of waiting for it.
  // Nothing changes if another replica has taken the lease meanwhile.
  await sql`with raised as (
      update quorate.lease set counter = greatest(counter, ${known.counter}) + 1 where counter = ${found.counter} returning 1),
    settled as (
      delete from quorate.outbox where exists (select from raised) and state = 'waiting' and key <> all (${known.waiting})
      returning group_id)
    delete from quorate.notification_group where id in (select group_id from settled)`.execute(db);
  return {
    to: found.counter === 0 ? null : found.expiresAt - LEASE_MS,
    differences,
    alerts: known.firing.filter(({ id }) => !firing.has(id)),
    hasOtherRules: Object.values(differences)
      .flat()
      .some(({ kind }) => ALERTING_KINDS.has(kind)),
  };
};

/**
 * Raises the notices and alerts of a rollback, and logs the full lists.
 * @param dropped the latest states of alerts that were never stored, and won't be
 */
export const reportRollback = (
  database: string,
  { to, differences, alerts }: Rollback,
  dropped: readonly Alert[],
): void => {
  const report = (subject: string, text: (limit: number) => string): void => {
    reportDamage(subject, text(NAMES_IN_NOTICE));
    if (text(Infinity) !== text(NAMES_IN_NOTICE)) console.error(`quorate: ${subject}: ${text(Infinity)}`);
  };
  const what =
    to === null
      ? 'It was found empty'
      : `It went back to ${new Date(to).toISOString()}, and lacks the history since`;
  report(`The state in ${database}`, (limit) => `${what}. ${differencesText(differences, limit)}`);
  const names = [...new Map([...alerts, ...dropped].map((alert) => [alert.id, alert])).values()]
    .filter(({ state }) => state === 'firing')
    .map(({ labels }) =>
      `${labels.alertname} ${labels.node ?? labels.cluster ?? labels.instance ?? ''}`.trim(),
    );
  if (names.length > 0)
    report(`The record of alerts in ${database}`, (limit) =>
      listed(
        'These alerts were firing. Each is sent again if its rule still finds it; check the others yourself, since they get no “resolved”',
        names,
        limit,
      ),
    );
};
