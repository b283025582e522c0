import assert from 'node:assert/strict';
import { text as textOf } from 'node:stream/consumers';
import { after, test } from 'node:test';

import { stringify } from 'yaml';

import { checkTarget } from '#lib/detection/check-target.ts';
import { serve } from '#lib/engine/testdata/servers.ts';
import { toHostPort } from '#lib/model/targets/host-port.ts';
import { serveDns } from '#lib/probes/testdata/dns-server.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { probeOnce } from '#lib/systems/service/probe-once.ts';

import { configOf } from '../own-config.ts';
import { planned, planOf } from './testdata/planned.ts';

let reply = { status: 200, body: '' };
const web = await serve((request, response) => {
  const { url, method, headers } = request;
  if (url === '/moved') response.writeHead(302, { location: '/' }).end();
  else if (url === '/echo')
    void textOf(request).then((body) => response.end(JSON.stringify({ method, body, ...headers })));
  else response.writeHead(reply.status).end(reply.body);
});
const dns = await serveDns([{ name: 'db.test', type: 'A', data: '10.0.0.7' }]);
after(() => Promise.all([web.stop(), dns.stop()]));

const entryOf = (endpoint: object) =>
  planned(stringify({ endpoints: [{ name: 'A', url: `http://${web.address}`, ...endpoint }] }))[0] ??
  assert.fail();

/** Imports an endpoint whole, and runs its check once. @returns its error */
const errorOf = async (endpoint: object): Promise<string | null> => {
  const { check, outcome, leftOut } = entryOf(endpoint);
  assert.deepEqual([outcome, leftOut], ['whole', []]);
  assert.ok(check !== null);
  const pull = configOf([{ ...check, id: 'a', addedAt: 0 }]).config?.heartbeats[0]?.pull ?? assert.fail();
  const options = {
    clock: { wall: () => Date.now(), mono: () => performance.now() },
    connector: createConnector(),
  };
  return (await probeOnce(checkTarget(pull, toHostPort(check.address)).target, 30_000, options)).error;
};

test('each kind of condition passes a good response, and names what is wrong with a bad one', async () => {
  for (const [condition, good, bad, says] of [
    ['[STATUS] == 200', 200, 204, 'expected 200'],
    ['[STATUS] < 500', 404, 500, 'expected 100-499'],
    ['400 > [STATUS]', 200, 400, 'expected 100-399'],
    ['[STATUS] == any(200, 401)', 401, 403, 'expected 200 or 401'],
    ['[STATUS] == pat(2*)', 204, 404, 'expected 2xx'],
    ['[STATUS] >= 200 && [STATUS] < 400', 204, 400, 'expected 200-399'],
    ['[STATUS] == 200 || [STATUS] == 401', 401, 403, 'expected 200 or 401'],
    ['[STATUS] != 502', 500, 502, 'expected 100-501 or 503-599'],
    ['[BODY] == ok', 'ok\n', 'not ok', 'its body isn’t "ok"'],
    ['[BODY] == pat(*<h1>Shop*)', '<p>\n<h1>Shop', 'Shop', 'its body lacks "<h1>Shop"'],
    ['[BODY] != pat(*Error*)', 'fine', 'An Error', 'its body contains "Error"'],
    ['[BODY] == pat(v1.*ready)', 'v1.2\nready', 'v12 ready', 'doesn’t match'],
    ['len([BODY]) > 1', '[1,2]', '[100]', 'the length of its body isn’t above 1'],
    ['[BODY].status == UP', '{"status":"UP"}', '<html>', 'its body isn’t JSON'],
    ['[BODY].status != DOWN', '{"status":"UP"}', '{"status":"DOWN"}', 'its field status is "DOWN"'],
    ['[BODY].error != true', '{}', '{"error":true}', 'its field error is "true"'],
    ['[BODY].error != pat(*full*)', 'fine', '{"error":"disk full"}', 'its field error contains "full"'],
    ['[BODY][0].ok == true', '[{"ok":true}]', '[]', 'its body has no field 0.ok'],
    ['[BODY].a == any(UP, 1.5)', '{"a":1.5}', '{"a":125}', 'its field a doesn’t match'],
    ['[BODY].queue["size"] <= 10', '{"queue":{"size":10}}', '{"queue":{"size":11}}', 'isn’t at most 10'],
    ['[BODY].n > 0', '{"n":"3"}', '{"n":"many"}', 'its field n isn’t a number'],
    ['has([BODY].id) == true', '{"id":0}', '{"id":null}', 'its body has no field id'],
    ['has([BODY].errors) == false', '{}', '{"errors":[]}', 'its field errors is there'],
    [
      'len([BODY].items) >= 2',
      '{"items":[1,2]}',
      '{"items":[1]}',
      'the length of its field items isn’t at least 2',
    ],
  ] as const) {
    const run = (given: number | string): Promise<string | null> => {
      reply = typeof given === 'number' ? { status: given, body: '' } : { status: 200, body: given };
      return errorOf({ conditions: ['[CONNECTED] == true', condition] });
    };
    assert.equal(await run(good), null, condition);
    const error = await run(bad);
    assert.ok(error?.includes(says), `${condition}: ${error}`);
  }
});

test('a status is tested after redirects, unless the file ignores them', async () => {
  const moved = { url: `http://${web.address}/moved`, conditions: ['[STATUS] == any(200, 302)'] };
  reply = { status: 500, body: '' };
  assert.match((await errorOf(moved)) ?? '', /answered 500/);
  assert.match((await errorOf({ ...moved, conditions: ['[STATUS] < 400'] })) ?? '', /answered 500/);
  assert.equal(await errorOf({ ...moved, client: { 'ignore-redirect': true } }), null);
});

test('the request is sent as the file says', async () => {
  const headers = { Host: 'shop.test', 'User-Agent': 'me', Authorization: 'Token a$$b', 'X-Key': 'k' };
  const sent = {
    method: 'GET',
    body: '{"query":"{ A }"}',
    host: 'shop.test',
    'user-agent': 'me',
    authorization: 'Token a$$b',
    'x-key': 'k',
  };
  const conditions = Object.entries(sent).map(([name, value]) => `[BODY].${name} == ${value}`);
  const endpoint = {
    url: `http://${web.address}/echo`,
    graphql: true,
    body: '{ [ENDPOINT_NAME] }',
    headers,
    conditions,
  };
  assert.equal(await errorOf(endpoint), null);
});

test('a DNS endpoint keeps its code and its answer', async () => {
  const asking = (name: string, ...conditions: string[]) =>
    errorOf({ url: dns.address, dns: { 'query-name': name, 'query-type': 'A' }, conditions });
  assert.equal(await asking('db.test', '[DNS_RCODE] == NOERROR', '[BODY] == 10.0.0.7'), null);
  assert.match((await asking('db.test', '[BODY] == 10.0.0.8')) ?? '', /without "10.0.0.8"/);
  assert.match((await asking('db.test', '[DNS_RCODE] == NXDOMAIN')) ?? '', /expected NXDOMAIN/);
});

test('what is left out is named, and a check that might fail without it is paused', () => {
  for (const [endpoint, outcome, says] of [
    [{ conditions: ['[IP] == 127.0.0.1'] }, 'partial', 'the condition [IP] == 127.0.0.1'],
    [{ conditions: ['[DOMAIN_EXPIRATION] > 720h'] }, 'partial', 'watch-a-domain'],
    [{ conditions: ['[CERTIFICATE_EXPIRATION] > 48h'] }, 'partial', 'the condition [CERTIFICATE'],
    [{ 'maintenance-windows': [] }, 'partial', 'maintenance-windows'],
    [{ headers: { Authorization: 'Bearer $TOKEN' } }, 'paused', 'Authorization needs a variable'],
    [{ client: { 'dns-resolver': 'tcp://127.0.0.1:53' } }, 'paused', 'client.dns-resolver'],
    [{ url: 'http://$HOST/' }, 'skipped', '$HOST needs a variable'],
    [{ url: 'icmp://a' }, 'skipped', 'no pings'],
    [{ url: 'udp://a:1' }, 'skipped', 'the type udp'],
    [{ method: 'DELETE' }, 'skipped', 'can’t send DELETE'],
    [{ interval: 'often' }, 'skipped', 'interval: isn’t a duration'],
    [{ conditions: ['[CONNECTED] == false'] }, 'skipped', 'passes when its target fails'],
  ] as const) {
    const entry = entryOf(endpoint);
    assert.deepEqual([entry.outcome, entry.check?.isPaused ?? false], [outcome, outcome === 'paused'], says);
    assert.ok(entry.leftOut.join().includes(says), entry.leftOut.join());
  }
});

test('variables get the values that the user gives, and those that are missing are listed', () => {
  const text = `alerting: { slack: { webhook-url: $HOOK } }
endpoints: [{ url: 'http://\${HOST}/$$x', interval: $EVERY, headers: { X-Key: $KEY } }]`;
  assert.deepEqual(planOf({ text }).variables, ['HOST', 'EVERY', 'KEY']);
  assert.partialDeepStrictEqual(
    planOf({ text, variables: { HOST: 'a', EVERY: '5s', KEY: "it's: $1" } }).entries,
    [
      {
        outcome: 'whole',
        url: 'http://a:80/$x',
        check: { intervalMs: 5000, credentials: { headers: { 'X-Key': "it's: $1" } } },
      },
    ],
  );
});

test('anchors, groups, intervals and limits carry over, and broken YAML says where', () => {
  const file = `defaults: &web
  group: Web
  interval: 5m
  conditions: ['[RESPONSE_TIME] < 1s', '[CERTIFICATE_EXPIRATION] > 48h']
endpoints:
  - { <<: *web, name: 1.10, url: 'starttls://mail:587', client: { insecure: true, timeout: 3s } }
  - { name: Off, url: 'ssh://a', enabled: false }`;
  const limits = {
    maxResponseMs: 1000,
    certificateValidMs: 172_800_000,
    timeoutMs: 3000,
    intervalMs: 300_000,
  };
  assert.partialDeepStrictEqual(planned(file), [
    {
      line: 6,
      title: '1.10',
      group: 'Web',
      outcome: 'whole',
      check: { kind: 'tls', starttls: true, ...limits },
    },
    { url: 'tcp://a:22', outcome: 'paused', check: { intervalMs: 60_000 } },
  ]);
  assert.throws(() => planned('endpoints:\n  - name: [a\n'), { code: 'bad-request', message: /^line \d/ });
});
