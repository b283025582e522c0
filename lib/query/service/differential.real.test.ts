import assert from 'node:assert/strict';
import { test } from 'node:test';

import { runDifferential } from '#bench/comparisons/promql/differential.ts';
import { explain } from '#bench/comparisons/promql/explain.ts';
import type { Metrics } from '#bench/comparisons/promql/generator.ts';
import { hasPeer, knowsHistograms } from '#bench/comparisons/promql/peer.ts';

const QUERIES = 300;

const assertSame = async (metrics: Metrics): Promise<void> => {
  const { equal, close, rejected, empty, differences } = await runDifferential(7, QUERIES, metrics);
  assert.deepEqual(
    differences.filter((difference) => explain(difference) === null),
    [],
  );
  assert.equal(equal + close + rejected + differences.length, QUERIES);
  assert.ok(equal > QUERIES * 0.8 && empty < QUERIES * 0.5, `${equal} equal, ${empty} empty`);
};

test(
  'random queries return the same results as an installed Prometheus over the same samples',
  { skip: hasPeer() ? false : 'prometheus and promtool are not installed' },
  () => assertSame('numbers'),
);

test(
  'so do random queries of native histograms',
  { skip: knowsHistograms() ? false : 'no prometheus 3 is installed' },
  () => assertSame('all'),
);
