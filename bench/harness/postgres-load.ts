import { once } from 'node:events';
import { readFile } from 'node:fs/promises';

import { Client } from 'pg';

import type { SecuredSystem } from './cluster/secured-system.ts';

/** Occupies one connection of PostgreSQL. Only those that have logged in count. @param ca the path of the CA's certificate */
export const holdSession =
  (ca: string): NonNullable<SecuredSystem['holdConnection']> =>
  async ({ address }, signal) => {
    const client = new Client({
      host: address,
      user: 'postgres',
      password: 's',
      ssl: { ca: await readFile(ca) },
    });
    try {
      await client.on('error', () => undefined).connect();
      await once(client, 'end', { signal });
    } finally {
      await client.end();
    }
  };

/** SQL that writes only WAL, which the inactive slot `reports` then keeps. */
export const keptWal = (bytes: number): string => `SELECT pg_create_physical_replication_slot('reports', true)
WHERE NOT EXISTS (SELECT FROM pg_replication_slots WHERE slot_name = 'reports');
SELECT pg_logical_emit_message(true, 'ballast', repeat('x', ${bytes}))`;
