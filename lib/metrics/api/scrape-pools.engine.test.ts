import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { parse } from 'yaml';

import { answer, startQuorate } from '#lib/engine/testdata/quorate.ts';

const quorate = await startQuorate({
  config: `scrape_configs:
  - { job_name: b, basic_auth: { username: u, password: hidden }, static_configs: [{ targets: ["127.0.0.1:1"] }] }
  - { job_name: a, relabel_configs: [{ action: drop }], static_configs: [{ targets: ["127.0.0.1:1"] }] }
`,
});
after(() => quorate.stop());

const get = async (path: string): Promise<unknown> => (await answer(`GET /api/v1/${path}`)).body;

test('lists the scrape jobs by name, and shows the settings of one without its secrets', async () => {
  assert.deepEqual(await get('scrape_pools'), { status: 'success', data: { scrapePools: ['a', 'b'] } });
  const { data } = (await get('scrape_pools/config?scrapePool=b')) as { data: { yaml: string } }; // documented
  assert.partialDeepStrictEqual(parse(data.yaml), { job_name: 'b', basic_auth: { username: 'u' } });
  assert.doesNotMatch(data.yaml, /hidden/);
  const error = (text: string) => ({ status: 'error', errorType: 'bad_data', error: text });
  assert.deepEqual(
    await get('scrape_pools/config?scrapePool=c'),
    error('error retrieving scrape config: scrape pool "c" not found'),
  );
  assert.deepEqual(await get('scrape_pools/config'), error('no scrapePool parameter provided'));
});

test('a relabeling rule has the keys of a configuration file, and a dropped target no labels', async () => {
  const labels = encodeURIComponent('{"__address__":"127.0.0.1:1"}');
  assert.deepEqual(await get(`targets/relabel_steps?scrapePool=a&labels=${labels}`), {
    status: 'success',
    data: {
      steps: [
        {
          rule: { action: 'drop', regex: '(.*)', replacement: '$1', separator: ';' },
          output: {},
          keep: false,
        },
      ],
    },
  });
});
