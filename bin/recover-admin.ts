import { existsSync } from 'node:fs';
import path from 'node:path';

import { AccountNameSchema } from '#lib/accounts/api/schema.ts';
import { openAuditLog } from '#lib/accounts/audit-log.ts';
import { Store } from '#lib/accounts/store.ts';
import { createUsers } from '#lib/accounts/users.ts';
import { folderHasState } from '#lib/data-folder/left-behind.ts';
import { exclusively } from '#lib/data-folder/state-transfer.ts';
import { OBJECTS_FILE } from '#lib/storage/contents.ts';
import { Objects, openObjects } from '#lib/storage/objects.ts';
import { editObjects, openPostgresAudit, readObjects } from '#lib/storage/postgres/objects.ts';
import { nameOf } from '#lib/storage/postgres/settings.ts';
import type { PostgresSettings } from '#lib/storage/postgres/settings.ts';
import { SqliteAudit } from '#lib/storage/state/sqlite-audit.ts';

import { postgresIn, takeOver } from './backup.ts';
import type { Options } from './options.ts';

/** @param place names the store in errors */
const recoverIn = (objects: Objects, place: string, name: string) => {
  const users = createUsers(new Store(objects, Date.now), Date.now);
  if (users.list().length === 0)
    throw new Error(
      `${place} has no accounts; with accounts on, Quorate prints a link for the first one when it starts`,
    );
  return users.recover(name);
};

const inFolder = async (data: string | undefined, name: string) => {
  if (data === undefined) throw new Error('recover-admin needs --data, or a --config with storage.postgres');
  const folder = path.resolve(data);
  if (!existsSync(path.join(folder, OBJECTS_FILE)))
    throw new Error(
      `${folder} has no ${OBJECTS_FILE}; ${folderHasState(folder) ? 'start this version of Quorate once' : 'if the state is in PostgreSQL, add --config'}`,
    );
  takeOver(folder);
  return { ...(await recoverIn(await openObjects(folder), folder, name)), audit: new SqliteAudit(folder) };
};

/** A running leader loses its lease, and the next one reads the accounts again. */
const inPostgres = async (settings: PostgresSettings, name: string) => {
  const place = nameOf(settings);
  const recovered = await exclusively(settings, false, async (db) =>
    recoverIn(new Objects(place, await readObjects(db), (edits) => editObjects(db, edits)), place, name),
  );
  return { ...recovered, audit: openPostgresAudit(settings) };
};

/** `quorate recover-admin`. @returns the exit code */
export const recoverAdmin = async (args: readonly string[], { config, data }: Options): Promise<number> => {
  const name = AccountNameSchema.safeParse(args[0]).data;
  if (name === undefined || args.length > 1)
    throw new Error('recover-admin needs one account name, of up to 63 printable characters');
  const postgres = await postgresIn(config);
  const { secret, formerRole, audit } = await (postgres === null
    ? inFolder(data, name)
    : inPostgres(postgres, name));
  const log = openAuditLog(audit);
  log.record({
    at: Date.now(),
    actor: 'quorate recover-admin',
    by: 'local',
    action: formerRole === null ? 'created' : 'changed',
    kind: 'users',
    subject: name,
    before: formerRole && `role: ${formerRole}\n`,
    after: 'role: administrator\n',
  });
  await log.close();
  console.log(
    `The ${formerRole === null ? 'new ' : ''}account "${name}" is an administrator. To choose its password within three days, add this to the address of the running Quorate:\n/login#${secret}`,
  );
  return 0;
};
