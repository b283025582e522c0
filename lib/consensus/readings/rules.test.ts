import assert from 'node:assert/strict';
import { test } from 'node:test';

import { etcd } from '#lib/systems/etcd/etcd.ts';

import { parseJson } from './json.ts';
import { evaluateAll } from './rules.ts';
import type { Body, Rule } from './rules.ts';

test('ignores a member list that is longer than that of any real cluster', () => {
  const listed = (count: number) => {
    const members = Array.from({ length: count }, (_, i) => ({ ID: `${i + 1}`, name: `m${i + 1}` }));
    const fields = evaluateAll(etcd.fields.members ?? {}, { kind: 'json', value: { members } }, 'a');
    return Array.isArray(fields.members) ? fields.members.length : fields.members;
  };
  assert.deepEqual([listed(9), listed(40_000)], [9, null]);
});

const JSON_BODY = `{
  "id": 18446744073709551615,
  "leader": "9c",
  "member": 156,
  "version": "3.5.1",
  "empty": "",
  "uptime": 1.5,
  "ok": false,
  "start": "2026-11-23T03:16:10.684502781Z",
  "rtts": ["250µs", "1h2m30.5s", "never"],
  "status": [{ "name": "x", "up": "no", "tags": ["a=1", "b"] }, { "name": "y", "up": "yes", "tags": [] }],
  "flat": ["ip", "::1", "port", 6379],
  "nodes": { "n1": { "port": 1 }, "n2": { "port": 2 } }
}`;
const METRICS: Body = {
  kind: 'metrics',
  samples: [
    { labels: { __name__: 'role', role: 'leader' }, value: 0 },
    { labels: { __name__: 'role', role: 'follower' }, value: 1 },
    { labels: { __name__: 'lag', to: 'b' }, value: 0.25 },
    { labels: { __name__: 'lag', to: 'c' }, value: Number.NaN },
    { labels: { __name__: 'sync_sum' }, value: 6 },
    { labels: { __name__: 'sync_count' }, value: 3 },
    { labels: { __name__: 'sync_bucket', le: '+Inf' }, value: 3 },
    { labels: { __name__: 'sync_bucket', le: '2' }, value: 1 },
  ],
};

/** Adapters of systems are written in these rules. Each line is a rule and what it reads. */
const READS: readonly (readonly [rule: Rule | readonly Rule[], value: unknown])[] = [
  [{ json: 'leader' }, '9c'],
  [{ json: 'nodes.n2.port' }, 2],
  [{ json: 'nodes[*].port' }, 1],
  [{ json: 'nodes[keys]' }, 'n1'],
  [{ json: 'nodes[entries].key' }, 'n1'],
  [{ json: 'status[1].name' }, 'y'],
  [{ json: 'status[?up=yes].name' }, 'y'],
  [{ json: 'status[?up!=yes].name' }, 'x'],
  [{ json: 'status[2].name' }, null],
  [{ json: 'version', capture: '^(\\d+)\\.' }, '3'],
  [{ json: 'leader', capture: '^(x)' }, null],
  [{ json: 'status[-1].name' }, 'y'],
  [{ json: 'flat[pairs].port' }, 6379],
  [{ json: 'nodes' }, null],
  [{ json: 'toString' }, null],
  [{ json: 'empty' }, null],
  [{ json: 'ok' }, false],
  [{ json: 'id' }, null], // the maximum means unset
  [{ json: 'leader', hex: 'read' }, '156'],
  [{ json: 'member', hex: 'write' }, '9c'],
  [{ json: 'version', hex: 'read' }, null],
  [{ json: 'leader', hex: 'read', eq: { json: 'member' } }, true],
  [{ json: 'leader', eq: { self: true } }, false],
  [{ json: 'version', map: { '~3\\..*': 'new', '3.5.1': 'never' } }, 'new'],
  [{ json: 'version', map: { '~3': 'part' } }, '3.5.1'],
  [{ json: 'version', map: { 2: 'old' }, mapDefault: 'other' }, 'other'],
  [{ json: 'uptime', scale: 1000 }, 1500],
  [{ json: 'version', scale: 1000 }, null],
  [{ json: 'uptime', plus: 1 }, 2.5],
  [{ json: 'version', plus: 1 }, null],
  [{ json: 'start', ms: 'time' }, Date.UTC(2026, 10, 23, 3, 16, 10, 684)],
  [{ json: 'version', ms: 'time' }, null],
  // https://pkg.go.dev/time#ParseDuration
  [{ json: 'rtts[0]', ms: 'duration' }, 0.25],
  [{ json: 'rtts[1]', ms: 'duration' }, 3_750_500],
  [{ json: 'rtts[2]', ms: 'duration' }, null],
  [{ json: 'uptime', below: 2 }, true],
  [{ json: 'uptime', scale: 1000, below: 1500 }, false],
  [{ json: 'leader', below: 2 }, null],
  [{ json: 'absent', default: 0 }, 0],
  [[{ json: 'absent' }, { json: 'empty' }, { const: 7 }, { json: 'uptime' }], 7],
  [{ strings: 'status[*].name' }, ['x', 'y']],
  [{ strings: 'status[*].tags[*]', match: '(\\w)=' }, ['a']],
  [{ strings: 'status[*].name', as: 'http://$1:{port}' }, null],
  [{ strings: 'absent[*]' }, null],
  [{ join: [{ json: 'leader' }, { json: 'ok' }] }, '9c false'],
  [{ join: [{ json: 'leader' }, { json: 'absent' }] }, null],
  [{ host: { const: '10.0.0.1' }, port: { const: 80 } }, '10.0.0.1:80'],
  [{ host: { json: 'flat[pairs].ip' }, port: { json: 'flat[pairs].port' } }, '[::1]:6379'],
  [{ host: { json: 'absent' }, port: { const: 80 } }, null],
  [{ metric: 'role' }, null],
];

test('a rule reads its value from JSON, converted as it says, or nothing', () => {
  const body: Body = { kind: 'json', value: parseJson(JSON_BODY) };
  for (const [rule, value] of READS)
    assert.deepEqual(evaluateAll({ field: rule }, body, 'n1').field, value, JSON.stringify(rule));
  assert.equal(String(parseJson('[12345678901234567890, 1e300]')), '12345678901234567890,1e+300');
});

test('a rule reads its value from a text, which may depend on another field', () => {
  const body: Body = { kind: 'text', text: 'masters:2\r\nname=a.b,up\r\nname=axb,down\r\n' };
  const read = (rule: Rule, cluster: string | null = null): unknown =>
    evaluateAll({ field: rule }, body, 'n1', { cluster }).field;
  assert.equal(read({ text: '^masters:(\\d+)$' }), '2');
  assert.deepEqual(read({ strings: '^name=(.+),' }), ['a.b', 'axb']);
  const state: Rule = { text: '^name={cluster},(\\w+)$' };
  assert.deepEqual(
    [read(state, 'a.b'), read(state, 'AXB'), read(state, 'a'), read(state)],
    ['up', 'down', null, null],
  );
  assert.equal(read(state, '(.*'), null, 'a name is never a pattern');
});

test('several lists become one, in the same order for every reporter', () => {
  const read = (text: string): unknown => {
    const list = (members: string): Rule => ({ members, fields: { id: { json: '' } } });
    const { members } = evaluateAll(
      { members: { lists: [list('a[*]'), list('b[*]')] } },
      { kind: 'json', value: parseJson(text) },
      'n1',
    );
    return Array.isArray(members)
      ? members.map((member) => (typeof member === 'object' ? member.id : ''))
      : members;
  };
  assert.deepEqual(read('{ "a": ["2"], "b": ["3", "1"] }'), ['1', '2', '3']);
  assert.deepEqual(read('{ "a": ["3"], "b": ["1", "2"] }'), ['1', '2', '3']);
  assert.equal(read('{}'), null);
});

test('a rule reads its value from metrics', () => {
  const read = (rule: Rule): unknown => evaluateAll({ field: rule }, METRICS, 'n1').field;
  assert.equal(read({ metric: 'role', where: 1, label: 'role' }), 'follower');
  assert.equal(read({ metric: 'lag', labels: { to: 'b|x' }, scale: 1000 }), 250);
  assert.equal(read({ metric: 'lag', labels: { to: 'c' } }), null, 'NaN is no value');
  assert.equal(read({ metric: 'lag', labels: { to: 'x?' } }), null, 'patterns match the whole label');
  assert.deepEqual(read({ hist: 'sync' }), {
    sum: 6,
    count: 3,
    buckets: [
      { le: 2, count: 1 },
      { le: Infinity, count: 3 },
    ],
  });
  assert.equal(read({ hist: 'role' }), null);
  assert.equal(read({ json: 'role' }), null);
});

test('later rules use earlier fields, and those of the other endpoints of a member', () => {
  const fields = evaluateAll(
    { own: { json: 'a' }, copy: { field: 'own' }, other: { field: 'known' } },
    { kind: 'json', value: { a: 1 } },
    'n1',
    { known: 2, own: 3 },
  );
  assert.deepEqual(fields, { own: 1, copy: 1, other: 2 });
  const { urls } = evaluateAll(
    {
      ports: { strings: 'at[*]', match: ':(\\d+)$' },
      urls: { strings: 'hosts[*]', as: 'http://$1:{ports}' },
    },
    { kind: 'json', value: { at: ['', 'a:1'], hosts: ['a', 'b'] } },
    'n1',
  );
  assert.deepEqual(urls, ['http://a:1', 'http://b:1']);
});
