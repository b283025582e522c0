import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { Readable } from 'node:stream';
import { after, before, test } from 'node:test';
import { promisify } from 'node:util';

import { parse } from 'yaml';
import { z } from 'zod';

import { skipWithout } from '#bench/harness/program.ts';
import {
  AlertGroupsSchema,
  AlertmanagerStatusSchema,
  GettableAlertSchema,
} from '#lib/alerting/api/alertmanager/schema.ts';
import { AlertsSchema } from '#lib/alerting/api/schema.ts';
import { RuleGroupSchema, RuleSchema } from '#lib/alerting/rules/api/schema.ts';
import { handle } from '#lib/engine/api/router.ts';
import { answer, assertRejected, eventually, read, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serve, serveMetrics } from '#lib/engine/testdata/servers.ts';
import { EventsSchema } from '#lib/events/api/schema.ts';

import { SilencePreviewSchema, SilenceSchema, SilencesSchema } from './schema.ts';
import type { SilenceDto } from './schema.ts';

const HOUR = 3_600_000;
const inMs = (ms: number): string => new Date(Date.now() + ms).toISOString();

const target = await serveMetrics(() => 'room{name="attic"} 41\nroom{name="hall"} 35\n');
const quorate = await startQuorate({
  config: `
global: { scrape_interval: 1s, scrape_timeout: 1s, external_labels: { region: eu } }
scrape_configs: [{ job_name: house, static_configs: [{ targets: ["${target.address}"], labels: { instance: sensor } }] }]
notify:
  route: { receiver: team, group_by: [alertname], group_wait: 1h, routes: [{ receiver: attic, matchers: ['name="attic"'] }] }
  receivers: [{ name: team, webhook_configs: [{ url: "http://127.0.0.1:1/secret-path" }] }, { name: attic }]
`,
});
/** The API over HTTP, for clients that are other programs. */
const server = await serve((incoming, outgoing) => {
  const { method = 'GET', url, headers } = incoming;
  const request = new Request(`http://${headers.host}${url}`, {
    method,
    headers: new Headers(headers as Record<string, string>),
    ...(method === 'POST' ? { body: Readable.toWeb(incoming) as ReadableStream, duplex: 'half' } : {}),
  });
  void handle(request).then(async (response) => {
    outgoing.writeHead(response.status, Object.fromEntries(response.headers));
    outgoing.end(Buffer.from(await response.arrayBuffer()));
  });
});
after(async () => {
  await quorate.stop();
  await Promise.all([target.stop(), server.stop()]);
});

const readAlerts = (query = '') => read(AlertsSchema, `GET /api/alerts?${query}`);
const statesNow = async (): Promise<string[]> =>
  (await readAlerts()).alerts.map(({ labels, state }) => `${labels.name} ${state}`).toSorted();
const silence = (matcher: string, changes: object = {}): Promise<SilenceDto> =>
  read(SilenceSchema, 'POST /api/silences', {
    body: { matchers: [matcher], endsAt: inMs(HOUR), createdBy: 'ann', comment: 'painting', ...changes },
  });
const expireAll = async (): Promise<void> => {
  const { silences } = await read(SilencesSchema, 'GET /api/silences');
  for (const { id, state } of silences)
    if (state !== 'expired') await answer(`DELETE /api/silences/${id}`, { version: '*' });
};

before(async () => {
  await read(RuleGroupSchema, 'PUT /api/rules/groups/house', { version: 0, body: { intervalMs: 1000 } });
  await read(RuleSchema, 'POST /api/rules', {
    body: {
      group: 'house',
      name: 'Hot',
      expr: 'last_over_time(room[5m]) > 30',
      labels: { severity: 'critical' },
    },
  });
  await eventually('both alerts fire', async () => (await statesNow()).length === 2);
});

test('a silence is created, suppresses alerts with its reason, is edited and ended; the past shows it as it was', async () => {
  const preview = await read(SilencePreviewSchema, 'POST /api/silences/preview', {
    body: { matchers: ['name=~"a.*"', 'region="eu"'] },
  });
  assert.deepEqual([preview.count, preview.alerts[0]?.labels.name], [1, 'attic']);

  const made = await silence('name="attic"');
  assert.partialDeepStrictEqual(made, {
    version: 1,
    state: 'active',
    matchers: ['name="attic"'],
    createdBy: 'ann',
  });
  assert.deepEqual(await statesNow(), ['attic suppressed', 'hall firing']);
  const during = new Date().toISOString();
  const { alerts, counts } = await readAlerts('state=suppressed');
  assert.deepEqual([counts.critical, counts.suppressed], [1, 1]);
  assert.partialDeepStrictEqual(alerts, [
    { silencedBy: [made.id], silencedUntil: made.endsAt, notification: null },
  ]);
  assert.match(alerts[0]?.explain.text ?? '', /ann silenced it until .*: painting$/);

  const address = `/api/silences/${made.id}`;
  const body = { ...made, endsAt: inMs(2 * HOUR) };
  const longer = await read(SilenceSchema, `PUT ${address}`, { version: 1, body });
  assert.deepEqual([longer.id, longer.version, longer.endsAt], [made.id, 2, body.endsAt]);
  await assertRejected([
    [`PUT ${address}`, 412, 'version-mismatch', 'version 2, not 1', { version: 1, body }],
    [`DELETE ${address}`, 412, 'version-mismatch', 'version 2, not 1', { version: 1 }],
  ]);
  const other = await read(SilenceSchema, `PUT ${address}`, {
    version: 2,
    body: { ...body, matchers: ['name="hall"'] },
  });
  assert.notEqual(other.id, made.id, 'what it silenced before stays on record');
  assert.deepEqual(await statesNow(), ['attic firing', 'hall suppressed']);
  assert.equal((await answer(`DELETE /api/silences/${other.id}`, { version: 1 })).status, 204);
  assert.deepEqual(await statesNow(), ['attic firing', 'hall firing']);

  const { silences } = await read(SilencesSchema, 'GET /api/silences');
  assert.deepEqual(
    silences.map(({ id, state }) => [id, state]),
    [
      [other.id, 'expired'],
      [made.id, 'expired'],
    ],
  );
  const then = await read(SilencesSchema, `GET /api/silences?at=${during}`);
  assert.deepEqual(then.silences, [made]);
  const past = await readAlerts(`at=${during}`);
  assert.deepEqual(
    past.alerts.map(({ labels, state, silencedBy }) => [labels.name, state, silencedBy]),
    [
      ['hall', 'firing', []],
      ['attic', 'suppressed', [made.id]],
    ],
  );
  const { events } = await read(EventsSchema, 'GET /api/events?kind=silence.changed&order=oldest');
  assert.deepEqual(
    events.map(({ actor, title }) => [actor, title.code]),
    [
      ['ann', 'silence.created'],
      ['ann', 'silence.edited'],
      ['ann', 'silence.edited'],
      ['local', 'silence.expired'],
    ],
  );
});

test('a planned maintenance has a title, which an edit without one keeps', async () => {
  const planned = { startsAt: inMs(HOUR), endsAt: inMs(2 * HOUR), title: 'New disks' };
  const { id, state, title } = await silence('name="attic"', planned);
  assert.deepEqual([state, title], ['pending', 'New disks']);
  const body = { matchers: ['name="attic"'], endsAt: inMs(3 * HOUR), createdBy: 'ann' };
  const edited = await read(SilenceSchema, `PUT /api/silences/${id}`, { version: 1, body });
  assert.deepEqual([edited.id, edited.title], [id, 'New disks']);
  await expireAll();
});

test('a silence that would never end, has ended or selects everything is rejected', () => {
  const body = { matchers: ['name="attic"'], endsAt: inMs(HOUR), createdBy: 'ann' };
  const post = 'POST /api/silences';
  return assertRejected([
    [
      post,
      400,
      'bad-matcher',
      'must not match the empty string',
      { body: { ...body, matchers: ['name=~".*"'] } },
    ],
    [post, 400, 'bad-matcher', 'at least one matcher', { body: { ...body, matchers: [] } }],
    [post, 400, 'bad-matcher', 'character', { body: { ...body, matchers: ['name'] } }],
    [post, 400, 'bad-request', 'endsAt', { body: { ...body, endsAt: 'soon' } }],
    [
      post,
      400,
      'bad-request',
      "can't be in the past",
      { body: { ...body, startsAt: inMs(-HOUR), endsAt: inMs(-1000) } },
    ],
    [post, 400, 'bad-request', 'before end time', { body: { ...body, startsAt: inMs(2 * HOUR) } }],
    ['GET /api/silences/x', 404, 'not-found', 'no silence has the id "x"'],
    ['DELETE /api/silences/x', 404, 'not-found', 'no silence has the id "x"', { version: 1 }],
    ['PUT /api/silences/x', 404, 'not-found', 'no silence has the id "x"', { version: 1, body }],
  ]);
});

test("Alertmanager's API shows alerts with their receivers and groups, and the routes without secrets", async () => {
  const made = await silence('name="attic"');
  const alerts = z.array(GettableAlertSchema);
  const all = await read(alerts, 'GET /api/v2/alerts');
  assert.deepEqual(
    all
      .map(({ labels, receivers, status }) => [
        labels.name,
        labels.region,
        receivers,
        status.state,
        status.silencedBy,
      ])
      .toSorted(),
    [
      ['attic', 'eu', [{ name: 'attic' }], 'suppressed', [made.id]],
      ['hall', 'eu', [{ name: 'team' }], 'active', []],
    ],
  );
  for (const [query, count] of [
    ['silenced=false', 1],
    ['active=false', 1],
    ['active=false&silenced=false', 0],
    ['filter=name%3Dhall', 1],
    ['filter=name%3D~"h.*"&filter=severity%3Dwarning', 0],
    ['receiver=t.*', 1],
    ['receiver=t', 0],
  ] as const)
    assert.equal((await read(alerts, `GET /api/v2/alerts?${query}`)).length, count, query);
  const groups = await read(AlertGroupsSchema, 'GET /api/v2/alerts/groups?silenced=false');
  assert.deepEqual(
    groups.map(({ labels, receiver, alerts: members }) => [labels, receiver.name, members.length]),
    [[{ alertname: 'Hot' }, 'team', 1]],
  );
  const { config } = await read(AlertmanagerStatusSchema, 'GET /api/v2/status');
  assert.doesNotMatch(config.original, /secret/);
  const { route, receivers } = z
    .object({ route: z.object({ receiver: z.string() }), receivers: z.array(z.object({ name: z.string() })) })
    .parse(parse(config.original));
  assert.ok(receivers.some(({ name }) => name === route.receiver));
  assert.deepEqual((await answer('GET /api/v2/receivers')).body, receivers);
  assert.deepEqual(await answer('GET /api/v2/alerts?filter=name'), {
    status: 400,
    body: 'one of = != =~ !~ is missing at character 5 of name',
  });
  await expireAll();
});

test('a silence of another client can be ended and brought back, although it names no author', async () => {
  const names = Array.from({ length: 300 }, (_, i) => `attic-${i}`).join('|');
  const body = {
    matchers: [{ name: 'name', value: `attic|${names}`, isRegex: true }],
    ...{ startsAt: inMs(0), endsAt: inMs(HOUR), createdBy: '', comment: '' },
  };
  const { silenceID } = await read(z.object({ silenceID: z.string() }), 'POST /api/v2/silences', { body });
  const made = await read(SilenceSchema, `GET /api/silences/${silenceID}`);
  assert.deepEqual(await statesNow(), ['attic suppressed', 'hall firing']);
  assert.equal((await answer(`DELETE /api/silences/${silenceID}`, { version: 1 })).status, 204);
  assert.deepEqual(await statesNow(), ['attic firing', 'hall firing']);
  const undone = await read(SilenceSchema, `PUT /api/silences/${silenceID}`, { version: 2, body: made });
  assert.deepEqual([undone.state, undone.matchers, undone.endsAt], ['active', made.matchers, made.endsAt]);
  assert.deepEqual(await statesNow(), ['attic suppressed', 'hall firing']);
  await expireAll();
});

const run = promisify(execFile);
const skip = skipWithout('amtool');

test('amtool adds, queries, updates and expires silences, and queries alerts', { skip }, async () => {
  const amtool = async (...args: readonly string[]): Promise<string> => {
    const { stdout } = await run('amtool', [
      ...args,
      `--alertmanager.url=http://${server.address}`,
      '--output=json',
    ]);
    return stdout.trim();
  };
  const query = async (...args: readonly string[]): Promise<unknown[]> =>
    z.array(z.unknown()).parse(JSON.parse(await amtool(...args)));
  const id = await amtool(
    'silence',
    'add',
    'name=attic',
    'severity=~"crit.*"',
    '--comment=painting',
    '--author=bob',
  );
  assert.match(id, /^[0-9a-f-]{36}$/);
  assert.partialDeepStrictEqual(await query('silence', 'query', 'name=attic'), [
    { id, status: { state: 'active' }, createdBy: 'bob', comment: 'painting' },
  ]);
  assert.deepEqual(await query('silence', 'query', 'name=hall'), []);
  assert.deepEqual((await query('alert', 'query', '--silenced')).length, 1);
  assert.partialDeepStrictEqual(await query('alert', 'query', 'name=~"a.*"', '--silenced'), [
    { labels: { alertname: 'Hot', name: 'attic' }, status: { state: 'suppressed', silencedBy: [id] } },
  ]);
  await amtool('silence', 'update', '--duration=3h', '--comment=still wet', id);
  const [updated] = z
    .array(z.object({ id: z.string(), comment: z.string(), endsAt: z.string() }))
    .parse(await query('silence', 'query'));
  assert.partialDeepStrictEqual(updated, { id, comment: 'still wet' });
  assert.ok(Date.parse(updated?.endsAt ?? '') > Date.now() + 2 * HOUR);
  await amtool('silence', 'expire', id);
  assert.deepEqual(await query('silence', 'query'), []);
  assert.deepEqual(await statesNow(), ['attic firing', 'hall firing']);
  await amtool('alert', 'add', 'Backup', 'job=nightly', '--annotation=summary=It failed');
  await eventually('the new alert', async () => (await query('alert', 'query', 'job=nightly')).length === 1);
  const { config } = await read(AlertmanagerStatusSchema, 'GET /api/v2/status');
  const file = path.join(quorate.folder, 'alertmanager.yml');
  await writeFile(file, config.original);
  assert.match((await run('amtool', ['check-config', file])).stdout, /SUCCESS/);
  const { stdout } = await run('amtool', ['config', 'routes', 'test', `--config.file=${file}`, 'name=attic']);
  assert.equal(stdout.trim(), 'attic');
  await assert.rejects(
    amtool('silence', 'add', 'name=~".*"', '--comment=x'),
    /must not match the empty string/,
  );
});
