import assert from 'node:assert/strict';
import { test } from 'node:test';

import { DEFAULT_REGEX } from './relabel/relabel.ts';
import type { RelabelRule } from './relabel/relabel.ts';
import { relabelledGroups } from './relabelled-groups.ts';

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

test('each target is relabeled with the labels of its group, and may get another address', () => {
  const { groups, errors } = relabelledGroups(
    [
      { targets: ['10.0.0.1:80', '10.0.0.2:80'], labels: { zone: 'a' } },
      { targets: ['10.0.0.3:80'], labels: { zone: 'b' } },
    ],
    [
      rule({ action: 'drop', sourceLabels: ['zone'], regex: 'b' }),
      rule({ sourceLabels: ['__address__'], targetLabel: 'node' }),
      rule({
        sourceLabels: ['__address__'],
        regex: '(.*):80',
        targetLabel: '__address__',
        replacement: '$1:9100',
      }),
    ],
  );
  assert.deepEqual(errors, []);
  assert.deepEqual(groups, [
    { targets: ['10.0.0.1:9100'], labels: { zone: 'a', node: '10.0.0.1:80' } },
    { targets: ['10.0.0.2:9100'], labels: { zone: 'a', node: '10.0.0.2:80' } },
  ]);
});

test('a target without a valid address is left out and named, and the others count', () => {
  const { groups, errors } = relabelledGroups(
    [{ targets: ['a:1', 'b:99999', 'user:hush@c:1', 'd/e:1'], labels: {} }],
    [],
  );
  assert.deepEqual(
    groups.flatMap(({ targets }) => targets),
    ['a:1'],
  );
  assert.equal(errors.length, 3);
  assert.match(errors[0] ?? '', /^this target is left out: b:99999: port 99999 is not between 1 and 65535/);
  assert.doesNotMatch(errors.join(), /hush/);
});
