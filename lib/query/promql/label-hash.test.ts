import assert from 'node:assert/strict';
import { test } from 'node:test';

import { offsetOf } from './label-hash.ts';

test('a series is at the ratio from which limit_ratio of Prometheus 3.5 selects it', () => {
  const offsets = [0, 14, 60, 252, 253, 300].map((size) =>
    offsetOf({ __name__: 'm', Z: `é${'x'.repeat(size)}` }).toFixed(6),
  );
  assert.deepEqual(offsets, ['0.528842', '0.316860', '0.754398', '0.640550', '0.734361', '0.936401']);
});
