import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { AlertsSchema } from '#lib/alerting/api/schema.ts';
import { answer, assertRejected, eventually, read, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serveMetrics } from '#lib/engine/testdata/servers.ts';
import { principals } from '#lib/http/principal.ts';
import { LOCAL } from '#lib/model/rights/principal.ts';

import { readRisks } from './routes.ts';
import { LimitsSchema, RisksSchema } from './schema.ts';

const exporter = await serveMetrics(() =>
  Object.entries({ '/data': 5, '/logs': 8, '/': 60 })
    .map(
      ([mountpoint, free]) =>
        `node_filesystem_avail_bytes{mountpoint="${mountpoint}"} ${free}e9\nnode_filesystem_size_bytes{mountpoint="${mountpoint}"} 100e9\n`,
    )
    .join(''),
);
const quorate = await startQuorate({
  config: `scrape_configs: [{ job_name: db-host, scrape_interval: 1s, static_configs: [{ targets: ["${exporter.address}"] }] }]
rule_overrides: [{ alert: LimitNearlyReached, for: 0s }]\n`,
});
after(async () => {
  await quorate.stop();
  await exporter.stop();
});

const risks = () => read(RisksSchema, 'GET /api/risks');
const states = async () =>
  (await read(AlertsSchema, 'GET /api/alerts')).alerts
    .map(({ labels, state }) => `${labels.part} ${state}`)
    .sort()
    .join();

test('disks that are nearly full are risks with a warning each, and all disks are limits', async () => {
  const { risks: found } = await eventually(
    'both warn',
    async () => {
      const seen = await risks();
      return seen.risks.filter(({ severity }) => severity === 'warning').length === 2 && seen;
    },
    60_000,
  );
  // The only target of a job goes by the job's name.
  assert.equal(found[0]?.title.text, 'db-host has used 95% of its disk space (/data).');
  const { alerts } = await read(AlertsSchema, 'GET /api/alerts');
  assert.equal(
    alerts.find(({ labels }) => labels.part === '/data')?.annotations.summary,
    found[0]?.title.text,
  );
  const { limits, withoutDisk } = await read(LimitsSchema, `GET /api/limits?node=${exporter.address}`);
  assert.deepEqual([limits.map(({ part }) => part), withoutDisk], [['/data', '/logs', '/'], []]);
  assert.deepEqual((await read(LimitsSchema, 'GET /api/limits?node=other')).withoutDisk, ['other']);
});

test('a token for one cluster gets no risk of a host, which may serve others', async () => {
  const countsFor = (cluster: string | null) =>
    principals.run({ ...LOCAL, cluster }, async () => {
      const { counts, risks: found } = await readRisks({ cluster: 'db-host', node: null, limit: 10 }, 'en');
      return [counts.open, found.length];
    });
  assert.deepEqual(await countsFor(null), [2, 2]);
  assert.deepEqual(await countsFor('db-host'), [0, 0]);
});

test('an accepted risk mutes only its own warning, until it is opened again', async () => {
  const path = `/api/risks/${(await risks()).risks[0]?.id}/acceptance`;
  const until = new Date(Date.now() + 86_400_000).toISOString();
  for (const reason of ['first', 'a new disk is ordered'])
    assert.equal((await answer(`PUT ${path}`, { body: { reason, until } })).status, 204);
  const accepted = await risks();
  assert.deepEqual(accepted.counts, { open: 1, accepted: 1 });
  assert.deepEqual(
    [accepted.risks[1]?.acceptance?.reason, accepted.risks[1]?.acceptance?.until],
    ['a new disk is ordered', until],
  );
  await eventually('one is muted', async () => (await states()) === '/data suppressed,/logs firing');

  await assertRejected([
    [
      `PUT ${path}`,
      400,
      'bad-request',
      /past|before/,
      { body: { reason: 'x', until: '2020-01-01T00:00:00Z' } },
    ],
    [`PUT ${path}`, 400, 'bad-request', /reason/, { body: { reason: ' ', until } }],
    [
      'PUT /api/risks/x/acceptance',
      404,
      'not-found',
      'no present risk has the id "x"',
      { body: { reason: 'x', until } },
    ],
  ]);
  await answer(`DELETE ${path}`);
  await eventually('both fire', async () => (await states()) === '/data firing,/logs firing');
});
