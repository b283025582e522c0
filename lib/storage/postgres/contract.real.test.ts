import { after, before, describe } from 'node:test';

import { NO_POSTGRES, startPostgres } from '#bench/harness/postgres.ts';
import type { PostgresServer } from '#bench/harness/postgres.ts';

import { contract, contractOfChanges, contractOfObjects } from '../state/testdata/contract.ts';
import { openLease } from './lease.ts';
import { openPostgresAudit, openPostgresObjects } from './objects.ts';
import { openPostgresReader, openPostgresWriter } from './state.ts';

void describe('with a fence, in a database that sorts as English does', { skip: NO_POSTGRES }, () => {
  let server: PostgresServer;
  before(async () => {
    server = await startPostgres();
  });
  after(() => server.remove());

  const open = async () => {
    const { settings } = await server.createDatabase(
      `template template0 locale_provider icu icu_locale 'en'`,
    );
    const lease = openLease(settings, { id: 'a', name: 'a', url: null, version: '1' }, 30_000);
    const fence = await lease.acquire(1000).finally(lease.close);
    return {
      writer: openPostgresWriter(settings, () => fence),
      reader: openPostgresReader(settings),
      objects: openPostgresObjects(settings, () => fence),
      audit: openPostgresAudit(settings, () => fence),
    };
  };
  for (const suite of [contract, contractOfChanges, contractOfObjects]) suite('PostgreSQL', open);
});
