import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';

import type { EventKind, NewEvent } from '#lib/model/event.ts';
import { projectionToJson } from '#lib/events/projection.ts';
import { reduceAll } from '#lib/events/reduce.ts';
import { timeline } from '#lib/events/timeline.ts';
import { openStateWriter } from '#lib/storage/state/sqlite.ts';
import { openStateReader } from '#lib/storage/testdata/state-reader.ts';

import { createEventLog } from './event-log.ts';
import { createHistoryReads } from './history.ts';

const NODES = Array.from({ length: 9 }, (_, i) => `n${i}`);

const statusOf = (level: string, nodes: readonly string[]) => ({
  ...{ id: 'kv', name: 'kv', system: 'raft', protocol: 'raft', level, sentence: { code: 's', params: {} } },
  ...{ why: null, since: 1, leader: null, quorum: null, brokenLinks: [] },
  members: nodes.map((node) => ({
    ...{ node, membership: 'voter', role: 'follower', nativeRole: null, term: null },
    ...{ leader: null, agrees: null, readError: null },
  })),
});

/** Three checkpoints long. Threads commit their events late, so the times aren't always in order. */
const LOG = Array.from({ length: 1700 }, (_, i): NewEvent => {
  const node = NODES[i % NODES.length] ?? '';
  const base = {
    key: `k${i}`,
    at: 1000 + i * 10 - (i % 7) * 25,
    severity: 'info',
    monitor: 'm',
    actor: null,
  } as const;
  const title = { code: 'x', params: {} };
  if (i >= NODES.length && i % 50 === 0) {
    const status = statusOf(i % 100 === 0 ? 'lost' : 'healthy', NODES.slice(0, 3 + (i % 3)));
    return { ...base, kind: 'cluster.level', cluster: 'kv', node: null, title, detail: { status } };
  }
  if (i % 333 === 332)
    return {
      ...base,
      kind: 'monitor.started',
      cluster: null,
      node: null,
      title,
      detail: { lastAliveAt: base.at - 5 },
    };
  const isUp = i % 4 < 2;
  const kind: EventKind = i < NODES.length ? 'node.added' : isUp ? 'node.up' : 'node.down';
  return { ...base, kind, cluster: null, node, title, detail: { state: isUp ? 'up' : 'down' } };
});

test('the status at any past time is that of all events until then, wherever the checkpoints are', async (t) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'history-'));
  const writer = await openStateWriter(folder);
  const reader = openStateReader(folder);
  t.after(async () => {
    await Promise.all([writer.close(), reader.close()]);
    rmSync(folder, { recursive: true });
  });
  let checkpoints = 0;
  const log = createEventLog(() => ({
    putCheckpoint: async (checkpoint) => {
      checkpoints += 1;
      await writer.putCheckpoint(checkpoint);
    },
  }));
  await log.recover(reader);
  for (let from = 0; from < LOG.length; from += 90)
    await log.commit(() => writer.commit({ events: LOG.slice(from, from + 90) }));
  assert.ok(checkpoints >= 2, `${checkpoints} checkpoints`);

  const history = createHistoryReads(reader);
  const last = LOG.at(-1)?.at ?? 0;
  for (let at = 900; at <= last + 200; at += 487) {
    const until = LOG.filter((event) => event.at <= at);
    assert.deepEqual(await history.projectionAt(at), projectionToJson(reduceAll(until)), `at ${at}`);
  }

  const ofCluster = { from: null, to: 6000, kinds: [], cluster: 'kv', node: null };
  const { events } = await history.readEvents(ofCluster, 5000, null, 'oldest');
  const members = reduceAll(LOG.filter(({ at }) => at <= 6000))
    .clusters.get('kv')
    ?.members.map(({ node }) => node);
  assert.deepEqual(
    events.map(({ key }) => key).toSorted(),
    LOG.filter(
      ({ at, cluster, node }) => at <= 6000 && (cluster === 'kv' || members?.includes(node ?? '') === true),
    )
      .map(({ key }) => key)
      .toSorted(),
    'a cluster’s events include those of its members at the end of the range',
  );

  const { lanes } = await history.timeline({
    from: 9000,
    to: 9100,
    cluster: null,
    node: 'n4',
    kinds: ['state'],
  });
  const [first] = lanes[0]?.segments ?? [];
  assert.equal(first?.from, 9000, 'a lane begins with the state that it had before the range');
  assert.equal(first?.value, reduceAll(LOG.filter(({ at }) => at <= 9000)).nodes.get('n4')?.state);

  for (const subject of [
    { node: 'n4', cluster: null, kinds: ['state'] },
    { node: null, cluster: 'kv', kinds: ['level', 'role'] },
    { node: 'n4', cluster: 'kv', kinds: ['state'] },
    { node: null, cluster: null, clusters: ['kv', 'other', 'kv'], kinds: ['level'] },
  ] as const) {
    const query = { from: 0, to: 20_000, ...subject };
    assert.deepEqual((await history.timeline(query)).lanes, timeline(reduceAll([]), LOG, query).lanes);
  }

  const { at: edge } = (await reader.checkpointBefore(last)) ?? assert.fail();
  for (const from of [edge - 1, edge, edge + 1]) {
    const range = { ...ofCluster, cluster: null, from, to: last };
    assert.equal(await history.countEvents(range), LOG.filter(({ at }) => at >= from && at <= last).length);
  }
  const newest = await history.readEvents(ofCluster, 70, null);
  const older = await history.readEvents(ofCluster, 5000, newest.next);
  assert.deepEqual([...newest.events, ...older.events], events.toReversed());

  const whole = { from: 0, to: last, kinds: ['state'], cluster: null, node: 'n0' } as const;
  const before = (await history.timeline(whole)).lanes[0]?.segments ?? assert.fail();
  assert.equal(before[0]?.from, 1000);
  await writer.retain(9000);
  const after = (await history.timeline(whole)).lanes[0]?.segments ?? [];
  assert.equal(after[0]?.from, await reader.deletedUntil(), 'a longer range shows what is retained');
  assert.deepEqual(after.at(-1), before.at(-1));
});

test('a range with very many changes of alerts says so, and still has its other lanes', async (t) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'history-'));
  const writer = await openStateWriter(folder);
  const reader = openStateReader(folder);
  t.after(async () => {
    await Promise.all([writer.close(), reader.close()]);
    rmSync(folder, { recursive: true });
  });
  const storm = LOG.slice(0, 1).flatMap((event) =>
    Array.from({ length: 50_001 }, (_, i): NewEvent => ({
      ...event,
      key: `a${i}`,
      at: 5000,
      kind: 'alert.firing',
    })),
  );
  await writer.appendEvents([...LOG.slice(0, NODES.length), ...storm, ...LOG.slice(NODES.length, 20)]);
  assert.equal((await reader.eventsUntil('0', 4000)).length, 20, 'also those that were stored much later');
  const until = (to: number) =>
    createHistoryReads(reader).timeline({
      from: 2000,
      to,
      cluster: null,
      node: null,
      kinds: ['state', 'alert'],
    });
  assert.equal((await until(4000)).hasTooManyAlerts, false);
  const { hasTooManyAlerts, lanes } = await until(6000);
  assert.deepEqual([hasTooManyAlerts, lanes.length], [true, NODES.length]);
});
