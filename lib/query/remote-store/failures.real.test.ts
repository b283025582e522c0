import assert from 'node:assert/strict';
import type { ServerResponse } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { test } from 'node:test';

import { NewTokenSchema } from '#lib/accounts/api/schema.ts';
import { PreviewSchema, RulesSchema } from '#lib/alerting/rules/api/schema.ts';
import { readEmbed } from '#lib/embeds/api/embed.ts';
import { engineOrNull } from '#lib/engine/handle.ts';
import { eventually, read, send, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serve } from '#lib/engine/testdata/servers.ts';

import { hasVictoriaMetrics, startVictoriaMetrics } from './testdata/processes.ts';

type Fault = (response: ServerResponse) => void;

const EMPTY = { status: 'success', data: { resultType: 'vector', result: [] } };
const FAULTS: readonly (readonly [says: string, Fault])[] = [
  ['other side closed', (response) => response.destroy()],
  ['no answer within 2s', () => undefined],
  ['answered 401', (response) => response.writeHead(401).end()],
  ['answered 200 (HTML', (response) => response.end('<html>Log in</html>')],
  ['the response is partial', (response) => response.end(JSON.stringify({ ...EMPTY, isPartial: true }))],
];
const EXPR = 'sum(last_over_time(load[1h])) > 5';

test('a monitor that reads VictoriaMetrics through a proxy', { skip: !hasVictoriaMetrics }, async (t) => {
  const store = await startVictoriaMetrics(t, '-search.latencyOffset=0s');
  const series = ['cluster="a",site="here"} 1', 'cluster="b",site="here"} 2', 'cluster="a",site="there"} 4'];
  await fetch(`${store}/api/v1/import/prometheus`, {
    method: 'POST',
    body: series.map((each) => `load{${each} ${Date.now() - 60_000}\n`).join(''),
  });
  let fault: Fault | null = null;
  const proxy = await serve(async (request, response) => {
    const { method = '', url = '', headers } = request;
    if (headers['x-tenant'] !== 'a' || headers.authorization !== 'Bearer secret')
      return void response.writeHead(403).end();
    try {
      const form = {
        body: await buffer(request),
        headers: { 'content-type': headers['content-type'] ?? '' },
      };
      if (fault !== null) return fault(response);
      const answer = await fetch(store + url, { method, ...(method === 'POST' && form) });
      response.writeHead(answer.status).end(await answer.text());
    } catch {
      response.destroy(); // the test has ended
    }
  });
  t.after(proxy.stop);
  const quorate = await startQuorate({
    config: `
auth: { accounts: true }
global: { external_labels: { site: here } }
rule_files: [rules.yml]
remote_write: [{ url: '${store}/api/v1/write', queue_config: { batch_send_deadline: 500ms } }]
read_from:
  metrics:
    - { type: victoriametrics, name: central, url: 'http://${proxy.address}', remote_timeout: 2s, write_delay: 5s,
        headers: { X-Tenant: a }, authorization: { credentials: secret } }
`,
    files: {
      'rules.yml': `groups: [{ name: all, interval: 1s, query_source: remote, rules: [{ alert: FromFile, expr: '${EXPR}' }] }]`,
    },
  });
  t.after(quorate.stop);
  const accepted = await send('POST /api/invitations/accept', {
    body: {
      secret: engineOrNull()?.accounts.users.firstInvitation(),
      name: 'admin',
      password: 'correct horse battery',
    },
  });
  const headers: Record<string, string> = { cookie: accepted.headers.getSetCookie()[0]?.split(';')[0] ?? '' };
  const textOf = async (address: string, given = headers): Promise<string> =>
    (await send(`GET ${address}`, { headers: given })).text();
  const rule = async (wanted: string) =>
    (await read(RulesSchema, 'GET /api/rules', { headers })).groups
      .flatMap(({ rules }) => rules)
      .find(({ name }) => name === wanted) ?? assert.fail(wanted);
  const fires = (name: string) =>
    eventually(`${name} fires`, async () => (await rule(name)).alerts.firing === 1);
  const backTest = () => ({
    headers,
    body: {
      expr: EXPR,
      querySource: 'remote',
      from: new Date(Date.now() - 600_000),
      to: new Date(),
      stepMs: 5000,
      intervalMs: 1000,
    },
  });
  const embed = () => readEmbed('chart', new URLSearchParams('query=load'), 'en');

  await t.test(
    'groups from files and from the UI, back-tests and embeds read series that only the store has',
    async () => {
      await send('POST /api/rules', {
        headers,
        body: { group: 'own', kind: 'alert', name: 'FromPage', expr: EXPR },
      });
      await send('PUT /api/rules/groups/own', {
        headers,
        version: '*',
        body: { intervalMs: 1000, querySource: 'remote' },
      });
      assert.match(await textOf('/api/rules/groups/own/versions'), /query_source: remote/);
      await Promise.all([fires('FromFile'), fires('FromPage')]);
      assert.partialDeepStrictEqual(await read(PreviewSchema, 'POST /api/rules/preview', backTest()), {
        fired: 1,
        now: [{ state: 'firing', value: 7 }],
      });
      assert.partialDeepStrictEqual(await embed(), { total: 3 });
    },
  );

  await t.test(
    'a token for one cluster reads neither other clusters nor its namesake on another site',
    async () => {
      const body = { name: 'team a', scope: 'read', cluster: 'a', days: 1 };
      const { token } = await read(NewTokenSchema, 'POST /api/tokens', { headers, body });
      for (const route of [
        'query?query=load',
        'series?match[]=load',
        'label/site/values',
        'label/cluster/values',
      ]) {
        assert.match(await textOf(`/api/v1/${route}`), /"b"|"there"/);
        const seen = await textOf(`/api/v1/${route}`, { authorization: `Bearer ${token}` });
        assert.match(seen, /"a"|"here"/);
        assert.doesNotMatch(seen, /"b"|"there"/);
      }
    },
  );

  await t.test('each failure is named, and resolves no alert', async () => {
    const failsWith = async (text: string): Promise<void> => {
      await eventually(text, async () => (await rule('FromFile')).error?.startsWith(text));
      assert.equal((await rule('FromFile')).alerts.firing, 1);
    };
    for (const [says, each] of FAULTS) {
      fault = each;
      const text = `metrics store central: ${says}`;
      const refuses = (line: string, sent = { headers }) =>
        eventually(`${line}: ${text}`, async () => {
          const response = await send(line, sent);
          return response.status === 503 && (await response.text()).includes(text);
        });
      await Promise.all([
        refuses('GET /api/v1/query?query=load'),
        refuses('GET /api/v1/labels'),
        refuses('POST /api/rules/preview', backTest()),
        assert.rejects(embed, /The metrics store central/),
        failsWith(text),
      ]);
      assert.match(
        await textOf('/api/v1/query?query=quorate_store_watermark_seconds&source=local'),
        /"writer"/,
      );
    }
    // As with another tenant, or before remote write has caught up.
    fault = (response) => response.end(JSON.stringify(EMPTY));
    await failsWith('metrics store central: it lacks this monitor’s samples');
    assert.match(await textOf('/api/v1/query?query=load'), /"warnings":\["metrics store central: it lacks/);
    await fires('MetricsStoreFailing');
    fault = null;
    await eventually('the rule works again', async () => (await rule('FromFile')).health === 'ok');
    assert.equal((await rule('FromFile')).alerts.firing, 1);
  });
});
