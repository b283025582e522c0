import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createSkews } from '#lib/detection/series/skews.ts';
import { playMonitor } from '#lib/diagnosis/testdata/monitor.ts';
import type { Ms } from '#lib/model/time.ts';

/** The values that `MemberClockSkewed` reads, in tens of seconds. @param ahead by node; `m` is the monitor itself */
const skewsOf = (ahead: Readonly<Record<string, Ms>>): string[] => {
  const monitor = playMonitor({ answers: () => 'ok', hears: () => true, clock: (node) => ahead[node] ?? 0 });
  const skewOf = createSkews(() => monitor.state.nodes.values());
  let found: string[] = [];
  monitor.run(30_000, (at) => {
    found = [...monitor.state.nodes].flatMap(([node, entry]) => {
      const ms = skewOf(entry, at);
      return ms === null ? [] : `${node} ${Math.round(ms / 10_000)}`;
    });
  });
  return found;
};

test('only a member whose clock differs from most others has a skew', () => {
  assert.deepEqual(skewsOf({ 'kv-4': -90_000 }), ['kv-4 -9']);
  assert.deepEqual(skewsOf({ m: 3_600_000 }), []);
});
