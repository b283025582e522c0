import assert from 'node:assert/strict';
import { test } from 'node:test';

import { create, toBinary } from '@bufbuild/protobuf';
import * as fc from 'fast-check';

import { metricsData } from './descriptor.ts';
import { decodeOtlpRequest } from './request.ts';

const decodeJson = (...metrics: unknown[]) =>
  decodeOtlpRequest(
    Buffer.from(JSON.stringify({ resourceMetrics: [{ scopeMetrics: [{ metrics }] }] })),
    'json',
  );
const point = (fields: object) => ({ name: 'a', gauge: { dataPoints: [fields] } });

test('numbers may be written in every way that the encoding allows', () => {
  for (const [fields, at, value] of [
    [{ timeUnixNano: '1700000000123999999', asInt: '-3' }, 1_700_000_000_123, -3],
    [{ timeUnixNano: 5_000_000, asInt: 4 }, 5, 4],
    [{ asDouble: 'NaN' }, 0, Number.NaN],
    [{ asDouble: '-Infinity' }, 0, -Infinity],
    [{ asDouble: '1.5e3' }, 0, 1500],
  ] as const) {
    const [metric] = decodeJson(point(fields)).resourceMetrics[0]?.scopeMetrics[0]?.metrics ?? [];
    const found = metric?.gauge?.dataPoints[0];
    assert.deepEqual(
      [found?.timeUnixNano, found?.asInt ?? found?.asDouble],
      [at, value],
      JSON.stringify(fields),
    );
  }
});

test('an invalid metric or data point is counted, and the others are read', () => {
  for (const metric of [
    point({ timeUnixNano: 'now' }),
    point({ timeUnixNano: '1.5' }),
    point({ timeUnixNano: null }),
    point({ attributes: { key: 'a' } }),
    point({ attributes: [{ value: {} }] }),
    { name: 5 },
    { name: 'a', gauge: [] },
    { name: 'a', histogram: { dataPoints: [{ bucketCounts: '1' }] } },
    null,
  ]) {
    const { resourceMetrics, invalid } = decodeJson(metric, point({ asInt: 7 }));
    const points = resourceMetrics[0]?.scopeMetrics[0]?.metrics.flatMap(
      ({ gauge }) => gauge?.dataPoints ?? [],
    );
    assert.deepEqual(
      [points?.map(({ asInt }) => asInt), [...(invalid?.values() ?? [])]],
      [[7], [1]],
      JSON.stringify(metric),
    );
  }
  assert.throws(() => decodeOtlpRequest(Buffer.from('{"resourceMetrics":1}'), 'json'));
});

test('damaged bytes are an error or another request', async () => {
  const whole = toBinary(metricsData(), create(metricsData()));
  assert.deepEqual(decodeOtlpRequest(whole, 'protobuf'), { resourceMetrics: [] });
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 40 }), fc.constantFrom('protobuf', 'json'), (bytes, format) => {
      try {
        decodeOtlpRequest(
          format === 'protobuf' ? Buffer.concat([Buffer.from([10, bytes.length]), bytes]) : bytes,
          format,
        );
      } catch (cause) {
        assert.ok(cause instanceof Error);
      }
    }),
    { numRuns: 2000 },
  );
});
