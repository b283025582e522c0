import assert from 'node:assert/strict';
import { test } from 'node:test';

import { clockBounds, clockCorrections, clockOffsets, correctedTree } from './clock-offsets.ts';
import { callsBetween, estimateOffset } from './testdata/skewed-calls.ts';
import { hostOf, makeSpan, START_US } from './testdata/spans.ts';
import { traceTree } from './trace-tree.ts';

test('200 calls give the offset of two clocks to 100 µs, and the error is never larger than stated', () => {
  const errors = Array.from({ length: 100 }, (_, seed) => {
    const { errorNs, statedNs } = estimateOffset(seed, 200);
    assert.ok(errorNs <= statedNs && Number.isFinite(statedNs), `${errorNs} > ${statedNs}`);
    return errorNs;
  }).sort((a, b) => a - b);
  assert.ok((errors[95] ?? Infinity) <= 100_000, `p95: ${errors[95]} ns`);
});

test('one call bounds the offset by its time in the network; a call that timed out bounds only one side', () => {
  const call = (isFailed: boolean) => [
    makeSpan({ id: 'c', node: 'b', kind: 'client', start: 0, duration: 100, isFailed }),
    makeSpan({ id: 's', parent: 'c', node: 'a', kind: 'server', start: 1030, duration: 60 }),
  ];
  const bounds = clockBounds(traceTree(call(false)), hostOf);
  assert.deepEqual(clockOffsets(bounds, bounds[0]?.atNs ?? 0), [
    { nodes: ['a', 'b'], offsetNs: -1_010_000, errorNs: 20_000, calls: 1 },
  ]);
  assert.deepEqual(clockOffsets(clockBounds(traceTree(call(true)), hostOf), 0), []);
});

test('a clock that was set in between has no offset', () => {
  const bounds = [...callsBetween(1, 5, () => 0), ...callsBetween(2, 5, () => 90_000)];
  assert.deepEqual(clockOffsets(bounds, START_US * 1000), []);
});

test('times are corrected over other nodes, and not at all if the clock may be right', () => {
  const corrections = clockCorrections(
    [
      { nodes: ['a', 'b'], offsetNs: 5000, errorNs: 10, calls: 9 },
      { nodes: ['b', 'c'], offsetNs: -2000, errorNs: 20, calls: 9 },
      { nodes: ['a', 'c'], offsetNs: 3500, errorNs: 900, calls: 1 },
      { nodes: ['a', 'd'], offsetNs: 60, errorNs: 100, calls: 1 },
      { nodes: ['x', 'y'], offsetNs: 60, errorNs: 10, calls: 1 },
    ],
    'a',
  );
  assert.deepEqual(Object.fromEntries(corrections), {
    a: { shiftNs: 0, errorNs: 0 },
    b: { shiftNs: -5000, errorNs: 10 },
    c: { shiftNs: -3000, errorNs: 30 },
    d: { shiftNs: 0, errorNs: 160 },
  });
  const tree = traceTree([
    makeSpan({ id: '1', node: 'a', duration: 50 }),
    makeSpan({ id: '2', parent: '1', node: 'b', start: 15, duration: 20 }),
  ]);
  const corrected = correctedTree(tree, hostOf, corrections);
  assert.deepEqual([corrected.starts[1], corrected.ends[1]], [10_000, 30_000]);
  assert.equal(tree.starts[1], 15_000, 'the received times remain');
});
