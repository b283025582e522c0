import assert from 'node:assert/strict';
import { test } from 'node:test';

import { galera } from '../galera/galera.ts';
import { reportedBy } from '../testdata/reported-limits.ts';
import { responding } from '../testdata/responses.ts';
import { mysqlGroupReplication } from './group-replication.ts';

const usage = {
  Threads_connected: '11',
  max_connections: '151',
  Prepared_stmt_count: '0',
  max_prepared_stmt_count: '16382',
  version: '10.11.19-MariaDB-0+deb12u1-log',
};

for (const system of [galera, mysqlGroupReplication])
  test(`${system.name} reports its connections and prepared statements`, () => {
    assert.deepEqual(
      reportedBy(
        system,
        responding(() => ({ usage })),
      ),
      {
        limits: [
          { resource: 'connections', part: '', free: 140, allowed: 151 },
          { resource: 'prepared-statements', part: '', free: 16_382, allowed: 16_382 },
        ],
        risks: [],
        version: '10.11.19',
      },
    );
  });
