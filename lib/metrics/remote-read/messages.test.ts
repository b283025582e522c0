import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { SeriesPoints } from '#lib/model/series/sample.ts';
import { runSync } from '#lib/model/task.ts';

import { decodeReadResponse, encodeReadResponse } from './messages.ts';

const series = (name: string): SeriesPoints => ({
  labels: { __name__: name },
  samples: [{ at: 5, value: 1.5, stale: false }],
});

test('a response has the series of each query', () => {
  const results = [[series('a'), series('b')], [], [series('c')]];
  const body = runSync(encodeReadResponse(results, 1000));
  assert.deepEqual(
    runSync(decodeReadResponse(body)).map((found) =>
      found.map(({ labels, samples }) => ({ labels, samples })),
    ),
    results,
  );
});

test('other work can run after each series, and a response that gets too large ends', () => {
  let read = 0;
  function* endless(): Generator<SeriesPoints> {
    for (;;) yield series(`series_${(read += 1)}`);
  }
  const encoding = encodeReadResponse([endless()], 1000);
  assert.throws(
    () => {
      for (let steps = 1; encoding.next().done !== true; steps += 1) assert.ok(read <= steps);
    },
    { code: 'bad-request', message: /^the response is larger than 1000 bytes/ },
  );
  assert.ok(read > 10 && read < 100, String(read));
});
