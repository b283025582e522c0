import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { isDeepStrictEqual } from 'node:util';

import { EmbedSchema, NewSnippetSchema } from '#lib/embeds/api/schema.ts';
import { answer, eventually, read, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serveMetrics } from '#lib/engine/testdata/servers.ts';

import { histogramBody, PROTOBUF_TYPE } from '../exposition/testdata/families.ts';

const target = await serveMetrics(() => histogramBody(), PROTOBUF_TYPE);
const quorate = await startQuorate({
  config: `global: { scrape_interval: 1s, scrape_timeout: 1s, scrape_native_histograms: true }
scrape_configs: [{ job_name: app, static_configs: [{ targets: ['${target.address}'], labels: { instance: one } }] }]
rule_files: [rules.yml]
`,
  files: {
    'rules.yml': `groups: [{ name: all, interval: 1s, rules: [{ record: "latency:sum", expr: sum(latency) }] }]\n`,
  },
});
after(async () => {
  await quorate.stop();
  await target.stop();
});

interface Result {
  readonly data: {
    readonly result: readonly {
      readonly metric: object;
      readonly histogram?: readonly [number, object];
      readonly histograms?: readonly (readonly [number, object])[];
      readonly value?: readonly [number, string];
    }[];
  };
}
const ask = async (path: string): Promise<Result['data']['result']> =>
  ((await answer(`GET /api/v1/${path}`)).body as Result).data.result; // Prometheus's documented shape

const LATENCY = {
  count: '4',
  sum: '9.5',
  buckets: [
    [3, '-0.001', '0.001', '1'],
    [0, '1', '2', '2'],
    [0, '4', '8', '1'],
  ],
};

test('a native histogram of a target is in the responses of queries, and rules record it', async () => {
  await eventually('it is recorded', async () => (await ask('query?query=latency:sum')).length > 0);
  const [latency] = await ask('query?query=latency');
  assert.deepEqual(latency?.metric, { __name__: 'latency', instance: 'one', job: 'app' });
  assert.deepEqual(latency.histogram?.[1], LATENCY);
  const [recorded] = await ask('query?query=latency:sum');
  assert.deepEqual(recorded?.histogram?.[1], LATENCY);
  const now = Math.ceil(Date.now() / 1000);
  const [range] = await ask(`query_range?query=latency&start=${now}&end=${now + 2}&step=1`);
  assert.deepEqual(
    range?.histograms?.map(([, value]) => value),
    [LATENCY, LATENCY, LATENCY],
  );
  const [quantile] = await ask('query?query=histogram_quantile(1,latency)');
  assert.equal(quantile?.value?.[1], '8');
});

test('an embedded chart of it has the histograms instead of lines', async () => {
  const { path } = await read(NewSnippetSchema, 'POST /api/embeds', {
    body: { panel: 'chart', query: 'latency', range: '5m' },
  });
  await eventually('the chart has the histogram', async () => {
    const shown = await read(EmbedSchema, `GET ${path.replace('?', '/data?')}`);
    return (
      shown.panel === 'chart' && isDeepStrictEqual(shown.histograms[0]?.histograms?.at(-1)?.[1], LATENCY)
    );
  });
});
