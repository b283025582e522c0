import { z } from 'zod';

import { accessKeys } from '#lib/config/access.ts';
import type { AccessReader, Path } from '#lib/config/access.ts';
import type { Access } from '#lib/model/targets/access.ts';

import type { DatabaseLogin } from '../monitor-config.ts';
import { checkSetting } from './own-settings.ts';

const settings = z.strictObject({
  database: z.string().min(1).default('postgres').describe('The database to connect to.'),
  basic_auth: accessKeys.basic_auth,
  tls_config: accessKeys.tls_config,
});

export const postgresqlKeys = settings
  .optional()
  .describe(
    'For `patroni` and `cloudnativepg`: the [login for PostgreSQL itself](../systems/patroni.md#ask-postgresql-itself).',
  );

/** Reports to `reader` what couldn't act. */
export const databaseLoginOf = (
  keys: z.infer<typeof settings>,
  system: string,
  at: Path,
  reader: AccessReader,
): DatabaseLogin => {
  checkSetting('postgresql', system, at, reader);
  return { name: keys.database, access: reader.read(keys, at) };
};

export const databaseKey = z
  .string()
  .min(1)
  .optional()
  .describe('For `postgresql`: the database to connect to; by default, `postgres`.');

/** Adds the database to the access of a cluster. Reports to `reader` if it couldn't act. */
export const withDatabase = (
  access: Access,
  database: string | undefined,
  system: string,
  at: Path,
  reader: AccessReader,
): Access => {
  if (database === undefined) return access;
  checkSetting('database', system, [...at, 'database'], reader);
  return { ...access, database };
};
