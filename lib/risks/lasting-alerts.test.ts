import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { AlertStatus } from '#lib/events/projection.ts';
import type { Labels } from '#lib/model/series/labels.ts';

import { seriesOf } from './limits.ts';
import { fileSystem, GB, topologyOf, watched } from './testdata/watched.ts';
import type { Scrape } from './testdata/watched.ts';

const HOST = 'job="node", instance="db-1:9100"';
const DATA = `${HOST}, device="/dev/sdb", fstype="ext4", mountpoint="/data"`;
const disk = (usedShare: number, isReadOnly = false): Scrape => ({
  ...fileSystem(DATA, usedShare),
  [`node_filesystem_readonly{${DATA}}`]: Number(isReadOnly),
  [`up{${HOST}}`]: 1,
});

/** Limits with the page of their rule, which ends when its series does, unless its limit can't be judged. */
const paged = () => {
  const alerts = new Map<string, AlertStatus>();
  const topology = topologyOf({ db: { members: { 'db-1': { pod: 'db-1' } } } });
  const world = watched({ ...topology, alerts });
  const ended: string[] = [];
  const evaluate = (): void => {
    const due = seriesOf(world.limits(), world.now()).flatMap(({ labels: { __name__, ...labels }, value }) =>
      __name__ === 'quorate_limit_time_left_seconds' && value < 3600
        ? { ...labels, alertname: 'LimitImminent' }
        : [],
    );
    const idOf = (labels: Labels): string => JSON.stringify(labels);
    for (const [id, { labels }] of alerts)
      if (!due.map(idOf).includes(id) && world.evidenceOf(labels) !== 'none' && alerts.delete(id))
        ended.push(id);
    for (const labels of due)
      alerts.set(idOf(labels), { rule: 'LimitImminent', state: 'firing', labels } as unknown as AlertStatus);
  };
  return {
    ...world,
    run: (minutes: number, scrape: (minute: number) => Scrape, stepMs = 15_000): void => {
      for (let done = 0; done < minutes * 60_000; done += stepMs) {
        world.run(stepMs / 60_000, scrape, stepMs);
        evaluate();
      }
    },
    /** How many pages fire, and how many have ended. */
    pages: () => [alerts.size, ended.length],
  };
};
const [PAGING, ENDED] = [
  [1, 0],
  [0, 1],
];

/** A disk that fills within twelve minutes. */
const filled = (scrape: (usedShare: number) => Scrape = disk, to = 1, from = 0.8) => {
  const world = paged();
  world.run(12, (minute) => scrape(Math.min(to, from + ((to - from) * minute) / 12)));
  assert.deepEqual(world.pages(), PAGING);
  return world;
};

for (const [what, world, later] of [
  ['turns read-only', () => filled(), disk(1, true)],
  ['turns read-only with some space left', () => filled(disk, 0.97), disk(0.97, true)],
  ['was nearly full when it was first seen', () => filled(disk, 1, 0.992), disk(1)],
  ['has stopped its writer just before the end', () => filled(disk, 0.993), disk(0.993)],
] as const)
  test(`the page of a disk that ${what} lasts until there is room, also after a restart`, () => {
    const played = world();
    played.run(30, () => later);
    played.restart();
    played.run(30, () => later);
    assert.deepEqual(played.pages(), PAGING);
    assert.doesNotMatch(played.texts().join(), /in about/);
    played.run(0.25, () => disk(0.85));
    assert.deepEqual(played.pages(), ENDED);
  });

test('a page ends when the growth has stopped with room left, and a read-only image never pages', () => {
  const world = filled(disk, 0.95);
  world.run(30, () => disk(0.95));
  assert.deepEqual(world.pages(), ENDED);
  const image = paged();
  image.run(10, () => disk(1, true));
  assert.deepEqual([image.pages(), image.limits()], [[0, 0], []]);
});

test('a disk that has been full for longer than its history keeps paging', () => {
  const world = filled();
  world.run(9 * 1440, () => disk(1), 3_600_000);
  assert.deepEqual(world.pages(), PAGING);
});

test('after a stop or a step of the clock, a page waits for the first scrape', () => {
  for (const [usedShare, expected] of [
    [1, PAGING],
    [0.5, ENDED],
  ] as const) {
    const world = filled();
    world.skip(30 * 1440);
    world.restart();
    world.run(2, () => ({}));
    assert.deepEqual(world.pages(), PAGING);
    world.run(0.25, () => disk(usedShare));
    assert.deepEqual(world.pages(), expected);
  }
});

test('growth that goes on after a step of the clock keeps its page', () => {
  const world = paged();
  world.run(24, (minute) => disk(0.6 + minute / 100));
  assert.deepEqual(world.pages(), PAGING);
  world.skip(600);
  world.restart();
  world.run(14, (minute) => disk(0.6 + (minute - 600) / 100));
  assert.deepEqual(world.pages(), PAGING);
});

const up = (value: number): Scrape => ({ [`up{${HOST}}`]: value });
for (const [what, later, expected] of [
  ['its exporter fails', up(0), PAGING],
  ['its host no longer pushes', {}, PAGING],
  ['it can’t be examined', { ...up(1), [`node_filesystem_device_error{${DATA}}`]: 1 }, PAGING],
  ['it is unmounted', up(1), ENDED],
] as const)
  test(`the page of a disk ${expected === PAGING ? 'stays' : 'ends'} when ${what}`, () => {
    const world = filled();
    world.run(60, () => later);
    assert.deepEqual(world.pages(), expected);
  });

test('the page of a volume stays while its member is monitored', () => {
  for (const [claim, expected] of [
    ['data-db-1', PAGING],
    ['scratch', ENDED],
  ] as const) {
    const labels = `{${HOST}, namespace="shop", persistentvolumeclaim="${claim}"}`;
    const world = filled((usedShare) => ({
      [`kubelet_volume_stats_capacity_bytes${labels}`]: 100 * GB,
      [`kubelet_volume_stats_available_bytes${labels}`]: 100 * GB * (1 - usedShare),
    }));
    world.run(60, () => up(1));
    assert.deepEqual(world.pages(), expected, claim);
  }
});

const ofMember = (resource: string, usedShare: number): Scrape => ({
  [`quorate_limit_free{cluster="db", node="db-1", resource="${resource}"}`]: 100 * GB * (1 - usedShare),
  [`quorate_limit_allowed{cluster="db", node="db-1", resource="${resource}"}`]: 100 * GB,
});

test('the page of a member’s limit stays while it can’t be read, and ends when the limit is lifted', () => {
  const world = filled((usedShare) => ofMember('memory', usedShare));
  world.run(60, () => ({ 'quorate_member_partly_unread{cluster="db", node="db-1"}': 1 }));
  assert.deepEqual(world.pages(), PAGING);
  world.run(6, () => ({}));
  assert.deepEqual(world.pages(), ENDED);
});

test('the page of a host’s disk doesn’t end when a member begins to report that disk', () => {
  const world = filled();
  world.run(10, () => ({ ...disk(1), ...ofMember('disk', 1) }));
  assert.deepEqual(world.pages(), PAGING);
});

/** One export on some hosts. The exporters of the others fail. */
const exported = (usedShare: number, hosts: readonly string[]): Scrape =>
  Object.assign(
    Object.fromEntries(
      ['a', 'b', 'c', 'd'].map((host) => [
        `up{job="node", instance="${host}:9100"}`,
        Number(hosts.includes(host)),
      ]),
    ),
    ...hosts.map((host) =>
      fileSystem(
        `job="node", instance="${host}:9100", device="nas:/x", fstype="nfs4", mountpoint="/mnt"`,
        usedShare,
      ),
    ),
  );

test('the one page of an export lasts while its mounts come and go, also after a restart', () => {
  const world = filled((usedShare) => exported(usedShare, ['b', 'c', 'd']));
  world.run(10, () => exported(1, ['a', 'b', 'c', 'd']));
  assert.deepEqual(world.pages(), PAGING);
  world.run(20, () => exported(1, ['c', 'd']));
  assert.deepEqual(world.pages(), PAGING);
  world.restart();
  world.run(20, () => exported(1, ['c', 'd']));
  assert.deepEqual(world.pages(), PAGING);
  assert.equal(
    world.evidenceOf({ ...world.limits()[0]?.reading.labels, alertname: 'LimitImminent' }),
    'other-hosts',
  );
  // The rules end it only if the reading that shows room still has its labels.
  const named = world.limits().map(({ reading }) => reading.key);
  world.run(0.25, () => exported(0.5, ['c', 'd']));
  assert.deepEqual(
    world.limits().map(({ reading }) => reading.key),
    named,
  );
  assert.deepEqual(world.pages(), ENDED);
});

test('the page of an export ends when it is freed, although the last sample of a failed host lingers', () => {
  const world = filled((usedShare) => exported(usedShare, ['b', 'c']));
  world.run(1, () => exported(1, ['c']));
  world.run(1, () => exported(0.5, ['c']));
  assert.deepEqual(world.pages(), ENDED);
});
