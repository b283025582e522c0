import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { z } from 'zod';

import { EmbedSchema, NewSnippetSchema } from '#lib/embeds/api/schema.ts';
import { answer, eventually, read, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serveMetrics } from '#lib/engine/testdata/servers.ts';

const target = await serveMetrics(
  () =>
    `load{host="a"} 1\nload{host="b"} 2\nload{host="private"} 3\nsalary 4\nlong{text="${'a'.repeat(60)}!"} 1\n`,
);
const quorate = await startQuorate({
  config: `global: { scrape_interval: 1s, scrape_timeout: 1s }
embed: { allow_unsigned: true }
scrape_configs: [{ job_name: app, static_configs: [{ targets: ['${target.address}'] }] }]\n`,
});
after(async () => {
  await quorate.stop();
  await target.stop();
});
await eventually('the target was scraped', async () =>
  JSON.stringify((await answer('GET /api/v1/query?query=salary')).body).includes('"4"'),
);

const panel = (kind: string, expr: string, more = {}) => ({
  kind,
  title: kind,
  width: 6,
  queries: [{ expr }],
  ...more,
});
const host = { name: 'host', from: { label: 'host', selector: 'load' }, isMulti: true };

/** @returns the dashboard's id, and the path of its snippet's data */
const embed = async (dashboard: object, variables?: string) => {
  const { id } = await read(z.object({ id: z.string() }), 'POST /api/dashboards', {
    body: { name: 'Hosts', ...dashboard },
  });
  const { path } = await read(NewSnippetSchema, 'POST /api/embeds', {
    body: { panel: 'dashboard', dashboard: id, variables },
  });
  return { id, data: path.replace('?', '/data?') };
};
const textAt = async (path: string): Promise<string> =>
  JSON.stringify(await read(EmbedSchema, `GET ${path}`));

test('a token opens the queries of its dashboard for the chosen variables, and no others', async () => {
  const panels = [panel('value', 'load{host="$host"}', { repeat: { variable: 'host', perRow: 2 } })];
  const { id, data } = await embed({ panels, variables: [host] }, 'var-host=a&var-host=b');
  const other = await embed({ panels: [panel('value', 'salary')] });
  assert.match(await textAt(`${data}&tile=0`), /"host":"a".*"1"\]/);
  assert.match(await textAt(`${data}&tile=0/1&var-host=private&expr=salary`), /"host":"b".*"2"\]/);
  for (const end of ['', '&tile=0', '&tile=0/1'])
    assert.doesNotMatch(await textAt(data + end), /private|salary/);
  assert.equal((await answer(`GET ${data}&tile=0/2`)).status, 404);
  for (const changed of [
    data.replace(id, other.id),
    data.replace('%3Db', '%3Dprivate'),
    data.replace(/&variables=[^&]*/, ''),
    `${data}&range=31d`,
    data.replace('/dashboard/', '/chart/'),
  ])
    assert.equal((await answer(`GET ${changed}&tile=0`)).status, 403, changed);
});

test('a dashboard needs a token even where other panels don’t', async () => {
  const { id } = await embed({ panels: [panel('value', 'salary')] });
  assert.equal((await answer('GET /embed/overview/data')).status, 200);
  assert.equal((await answer(`GET /embed/dashboard/data?dashboard=${id}&tile=0`)).status, 403);
});

test('tiles show logs and Quorate’s own panels, and say why a query fails', async () => {
  const values = [[`${Date.now()}000000`, 'disk is full']];
  await answer('POST /loki/api/v1/push', { body: { streams: [{ stream: { job: 'app' }, values }] } });
  const { data } = await embed({
    variables: [{ name: 'job', language: 'logql', from: { label: 'job', selector: '' } }],
    panels: [
      panel('logs', '', { queries: [{ expr: '{job="$job"}', language: 'logql' }] }),
      panel('alerts', ''),
      panel('lines', 'sum('),
      panel('lines', 'load{host="$missing"}'),
    ],
  });
  await eventually('the line can be found', async () =>
    (await textAt(`${data}&tile=0`)).includes('disk is full'),
  );
  assert.equal((await read(EmbedSchema, `GET ${data}&tile=1`)).panel, 'alerts');
  assert.match(await textAt(`${data}&tile=2`), /"error":"Invalid expression/);
  assert.match(JSON.stringify((await answer(`GET ${data}&tile=3`)).body), /\$missing/);
  assert.match(
    JSON.stringify((await answer(`GET ${data.replace('/data?', '/image?')}`)).body),
    /can’t be drawn as an image/,
  );
});

test('an endless regular expression fails its variable, and a deleted dashboard says so', async () => {
  const { id, data } = await embed({
    variables: [{ name: 'text', from: { label: 'text', selector: 'long' }, regex: '(a+)+' }],
  });
  assert.match(await textAt(data), /"warnings":\["\$text: /);
  await answer(`DELETE /api/dashboards/${id}`, { version: 1 });
  assert.match(JSON.stringify((await answer(`GET ${data}&lang=en&brief=1`)).body), /may have been deleted/);
});
