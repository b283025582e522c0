import assert from 'node:assert/strict';
import { test } from 'node:test';

import { runAgainstPlain } from './against-plain.ts';

const QUERIES = 600;

for (const metrics of ['numbers', 'all'] as const)
  test(`random queries of ${metrics === 'all' ? 'native histograms' : 'numbers'} return the same as the plain evaluator`, async () => {
    const { equal, ambiguous, differences } = await runAgainstPlain(7, QUERIES, metrics);
    assert.deepEqual(differences, []);
    assert.ok(equal > QUERIES * 0.4 && ambiguous < QUERIES * 0.01, `${equal} equal, ${ambiguous} ambiguous`);
  });
