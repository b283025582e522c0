import assert from 'node:assert/strict';
import { test } from 'node:test';

import { FAULTS } from '#bench/simulations/diagnosis/faults.ts';
import { runCase, runQuiet } from '#bench/simulations/diagnosis/run.ts';

import { keyOf } from './cause.ts';

test('ranks the right class of cause first for 94 % of 300 simulated faults, and the exact cause for 90 %', () => {
  const kinds = Object.keys(FAULTS);
  const outcomes = kinds.flatMap((fault, kind) =>
    Array.from({ length: Math.ceil(300 / kinds.length) }, (_, i) =>
      runCase(fault, 200_000_000 + 100 * kind + i),
    ),
  );
  const wrong = outcomes.filter(({ isRightClass }) => !isRightClass);
  const report = wrong.map(
    ({ fault, seed, said }) => `${fault}, seed ${seed}: ${said.map(keyOf).join(' + ')}`,
  );
  assert.ok(wrong.length <= 0.06 * outcomes.length, report.join('; '));
  const exact = outcomes.filter(({ isExact }) => isExact).length;
  assert.ok(exact >= 0.9 * outcomes.length, `${exact} of ${outcomes.length}`);
});

test('reports nothing in an hour without faults', () => {
  assert.deepEqual(runQuiet(200_100_000, 3600), []);
});
