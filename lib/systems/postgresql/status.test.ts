import assert from 'node:assert/strict';
import { test } from 'node:test';

import { standbysNeeded } from './status.ts';

test('each form of synchronous_standby_names gives its number', () => {
  const forms = {
    '': 0,
    a: 1,
    'a, b': 1,
    '*': 1,
    '2 (a, b)': 2,
    'FIRST 3 (*)': 3,
    'any 2("1", b)': 2,
    '2, 3': 1,
    any2: 1,
  };
  for (const [names, needed] of Object.entries(forms)) assert.equal(standbysNeeded(names), needed, names);
});
