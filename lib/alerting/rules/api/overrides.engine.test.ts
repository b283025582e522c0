import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { AlertsSchema } from '#lib/alerting/api/schema.ts';
import { answer, assertRejected, eventually, read, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serve, startRaft } from '#lib/engine/testdata/servers.ts';
import { loadSettings } from '#lib/settings/load.ts';

import { PreviewSchema, RuleSchema, RuleVersionsSchema, RuleWarningsSchema } from './schema.ts';

const a = await startRaft('a', ['a-1', 'a-2', 'a-3'], '7');
const b = await startRaft('b', ['b-1', 'b-2', 'b-3'], '7');
const exporter = await serve((_, response) =>
  response.setHeader('content-type', 'text/plain').end('node_load1{room="cellar"} 2.34567\n'),
);
const quorate = await startQuorate({
  config: `clusters: [${a.config}, ${b.config}]
scrape_configs: [{ job_name: node, scrape_interval: 1s, static_configs: [{ targets: ['${exporter.address}'] }] }]
rule_overrides: [{ alert: NodeDown, clusters: [a], for: 2m }]`,
  history: {
    events: [],
    samples: [
      { at: Date.now() - 3_600_000, values: [{ labels: { __name__: 'backup_bytes' }, value: 1 }], stale: [] },
    ],
  },
});
after(() => Promise.all([quorate, a, b, exporter].map((each) => each.stop())));

const alertsOf = (name: string, count: number) =>
  eventually(`${count} × ${name}`, async () => {
    const own = (await read(AlertsSchema, 'GET /api/alerts')).alerts.filter(({ rule }) => rule === name);
    return own.length === count && own;
  });
const preview = (body: object) =>
  read(PreviewSchema, 'POST /api/rules/preview', {
    body: { expr: 'up', from: new Date(Date.now() - 60_000), to: new Date(), stepMs: 1000, ...body },
  });
const CHURN = 'PUT /api/rules/ready-LeaderChurn/overrides';

test('a rule without a summary names its subject, value and threshold', async () => {
  await read(RuleSchema, 'POST /api/rules', { body: { group: 'own', name: 'Load', expr: 'node_load1 > 2' } });
  const [alert] = await alertsOf('Load', 1);
  assert.equal(alert?.annotations.summary, 'Load on node (room=cellar): 2.35, above 2.');
});

test('a duration from the file delays one cluster only, also in the back-test', async () => {
  await Promise.all([a.kill('a-1'), b.kill('b-1')]);
  const alerts = await alertsOf('NodeDown', 2);
  assert.deepEqual(alerts.map(({ node, state, forMs }) => `${node} ${state} ${forMs}`).toSorted(), [
    'a-1 pending 120000',
    'b-1 firing 0',
  ]);
  assert.equal((await preview({ name: 'NodeDown', overrides: [] })).fired, 1);
  assert.equal(
    (await preview({ name: 'NodeDown', overrides: [{ clusters: ['b'], forMs: 300_000 }] })).fired,
    0,
  );
});

test('the threshold of a share is read as in the file, and keeps its meaning when it is sent back', async () => {
  const line = 'PUT /api/rules/ready-LimitNearlyReached/overrides';
  const put = (threshold: number | string, version: number) => ({
    body: { overrides: [{ threshold }] },
    version,
  });
  assert.match(JSON.stringify(await answer(line, put(1, 1))), /400.*is ambiguous; write 100% or 1%/);
  for (const [index, [written, threshold]] of (
    [
      [85, 0.85],
      [0.7, 0.7],
      ['150 %', 1.5],
      [1.5, 1.5],
    ] as const
  ).entries())
    assert.deepEqual((await read(RuleSchema, line, put(written, index + 1))).overrides, [{ threshold }]);
  await read(RuleSchema, line, { body: { overrides: [] }, version: 5 });
});

test('a threshold, severity and receiver apply to one cluster until the rule is reset', async () => {
  const overrides = [{ clusters: ['b', 'gone'], threshold: -1, severity: 'info', receiver: '{{ ops' }];
  const rule = await read(RuleSchema, CHURN, { body: { overrides }, version: 1 });
  assert.deepEqual([rule.overrides, rule.builtin?.threshold], [overrides, 3]);
  const [alert] = await alertsOf('LeaderChurn', 1);
  assert.partialDeepStrictEqual(alert?.labels, {
    cluster: 'b',
    severity: 'info',
    quorate_receiver: '{{ ops',
  });
  assert.match(
    JSON.stringify(await read(RuleWarningsSchema, 'GET /api/rules/warnings')),
    /names gone.*names the receiver/,
  );
  assert.match(JSON.stringify(await answer('GET /api/audit')), /threshold: -1/);
  await read(RuleSchema, CHURN, { body: { overrides: [] }, version: 2 });
  await alertsOf('LeaderChurn', 0);
  const { versions } = await read(RuleVersionsSchema, 'GET /api/rules/ready-LeaderChurn/versions');
  assert.deepEqual(
    versions.map(({ yaml }) => yaml.includes('threshold: -1')),
    [false, true],
  );
});

test('an override that couldn’t act is refused, in the API and in the file', async () => {
  const sent = (override: object) => ({ body: { overrides: [override] }, version: 1 });
  await assertRejected([
    [
      'PUT /api/rules/ready-NodeDown/overrides',
      400,
      'bad-request',
      'has no threshold',
      sent({ threshold: 2 }),
    ],
    [
      'PUT /api/rules/ready-NodeDown/overrides',
      400,
      'bad-request',
      'changes nothing',
      sent({ clusters: ['a'] }),
    ],
    [
      'PUT /api/rules/ready-MonitorIsolated/overrides',
      400,
      'bad-request',
      'remove clusters',
      sent({ clusters: ['a'], forMs: 1 }),
    ],
    [CHURN, 412, 'version-mismatch', 'changed it meanwhile', sent({ forMs: 1 })],
  ]);
  const loaded = loadSettings({ rule_overrides: [{ alert: 'NodeDwn', for: '1m' }] }, 'quorate.yml');
  assert.match(JSON.stringify(loaded), /no built-in alert is called/);
});

test('a rule that lacks its series says why, and can still be saved', async () => {
  for (const [expr, reason] of Object.entries({
    'node_lod1 > 2': 'There is no metric called node_lod1. Did you mean node_load1?',
    'sum(rate(node_load1{job="node", room="celar"}[5m])) > 9':
      'No series matches node_load1{room="celar"}. Did you mean cellar?',
    'backup_bytes < 1': 'backup_bytes has had no samples for more than 5\u00a0min.',
    'nothing > 1 or nobody > 1': 'There is no metric called nothing.',
    'max_over_time(backup_bytes[1d]) < 1': '',
    'nothing > 1 or node_load1 > 9': '',
    'node_load1 > 9 unless nothing': '',
    'quorate_node_unstable == 1': '',
  }))
    assert.equal((await preview({ expr })).missing.map(({ text }) => text).join(' '), reason, expr);
  const { id } = await read(RuleSchema, 'POST /api/rules', {
    body: { group: 'own', name: 'Typo', expr: 'node_lod1 > 2' },
  });
  assert.deepEqual(
    (await read(RuleWarningsSchema, 'GET /api/rules/warnings')).rules.map((each) => each.id),
    [id],
  );
});
