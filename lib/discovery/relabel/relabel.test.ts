import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Labels } from '#lib/model/series/labels.ts';

import { compileRelabel, DEFAULT_REGEX, relabelProblem, relabelSteps } from './relabel.ts';
import type { RelabelRule } from './relabel.ts';

const rule = (keys: Partial<RelabelRule>): RelabelRule => ({
  action: 'replace',
  sourceLabels: [],
  separator: ';',
  regex: DEFAULT_REGEX,
  modulus: 0,
  targetLabel: '',
  replacement: '$1',
  ...keys,
});

const LABELS = { a: 'foo', b: 'bar', c: 'baz' };

/** By Prometheus's documentation, `<relabel_config>`. */
const CASES: readonly (readonly [string, readonly Partial<RelabelRule>[], Labels | null, Labels?])[] = [
  [
    'replace joins the source labels with the separator and fills in groups',
    [{ sourceLabels: ['a', 'b'], regex: 'f(.*);(.*)r', targetLabel: 'a', replacement: 'b${1}${2}m' }],
    { a: 'boobam', b: 'bar', c: 'baz' },
  ],
  [
    'a pattern that only matches a part changes nothing',
    [{ sourceLabels: ['a'], regex: 'o', targetLabel: 'a', replacement: 'x' }],
    LABELS,
  ],
  [
    'an empty result removes the label',
    [{ sourceLabels: ['a'], regex: 'f.*', targetLabel: 'a', replacement: '' }],
    { b: 'bar', c: 'baz' },
  ],
  [
    'the name of the target label may come from the value',
    [{ sourceLabels: ['a'], regex: '(f)(oo)', targetLabel: 'new_$1', replacement: '$2' }],
    { ...LABELS, new_f: 'oo' },
  ],
  ['without a source, a constant is set', [{ targetLabel: 'd', replacement: 'x' }], { ...LABELS, d: 'x' }],
  ['drop drops what matches', [{ action: 'drop', sourceLabels: ['a'], regex: 'f.*' }], null],
  ['drop keeps the others', [{ action: 'drop', sourceLabels: ['a'], regex: 'x.*' }], LABELS],
  ['keep drops the others', [{ action: 'keep', sourceLabels: ['a'], regex: 'no-match' }], null],
  ['keep treats a missing label as empty', [{ action: 'keep', sourceLabels: ['z'], regex: '' }], LABELS],
  [
    'keepequal drops different values',
    [{ action: 'keepequal', sourceLabels: ['a'], targetLabel: 'b' }],
    null,
  ],
  [
    'dropequal drops equal values',
    [{ action: 'dropequal', sourceLabels: ['a'], targetLabel: 'b' }],
    null,
    { a: 'x', b: 'x' },
  ],
  [
    'hashmod is the remainder of the last eight bytes of MD5',
    // Prometheus's own test expects the same.
    [{ action: 'hashmod', sourceLabels: ['c'], targetLabel: 'd', modulus: 1000 }],
    { ...LABELS, d: '976' },
  ],
  [
    'labelmap copies labels to new names',
    [{ action: 'labelmap', regex: 'meta_(ns.*)' }],
    { meta_ns1: 'x', other: 'y', ns1: 'x' },
    { meta_ns1: 'x', other: 'y' },
  ],
  [
    'of two labels with the same new name, labelmap takes the last one by name',
    [{ action: 'labelmap', regex: '(a|b)', replacement: 'new' }],
    { b: '2', a: '1', new: '2' },
    { b: '2', a: '1' },
  ],
  [
    'labelmap sees only the labels that were there before it',
    [{ action: 'labelmap', regex: 'a(.*)', replacement: 'a${1}x' }],
    { a: '1', ax: '1' },
    { a: '1' },
  ],
  [
    'labelmap makes no label without a name',
    [{ action: 'labelmap', regex: 'a(.*)' }],
    { a: '1', ab: '2', b: '2' },
    { a: '1', ab: '2' },
  ],
  ['labeldrop removes names', [{ action: 'labeldrop', regex: '(a|b)' }], { c: 'baz' }],
  ['labelkeep removes all other names', [{ action: 'labelkeep', regex: '(a|b)' }], { a: 'foo', b: 'bar' }],
  [
    'lowercase and uppercase',
    [
      { action: 'uppercase', sourceLabels: ['a'], targetLabel: 'up' },
      { action: 'lowercase', sourceLabels: ['up'], targetLabel: 'low' },
    ],
    { ...LABELS, up: 'FOO', low: 'foo' },
  ],
  [
    'letters without a counterpart stay, as in Go',
    [
      { action: 'uppercase', sourceLabels: ['a'], targetLabel: 'up' },
      { action: 'lowercase', sourceLabels: ['b'], targetLabel: 'low' },
    ],
    { a: 'straße', b: 'ΟΔΟΣ', up: 'STRAßE', low: 'οδοσ' },
    { a: 'straße', b: 'ΟΔΟΣ' },
  ],
  [
    'each rule sees the result of the previous one, and nothing follows a drop',
    [
      { targetLabel: 'a', replacement: 'gone' },
      { action: 'drop', sourceLabels: ['a'], regex: 'gone' },
      { targetLabel: 'a', replacement: 'back' },
    ],
    null,
  ],
];

for (const [what, rules, expected, labels = LABELS] of CASES)
  test(`relabeling: ${what}`, () => {
    assert.deepEqual(compileRelabel(rules.map(rule))(labels), expected);
  });

test('the steps show the labels after each rule, up to the one that drops the target', () => {
  const rules = [
    rule({ sourceLabels: ['a'], targetLabel: 'd' }),
    rule({ action: 'drop', sourceLabels: ['d'], regex: 'foo' }),
    rule({ targetLabel: 'e', replacement: 'x' }),
  ];
  assert.deepEqual(relabelSteps(rules, LABELS), [
    { labels: { ...LABELS, d: 'foo' }, isKept: true },
    { labels: { ...LABELS, d: 'foo' }, isKept: false },
  ]);
});

for (const [what, keys, key] of [
  ['replace without a target', {}, 'target_label'],
  ['hashmod without a modulus', { action: 'hashmod', targetLabel: 'a' }, 'modulus'],
  ['a broken pattern', { targetLabel: 'a', regex: '(' }, 'regex'],
  ['a look-ahead, which RE2 lacks', { action: 'keep', regex: '(?=a)' }, 'regex'],
  ['keep needs nothing else', { action: 'keep' }, undefined],
  ['labeldrop reads no values', { action: 'labeldrop', sourceLabels: ['a'] }, 'source_labels'],
  ['keepequal has no pattern', { action: 'keepequal', targetLabel: 'a', regex: 'b' }, 'regex'],
  ['uppercase replaces nothing', { action: 'uppercase', targetLabel: 'a', replacement: 'b' }, 'replacement'],
] as const)
  test(`a rule that can't work names its key: ${what}`, () => {
    assert.equal(relabelProblem(rule(keys))?.key, key);
  });
