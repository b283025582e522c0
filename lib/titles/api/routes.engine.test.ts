import assert from 'node:assert/strict';
import { appendFile } from 'node:fs/promises';
import { after, test } from 'node:test';

import { z } from 'zod';

import { startReceiver } from '#bench/harness/receiver.ts';
import { AlertsSchema } from '#lib/alerting/api/schema.ts';
import { RuleWarningsSchema } from '#lib/alerting/rules/api/schema.ts';
import { NewSnippetSchema } from '#lib/embeds/api/schema.ts';
import { live, setEngine } from '#lib/engine/handle.ts';
import {
  answer,
  assertRejected,
  eventually,
  read,
  send,
  startQuorate,
} from '#lib/engine/testdata/quorate.ts';
import { serve } from '#lib/engine/testdata/servers.ts';
import { EventsSchema } from '#lib/events/api/schema.ts';
import { loadConfig } from '#lib/settings/load.ts';
import { ClusterSchema } from '#lib/status/schema.ts';
import { SearchSchema } from '#lib/status/search-schema.ts';
import { AddedTargetsSchema } from '#lib/targets/api/schema.ts';

import { ListedTitlesSchema } from './schema.ts';

const TITLE = '商店 "首页" #1, {{ $value }} \\n';
let status = 200;
const site = await serve(
  ({ url }, response) => void response.writeHead(url === '/other' ? 200 : status).end(),
);
const receiver = await startReceiver();
const quorate = await startQuorate({
  config: `
heartbeats: [{ name: front, title: Front page, static_configs: [{ targets: ['${site.address}'] }] }]
hosts: [{ name: DB1, title: 数据库 }]
rule_files: [rules.yml]
notify:
  route: { receiver: hook, group_by: ['...'], group_wait: 0s }
  receivers: [{ name: hook, webhook_configs: [{ url: '${receiver.url}' }] }]
`,
  files: {
    'rules.yml': `groups: [{ name: file, interval: 1s, rules: [{ alert: OfFile, expr: 'quorate_cluster_info{cluster="api"}', annotations: { summary: '{{ $labels.cluster }}' } }] }]`,
  },
});
after(async () => {
  await quorate.stop();
  await Promise.all([site.stop(), receiver.stop()]);
});

const Target = AddedTargetsSchema.shape.targets.element;
const add = (name: string, title?: string) =>
  read(Target, 'POST /api/targets', {
    body: { kind: 'heartbeat', address: site.address, path: `/${name}`, name, title },
  });
const edit = (id: string, body: object) => read(Target, `PUT /api/targets/${id}`, { body });
const listed = () => read(ListedTitlesSchema, 'GET /api/titles');
const textOf = async (path: string): Promise<string> => (await send(`GET ${path}`)).text();
const post = (path: string, body: object) => read(z.object({ id: z.string() }), `POST ${path}`, { body });
const sent = (alertname: string, cluster: string) =>
  eventually(`${alertname} of ${cluster} is sent`, async () =>
    receiver.received
      .flatMap(({ body }) => body.alerts)
      .find(({ labels }) => labels.alertname === alertname && labels.cluster === cluster),
  );

const api = await add('api', 'First title');
await add('other', 'Secret project');
await answer('PUT /api/rules/groups/g', { body: { intervalMs: 1000 }, version: 0 });
const rule = await post('/api/rules', {
  group: 'g',
  name: 'Failing',
  expr: 'quorate_probe_success == 0 and on (node) quorate_member_info{cluster="api"}',
  annotations: { summary: '{{ $labels.node }} fails.', description: 'ping {{ $labels.node }}' },
});
const components = [
  { cluster: 'api', name: 'api' },
  { cluster: 'other', name: 'Website' },
];
await post('/api/status-pages', { slug: 'acme', title: 'Acme', isPublished: true, components });
const embed = await read(NewSnippetSchema, 'POST /api/embeds', { body: { panel: 'uptime', cluster: 'api' } });
const ofRuleFile = await sent('OfFile', 'api');
await edit(api.id, { title: ` ${TITLE} ` });
status = 500;
await sent('NodeDown', 'api');

test('messages have the new title as it was typed, and labels keep the ids', async () => {
  const node = `api.${site.address}`;
  assert.partialDeepStrictEqual(await sent('NodeDown', 'api'), {
    labels: { node },
    annotations: {
      summary: `${TITLE} is down.`,
      cluster_title: TITLE,
      check_url: `http://${site.address}/api`,
    },
  });
  assert.partialDeepStrictEqual((await sent('Failing', 'api')).annotations, {
    summary: `${TITLE} fails.`,
    description: `ping ${node}`,
  });
  assert.partialDeepStrictEqual(ofRuleFile.annotations, { summary: 'api' });
});

test('the alert of the first check of an address belongs to no other check of it', async () => {
  assert.equal((await sent('NodeDown', 'front')).annotations.impact, 'Front page is down.');
  const { alerts } = await read(AlertsSchema, 'GET /api/alerts?cluster=other');
  assert.deepEqual(alerts, []);
});

test('the history, the search and the filter of alerts have the title, and the API keeps the name', async () => {
  assert.partialDeepStrictEqual(await read(ClusterSchema, 'GET /api/clusters/api'), {
    id: 'api',
    name: 'api',
    title: TITLE,
  });
  const { events } = await read(EventsSchema, `GET /api/events?kind=node.added`);
  assert.ok(events.some(({ title }) => title.text.includes(TITLE)));
  const q = encodeURIComponent('首页');
  assert.deepEqual(
    (await read(SearchSchema, `GET /api/search?q=${q}`)).checks.map(({ id }) => id),
    ['api'],
  );
  assert.ok(
    (await read(AlertsSchema, `GET /api/alerts?q=${q}`)).alerts.some((alert) => alert.rule === 'NodeDown'),
  );
});

test('an embed has the titles of what it shows, and no others', async () => {
  const text = await textOf(embed.path.replace('?', '/data?'));
  assert.deepEqual(JSON.parse(text).titles, { cluster: { api: TITLE }, node: {}, host: {} });
});

test('a status page follows a title only where no public name was written, and its feed keeps its entries', async () => {
  const names = async () =>
    JSON.parse(await textOf('/status/acme/data')).components.map(({ name }: { name: string }) => name);
  assert.deepEqual(await names(), [TITLE, 'Website']);
  const entryWith = (word: string) =>
    eventually(
      `an outage of ${word}`,
      async () =>
        new RegExp(`<entry><id>([^<]+)</id><title type="text">${word}`).exec(
          await textOf('/status/acme/feed'),
        )?.[1],
    );
  const before = await entryWith('商店');
  await answer('PUT /api/titles', { body: { kind: 'cluster', id: 'api', title: 'Shop' } });
  assert.equal(await entryWith('Shop'), before);
});

test('a rule says at once that its check is paused, or has another id', async () => {
  const warns = (text: string) =>
    eventually(text, async () => {
      const { rules } = await read(RuleWarningsSchema, 'GET /api/rules/warnings');
      return rules.find(({ id }) => id === rule.id)?.warnings[0]?.text.includes(text);
    });
  await edit(api.id, { isPaused: true, title: 'Shop' });
  assert.deepEqual((await listed()).checks.api, { node: null, url: `http://${site.address}/api` });
  await warns('Shop is paused');
  assert.equal((await edit(api.id, { isPaused: false, name: 'api-2' })).title, 'Shop');
  await warns('Shop, which isn’t monitored');
});

test('a title can be removed, and a new target doesn’t inherit that of a removed one', async () => {
  const set = (title: string) => answer('PUT /api/titles', { body: { kind: 'host', id: 'Web1', title } });
  await set('Веб');
  assert.deepEqual((await listed()).titles.host, { db1: '数据库', web1: 'Веб' });
  await set('');
  assert.deepEqual((await listed()).titles.host, { db1: '数据库' });
  await answer(`DELETE /api/targets/${(await add('blog', 'Old blog')).id}`);
  assert.equal((await listed()).titles.cluster.blog, 'Old blog');
  assert.equal((await add('blog')).title, undefined);
});

test('a bad title is refused, and so is one for what has its title in the file', async () => {
  const change = (body: object) => ({ body: { kind: 'cluster', id: 'other', ...body } });
  await assertRejected([
    ['PUT /api/titles', 409, 'conflict', 'configuration file', change({ id: 'front', title: 'x' })],
    [
      'PUT /api/titles',
      409,
      'conflict',
      'configuration file',
      change({ kind: 'host', id: 'Db1', title: '' }),
    ],
    ['PUT /api/titles', 400, 'bad-request', 'at most 100', change({ title: 'x'.repeat(101) })],
    ['PUT /api/titles', 400, 'bad-request', 'U+202E', change({ title: 'a\u202eb' })],
    ['PUT /api/titles', 400, 'bad-request', 'U+000A', change({ title: 'a\nb' })],
  ]);
  const problemIn = (text: string): string | undefined => {
    const loaded = loadConfig(text, null);
    return loaded.ok ? undefined : loaded.problems[0]?.message;
  };
  assert.match(problemIn('hosts: [{ name: a, title: A }, { name: A, title: B }]') ?? '', /listed twice/);
  assert.match(problemIn('clusters: [{ name: 订单, seeds: ["a:1"] }]') ?? '', /any other text in title/);
  assert.equal(problemIn('hosts: [{ name: 7, title: 404 }]'), undefined);
});

test('a rule is not said to lack its cluster while the monitor can’t tell', async (t) => {
  const engine = live();
  t.after(() => setEngine(engine));
  const changes = await engine.detection.changesSince(0);
  const starting = async () => ({ ...changes, boot: 'starting', nodes: [], clusters: [] });
  for (const changesSince of [starting, () => Promise.reject(new Error('watch is away'))]) {
    setEngine({ ...engine, detection: { ...engine.detection, changesSince } });
    assert.doesNotMatch(
      JSON.stringify(await read(RuleWarningsSchema, 'GET /api/rules/warnings')),
      /rule\.unmonitored/,
    );
  }
});

test('a paused check doesn’t hide what the file monitors under its id', async () => {
  await edit((await add('moved')).id, { isPaused: true });
  const file = `${quorate.folder}/quorate.yml`;
  await appendFile(
    file,
    `clusters: [{ name: moved, system: raft, members: [{ address: '127.0.0.1:1' }] }]\n`,
  );
  await live().reload();
  assert.equal((await listed()).checks.moved, undefined);
});
