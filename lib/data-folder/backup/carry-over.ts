import { existsSync, rmSync } from 'node:fs';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { pathToFileURL } from 'node:url';

import { messageOf } from '#lib/model/message-of.ts';

/** A restore can't take back what receivers were told, so the alerts and messages of the replaced state stay. */

const COLUMNS = {
  alert: 'id, rule_id, alert',
  notification_group: 'id, receiver, memory',
  outbox:
    'key, receiver, webhook, group_id, payload, alerts, state, attempts, next_at, created_at, settled_at, last_error',
};

/** Whether one database has the last event of another, and so knows all that the other has told. */
const continues = (db: DatabaseSync, later: string, earlier: string): boolean =>
  db
    .prepare(
      `SELECT 1 FROM ${later}.event WHERE key = (SELECT key FROM ${earlier}.event ORDER BY id DESC LIMIT 1)`,
    )
    .get() !== undefined;

const copy = (former: string, restored: string): void => {
  using db = new DatabaseSync(restored);
  db.prepare('ATTACH ? AS former').run(`${pathToFileURL(former).href}?mode=ro`);
  const isLater = continues(db, 'former', 'main');
  if (!isLater && continues(db, 'main', 'former')) return;
  db.exec('PRAGMA main.synchronous=full; BEGIN');
  // Another instance, such as a new one on another machine, knows nothing of the backup's alerts. Then both count.
  if (isLater)
    db.exec(
      `DELETE FROM main.alert; DELETE FROM main.notification_group; DELETE FROM main.outbox WHERE state = 'waiting'`,
    );
  for (const [table, columns] of Object.entries(COLUMNS))
    db.exec(
      `INSERT OR REPLACE INTO main.${table} (${columns}) SELECT ${columns} FROM former.${table} ORDER BY rowid`,
    );
  db.exec('COMMIT');
};

/**
 * Copies the alerts, the notification log and the messages into an unpacked backup. It may be repeated. The replaced
 * state may be damaged, which must not keep anybody from restoring.
 * @param replaced a folder that nobody writes
 */
export const carryOver = (replaced: string, unpacked: string): void => {
  const [former, restored] = [path.join(replaced, 'state.db'), path.join(unpacked, 'state.db')];
  if (!existsSync(former) || !existsSync(restored)) return;
  // SQLite creates them even to read.
  const created = [`${former}-wal`, `${former}-shm`].filter((file) => !existsSync(file));
  try {
    copy(former, restored);
  } catch (cause) {
    console.warn(
      `quorate: the replaced data doesn’t say what receivers were told (${messageOf(cause)}); close alerts that began after the backup there yourself`,
    );
  } finally {
    for (const file of created) rmSync(file, { force: true });
  }
};
