import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { startPrometheus, versionOf } from '#bench/harness/prometheus.ts';
import { answer, eventually, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serveMetrics } from '#lib/engine/testdata/servers.ts';

const seconds = Math.floor(Date.now() / 1000) - 10;
const target = await serveMetrics(
  () => `# TYPE hits counter
hits_total{path="/a"} 5 # {trace_id="ab12"} 0.25 ${seconds}.5
hits_total{path="/b"} 6 # {trace_id="cd34",span_id="e"} 1 ${seconds}
# TYPE took histogram
took_bucket{le="0.5"} 1 # {trace_id="ef56"} 1e-07 ${seconds}
took_bucket{le="+Inf"} 1
# EOF
`,
  'application/openmetrics-text; version=1.0.0; charset=utf-8',
);
const config = `global: { scrape_interval: 1s, scrape_timeout: 1s }
scrape_configs: [{ job_name: app, static_configs: [{ targets: ['${target.address}'], labels: { instance: one } }] }]
`;
const quorate = await startQuorate({ config });
after(async () => {
  await quorate.stop();
  await target.stop();
});

const HITS = 'sum(rate(hits_total{path="/a"}[5m]))';
const ask = (query: string, more = '') =>
  answer(`GET /api/v1/query_exemplars?query=${encodeURIComponent(query)}${more}`);

await eventually('exemplars are stored', async () => {
  const { body } = await ask(HITS);
  return JSON.stringify(body).includes('ab12');
});

test('lists the exemplars of the series in an expression', async () => {
  const data = [
    {
      seriesLabels: { __name__: 'hits_total', instance: 'one', job: 'app', path: '/a' },
      exemplars: [{ labels: { trace_id: 'ab12' }, value: '0.25', timestamp: seconds + 0.5 }],
    },
  ];
  assert.deepEqual((await ask(HITS)).body, { status: 'success', data });
  const form = new URLSearchParams({ query: HITS, start: String(seconds) });
  const posted = await answer('POST /api/v1/query_exemplars', { body: form });
  assert.deepEqual(posted.body, { status: 'success', data });
  assert.deepEqual((await ask(HITS, `&end=${seconds}`)).body, { status: 'success', data: [] });
});

test(
  'an installed Prometheus that scrapes the same target gives the same responses',
  { skip: versionOf('prometheus') === 0 && 'no prometheus on the path' },
  async (t) => {
    const base = await startPrometheus(t, config, undefined, ['exemplar-storage']);
    const path = '/api/v1/query_exemplars';
    await eventually('it has exemplars', async () =>
      (await (await fetch(`${base}${path}?query=hits_total`)).text()).includes('ab12'),
    );
    for (const parameters of [
      'query=hits_total',
      'query={job="app",__name__!~"took.*"}',
      'query=hits_total/on(path)hits_total',
      'query=1',
      'query=nothing',
      'query=sum(',
      `query=hits_total&start=${seconds}.2`,
      'query=hits_total&start=2&end=1',
      // Version 2 has other messages.
      ...(versionOf('prometheus') < 3 ? [] : ['query=', 'query=hits_total&start=x']),
    ]) {
      const { status, body } = await answer(`GET ${path}?${parameters}`);
      const theirs = await fetch(`${base}${path}?${parameters}`);
      assert.deepEqual(
        { status, body },
        { status: theirs.status, body: JSON.parse((await theirs.text()) || 'null') },
        parameters,
      );
    }
  },
);
