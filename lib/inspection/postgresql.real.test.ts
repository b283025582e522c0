import assert from 'node:assert/strict';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { Client } from 'pg';
import { z } from 'zod';

import { NO_POSTGRES, PASSWORD } from '#bench/harness/postgres.ts';
import type { PostgresServer } from '#bench/harness/postgres.ts';
import { startProduct } from '#bench/harness/product.ts';
import { startReceiver } from '#bench/harness/receiver.ts';
import { eventually } from '#bench/harness/wait.ts';
import { NewTokenSchema } from '#lib/accounts/api/schema.ts';
import { EMBED_PANELS, NewSnippetSchema } from '#lib/embeds/api/schema.ts';
import { startRaft } from '#lib/engine/testdata/servers.ts';
import { succeed } from '#lib/engine/testdata/two-clusters.ts';
import type { Send } from '#lib/engine/testdata/two-clusters.ts';
import { EventsSchema } from '#lib/events/api/schema.ts';
import { IncidentPageSchema, IncidentsSchema } from '#lib/incidents/api/schema.ts';
import type { IncidentPageDto } from '#lib/incidents/api/schema.ts';
import { connect } from '#lib/mcp/testdata/assistant.ts';
import { authConfig, ROOT_TOKEN } from '#lib/mcp/testdata/contract.ts';
import { ClustersSchema } from '#lib/status/schema.ts';
import {
  addressOf,
  set,
  startPrimary,
  startStandby,
  write,
} from '#lib/systems/postgresql/testdata/servers.ts';

const options = { skip: NO_POSTGRES };

/** The built product with accounts, beside another team's cluster. It has read the settings of all servers once. */
const startQuorate = async (t: TestContext, servers: readonly PostgresServer[]) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-evidence-'));
  writeFileSync(`${folder}/root`, ROOT_TOKEN);
  const [receiver, other] = [
    await startReceiver(),
    await startRaft('other', ['other-1', 'other-2', 'other-3'], '7'),
  ];
  const db = {
    name: 'db',
    system: 'postgresql',
    seeds: servers.map(addressOf),
    basic_auth: { username: 'quorate', password: PASSWORD },
  };
  const notify = {
    route: { receiver: 'hook', group_wait: '0s' },
    receivers: [{ name: 'hook', webhook_configs: [{ url: receiver.url }] }],
  };
  const config = `clusters: [${JSON.stringify(db)}, ${other.config}]\nnotify: ${JSON.stringify(notify)}\n${authConfig(`${folder}/root`)}`;
  const product = await startProduct({ config });
  t.after(async () => {
    await Promise.all([product.stop(), receiver.stop(), other.stop()]);
    rmSync(folder, { recursive: true });
  });
  const sendAs =
    (token: string): Send =>
    (line, { body } = {}) => {
      const [method = '', address = ''] = line.split(' ', 2);
      const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
      return fetch(product.url + address, {
        method,
        headers,
        body: body === undefined ? null : JSON.stringify(body),
      });
    };
  const admin = sendAs(ROOT_TOKEN);
  await eventually('all are healthy', async () => {
    const { clusters } = await succeed(admin, ClustersSchema, 'GET /api/clusters');
    return clusters.filter(({ verdict }) => verdict.level === 'healthy').length === 2;
  });

  await eventually('its settings were read', async () => (await servers[0]?.query(SETTINGS_READ))?.[0]);
  let last: IncidentPageDto | undefined;
  const incident = (what: string, isSo: (found: IncidentPageDto) => unknown): Promise<IncidentPageDto> =>
    eventually(
      () => `${what}: ${JSON.stringify([last?.summary.cause, last?.evidence])}`,
      async () => {
        const [first] = (await succeed(admin, IncidentsSchema, 'GET /api/incidents?cluster=db')).incidents;
        last = first && (await succeed(admin, IncidentPageSchema, `GET /api/incidents/${first.id}`));
        return last !== undefined && Boolean(isSo(last)) && last;
      },
    );
  return { product, receiver, admin, sendAs, incident };
};

const SETTINGS_READ = `SELECT FROM pg_stat_statements WHERE query LIKE '%FROM pg_settings WHERE source%'`;

const startCounting = async (t: TestContext): Promise<PostgresServer> => {
  const server = await startPrimary(t);
  await server.query(`ALTER SYSTEM SET shared_preload_libraries = 'pg_stat_statements'`);
  await server.restart();
  await server.query('CREATE EXTENSION pg_stat_statements');
  return server;
};

const logIn = async (t: TestContext, url: string): Promise<Client> => {
  const client = new Client(url).on('error', () => undefined);
  await client.connect();
  t.after(() => client.end());
  return client;
};

test('a lock queue keeps its chain after the repair, and no secret gets out', options, async (t) => {
  const primary = await startCounting(t);
  const { url } = await primary.createDatabase();
  const { product, receiver, admin, sendAs, incident } = await startQuorate(t, [primary]);
  const node = addressOf(primary);

  await set(
    primary,
    `archive_command = 'upload --key zq-setting %p'`,
    `work_mem = '77MB'`,
    `cluster_name = 'x'`,
  );
  const [holder, changer, ...writers] = await Promise.all(Array.from({ length: 8 }, () => logIn(t, url)));
  await holder?.query('CREATE TABLE cards (pin text)');
  await holder?.query(`BEGIN; INSERT INTO cards VALUES ('zq-statement')`);
  const waiting = [changer?.query('ALTER TABLE cards ADD note text')];
  await eventually(
    'it waits',
    async () => (await primary.query('SELECT FROM pg_locks WHERE NOT granted')).length > 0,
  );
  waiting.push(...writers.map((each) => each.query(`INSERT INTO cards VALUES ('zq-statement')`)));
  const values = [[`${Date.now()}000000`, 'ERROR:  card zq-line was declined, password=zq-password']];
  await succeed(admin, z.null(), 'POST /loki/api/v1/push', {
    body: { streams: [{ stream: { node }, values }] },
  });

  const { id, evidence, summary } = await incident(
    'it has a chain and a line',
    ({ evidence: [own] }) => own?.looks[own.best]?.answers[0]?.table?.depths && own.quotes.length > 0,
  );
  const chainIn = ([own]: typeof evidence) => {
    const { rows = [], depths = [] } = own?.looks[own.best]?.answers[0]?.table ?? {};
    return rows.map((row, i) => `${depths[i]} ${row.at(-1)}`);
  };
  const chain = [
    '0 BEGIN; INSERT INTO cards VALUES (?)',
    '1 ALTER TABLE cards ADD note text',
    '2 INSERT INTO cards VALUES (?)',
  ];
  assert.deepEqual(chainIn(evidence), chain);
  assert.equal(evidence[0]?.quotes[0]?.line, 'ERROR: card zq-line was declined, password=***');
  assert.deepEqual(
    evidence[0]?.changes.map(({ name, from, to, isNamed }) => [name, from, to, isNamed]).sort(),
    [['work_mem', '4096 kB', '78848 kB', false]],
  );
  assert.deepEqual(
    summary.cause.map(({ code }) => code).filter((code) => code !== 'why.says'),
    ['why.blocker'],
  );
  const { waitMs } = await succeed(
    admin,
    z.object({ waitMs: z.number() }),
    `POST /api/incidents/${id}/look-again`,
    { body: {} },
  );
  assert.ok(waitMs > 0, 'it was just asked');

  await eventually('a message is sent', () => receiver.received.length > 0);
  const page = { slug: 'db', title: 'DB', isPublished: true, components: [{ cluster: 'db', name: 'DB' }] };
  await succeed(admin, z.object({}), 'POST /api/status-pages', { body: page });
  const textsOf = (send: Send, paths: readonly string[]): Promise<string[]> =>
    Promise.all(paths.map(async (each) => (await send(`GET ${each}`)).text()));
  const panels: string[] = [];
  for (const panel of EMBED_PANELS) {
    const made = await admin('POST /api/embeds', {
      body: { panel, cluster: 'db', ...(panel === 'suspicion' && { node }) },
    });
    if (made.ok) panels.push(NewSnippetSchema.parse(await made.json()).path.replace('?', '/data?'));
  }
  const shown = await textsOf(admin, [...panels, '/status/db', '/status/db/data', '/status/db/feed']);
  assert.ok(shown.filter((text) => text.includes('"db"')).length > 5, 'the panels have answered');
  const body = { name: 'other', scope: 'read', days: 1, cluster: 'other' };
  const { token } = await succeed(admin, NewTokenSchema, 'POST /api/tokens', { body });
  const foreign = await textsOf(sendAs(token), [
    '/api/incidents',
    `/api/incidents/${id}`,
    '/api/events',
    '/api/events?cluster=db',
  ]);
  const assistant = await connect(product.url, token);
  for (const [name, args] of [
    ['whats_wrong', {}],
    ['get_incident', { incident: id }],
    ['list_events', {}],
  ] as const)
    foreign.push((await assistant.call(name, args)).text);
  for (const text of [JSON.stringify(receiver.received), ...shown, ...foreign, product.output()])
    assert.doesNotMatch(text, /zq-|cards|78848/);
  const told = await (await connect(product.url, ROOT_TOKEN)).ask('get_incident', { incident: id });
  assert.match(told, /> > \d+ \+5 .*INSERT INTO cards VALUES \(\?\)/);
  const { events } = await succeed(admin, EventsSchema, 'GET /api/events?limit=1000');
  assert.doesNotMatch(JSON.stringify(events), /zq-|cards/);

  await holder?.query('COMMIT');
  await Promise.all(waiting);
  assert.deepEqual(chainIn((await incident('it is over', ({ state }) => state !== 'open')).evidence), chain);
  for (const file of readdirSync(product.dataDir).filter((name) => name.startsWith('state.db')))
    assert.doesNotMatch(
      readFileSync(path.join(product.dataDir, file), 'latin1'),
      /zq-(?:statement|setting|password)/,
    );
});

test('a setting that refuses writes is named, and a changed secret has no value', options, async (t) => {
  const primary = await startCounting(t);
  const { incident } = await startQuorate(t, [primary]);
  await set(primary, `restore_command = 'fetch --key zq-setting %f'`, 'default_transaction_read_only = on');
  const { summary, evidence } = await incident(
    'it names the setting',
    ({ evidence: [own] }) => own?.changes[0]?.isNamed,
  );
  assert.ok(
    summary.cause.some(
      ({ text }) => text === 'The setting default_transaction_read_only was changed shortly before.',
    ),
  );
  assert.deepEqual(
    evidence[0]?.changes.map(({ name, from, to }) => [name, from, to]),
    [
      ['default_transaction_read_only', 'off', 'on'],
      ['restore_command', null, null],
    ],
  );
});

test('for a lost primary, it says which replica has the most and what is missing', options, async (t) => {
  const primary = await startCounting(t);
  const [near, far] = [await startStandby(t, primary), await startStandby(t, primary)];
  const { incident } = await startQuorate(t, [primary, near, far]);
  await set(far, `primary_conninfo = 'host=127.0.0.1 port=1'`);
  await eventually(
    'it has stopped receiving',
    async () => (await far.query('SELECT FROM pg_stat_wal_receiver')).length === 0,
  );
  await write(primary, 100_000);
  const [{ end } = {}] = await primary.query(`SELECT pg_current_wal_lsn()::text AS end`);
  await eventually(
    'the other has it',
    async () => (await near.query(`SELECT WHERE pg_last_wal_receive_lsn() >= '${end}'`)).length > 0,
  );
  await primary.stop('immediate');
  const { evidence } = await incident('it compares them', ({ evidence: [own] }) => own?.succession);
  const [first, second] = evidence[0]?.succession?.replicas ?? [];
  assert.deepEqual([first?.node, first?.missing, second?.node], [addressOf(near), 0, addressOf(far)]);
  assert.ok(Number(first?.position) - Number(second?.position) > 100_000);
});
