import assert from 'node:assert/strict';
import { test } from 'node:test';

import { plainGroup } from '#lib/consensus/plain-group.ts';
import { renderText } from '#lib/messages/render.ts';

import { clusterSummary } from './cluster-summary.ts';

test('a next step counts all its nodes, although a finding stores only the first few', () => {
  const nodes = Array.from({ length: 100 }, (_, i) => ({
    node: `n${i + 1}`,
    state: i < 50 ? ('down' as const) : ('up' as const),
    labels: {},
    readError: null,
  }));
  const { next } = clusterSummary(plainGroup('web', 'heartbeats', nodes, null, 0), () => undefined);
  assert.match(renderText(next ?? assert.fail(), 'en'), /bring back n1, n2, n3, \+47\./);
});
