import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createFailures } from './failures.ts';
import { createOutput } from '../output.ts';

test('reports an item that keeps failing only once an hour', () => {
  const output = createOutput('m', 'b');
  const failures = createFailures('m', output, new Map());
  const reported = (from: number, to: number): string[] => {
    for (let at = from; at < to; at += 600_000) {
      output.begin({ wall: at, mono: at });
      for (const node of ['a', 'b'])
        failures.note({ cluster: null, node, cause: new Error(`failed at ${at}`) }, { wall: at, mono: at });
    }
    return output.end().events.map(({ node, title }) => `${node}: ${title.params.error}`);
  };
  assert.deepEqual(reported(0, 3_600_000), ['a: failed at 0', 'b: failed at 0']);
  assert.deepEqual(reported(3_600_000, 7_200_000), ['a: failed at 3600000', 'b: failed at 3600000']);
});
