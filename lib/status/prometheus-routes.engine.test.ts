import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { after, test } from 'node:test';

import { answer, eventually, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serveMetrics } from '#lib/engine/testdata/servers.ts';

const METRICS = `# HELP temperature How warm it is.
# TYPE temperature gauge
temperature{room="attic"} 31.5
temperature{room="hall"} 20
`;
const target = await serveMetrics(() => METRICS);
const CONFIG = `global: { scrape_interval: 1s, scrape_timeout: 1s }
scrape_configs:
  - { job_name: house, basic_auth: { username: ann, password: hush }, static_configs: [{ targets: ["${target.address}"] }] }
  - { job_name: garden }
`;
const quorate = await startQuorate({ config: CONFIG });
after(async () => {
  await quorate.stop();
  await target.stop();
});

/** The `data` of a successful response. */
const data = async (address: string): Promise<Record<string, unknown>> => {
  const { status, body } = await answer(`GET /api/v1/${address}`);
  assert.equal(status, 200, address);
  return (body as { data: Record<string, unknown> }).data; // the documented envelope
};

test('the configuration is shown without its secrets, with the names of its jobs', async () => {
  const { yaml } = await data('status/config');
  assert.match(String(yaml), /job_name: house/);
  assert.match(String(yaml), /password: <secret>/);
  assert.doesNotMatch(String(yaml), /hush/);
  assert.deepEqual(await data('scrape_pools'), { scrapePools: ['garden', 'house'] });
});

test('a rejected configuration is a notification until it is corrected', async () => {
  const file = path.join(quorate.folder, 'quorate.yml');
  assert.deepEqual(await data('notifications'), []);
  await writeFile(file, 'no: key\n');
  await answer('POST /-/reload');
  const [notice] = Object.values(await data('notifications')) as { text: string; active: boolean }[]; // a list
  assert.deepEqual([notice?.text, notice?.active], ['Configuration reload has failed.', true]);
  assert.equal((await data('status/runtimeinfo')).reloadConfigSuccess, false);
  await writeFile(file, CONFIG);
  await answer('POST /-/reload');
  assert.deepEqual(await data('notifications'), []);
});

test('the numbers of series are those of the samples in memory', async () => {
  const counts = await eventually('the target is scraped', async () => {
    const { seriesCountByMetricName } = await data('status/tsdb?limit=1000');
    const found = seriesCountByMetricName as { name: string; value: number }[]; // documented
    return found.some(({ name }) => name === 'temperature') && found;
  });
  assert.equal(counts.find(({ name }) => name === 'temperature')?.value, 2);
  const { seriesCountByLabelValuePair, labelValueCountByLabelName } = await data('status/tsdb?limit=1000');
  const valueOf = (list: unknown, wanted: string): number | undefined =>
    (list as { name: string; value: number }[]).find(({ name }) => name === wanted)?.value;
  assert.equal(valueOf(seriesCountByLabelValuePair, 'room=attic'), 1);
  assert.equal(valueOf(labelValueCountByLabelName, 'room'), 2);
  for (const limit of ['0', 'x', '10001'])
    assert.equal((await answer(`GET /api/v1/status/tsdb?limit=${limit}`)).status, 400, limit);
});

test('our own metrics are found by a pattern for their names', async () => {
  const { body } = await answer('GET /api/v1/status/self_metrics?metric_name_pattern=quorate_rpc_.*');
  const { data: families } = body as { data: { name: string; type: string; metric: object[] }[] }; // documented
  assert.deepEqual(
    families.map(({ name, type }) => [name, type]),
    [['quorate_rpc_seconds', 'HISTOGRAM']],
  );
  assert.notEqual(families[0]?.metric.length, 0);
  assert.equal((await answer('GET /api/v1/status/self_metrics?metric_name_pattern=(')).status, 400);
});

test('features and flags say what is enabled', async () => {
  const features = (await data('features')) as Record<string, Record<string, boolean>>; // documented
  assert.deepEqual(
    [features.promql_functions?.rate, features.promql_functions?.info, features.api?.admin],
    [true, false, false],
  );
  assert.equal((await data('status/flags'))['web.enable-lifecycle'], 'true');
});

test('each target has its own metadata', async () => {
  const found = (await data('targets/metadata?match_target={job="house"}')) as unknown as object[]; // a list
  assert.deepEqual(found, [
    {
      target: { instance: target.address, job: 'house' },
      metric: 'temperature',
      type: 'gauge',
      help: 'How warm it is.',
      unit: '',
    },
  ]);
  assert.deepEqual(await data('targets/metadata?match_target={job="garden"}'), []);
});
