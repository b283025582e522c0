import assert from 'node:assert/strict';
import { test } from 'node:test';

import { SYSTEMS } from './registry.ts';

// A member's other requests wait for one that is open, and report nothing until it has timed out.
test('no request can hide for more than 15 s that a member hangs', () => {
  const patient = SYSTEMS.flatMap(({ id, endpoints }) =>
    Object.entries(endpoints).flatMap(([name, { timeoutMs }]) => (timeoutMs > 15_000 ? `${id} ${name}` : [])),
  );
  assert.deepEqual(patient, []);
});

test('each measure of a system is one of its fields', () => {
  const unknown = SYSTEMS.flatMap(({ id, fields, measures = [] }) =>
    measures.flatMap((name) => (Object.values(fields).some((rules) => name in rules) ? [] : `${id} ${name}`)),
  );
  assert.deepEqual(unknown, []);
});
