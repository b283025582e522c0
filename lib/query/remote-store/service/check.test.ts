import assert from 'node:assert/strict';
import { test } from 'node:test';

import { serve } from '#lib/engine/testdata/servers.ts';
import { withReplicaGroup } from '#lib/metrics/config/metric-store.ts';
import { replicaLabels } from '#lib/metrics/service/replica-labels.ts';
import type { Writer } from '#lib/metrics/service/replica-labels.ts';
import { systemClock } from '#lib/runtime/clock.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { createScheduler } from '#lib/runtime/scheduler.ts';
import { loadConfig } from '#lib/settings/load.ts';

import { createCatchUp } from '../watermarks.ts';
import { checkStore } from './check.ts';

const URL = 'http://127.0.0.1:1';
const load = (...metrics: object[]) =>
  loadConfig(JSON.stringify({ remote_write: [{ name: 'out', url: URL }], read_from: { metrics } }), null);
const storeOf = (type: string, url = URL) => {
  const loaded = load({ type, url, replica_group: 'pair' });
  return (loaded.ok ? loaded.config.metricStore : null) ?? assert.fail(JSON.stringify(loaded));
};

/** Checks a store at second 1000 that has a watermark with each of the label sets. */
const check = async (type: string, labels: object[], times = [900, 995], warnings: string[] = []) => {
  const result = labels.map((metric) => ({ metric, values: times.map((at) => [at, String(at)]) }));
  const server = await serve((_request, response) =>
    response.end(JSON.stringify({ status: 'success', data: { resultType: 'matrix', result }, warnings })),
  );
  const call = {
    store: storeOf(type, `http://${server.address}`),
    connector: createConnector([]),
    signal: new AbortController().signal,
  };
  return createScheduler(systemClock)
    .run('rules', checkStore(call, 'pair', createCatchUp(), 1_000_000))
    .finally(server.stop);
};

const writer = (monitor: string, role: Writer['role'] = 'peer'): Writer => ({
  monitor,
  role,
  isShared: ({ job }) => job === 'scraped',
});

test('Mimir gets what only one replica has without the labels of its HA tracker', () => {
  const sent = (role: Writer['role']) =>
    [{ job: 'scraped' }, { job: 'pushed' }, { monitor: 'a' }].map((series) =>
      replicaLabels(storeOf('mimir'), 'out', writer('a', role), series),
    );
  const tracked = { __replica__: 'a', quorate_replica_group: 'pair' };
  assert.deepEqual(sent('leader'), [tracked, {}, {}]);
  assert.deepEqual(sent('standby'), [tracked, null, {}]);
  assert.deepEqual(sent('peer'), [tracked, tracked, {}]);
});

test('a store that keeps the labels of replicas is told its setting', async () => {
  const pair = (type: string) =>
    ['a', 'b'].map((monitor) => replicaLabels(storeOf(type), 'out', writer(monitor), {}) ?? {});
  assert.deepEqual(pair('mimir')[0], { __replica__: 'a', quorate_replica_group: 'pair' });
  assert.deepEqual(replicaLabels(storeOf('mimir'), 'elsewhere', writer('a'), {}), {});
  assert.match((await check('mimir', pair('mimir'))).copies ?? '', /ha_cluster_label: quorate_replica_group/);
  assert.match((await check('thanos', pair('thanos'))).copies ?? '', /--query.replica-label=quorate_replica/);
  assert.match((await check('victoriametrics', [{ pod: 'a' }, { pod: 'b' }])).copies ?? '', /differ in pod/);
  assert.deepEqual(await check('thanos', [{}]), { isWarmingUp: false, repeatsValues: false });
});

test('the watermark must cover the time that rules read', async () => {
  assert.match((await check('mimir', [{}], [900, 969])).lack ?? '', /of the last 30s/);
  assert.equal((await check('mimir', [{}], [971, 995])).isWarmingUp, true);
  assert.equal((await check('mimir', [{}], [880, 881, 882, 960, 961, 970, 971])).isWarmingUp, true);
  assert.equal((await check('mimir', [{}], [780, 840, 900, 960, 995])).isWarmingUp, false);
});

test('a warning of Thanos means a partial response, unless it is about the expression', async () => {
  assert.match(
    (await check('thanos', [{}], undefined, ['receive series: connection refused'])).failure ?? '',
    /partial/,
  );
  assert.equal((await check('thanos', [{}], undefined, ['PromQL info: not a counter'])).failure, undefined);
});

test('monitors are replicas if database and external labels are the same', () => {
  const groupOf = (database: string | undefined, labels: string, more = '') => {
    const loaded = loadConfig(
      `global: { external_labels: { ${labels} } }\nread_from: { metrics: [{ type: mimir, url: 'http://m', ${more} }] }`,
      'q.yml',
    );
    assert.ok(loaded.ok);
    return withReplicaGroup(loaded.config, database).metricStore?.replicaGroup;
  };
  const group = groupOf('one', 'site: a, tier: b');
  assert.equal(groupOf('one', 'tier: b, site: a'), group);
  assert.notEqual(groupOf('one', 'site: c, tier: b'), group);
  assert.notEqual(groupOf('other', 'site: a, tier: b'), group);
  assert.equal(groupOf('one', '', 'replica_group: named'), 'named');
  assert.equal(groupOf(undefined, ''), null);
});

test('wrong entries of read_from.metrics say what to change', () => {
  const entry = { type: 'mimir', url: URL };
  assert.match(JSON.stringify(load(entry, entry)), /name one store/);
  assert.match(JSON.stringify(load({ ...entry, url: `${URL}/api/v1/query` })), /before \/api\/v1/);
  assert.match(JSON.stringify(load({ ...entry, written_by: ['in'] })), /has the name in/);
  assert.match(JSON.stringify(load({ ...entry, replica_label: 'r' })), /replica_label has no effect/);
});

test('a response past the limit is a failure', async () => {
  assert.match((await check('mimir', [{ long: 'x'.repeat(2 ** 25) }])).failure ?? '', /larger than 32 MiB/);
});
