import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { after, test } from 'node:test';

import { parse } from 'yaml';
import { z } from 'zod';

import { servePrometheus } from '#bench/harness/prometheus.ts';
import { AuditSchema } from '#lib/accounts/api/schema.ts';
import { AlertsSchema } from '#lib/alerting/api/schema.ts';
import {
  ObjectivePreviewSchema,
  ObjectiveSchema,
  ObjectivesSchema,
} from '#lib/alerting/objectives/api/schema.ts';
import { respondToApi } from '#lib/engine/api/listener.ts';
import { assertRejected, eventually, read, send, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serve, serveMetrics } from '#lib/engine/testdata/servers.ts';

import { hasPromtool } from '../template/testdata/promtool.ts';
import {
  PreviewSchema,
  RuleExportSchema,
  RuleGroupSchema,
  RuleIdsSchema,
  RuleImportPreviewSchema,
  RuleSchema,
  RulesImportedSchema,
  RulesSchema,
  RuleYamlSchema,
} from './schema.ts';
import type { RuleDto } from './schema.ts';

/** Everything that changes several rules at once: the ruler API, bulk actions, imports and objectives. */

let load: number | null = 9;
const target = await serveMetrics(() => (load === null ? 'other 1\n' : `load ${load}\n`));
const quorate = await startQuorate({
  config: `
global: { evaluation_interval: 10s }
rule_files: [rules.yml]
scrape_configs: [{ job_name: web, scrape_interval: 200ms, static_configs: [{ targets: ['${target.address}'] }] }]
objectives: [{ name: Checkout, indicator: { kind: latency, service: shop, threshold: 300ms }, target: 99.5, window: 28d }]
`,
  files: { 'rules.yml': 'groups: [{ name: from-file, rules: [{ record: one, expr: vector(1) }] }]' },
});
const server = await serve((request, response) => {
  if (!respondToApi(request, response)) response.writeHead(418).end();
});
after(() => Promise.all([quorate.stop(), server.stop(), target.stop()]));

/** A request as mimirtool sends it: without a content type. */
const ruler = async (method: string, place: string, yaml?: string): Promise<[number, string]> => {
  const response = await fetch(`http://${server.address}/prometheus/config/v1/rules${place}`, {
    method,
    headers: { 'x-scope-orgid': 'anonymous' },
    ...(yaml === undefined ? {} : { body: Buffer.from(yaml) }),
  });
  return [response.status, await response.text()];
};
const rulesIn = async (folder: string): Promise<RuleDto[]> =>
  (await read(RulesSchema, 'GET /api/rules')).groups.flatMap((group) =>
    group.folder === folder ? group.rules : [],
  );
const bulk = (action: string, rules: readonly RuleDto[], more: object = {}) =>
  read(RuleIdsSchema, 'POST /api/rules/bulk', { body: { action, ids: rules.map(({ id }) => id), ...more } });
const checkRules = async (yaml: string): Promise<void> => {
  const file = path.join(quorate.folder, 'exported.yml');
  await writeFile(file, yaml);
  if (hasPromtool) execFileSync('promtool', ['check', 'rules', file]); // throws if the rules are invalid
};

const GROUP = `name: a/b
rules:
  - record: z:first
    expr: vector(1)
  - alert: Second
    expr: z:first > 1
    for: 1m
`;

test('a group is created, read, replaced and deleted as in Mimir, with versions and in the audit log', async () => {
  assert.deepEqual(await ruler('GET', ''), [200, '{}\n']);
  assert.deepEqual(await ruler('GET', '/team%20a'), [404, 'no rule groups found\n']);
  assert.deepEqual(await ruler('GET', '/test/test'), [404, 'group does not exist\n']);
  assert.equal((await ruler('POST', '/team%20a', GROUP))[0], 202);
  assert.deepEqual(await ruler('GET', '/team%20a/a%2Fb'), [200, GROUP]);
  assert.deepEqual(parse((await ruler('GET', ''))[1]), { 'team a': [parse(GROUP)] });
  const listed = await (await fetch(`http://${server.address}/prometheus/api/v1/rules?file[]=team+a`)).text();
  assert.match(listed, /"name":"a\/b","file":"team a".*"z:first".*"Second"/);

  await ruler('POST', '/team%20a', GROUP);
  await ruler('POST', '/team%20a', GROUP.replace('1m', '2m'));
  await ruler('POST', '/other', `interval: 30s\n${GROUP}`);
  const rules = await rulesIn('team a');
  assert.deepEqual(
    rules.map(({ name, version, settings }) => [name, version, settings.intervalMs]),
    [
      ['z:first', 1, 10_000],
      ['Second', 2, 10_000],
    ],
  );
  assert.equal((await read(RuleGroupSchema, 'GET /api/rules/groups/a%2Fb?folder=other')).intervalMs, 30_000);
  await read(RuleSchema, `PUT /api/rules/${rules[0]?.id}`, { body: rules[0], version: 1 });
  assert.deepEqual(
    (await rulesIn('team a')).map(({ name }) => name),
    ['z:first', 'Second'],
    'an edit keeps the order',
  );

  await bulk('disable', rules.slice(1));
  await ruler('POST', '/team%20a', 'name: a/b\nrules: [{ record: third, expr: vector(3) }]');
  assert.deepEqual(
    (await rulesIn('team a')).map(({ name, enabled }) => [name, enabled]),
    [
      ['third', true],
      ['Second', false],
    ],
  );
  assert.equal((await ruler('DELETE', '/team%20a/a%2Fb'))[0], 202);
  assert.equal((await ruler('DELETE', '/other'))[0], 202);
  assert.equal((await ruler('DELETE', '/other'))[0], 404);
  assert.deepEqual(await ruler('GET', ''), [200, '{}\n']);

  const changes = (await read(AuditSchema, 'GET /api/audit')).changes
    .filter(({ subject }) => subject === 'team a / a/b')
    .toReversed();
  assert.deepEqual(
    changes.map(({ action }) => action),
    ['created', 'changed', 'changed', 'changed', 'deleted'],
  );
  assert.match(`${changes[1]?.before}${changes[1]?.after}`, /forMs: 60000[\s\S]*forMs: 120000/);
});

test('invalid groups and read-only namespaces are rejected', async () => {
  const file = encodeURIComponent(path.join(quorate.folder, 'rules.yml'));
  for (const [method, place, yaml, status, says] of [
    ['POST', '/x', GROUP.replace('> 1', '> )'), 400, /^6:22: could not parse expression/],
    [
      'POST',
      '/x',
      `${GROUP}    annotations: { quorate_resolve_when: ( }`,
      400,
      /^8:\d+: could not parse the resolve condition/,
    ],
    ['POST', '/x', 'name: empty', 400, /has no rules/],
    ['POST', '/x', '', 400, /^1:1/],
    ['POST', '/x%0Ay', GROUP, 400, /control character/],
    ['POST', '/builtin', GROUP, 409, /reserved/],
    ['POST', `/${file}`, GROUP, 409, /reserved/],
    ['DELETE', `/${file}/from-file`, undefined, 409, /reserved/],
  ] as const) {
    const [got, text] = await ruler(method, place, yaml);
    assert.equal(got, status, text);
    assert.match(text, says);
  }
  const foreign = { method: 'POST', body: GROUP, headers: { origin: 'https://elsewhere.example' } };
  assert.equal((await fetch(`http://${server.address}/config/v1/rules/x`, foreign)).status, 403);
});

test('Grafana finds a ruler below /prometheus, and plain Prometheus at the root', async () => {
  const Build = z.object({
    data: z.object({ features: z.object({ ruler_config_api: z.string() }).optional() }),
  });
  const featuresAt = async (prefix: string) =>
    Build.parse(await (await fetch(`http://${server.address}${prefix}/api/v1/status/buildinfo`)).json()).data
      .features;
  assert.deepEqual(
    [await featuresAt('/prometheus'), await featuresAt('')],
    [{ ruler_config_api: 'true' }, undefined],
  );
});

test('bulk actions change all rules or none, moved rules keep their settings, and deleted ones come back', async () => {
  for (const folder of ['from', 'twin']) await ruler('POST', `/${folder}`, `interval: 45s\n${GROUP}`);
  const rules = await rulesIn('from');
  const fromFile = (await rulesIn('')).filter(({ source }) => source === 'file');
  for (const action of ['disable', 'move', 'delete']) {
    const body = { action, folder: 'to', ids: [...rules, ...fromFile].map(({ id }) => id) };
    await assertRejected([['POST /api/rules/bulk', 409, 'read-only', 'change it there', { body }]]);
  }
  assert.deepEqual(
    (await rulesIn('from')).map(({ version }) => version),
    [1, 1],
  );
  await bulk('move', rules, { folder: 'to' });
  await bulk('delete', rules);
  assert.deepEqual(await rulesIn('to'), []);
  await bulk('undelete', rules);
  assert.deepEqual(
    (await rulesIn('to')).map(({ id, settings }) => [id, settings.intervalMs]),
    rules.map(({ id }) => [id, 45_000]),
  );
  await bulk('disable', rules.slice(1));
  const ids = [...rules, ...(await rulesIn('twin'))].map(({ id }) => id);
  const { yaml, omitted } = await read(RuleExportSchema, 'POST /api/rules/export', { body: { ids } });
  assert.deepEqual([yaml.match(/(?<=- name: ).*/g), omitted], [['to/a/b', 'twin/a/b'], [rules[1]?.id]]);
  await checkRules(yaml);
});

const GRAFANA = `apiVersion: 1
groups:
  - orgId: 1
    name: load
    folder: Web
    interval: 1s
    rules:
      - title: Load is high
        condition: C
        noDataState: KeepLast
        data:
          - { refId: A, datasourceUid: prom, model: { expr: load, instant: true } }
          - refId: C
            datasourceUid: __expr__
            model:
              type: threshold
              expression: A
              conditions: [{ evaluator: { type: gt, params: [8] }, unloadEvaluator: { type: lt, params: [5] } }]
      - { title: Orders, condition: A, data: [{ refId: A, datasourceUid: shop-db, model: { rawSql: select 1 } }] }
`;

test('a rule of a running Grafana is previewed, imported, and fires until its recovery threshold', async (t) => {
  const grafana = await serve(({ url, headers }, response) => {
    if (headers.authorization !== 'Bearer glsa_1') response.writeHead(401).end();
    else
      response.end(
        url === '/grafana/api/v1/provisioning/alert-rules/export?format=yaml' ? GRAFANA : 'private',
      );
  });
  t.after(grafana.stop);
  const source = { url: `${grafana.address}/grafana/`, token: 'glsa_1' };
  await assertRejected([
    [
      'POST /api/rules/grafana',
      400,
      'bad-request',
      'rejected the token',
      { body: { ...source, token: 'old' } },
    ],
    [
      'POST /api/rules/grafana',
      400,
      'bad-request',
      'exports no alert rules',
      { body: { ...source, url: grafana.address } },
    ],
    [
      'POST /api/rules/grafana',
      400,
      'bad-request',
      /0\.0\.0\.0.*unblocked_addresses/,
      { body: { url: '0.0.0.0:1' } },
    ],
  ]);
  const body = {
    ...(await read(RuleYamlSchema, 'POST /api/rules/grafana', { body: source })),
    folder: 'Grafana',
  };
  const preview = await read(RuleImportPreviewSchema, 'POST /api/rules/yaml/preview', { body });
  assert.deepEqual(
    preview.rules.map(({ rule, change }) => [rule.folder, rule.expr, change]),
    [['Grafana/Web', 'load > 8', 'created']],
  );
  assert.match(preview.skipped[0]?.notes[0]?.text ?? '', /shop-db, which isn’t Prometheus/);
  assert.deepEqual(await rulesIn('Grafana/Web'), []);
  const [rule] = (await read(RulesImportedSchema, 'POST /api/rules/yaml', { body })).rules;
  assert.equal(
    (await read(RuleImportPreviewSchema, 'POST /api/rules/yaml/preview', { body })).rules[0]?.change,
    'unchanged',
  );
  await checkRules((await read(RuleYamlSchema, `GET /api/rules/${rule?.id}/yaml`)).yaml);

  const explained = (code: string | undefined) =>
    eventually(`the alert is ${code}`, async () => {
      const { alerts } = await read(AlertsSchema, 'GET /api/alerts');
      return (
        alerts.find(({ ruleId, state }) => ruleId === rule?.id && state === 'firing')?.explain.code === code
      );
    });
  await explained('alert.explain.firing.limit');
  load = 7;
  await explained('alert.explain.resolve-condition');
  const span = {
    from: new Date(Date.now() - 60_000).toISOString(),
    to: new Date().toISOString(),
    stepMs: 1000,
  };
  const { now } = await read(PreviewSchema, 'POST /api/rules/preview', { body: { ...rule, ...span } });
  assert.deepEqual(
    now.map(({ state, value }) => [state, value]),
    [['firing', 7]],
  );
  load = null;
  await explained('alert.explain.no-data');
  load = 4;
  await explained(undefined);
});

test('the rules of a real Prometheus are imported in their order', { skip: !hasPromtool }, async (t) => {
  const inFolder = (name: string): string => path.join(quorate.folder, name);
  const group = `interval: 20s\n${GROUP}    labels:\n      severity: page\n    annotations:\n      summary: At {{ $value }}\n`;
  await writeFile(inFolder('theirs.yml'), JSON.stringify({ groups: [parse(group)] }));
  const prometheus = await servePrometheus(`rule_files: [${inFolder('theirs.yml')}]`);
  t.after(prometheus.stop);
  const { yaml } = await eventually('Prometheus answers', () =>
    read(RuleYamlSchema, 'POST /api/rules/prometheus', { body: { url: prometheus.address } }),
  );
  await read(RulesImportedSchema, 'POST /api/rules/yaml', { body: { yaml, folder: 'old' } });
  assert.deepEqual(parse((await ruler('GET', '/old/a%2Fb'))[1]), parse(group));
});

test('objectives come from the API and from the file, with read-only rules, now and in the past', async () => {
  const body = { name: 'Web "up"', indicator: { kind: 'targets', job: 'web' }, targetPercent: 99.9 };
  const preview = await read(ObjectivePreviewSchema, 'POST /api/objective-previews', { body });
  assert.deepEqual([preview.good, preview.total], [1, 1]);
  await checkRules(preview.yaml);
  const address = `/api/objectives/${encodeURIComponent(body.name)}`;
  await read(ObjectiveSchema, 'POST /api/objectives', { body });
  const at = new Date().toISOString();
  const generated = (await rulesIn('')).filter(({ source }) => source === 'objective');
  assert.deepEqual([...new Set(generated.map(({ group }) => group))], ['Checkout', body.name]);
  const custom = { ...body, name: 'x', indicator: { kind: 'custom', good: 'a) + sum(b', total: 'a' } };
  await assertRejected([
    ['POST /api/objectives', 409, 'conflict', 'already', { body }],
    ['POST /api/objectives', 400, 'bad-request', /^good: .*parse error/, { body: custom }],
    [`PUT ${address}`, 400, 'bad-request', 'renamed', { body: { ...body, name: 'y' }, version: 1 }],
    [`PUT ${address}`, 412, 'version-mismatch', 'version 1', { body, version: 7 }],
    ['DELETE /api/objectives/Checkout', 409, 'read-only', 'configuration file', { version: 1 }],
    [`DELETE /api/rules/${generated[0]?.id}`, 409, 'read-only', 'belongs to the objective', { version: 1 }],
  ]);
  await read(ObjectiveSchema, `PUT ${address}`, { body: { ...body, targetPercent: 99 }, version: 1 });
  assert.equal((await send(`DELETE ${address}`, { version: 2 })).status, 204);
  const listed = async (query: string) =>
    (await read(ObjectivesSchema, `GET /api/objectives${query}`)).objectives.map(
      ({ name, targetPercent, isComplete }) => [name, targetPercent, isComplete],
    );
  assert.deepEqual(await listed(`?at=${at}`), [
    ['Checkout', 99.5, false],
    [body.name, 99.9, false],
  ]);
  assert.deepEqual(await listed(''), [['Checkout', 99.5, false]]);
  const changes = (await read(AuditSchema, 'GET /api/audit')).changes.filter(
    ({ kind }) => kind === 'objectives',
  );
  assert.deepEqual(
    changes.map(({ action, subject }) => [action, subject]),
    ['deleted', 'changed', 'created'].map((action) => [action, body.name]),
  );

  await writeFile(path.join(quorate.folder, 'quorate.yml'), '');
  await send('POST /-/reload');
  await eventually('the objective of the file is gone', async () => (await listed('')).length === 0);
});

test('a new group that is posted twice at once has its rules once', async () => {
  const yaml = 'name: twice\nrules: [{ record: two, expr: vector(2) }]\n';
  await Promise.all([ruler('POST', '/racing', yaml), ruler('POST', '/racing', yaml)]);
  assert.equal((await rulesIn('racing')).length, 1);
});
