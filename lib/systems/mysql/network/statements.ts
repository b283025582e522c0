import { crc32 } from 'node:zlib';

import { ClientError } from '#lib/probes/client-attempt.ts';
import type { Attempt } from '#lib/probes/client-attempt.ts';

const TABLE = 'quorate.write_check';

/** Needs no privileges. */
export const READ = 'SELECT 1 FROM information_schema.ENGINES LIMIT 1';

/**
 * Overwrites one row. A statement that changes nothing wouldn't be replicated. Each cluster has its own row: if one
 * becomes the standby of another, a second insert of the same key would stop its replication.
 */
export const writeOf = ({ target }: Attempt): ((clusterId: string) => string) => {
  const [, database = 'quorate', table] = /^(?:([\w-]+)\.)?([\w-]+)$/.exec(target.write?.name ?? TABLE) ?? [];
  if (table === undefined) throw new ClientError('denied', 'give the name as TABLE or DATABASE.TABLE');
  return (
    clusterId,
  ) => `INSERT INTO \`${database}\`.\`${table}\` (id, written_at) VALUES (${crc32(clusterId) >>> 1}, NOW(6))
    ON DUPLICATE KEY UPDATE written_at = NOW(6)`;
};

/** The server's default may leave a transaction open, which would confirm nothing. */
export const COMMIT = 'COMMIT';
