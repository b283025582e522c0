import assert from 'node:assert/strict';
import { test } from 'node:test';

import { maintenanceIn, NO_COUNTS, rated, totalOf, worstFirst } from './ranking.ts';
import type { RatedSite } from './ranking.ts';
import { summaryOf } from './testdata/summaries.ts';

/** One of its clusters is at risk by maintenance. */
const site = (name: string, degraded: number): RatedSite => {
  const counts = { ...NO_COUNTS, clusters: { ...NO_COUNTS.clusters, 'at-risk': 1, degraded } };
  maintenanceIn(counts).clusters['at-risk'] = 1;
  return rated({
    name,
    state: 'current',
    ageMs: 0,
    heldMs: 0,
    isOverdue: false,
    isDuplicated: false,
    url: null,
    summary: { ...summaryOf(), counts },
  });
};

test('a site is in maintenance only while nothing else is wrong, and comes after those with failures', () => {
  const sites = worstFirst([site('a', 0), site('b', 1)]);
  assert.deepEqual(
    sites.map(({ name, isPlanned = false }) => `${name} ${isPlanned}`),
    ['b false', 'a true'],
  );
  assert.equal(totalOf(sites).maintenance?.clusters['at-risk'], 2);
});
