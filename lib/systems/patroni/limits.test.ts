import assert from 'node:assert/strict';
import { test } from 'node:test';

import { reportedBy } from '../testdata/reported-limits.ts';
import { responding } from '../testdata/responses.ts';
import { patroni } from './patroni.ts';

const limits = [{ resource: 'connections', part: '', free: 90, allowed: 97 }] as const;
const BODIES: Readonly<Record<string, object>> = {
  '/leader': {
    role: 'primary',
    state: 'running',
    server_version: 150_008,
    patroni: { name: 'n1', version: '4.1.0' },
  },
  '/cluster': {
    members: [{ name: 'n1', api_url: 'http://10.77.0.1:7000/patroni', host: '10.77.0.1', port: 5432 }],
  },
};

/** The read check reports only until second 10. */
const reportedAt = (endMs: number) =>
  reportedBy(
    patroni,
    responding((_i, path) => BODIES[path] ?? {}),
    {
      endMs,
      serve: (_target, tMs) => ({
        outcome: 'ok',
        did: 'read',
        ...(tMs <= 10_000 && { reported: { limits, risks: ['failing-archive'] } }),
      }),
    },
  );

test('what PostgreSQL tells the read check counts for two minutes', () => {
  const version = '4.1.0 (PostgreSQL 15.8)';
  assert.deepEqual(reportedAt(100_000), { limits, risks: ['failing-archive'], version });
  assert.deepEqual(reportedAt(140_000), { limits: [], risks: [], version });
});
