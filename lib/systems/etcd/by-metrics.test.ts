import assert from 'node:assert/strict';
import { test } from 'node:test';

import { evaluateAll } from '#lib/consensus/readings/rules.ts';

import { simulate } from '../testdata/simulate.ts';
import { etcdByMetrics } from './by-metrics.ts';
import { etcd } from './etcd.ts';

test('without the gateway, a full database or an alarm is a refusal of writes', () => {
  const { metrics = {}, health = {} } = etcdByMetrics.fields;
  const at = (size: number): unknown => {
    const samples = [
      { labels: { __name__: 'etcd_mvcc_db_total_size_in_bytes' }, value: size },
      { labels: { __name__: 'etcd_server_quota_backend_bytes' }, value: 100 },
    ];
    return evaluateAll(metrics, { kind: 'metrics', samples }, 'a').refusal;
  };
  assert.deepEqual([at(99), at(100)], [null, 'quota']);
  const value = { health: 'false', reason: 'ALARM NOSPACE' };
  assert.equal(evaluateAll(health, { kind: 'json', value }, 'a').refusal, 'quota');
});

const findingsIf = (status: number, reason: string): string[] => {
  const moments = simulate(etcd, {
    port: 2379,
    endMs: 0,
    settings: { basic_auth: { username: 'quorate', password: 'secret' } },
    respond: (member, target) => {
      assert.ok(target.kind === 'http');
      if (target.url.endsWith('/status'))
        return {
          outcome: target.status.includes(status) ? 'ok' : 'http-status',
          status,
          error: `etcdserver: ${reason}`,
        };
      if (!target.url.endsWith('/metrics')) return { outcome: 'http-status', status: 404 };
      const lines = [
        `id{server_id="${member[1]}"} 1`,
        'has_leader 1',
        `is_leader ${Number(member === 'n1')}`,
      ];
      return { body: lines.map((line) => `etcd_server_${line}\n`).join('') };
    },
  });
  const { level, findings = [] } = moments.at(-1)?.cluster.status ?? assert.fail();
  return [level, ...findings.map(({ kind }) => kind)];
};

test('versions that give their status only to root are read by their metrics, but a wrong password is reported', () => {
  assert.deepEqual(findingsIf(403, 'permission denied'), ['healthy']);
  const refused = findingsIf(401, 'authentication failed');
  assert.deepEqual([refused[0], refused.includes('login-refused')], ['unknown', true]);
});
