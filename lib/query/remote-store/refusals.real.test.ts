import assert from 'node:assert/strict';
import { buffer } from 'node:stream/consumers';
import { test } from 'node:test';

import { uncompress } from 'snappy';

import { RulesSchema } from '#lib/alerting/rules/api/schema.ts';
import { eventually, read, send, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serve } from '#lib/engine/testdata/servers.ts';

import { hasVictoriaMetrics, startVictoriaMetrics } from './testdata/processes.ts';

const rule = async (wanted: string) =>
  (await read(RulesSchema, 'GET /api/rules')).groups
    .flatMap(({ rules }) => rules)
    .find(({ name }) => name === wanted) ?? assert.fail(wanted);
const fires = (name: string) =>
  eventually(`${name} fires`, async () => (await rule(name)).alerts.firing === 1);

test('a store that refuses some batches resolves no alert', { skip: !hasVictoriaMetrics }, async (t) => {
  const store = await startVictoriaMetrics(t, '-search.latencyOffset=0s');
  let refusal: number | null = null;
  const proxy = await serve(async (request, response) => {
    if (request.method === 'GET')
      return void response.setHeader('content-type', 'text/plain').end('heat{k="HOT"} 1\nother 1\n');
    try {
      const body = await buffer(request);
      const refused = (await uncompress(body)).includes('HOT') ? refusal : null;
      response
        .writeHead(refused ?? (await fetch(`${store}/api/v1/write`, { method: 'POST', body })).status)
        .end();
    } catch {
      response.destroy(); // the test has ended
    }
  });
  t.after(proxy.stop);
  const quorate = await startQuorate({
    config: `
rule_files: [rules.yml]
scrape_configs: [{ job_name: a, scrape_interval: 1s, static_configs: [{ targets: ['${proxy.address}'] }] }]
remote_write:
  - url: http://${proxy.address}/
    queue_config: { batch_send_deadline: 500ms, max_samples_per_send: 1, max_backoff: 1s }
    write_relabel_configs: [{ source_labels: [__name__], regex: 'heat|other|.*watermark.*', action: keep }]
read_from: { metrics: [{ type: victoriametrics, url: '${store}', write_delay: 5s }] }`,
    files: {
      'rules.yml': `groups: [{ name: all, interval: 1s, query_source: remote, rules: [
        { alert: Hot, expr: 'max_over_time(heat[5s]) > 0' }, { alert: Other, expr: other }] }]`,
    },
  });
  t.after(quorate.stop);
  await fires('Hot');

  refusal = 429;
  await eventually('it is retried', async () =>
    /samples_retried_total\{.*\} [1-9]/.test(await (await send('GET /metrics')).text()),
  );
  refusal = 400;
  await Promise.all([fires('MetricsStoreFailing'), fires('MonitorTaskFailing')]);
  await eventually('rules about other metrics go on', async () => (await rule('Other')).health === 'ok');
  assert.partialDeepStrictEqual(await rule('Hot'), { health: 'err', alerts: { firing: 1 } });
  assert.match(await (await send('GET /api/v1/query?query=heat')).text(), /"warnings":.*it lacks/);
});
