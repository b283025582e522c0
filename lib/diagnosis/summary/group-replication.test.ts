import assert from 'node:assert/strict';
import { test } from 'node:test';

import { mysqlGroupReplication } from '#lib/systems/mysql/group-replication.ts';
import { groupStatusOf } from '#lib/systems/mysql/group-status.ts';
import { responding } from '#lib/systems/testdata/responses.ts';

import { explained } from './testdata/explained.ts';

const row = (i: number, state = 'ONLINE') => [
  `id${i}`,
  `10.77.0.${i}`,
  '3306',
  state,
  i === 1 && state === 'ONLINE' ? 'PRIMARY' : 'SECONDARY',
  '1:1',
];
const status = (i: number, rows: string[][], position = 100) =>
  groupStatusOf([[`id${i}`, 'g', '1', i === 1 && rows.length > 1 ? '0' : '1', `g:1-${position}`]], rows);

const after = (statusOf: (i: number) => object) =>
  explained(
    {
      endMs: 30_000,
      respond: responding((i, _request, tMs) =>
        tMs < 0 ? status(i, [row(1), row(2), row(3)]) : statusOf(i),
      ),
    },
    mysqlGroupReplication,
    3306,
  ).last;

test('a group that all members have left is bootstrapped from the one with the newest data', () => {
  assert.match(
    after((i) => status(i, [row(i, 'ERROR')], i === 3 ? 101 : 100)),
    /^No member is in a working group.* from n3, which has the newest data\. Run STOP GROUP_REPLICATION/,
  );
});

test('waiting is advised for a member that joins, unless it has an error', () => {
  const joining = (lastError: string | null) =>
    after((i) => ({ ...status(i, [row(1), row(2), row(3, 'RECOVERING')]), ...(i === 3 && { lastError }) }));
  assert.match(joining(null), /wait for n3/);
  assert.match(
    joining('Access denied for user'),
    /RECOVERING; Access denied for user.* repair what the error of n3/,
  );
});
