import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import {
  answer,
  assertRejected,
  eventually,
  read,
  send,
  serveApi,
  startQuorate,
} from '#lib/engine/testdata/quorate.ts';

import {
  PreviewSchema,
  RuleGroupSchema,
  RuleGroupVersionsSchema,
  RuleSchema,
  RulesImportedSchema,
  RulesSchema,
  RuleTestsSchema,
  RuleVersionsSchema,
  RuleYamlSchema,
} from './schema.ts';
import type { RuleDto } from './schema.ts';

const FILE = `groups:
  - name: from-file
    interval: 1s
    rules:
      - { record: one, expr: vector(1) }
`;
const MINUTE = 60_000;
/** A fever of ten minutes, an hour ago. */
const FEVER_AT = Math.floor(Date.now() / MINUTE) * MINUTE - 60 * MINUTE;
const fever = Array.from({ length: 30 }, (_, i) => ({
  at: FEVER_AT + i * MINUTE,
  values: [
    { labels: { __name__: 'fever', who: 'ann' }, value: i >= 10 && i < 20 ? 39 : 37 },
    { labels: { __name__: 'fever', who: 'bob' }, value: 37 },
  ],
  stale: [],
}));
const quorate = await startQuorate({
  config: 'rule_files: [rules.yml, broken.yml]\n',
  files: { 'rules.yml': FILE, 'broken.yml': 'groups:\n  - nme: x\n' },
  history: { events: [], samples: fever },
});
after(quorate.stop);

const draft = { group: 'mine', name: 'Fever', expr: 'fever > 38', labels: { severity: 'critical' } };
const create = (body: object = {}): Promise<RuleDto> =>
  read(RuleSchema, 'POST /api/rules', { body: { ...draft, ...body } });
const at = (ms: number): string => new Date(ms).toISOString();

test('a new rule gets defaults, an ID and a version, and is evaluated', async () => {
  const response = await send('POST /api/rules', { body: draft });
  assert.equal(response.status, 201);
  const rule = RuleSchema.parse(await response.json());
  assert.partialDeepStrictEqual(rule, {
    ...draft,
    ...{ kind: 'alert', source: 'ui', file: null, version: 1, enabled: true, forMs: 0, actor: 'local' },
    settings: { intervalMs: 5000, limit: 0, queryOffsetMs: 0, labels: {} },
  });
  await eventually(
    'it was evaluated',
    async () => (await read(RuleSchema, `GET /api/rules/${rule.id}`)).health === 'ok',
  );
});

test('of two users who edit the same version of a rule, the second has to read it again', async () => {
  const { id } = await create({ name: 'Shared' });
  const path = `/api/rules/${id}`;
  const edited = await read(RuleSchema, `PUT ${path}`, {
    version: 1,
    body: { ...draft, name: 'Shared', forMs: 5000 },
  });
  assert.deepEqual([edited.version, edited.forMs], [2, 5000]);
  await assertRejected([
    [`PUT ${path}`, 412, 'version-mismatch', 'this rule is at version 2, not 1', { version: 1, body: draft }],
    [`PUT ${path}`, 428, 'version-missing', 'If-Match', { body: draft }],
    [`DELETE ${path}`, 412, 'version-mismatch', 'read it again', { version: 1 }],
    [`POST ${path}/restore`, 412, 'version-mismatch', 'read it again', { version: 1, body: { version: 1 } }],
    [`POST ${path}/restore`, 404, 'not-found', 'has no version 9', { version: 2, body: { version: 9 } }],
  ]);
  assert.equal(
    (await answer(`PUT ${path}`, { version: '*', body: { ...draft, name: 'Shared' } })).status,
    200,
  );
});

test('a deleted rule keeps its versions and can be restored', async () => {
  const { id } = await create({ name: 'Phoenix', forMs: 1000 });
  const path = `/api/rules/${id}`;
  const before = at(Date.now());
  assert.equal((await answer(`DELETE ${path}`, { version: 1 })).status, 204);
  await assertRejected([
    [`GET ${path}`, 404, 'not-found', `no rule has the id "${id}"`],
    [`PUT ${path}`, 404, 'not-found', `no rule has the id "${id}"`, { version: 2, body: draft }],
  ]);
  assert.equal(
    (await read(RuleSchema, `GET ${path}?at=${before}`)).name,
    'Phoenix',
    'it is still there at a past time',
  );
  const restored = await read(RuleSchema, `POST ${path}/restore`, { version: 2, body: { version: 1 } });
  assert.deepEqual([restored.version, restored.forMs], [3, 1000]);
  const { versions } = await read(RuleVersionsSchema, `GET ${path}/versions`);
  assert.deepEqual(
    versions.map(({ version, change }) => [version, change]),
    [
      [3, 'restored'],
      [2, 'deleted'],
      [1, 'created'],
    ],
  );
  const until = await read(RuleVersionsSchema, `GET ${path}/versions?at=${before}`);
  assert.deepEqual(
    until.versions.map(({ version }) => version),
    [1],
  );
});

test('built-in rules can only be switched off and on, and rules from files are changed there', async () => {
  const path = '/api/rules/ready-NodeDown';
  await assertRejected([
    [
      `PUT ${path}`,
      409,
      'read-only',
      'it can be disabled, given overrides, or copied and edited',
      { version: 1, body: draft },
    ],
    [`DELETE ${path}`, 409, 'read-only', 'built in', { version: 1 }],
  ]);
  for (const enabled of [false, true])
    assert.equal((await read(RuleSchema, `POST ${path}/enabled`, { body: { enabled } })).enabled, enabled);
  const { groups, problems } = await eventually('the files are read', async () => {
    const now = await read(RulesSchema, 'GET /api/rules');
    return now.problems.length > 0 && now.groups.some(({ source }) => source === 'file') && now;
  });
  const fromFile = groups.find(({ source }) => source === 'file');
  assert.deepEqual(
    [fromFile?.name, fromFile?.intervalMs, fromFile?.rules[0]?.name],
    ['from-file', 1000, 'one'],
  );
  const id = fromFile?.rules[0]?.id;
  await assertRejected([
    [`PUT /api/rules/${id}`, 409, 'read-only', 'rules.yml; change it there', { version: 1, body: draft }],
    [`POST /api/rules/${id}/enabled`, 409, 'read-only', 'rules.yml', { body: { enabled: false } }],
  ]);
  assert.equal(problems.length, 1);
  assert.match(problems[0] ?? '', /broken\.yml:2:\d+: .*nme/);
});

test('the rules of a past time are those that were listed then', async () => {
  const listed = async (query = '') => {
    const { at: instant, groups } = await read(RulesSchema, `GET /api/rules${query}`);
    const shown = groups.map(({ name, source, file, version, intervalMs, rules }) => ({
      ...{ name, source, file, version, intervalMs },
      rules: rules.map(({ id, version: own, enabled, expr, changedAt, actor }) => ({
        ...{ id, own, enabled, expr, changedAt, actor },
      })),
    }));
    return { instant, shown };
  };
  await create({ group: 'past', name: 'Edited' });
  const live = await listed();
  const [rule] = live.shown.find(({ name }) => name === 'past')?.rules ?? [];
  await answer(`PUT /api/rules/${rule?.id}`, { version: 1, body: { ...draft, group: 'elsewhere' } });
  await read(RuleSchema, 'POST /api/rules/ready-NoLeader/enabled', { body: { enabled: false } });
  assert.notDeepEqual((await listed()).shown, live.shown);
  assert.deepEqual((await listed(`?at=${live.instant}`)).shown, live.shown);
});

test('the settings of a group have versions of their own', async () => {
  const path = '/api/rules/groups/fast';
  assert.partialDeepStrictEqual(await read(RuleGroupSchema, `GET ${path}`), { version: 0, intervalMs: 5000 });
  const set = (version: number, intervalMs: number) =>
    answer(`PUT ${path}`, { version, body: { intervalMs, labels: { team: 'a' } } });
  assert.deepEqual([(await set(0, 1000)).status, (await set(1, 2000)).status], [200, 200]);
  await assertRejected([
    [
      `PUT ${path}`,
      412,
      'version-mismatch',
      'at version 2, not 0',
      { version: 0, body: { intervalMs: 3000 } },
    ],
    [`PUT ${path}`, 400, 'bad-request', /^intervalMs: /, { version: 2, body: { intervalMs: 1 } }],
    [
      `PUT ${path}`,
      400,
      'bad-request',
      '__name__',
      { version: 2, body: { intervalMs: 1000, labels: { __name__: 'a' } } },
    ],
    [`POST ${path}/restore`, 404, 'not-found', 'has no version 7', { version: 2, body: { version: 7 } }],
  ]);
  const restored = await read(RuleGroupSchema, `POST ${path}/restore`, { version: 2, body: { version: 1 } });
  assert.deepEqual([restored.version, restored.intervalMs], [3, 1000]);
  const { versions } = await read(RuleGroupVersionsSchema, `GET ${path}/versions`);
  assert.deepEqual(
    versions.map(({ change }) => change),
    ['restored', 'edited', 'created'],
  );
  const rule = await create({ group: 'fast', name: 'Quick' });
  assert.deepEqual([rule.settings.intervalMs, rule.settings.labels], [1000, { team: 'a' }]);
});

test('a rule is exported as a rule file, which can be imported again', async () => {
  const { id } = await create({
    group: 'export',
    name: 'Original',
    forMs: 90_000,
    annotations: { summary: 'a: "b"' },
  });
  const { yaml } = await read(RuleYamlSchema, `GET /api/rules/${id}/yaml`);
  assert.match(yaml, /alert: Original[^]*for: 1m30s/);
  const importYaml = (text: string) =>
    read(RulesImportedSchema, 'POST /api/rules/yaml', { body: { yaml: text } });
  const { rules: again } = await importYaml(yaml);
  assert.deepEqual(
    again.map((rule) => [rule.id, rule.version]),
    [[id, 2]],
    'the same name replaces the rule',
  );
  const { rules: copies } = await importYaml(yaml.replace('Original', 'Copy').replace('1m30s', '2m'));
  assert.deepEqual(
    copies.map(({ name, forMs, annotations }) => [name, forMs, annotations.summary]),
    [['Copy', 120_000, 'a: "b"']],
  );
  const { yaml: rendered } = await read(RuleYamlSchema, 'POST /api/rules/render', {
    body: { ...draft, group: 'export', name: 'Original', forMs: 90_000, annotations: { summary: 'a: "b"' } },
  });
  assert.equal(rendered, yaml);
});

test('an import with a mistake changes nothing and names the line', async () => {
  const count = async () =>
    (await read(RulesSchema, 'GET /api/rules')).groups.flatMap(({ rules }) => rules).length;
  const before = await count();
  const yaml =
    'groups:\n  - name: g\n    rules:\n      - { alert: A, expr: up }\n      - { alert: B, expr: "up ==" }\n';
  const { status, body } = await answer('POST /api/rules/yaml', { body: { yaml } });
  assert.equal(status, 400);
  assert.partialDeepStrictEqual(body, { code: 'bad-request', field: 'yaml', line: 5 });
  assert.equal(await count(), before);
});

test('the unit tests of a draft run against its group, and say what they got', async () => {
  const tests = `
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series: [{ series: 'fever{who="bob"}', values: '37 39 39' }]
    alert_rule_test:
      - { eval_time: 1m, alertname: Fever, exp_alerts: [{ exp_labels: { who: bob, severity: critical } }] }
      - { eval_time: 2m, alertname: Fever, exp_alerts: [] }
`;
  const run = (body: object) =>
    read(RuleTestsSchema, 'POST /api/rules/test', { body: { ...draft, group: 'tested', ...body } });
  const [result] = (await run({ tests })).tests;
  assert.deepEqual(
    result?.failures.map(({ what, subject, atMs }) => [what, subject, atMs]),
    [['alert', 'Fever', 2 * MINUTE]],
  );
  assert.match(result?.failures[0]?.got.join() ?? '', /who="bob"/);
  await assertRejected([
    [
      'POST /api/rules/test',
      400,
      'bad-request',
      /tests/,
      { body: { ...draft, tests: 'tests: [{ intervall: 1m }]' } },
    ],
  ]);
});

test('a preview shows when a draft would have fired', async () => {
  const body = {
    ...draft,
    forMs: 2 * MINUTE,
    from: at(FEVER_AT),
    to: at(FEVER_AT + 29 * MINUTE),
    stepMs: MINUTE,
  };
  const preview = await read(PreviewSchema, 'POST /api/rules/preview', { body });
  assert.deepEqual([preview.fired, preview.bandCount, preview.limit], [1, 1, { op: '>', value: 38 }]);
  assert.deepEqual(
    preview.bands[0]?.segments.map(({ from, to, state }) => [from, to, state]),
    [
      [at(FEVER_AT + 10 * MINUTE), at(FEVER_AT + 12 * MINUTE), 'pending'],
      [at(FEVER_AT + 12 * MINUTE), at(FEVER_AT + 20 * MINUTE), 'firing'],
    ],
  );
  assert.deepEqual(preview.series[0]?.points[10], [at(FEVER_AT + 10 * MINUTE), 39]);
  await assertRejected([
    [
      'POST /api/rules/preview',
      400,
      'bad-request',
      'to: "tomorrow" isn’t a valid time',
      { body: { ...body, to: 'tomorrow' } },
    ],
    [
      'POST /api/rules/preview',
      400,
      'bad-request',
      'many-to-many',
      { body: { ...body, expr: 'fever * on () fever' } },
    ],
  ]);
});

test('a mistake in an expression is shown where it is', async () => {
  const { status, body } = await answer('POST /api/rules', { body: { ...draft, expr: 'sum(\n  fever' } });
  assert.equal(status, 400);
  assert.partialDeepStrictEqual(body, { field: 'expr', line: 2, column: 8 });
});

test('what is wrong with a rule is named, and unknown rules are not found', () =>
  assertRejected([
    ['POST /api/rules', 400, 'bad-request', /^group: /, { body: { name: 'A', expr: 'up' } }],
    [
      'POST /api/rules',
      400,
      'bad-request',
      /^name: it must not contain the control character U\+202E/,
      { body: { ...draft, name: 'a\u202eb' } },
    ],
    [
      'POST /api/rules',
      400,
      'bad-request',
      /^labels\.team: /,
      { body: { ...draft, labels: { team: 'a\u2066' } } },
    ],
    ['POST /api/rules', 400, 'bad-request', '__name__', { body: { ...draft, labels: { __name__: 'x' } } }],
    [
      'POST /api/rules',
      400,
      'bad-request',
      'labels: more than 200 entries',
      {
        body: { ...draft, labels: Object.fromEntries(Array.from({ length: 201 }, (_, i) => [`l${i}`, ''])) },
      },
    ],
    [
      'POST /api/rules',
      400,
      'bad-request',
      'annotation "summary"',
      { body: { ...draft, annotations: { summary: '{{ .Oops' } } },
    ],
    ['POST /api/rules', 400, 'bad-request', /^forMs: /, { body: { ...draft, forMs: 1.5 } }],
    [
      'POST /api/rules',
      400,
      'bad-request',
      'name',
      { body: { ...draft, kind: 'record', name: 'not a metric' } },
    ],
    ['GET /api/rules/nobody', 404, 'not-found', 'no rule has the id "nobody"'],
    ['GET /api/rules/nobody/yaml', 404, 'not-found', 'no rule has the id "nobody"'],
    ['GET /api/rules/nobody/versions', 404, 'not-found', 'no rule has the id "nobody"'],
    [
      'POST /api/rules/nobody/enabled',
      404,
      'not-found',
      'no rule has the id "nobody"',
      { body: { enabled: true } },
    ],
    [
      'POST /api/rules/nobody/restore',
      404,
      'not-found',
      'rule "nobody" has no version 1',
      { version: 1, body: { version: 1 } },
    ],
    ['DELETE /api/rules/nobody', 404, 'not-found', 'no rule has the id "nobody"', { version: 1 }],
  ]));

test('the rules of a running Prometheus can be taken over', async (t) => {
  const server = await serveApi(); // responds like Prometheus
  t.after(server.stop);
  const rule = { ...draft, group: 'copied', name: 'Warm', forMs: 90_000, annotations: { summary: 'Warm' } };
  await create(rule);
  const { yaml } = await read(RuleYamlSchema, 'POST /api/rules/prometheus', {
    body: { url: `http://${server.address}/` },
  });
  const copied = /- name: copied\n[\s\S]*?(?=\n {2}- name:|$)/.exec(yaml)?.[0] ?? '';
  assert.match(copied, /alert: Warm\n\s+expr: fever > 38\n\s+for: 1m30s\n\s+labels:\n\s+severity: critical/);
  const renamed = `groups:\n  ${copied.replace('name: copied', 'name: again')}`;
  const { rules } = await read(RulesImportedSchema, 'POST /api/rules/yaml', { body: { yaml: renamed } });
  assert.equal(rules.length, 1);
  await assertRejected([
    [
      'POST /api/rules/prometheus',
      400,
      'bad-request',
      'no Prometheus answers',
      { body: { url: '127.0.0.1:1' } },
    ],
    ['POST /api/rules/prometheus', 400, 'bad-request', 'no Prometheus answers', { body: { url: '%' } }],
  ]);
});
