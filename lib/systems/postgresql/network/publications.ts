import { escapeIdentifier, escapeLiteral } from 'pg';
import type { Client } from 'pg';

import { ClientError } from '#lib/probes/client-attempt.ts';

/** Values of `server_version_num`. */
const SINCE = { publications: 100_000, publishedSchemas: 150_000 } as const;

/** Something that passes a table's changes on to others, or brings it those of another cluster. */
interface Receiver {
  /** `database`, `schema` and `table` are publications, by what they name. */
  readonly kind: 'database' | 'slot' | 'schema' | 'table' | 'subscription';
  readonly name: string;
  /** Whether the table exists. */
  readonly is_left: boolean;
}

/** A table's name as SQL. */
export const quoted = (name: string): string => name.split('.').map(escapeIdentifier).join('.');

/** The table and, if it is a partition or has some, the other tables through which its row can be published. */
const familyOf = (oid: string): string => `WITH RECURSIVE
above (id) AS (SELECT ${oid} UNION SELECT inhparent FROM above JOIN pg_catalog.pg_inherits ON inhrelid = id
  JOIN pg_catalog.pg_class c ON c.oid = inhrelid AND relispartition),
below (id) AS (SELECT ${oid} UNION SELECT inhrelid FROM below JOIN pg_catalog.pg_inherits ON inhparent = id
  JOIN pg_catalog.pg_class c ON c.oid = inhrelid AND relispartition)
SELECT id FROM above UNION SELECT id FROM below`;

/**
 * A query for the `Receiver`s of a table, which needs no permissions. The view `pg_publication_tables` wouldn't do: it
 * lacks a table that is yet to be created, and lists every table of the database first.
 */
const receiversOf = (name: string, version: number): string => {
  const oid = `pg_catalog.to_regclass(${escapeLiteral(quoted(name))})::oid`;
  const schema = name.split('.').at(-2);
  const createdIn = schema === undefined ? 'pg_catalog.current_schema()' : `${escapeLiteral(schema)}::name`;
  // Only PostgreSQL's own plugin goes by publications. The others decode every table of their database.
  const slots = `SELECT 'slot' AS kind, slot_name AS name FROM pg_catalog.pg_replication_slots
WHERE database = pg_catalog.current_database() AND plugin <> 'pgoutput'`;
  const tables = `SELECT 'database', pubname FROM pg_catalog.pg_publication WHERE puballtables
UNION ALL SELECT 'table', pubname FROM pg_catalog.pg_publication p
JOIN pg_catalog.pg_publication_rel ON prpubid = p.oid WHERE prrelid IN (${familyOf(oid)})
UNION ALL SELECT 'subscription', '' FROM pg_catalog.pg_subscription_rel WHERE srrelid IN (${familyOf(oid)})`;
  const schemas = `SELECT 'schema', pubname FROM pg_catalog.pg_publication p
JOIN pg_catalog.pg_publication_namespace ON pnpubid = p.oid WHERE pnnspid IN (
  SELECT relnamespace FROM pg_catalog.pg_class WHERE oid = ANY (ARRAY(${familyOf(oid)}))
  UNION SELECT oid FROM pg_catalog.pg_namespace WHERE nspname = ${createdIn} AND ${oid} IS NULL)`;
  const all = [
    slots,
    ...(version >= SINCE.publications ? [tables] : []),
    ...(version >= SINCE.publishedSchemas ? [schemas] : []),
  ];
  return `SELECT kind, name, ${oid} IS NOT NULL AS is_left FROM (${all.join('\nUNION ALL ')}) receivers`;
};

/** The other kinds cover the whole database. */
const REMEDIES: Readonly<Partial<Record<Receiver['kind'], string>>> = {
  schema: 'set write_check.name to a table in a schema that isn’t published',
  table: 'set write_check.name to a table that isn’t published',
  subscription: 'set write_check.name to another table',
};

const refusalOf = (
  table: string,
  { kind, name, is_left: isLeft }: Receiver,
  databaseKey: string,
): ClientError => {
  const remedy = REMEDIES[kind] ?? `set ${databaseKey} to a database that isn’t replicated logically`;
  if (kind === 'subscription')
    return new ClientError(
      'denied',
      `Quorate doesn’t write to ${table}, because a subscription fills it, and would stop at a conflict; ${remedy}`,
    );
  const sender = `the ${kind === 'slot' ? 'replication slot' : 'publication'} ${escapeIdentifier(name)}`;
  // While it is published, a subscriber that lacks it can't subscribe or refresh.
  const cleanUp = isLeft ? ', and drop the old table' : '';
  return new ClientError(
    'denied',
    `Quorate doesn’t write to ${table}, because ${sender} would pass that on, and a subscriber without this table would stop; ${remedy}${cleanUp}`,
  );
};

/**
 * Makes sure that logical replication doesn't get a table, whether that exists or not.
 * @param databaseKey the setting that names the database
 * @returns a statement that fails if this has changed since, to end the transaction that writes
 * @throws ClientError with the reason and the remedy
 */
export const assertUnpublished = async (
  session: Client,
  table: string,
  databaseKey: string,
): Promise<string> => {
  const { rows } = await session.query<{ server_version_num: string }>('SHOW server_version_num');
  const receivers = receiversOf(table, Number(rows[0]?.server_version_num));
  // The first kinds cover the whole database, so their remedy also helps with the others.
  const found = await session.query<Receiver>(
    `${receivers} ORDER BY kind IN ('schema', 'table', 'subscription'), kind, name LIMIT 1`,
  );
  const [receiver] = found.rows;
  if (receiver !== undefined) throw refusalOf(table, receiver, databaseKey);
  // Plain SQL has no statement that raises an error, and PL/pgSQL may be forbidden.
  const guard = `SELECT 1 / (count(*) = 0)::int FROM (${receivers}) published`;
  // PostgreSQL may log it with the temporary file. A valid name has no line break.
  return guard.replaceAll(/\n */g, ' ');
};
