import assert from 'node:assert/strict';
import { test } from 'node:test';

import { runSync } from '#lib/model/task.ts';

import { DeltaTotals } from './delta-totals.ts';
import { decodeOtlpRequest } from './request.ts';

/** Sends one data point after another, with times in seconds, and returns what becomes of it. */
const createSender = (kind: 'sum' | 'histogram' | 'exponentialHistogram', aggregationTemporality = 1) => {
  const totals = new DeltaTotals();
  return (start: number, at: number, point: object, service = 'a') => {
    const times = { startTimeUnixNano: `${start}000000000`, timeUnixNano: `${at}000000000` };
    const metrics = [{ name: 'm', [kind]: { aggregationTemporality, dataPoints: [{ ...times, ...point }] } }];
    const resource = { attributes: [{ key: 'service.name', value: { stringValue: service } }] };
    const body = JSON.stringify({ resourceMetrics: [{ resource, scopeMetrics: [{ metrics }] }] });
    const request = decodeOtlpRequest(Buffer.from(body), 'json');
    runSync(totals.convert(request, at * 1000));
    const converted = request.resourceMetrics[0]?.scopeMetrics[0]?.metrics[0]?.[kind];
    assert.equal(converted?.aggregationTemporality, 2);
    return converted.dataPoints[0];
  };
};

test('deltas are summed up by stream, from the start of the first one', () => {
  const send = createSender('sum');
  send(10, 20, { asInt: '2' });
  assert.partialDeepStrictEqual(send(10, 20, { asDouble: 7 }, 'b'), { asDouble: 7 });
  const attributes = [{ key: 'code', value: { intValue: 500 } }];
  assert.partialDeepStrictEqual(send(20, 30, { asDouble: 9, attributes }), { asDouble: 9 });
  assert.partialDeepStrictEqual(send(20, 30, { asInt: '3' }), { asDouble: 5, startTimeUnixNano: 10_000 });
});

test('cumulative sums stay as they are', () => {
  const send = createSender('sum', 2);
  send(10, 20, { asDouble: 2 });
  assert.partialDeepStrictEqual(send(10, 30, { asDouble: 3 }), { asDouble: 3 });
});

test('a repeated delta and one from before the stream are dropped, and an idle stream starts again', () => {
  const send = createSender('sum');
  send(10, 20, { asDouble: 2 });
  assert.equal(send(10, 20, { asDouble: 2 }), undefined);
  assert.equal(send(5, 30, { asDouble: 2 }), undefined);
  assert.partialDeepStrictEqual(send(20, 330, { asDouble: 1 }), { asDouble: 3 });
  assert.partialDeepStrictEqual(send(330, 631, { asDouble: 1 }), { asDouble: 1, startTimeUnixNano: 330_000 });
});

test('histograms are summed up until their bounds change', () => {
  const send = createSender('histogram');
  const point = { count: 3, sum: 4, explicitBounds: [1], bucketCounts: [1, 2] };
  send(10, 20, point);
  assert.partialDeepStrictEqual(send(20, 30, point), { count: 6, sum: 8, bucketCounts: [2, 4] });
  const other = { ...point, explicitBounds: [2] };
  assert.partialDeepStrictEqual(send(30, 40, other), { ...other, startTimeUnixNano: 30_000 });
});

test('exponential histograms are summed up at a scale at which their buckets fit', () => {
  const send = createSender('exponentialHistogram');
  send(10, 20, { scale: 3, count: 4, zeroCount: 1, positive: { offset: -1, bucketCounts: [1, 1, 1] } });
  assert.partialDeepStrictEqual(send(20, 30, { scale: 2, count: 5, positive: { bucketCounts: [5] } }), {
    scale: 2,
    count: 9,
    zeroCount: 1,
    positive: { offset: -1, bucketCounts: [1, 7] },
  });
  const far = { scale: 2, count: 1, positive: { offset: 400, bucketCounts: [1] } };
  assert.partialDeepStrictEqual(send(30, 40, far), { scale: 0, count: 10, positive: { offset: -1 } });
});
