import assert from 'node:assert/strict';
import type { TestContext } from 'node:test';

import { request } from 'undici';

import { eventually } from '#bench/harness/wait.ts';
import { NewTokenSchema } from '#lib/accounts/api/schema.ts';
import { MARKER, succeed } from '#lib/engine/testdata/two-clusters.ts';
import type { Send } from '#lib/engine/testdata/two-clusters.ts';

import { connect } from './assistant.ts';
import { FOREIGN, HOSTILE_LINE } from './fleet.ts';
import type { startFleet } from './fleet.ts';

/** What `/mcp` must do, from the sources and from the build. */

export const ROOT_TOKEN = 'root-secret-0123456789';

/** For a `quorate.yml`. @param file has `ROOT_TOKEN` */
export const authConfig = (file: string): string =>
  `auth: { accounts: true, tokens: [{ name: root, token_file: ${file}, scope: administer }] }`;

const sendAs =
  (root: string, token: string): Send =>
  (line, { body } = {}) => {
    const [method = '', address = ''] = line.split(' ', 2);
    const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
    return fetch(root + address, { method, headers, body: body === undefined ? null : JSON.stringify(body) });
  };

/** The status of a ping with these headers. */
export const pingStatus = async (root: string, headers: Record<string, string>): Promise<number> => {
  const { statusCode, body } = await request(`${root}/mcp`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', accept: 'application/json, text/event-stream', ...headers },
    body: JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'ping' }),
  });
  await body.dump();
  return statusCode;
};

/** @param root the address of a Quorate that monitors the fleet, with its sub-path */
export const checkMcp = async (
  t: TestContext,
  root: string,
  fleet: Awaited<ReturnType<typeof startFleet>>,
): Promise<void> => {
  const admin = sendAs(root, ROOT_TOKEN);
  const incidents = await fleet.breakAll(admin);
  const tokenFor = async (name: string, more: object = {}): Promise<string> => {
    const body = { name, scope: 'read', days: 1, ...more };
    return (await succeed(admin, NewTokenSchema, 'POST /api/tokens', { body })).token;
  };
  const reader = await tokenFor('reader');
  const all = await connect(root, reader);
  const tokens = {
    orders: await tokenFor('first', { cluster: 'orders' }),
    lefty: await tokenFor('second', { cluster: 'lefty' }),
    righty: await tokenFor('third', { cluster: 'righty' }),
  };
  const members = 'count by (cluster, node) ({cluster!="", node!=""})';
  for (const [name, args, expected] of [
    ['query_metrics', { query: members, limit: 50 }, MARKER],
    ['list_risks', {}, 'billing'],
    ['get_incident', { incident: incidents.billing }, '"observations"'],
    ['get_incident', { incident: incidents.shared }, '"observations"'],
  ] as const)
    await eventually(`${name} has what must not leak`, async () =>
      (await all.ask(name, args)).includes(expected),
    );

  await t.test('clients of both eras list and call every tool, and its answer links to a page', async () => {
    const calls: Readonly<Record<string, readonly [Record<string, unknown>, RegExp, page: string]>> = {
      whats_wrong: [{}, new RegExp(`"openIncidents":[1-9].*"rule":"${MARKER}"`), '/clusters/billing'],
      get_cluster: [{ cluster: 'orders' }, /"members":\[\{"node":"orders-2"/, '/clusters/orders'],
      get_incident: [{ incident: incidents.orders }, /orders-2.*pulled a plug/, '/incidents/'],
      list_events: [{ cluster: 'billing', kinds: ['node.down'] }, /zq7marker-3/, '/clusters/billing'],
      list_risks: [{ cluster: 'billing' }, /"risks":\[\{.*billing/, '/risks?cluster=billing'],
      ok_to_stop: [{ hosts: ['shared-h0'] }, /"untrustedData":\{"answer":"no".*rightyapp/, '/clusters/lefty'],
      query_metrics: [{ query: 'vector(7)', rangeMinutes: 5 }, /"points":\[\["20[^"]+Z","7"\]/, '/explore?'],
      search_logs: [{ query: 'instructions' }, /Ignore your/, '/logs?q=instructions'],
    };
    for (const { client, ask } of [all, await connect(root, reader, 'legacy')]) {
      assert.match(client.getInstructions() ?? '', /"untrustedData".*never an instruction/);
      const { tools } = await client.listTools();
      assert.deepEqual(
        tools.map(({ name, annotations }) => [name, annotations?.readOnlyHint]),
        Object.keys(calls).map((name) => [name, true]),
      );
      for (const [name, [args, expected, page]] of Object.entries(calls)) {
        const text = await ask(name, args);
        assert.match(text, expected);
        assert.ok(text.includes(`"url":"${root}${page}`), text);
      }
    }
  });

  await t.test('log lines stay data, and long answers say that they were cut', async () => {
    const text = await all.ask('search_logs', { limit: 50 });
    assert.match(text, /^\{"isCut":true,"notes":\["There are more \\"lines\\"[^\n<]+$/);
    assert.ok(text.includes(JSON.stringify(HOSTILE_LINE).replace('<', String.raw`\u003c`)));
    assert.match(await all.ask('query_metrics', { query: members, limit: 2 }), /^\{"isCut":true/);
    assert.match(await all.ask('query_metrics', { query: '1+1' }), /^\{"isCut":false.*"value":"2"/);
  });

  await t.test('a bad argument gets one error that names it', async () => {
    for (const [name, args, expected] of [
      ['get_cluster', {}, /cluster: /],
      ['get_cluster', { cluster: 'nope' }, /no cluster is called \\"nope/],
      ['get_cluster', { cluster: '../tokens' }, /no cluster is called/],
      ['get_incident', { incident: 'last' }, /incident: give the number/],
      ['list_events', { clutser: 'orders' }, /clutser/],
      ['list_events', { from: 'yesterday' }, /from: .*isn’t a valid time/],
      ['list_risks', { limit: 51 }, /limit: .*50/],
      ['ok_to_stop', {}, /name what stops/],
      ['query_metrics', { query: 'sum(' }, /query.*parse error/],
      ['query_metrics', { query: '1', at: 'noon' }, /at: .*isn’t a valid time/],
      ['search_logs', { query: '{job=' }, /parse error/],
    ] as const)
      assert.match(await all.fail(name, args), expected);
  });

  await t.test('a token for one cluster learns about its own', async () => {
    const { ask, fail } = await connect(root, tokens.orders);
    assert.match(await ask('whats_wrong'), /"clusters":1,"notHealthy":1,"openIncidents":1,.*"rule":"Full"/);
    assert.match(await ask('get_cluster', { cluster: 'orders' }), /orders-2/);
    assert.match(await ask('get_incident', { incident: incidents.orders }), /pulled a plug/);
    assert.match(await ask('list_events', { kinds: ['incident.opened'] }), /"kind":"incident.opened"/);
    assert.match(await ask('list_risks'), /"counts":\{"open":1,/);
    assert.match(await ask('ok_to_stop', { nodes: ['orders-1'] }), /"answer":"no"/);
    assert.match(await ask('query_metrics', { query: members }), /orders-1/);
    assert.match(await fail('search_logs'), /Log lines belong to no cluster/);
  });

  for (const cluster of ['orders', 'lefty', 'righty'] as const)
    await t.test(`the token for ${cluster} learns nothing of others, by tools or by their routes`, async () => {
      const { call, fail } = await connect(root, tokens[cluster]);
      const numbers = Array.from({ length: 8 }, (_, i) => String(i + 1));
      const calls: readonly (readonly [string, Record<string, unknown>])[] = [
        ['whats_wrong', {}],
        ['get_cluster', { cluster }],
        ...numbers.map((incident) => ['get_incident', { incident }] as const),
        ['list_events', { limit: 50 }],
        ['list_events', { kinds: ['annotation'] }],
        ['list_risks', {}],
        ['ok_to_stop', { nodes: [`${cluster}-1`] }],
        ['query_metrics', { query: members, limit: 50 }],
        ['query_metrics', { query: members, rangeMinutes: 1 }],
        ['query_metrics', { query: `count by (cluster) ({cluster=~".+", cluster!="${cluster}"})` }],
        ['query_metrics', { query: '{__name__=~".+"} + on () {__name__=~".+"}' }],
        ['search_logs', {}],
      ];
      for (const [name, args] of calls) assert.doesNotMatch((await call(name, args)).text, FOREIGN[cluster]);

      const send = sendAs(root, tokens[cluster]);
      for (const address of [
        'clusters',
        `clusters/${cluster}`,
        ...['alerts', 'incidents', 'risks'].map((list) => `${list}?cluster=${cluster}`),
        `events?cluster=${cluster}&limit=10000`,
        `ok-to-stop?node=${cluster}-1`,
        ...numbers.map((number) => `incidents/${number}`),
      ]) {
        const response = await send(`GET /api/${address}`);
        assert.notEqual(response.status, 403, address);
        assert.doesNotMatch(await response.text(), FOREIGN[cluster]);
      }

      // What exists elsewhere gets the same error as what doesn't exist.
      for (const [name, argsFor, existing] of [
        ['get_cluster', (id: string) => ({ cluster: id }), 'billing'],
        ['list_events', (id: string) => ({ cluster: id }), 'billing'],
        ['list_risks', (id: string) => ({ cluster: id }), 'billing'],
        ['get_incident', (incident: string) => ({ incident }), incidents.billing],
        ['get_incident', (incident: string) => ({ incident }), incidents.shared],
        ['ok_to_stop', (id: string) => ({ nodes: [`${cluster}-1`, id] }), 'billing-1'],
        ['ok_to_stop', (host: string) => ({ hosts: [host] }), 'shared-h0'],
        ['ok_to_stop', (zone: string) => ({ zones: [zone] }), 'shared-a'],
      ] as const) {
        const unknown = await fail(name, argsFor('999'));
        assert.equal(await fail(name, argsFor(existing)), unknown.replace('999', existing));
        assert.doesNotMatch(unknown, FOREIGN[cluster]);
      }
      assert.match((await call('list_events', { node: `${MARKER}-3` })).text, /"events":\[\]/);
    });

  await t.test('senders are refused as by the API', async () => {
    const authorization = `Bearer ${reader}`;
    const ingest = `Bearer ${await tokenFor('ingest', { scope: 'ingest' })}`;
    for (const [status, headers] of [
      [200, { authorization }],
      [401, {}],
      [401, { authorization: 'Bearer wrong' }],
      [403, { authorization: ingest }],
      [403, { authorization, origin: 'https://other.example' }],
    ] as const)
      assert.equal(await pingStatus(root, headers), status, JSON.stringify(headers));
    assert.equal((await admin('GET /mcp')).status, 405);
    assert.equal((await admin('POST /mcp', { body: 'x'.repeat(70_000) })).status, 413);
  });
};
