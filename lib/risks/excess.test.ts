import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { AlertStatus } from '#lib/events/projection.ts';

import { MAX_LIMITS } from './excess.ts';
import { fileSystem, topologyOf, watched } from './testdata/watched.ts';
import type { Scrape } from './testdata/watched.ts';

const disks = (instance: string, count: number, usedShare: (i: number) => number): Scrape =>
  Object.fromEntries(
    Array.from({ length: count }, (_, i) =>
      Object.entries(fileSystem(`instance="${instance}", mountpoint="/${i}"`, usedShare(i))),
    ).flat(),
  );

/** The followed disks after one turn, in which the first ones of the host `big` have an alert. */
const followed = (scrape: Scrape, alerted: number): Set<string> => {
  const alerts = Array.from({ length: alerted }, (_, i): [string, AlertStatus] => {
    const labels = { instance: 'big', part: `/${i}`, resource: 'disk' };
    return [`${i}`, { rule: 'LimitNearlyReached', state: 'firing', labels } as unknown as AlertStatus];
  });
  const world = watched({ ...topologyOf({}), alerts: new Map(alerts) });
  world.run(0.25, () => scrape);
  return new Set(world.limits().map(({ reading: { labels } }) => `${labels.instance}${labels.part}`));
};

test('of too many disks, the fullest and those with an alert are followed, and other hosts lose none', () => {
  const big = disks('big', MAX_LIMITS + 2, (i) => (i < 2 ? 0.91 : 0.95));
  const parts = followed({ ...big, ...disks('small', 1, () => 0.1) }, 1);
  assert.deepEqual(
    ['big/0', 'big/1', `big/${MAX_LIMITS + 1}`, 'small/0'].map((part) => parts.has(part)),
    [true, false, true, true],
  );
});

test('disks that take turns at being the fullest don’t add alerts without end', () => {
  const count = 2 * MAX_LIMITS + 1;
  const parts = followed(
    disks('big', count, (i) => 0.91 + i / 1e6),
    count - 2,
  );
  assert.deepEqual([parts.size, parts.has(`big/${count - 1}`)], [count - 1, true]);
});
