import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';

import { chartValues } from '../testdata/charts.ts';
import { simulate } from '../testdata/simulate.ts';
import { etcd } from './etcd.ts';

const METRICS = readFileSync(path.join(import.meta.dirname, 'testdata/whole.metrics.prom'), 'utf8');
const STATUS = JSON.stringify({ header: { member_id: '1' }, leader: '1', raftTerm: '2', raftIndex: '9' });

test('the charts of etcd come from the metrics that are read anyway', () => {
  const moments = simulate(etcd, {
    port: 2379,
    members: 1,
    endMs: 5000,
    respond: (_member, target) => ({
      body: 'url' in target && target.url.endsWith('/metrics') ? METRICS : STATUS,
    }),
  });
  const size = Number(/^etcd_mvcc_db_total_size_in_bytes (.+)/m.exec(METRICS)?.[1]);
  assert.deepEqual(chartValues(moments), {
    'chart.response-time': [0.01],
    'chart.db-size': [size, 2 ** 31],
    'chart.fsync': [NaN], // the same response again: nothing was written
    'chart.proposals': [0],
    'chart.proposals-pending': [1],
    'chart.proposals-failed': [0],
  });
});
