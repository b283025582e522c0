import assert from 'node:assert/strict';
import { syncBuiltinESMExports } from 'node:module';
import { test } from 'node:test';

import type { AlertPlace } from '#lib/alerting/service/services.ts';
import { engine as idle } from '#lib/engine/testdata/engine.ts';
import type { LiveChanges, LiveNode, NodeDetail } from '#lib/detection/live.ts';
import type { Engine } from '#lib/engine/handle.ts';
import { announceEvents } from '#lib/events/service/announcements.ts';
import type { Event } from '#lib/model/event.ts';

import type { StreamDelta } from './schema.ts';
import { createFrames, parseScope } from './frames.ts';
import { liveStream } from './stream.ts';

const initial = await idle.detection.changesSince(0);

/** A monitor whose nodes the test changes, and the frames of its overview. */
const begin = (boot: string) => {
  let changes: LiveChanges = { ...initial, boot };
  const changesSince = async (): Promise<LiveChanges> => changes;
  const engine: Engine = { ...idle, detection: { ...idle.detection, changesSince } };
  const next = createFrames(engine, parseScope('overview'), 'en');
  return async (afterMs: number, phis: Readonly<Record<string, number>>, removedNodes: string[] = []) => {
    const [node] = initial.nodes;
    assert.ok(node !== undefined);
    const nodes = Object.entries(phis).map(([id, phi]): LiveNode => ({
      ...node,
      status: { ...node.status, id, name: id },
      phi,
    }));
    const { at, version } = changes;
    changes = { ...changes, at: at + afterMs, version: version + 1, nodes, removedNodes };
    const { delta } = await next(false);
    return {
      whole: delta?.nodes?.map(({ id }) => id) ?? [],
      phi: Object.fromEntries(delta?.n?.map(([id, , phi]) => [id, phi]) ?? []),
      removed: delta?.removed ?? [],
    };
  };
};
const nothing = { whole: [], phi: {}, removed: [] };

test('sends a node in full once, then only its changes', async () => {
  const frame = begin('changes');
  assert.deepEqual(await frame(0, { a: 0.1, b: 0.1 }), { ...nothing, whole: ['a', 'b'] });
  assert.deepEqual(await frame(2000, {}), nothing);
  assert.deepEqual(await frame(2000, { a: 0.1, b: 0.3 }), { ...nothing, phi: { b: 0.3 } });
  assert.deepEqual(await frame(250, {}, ['a']), { ...nothing, removed: ['a'] });
});

test('sends φ at most once a second, but a change of its band immediately', async () => {
  const frame = begin('phi');
  await frame(0, { a: 0.1 });
  assert.deepEqual(await frame(250, { a: 0.2 }), nothing);
  assert.deepEqual(await frame(250, {}), nothing);
  assert.deepEqual((await frame(500, {})).phi, { a: 0.2 }, 'the change that was held back');
  assert.deepEqual((await frame(250, { a: 1.2 })).phi, { a: 1.2 });
});

interface Changed extends Partial<Omit<LiveChanges, 'at' | 'version' | 'boot'>> {
  readonly places?: readonly AlertPlace[];
  readonly detail?: Partial<NodeDetail> | null;
}
const someDetail = await idle.detection.node('x');
assert.ok(someDetail !== null);

/** The deltas of a scope, while the test changes what they are about. */
const follow = (scope: string, boot: string) => {
  const [first] = initial.nodes;
  assert.ok(first !== undefined);
  const node = { ...first, status: { ...first.status, id: '10.0.0.1:9100' } };
  let changes: LiveChanges = { ...initial, boot, nodes: [first, node] };
  let { detail, places }: Changed = {};
  let placesVersion = Date.now(); // the versions of a restarted thread are higher
  const engine: Engine = {
    ...idle,
    detection: {
      ...idle.detection,
      changesSince: async () => changes,
      node: async () => (detail === null ? null : { ...someDetail, at: changes.at, ...detail }),
    },
    alerts: {
      ...idle.alerts,
      places: async (version) =>
        version === placesVersion ? null : { version: placesVersion, places: places ?? [] },
    },
  };
  const next = createFrames(engine, parseScope(scope), 'en');
  return async (afterMs: number, changed: Changed = {}): Promise<StreamDelta | null> => {
    ({ detail = detail, places = places } = changed);
    if (changed.places !== undefined) placesVersion += 1;
    const { at, version } = changes;
    const none = version === initial.version ? {} : { nodes: [], clusters: [] };
    changes = { ...changes, ...none, ...changed, at: at + afterMs, version: version + 1 };
    return (await next(false)).delta;
  };
};
/** What a delta is about, besides its time. */
const about = (delta: StreamDelta | null): string[] | null =>
  delta === null ? null : Object.keys(delta).filter((key) => key !== 'at');

test('while nothing changes, a page hears every two seconds that its data is current', async () => {
  const next = follow('overview', 'quiet');
  assert.deepEqual(about(await next(0)), ['nodes', 'clusters', 'naming', 'status']);
  assert.equal(await next(1000), null);
  assert.equal(await next(999), null);
  assert.deepEqual(await next(1), { at: new Date(initial.at + 2000).toISOString() });
  assert.equal(await next(1999), null);
});

test('a change of the monitor itself is sent within a second, once', async () => {
  const next = follow('overview', 'monitor');
  await next(0);
  const monitor = { ...initial.monitor, degraded: true };
  assert.equal(await next(250, { monitor }), null);
  assert.equal((await next(750))?.status?.monitor.degraded, true);
  assert.equal(await next(1000), null);
});

test('the stream of a cluster has all of it, whenever it or its alerts change', async () => {
  const next = follow('cluster:x', 'cluster');
  assert.equal((await next(0))?.cluster?.id, 'x');
  assert.equal(await next(250), null);
  const [cluster] = initial.clusters;
  assert.ok(cluster !== undefined);
  const lost = { ...cluster, status: { ...cluster.status, level: 'lost' as const } };
  assert.equal((await next(250, { clusters: [lost] }))?.cluster?.verdict.level, 'lost');
  const alert = {
    state: 'firing',
    severity: 'critical',
    clusters: ['x'],
    machines: [],
    service: null,
    isNews: true,
  } as const;
  const alerted = await next(250, { places: [alert, { ...alert, clusters: ['other'] }] });
  assert.deepEqual(about(alerted), ['cluster']);
  assert.equal(alerted?.cluster?.summary.firing.critical, 1);
  assert.equal(await next(250, { clusters: [{ ...cluster, status: { ...cluster.status, id: 'y' } }] }), null);
});

test('an alert changes the status of a node that stays the same', async () => {
  const next = follow('nodes:x', 'alerted');
  const id = 'x';
  await next(0);
  const alert = {
    state: 'firing',
    severity: 'critical',
    clusters: [],
    machines: [id],
    service: null,
    isNews: true,
  } as const;
  assert.deepEqual((await next(250, { places: [alert] }))?.statuses, [[id, 'critical', 'up']]);
  assert.deepEqual((await next(250, { places: [] }))?.statuses, [[id, 'up']]);
});

test('the stream of a node has its details whenever they change, and no other node', async () => {
  const next = follow('node:10.0.0.1:9100', 'node');
  const whole = await next(0);
  assert.deepEqual(
    [whole?.node?.id, whole?.nodes?.map(({ id }) => id), whole?.clusters],
    ['10.0.0.1:9100', ['10.0.0.1:9100'], undefined],
  );
  assert.equal(await next(250), null, 'a new time alone is no change');
  assert.equal((await next(250, { detail: { silentMs: 900 } }))?.node?.suspicion.silentMs, 900);
  assert.equal(await next(250, { detail: null }), null);
  assert.deepEqual((await next(250, { removedNodes: ['10.0.0.1:9100'] }))?.removed, ['10.0.0.1:9100']);
});

const event = (id: number): Event => ({
  id: String(id),
  key: `k-${id}`,
  at: initial.at + id,
  kind: 'node.up',
  severity: 'info',
  monitor: 'm',
  actor: null,
  cluster: null,
  node: 'x',
  title: { code: 'node.up', params: { node: `x-${id}` } },
  detail: {},
});

test('a page that is opened while the store is loading gets only events that come later', async () => {
  const log = [event(1), event(2)];
  let isOpen = false;
  const ending = new AbortController();
  const fromLog = async <T>(read: () => T): Promise<T> => {
    if (!isOpen) throw new Error('storage is still loading');
    return read();
  };
  const engine: Engine = {
    ...idle,
    stopping: ending.signal,
    data: {
      ...idle.data,
      status: async () => ({ ...(await idle.data.status()), ready: false, lastEventId: '0' }),
    },
    history: {
      ...idle.history,
      lastEventId: () => fromLog(() => log.at(-1)?.id ?? '0'),
      eventsAfter: (after) => fromLog(() => log.filter(({ id }) => Number(id) > Number(after))),
    },
  };
  const { body } = await liveStream(engine, 'overview', 'en', null, ending.signal);
  let received = '';
  for await (const chunk of body ?? []) {
    received += Buffer.from(chunk).toString();
    if (received.includes('event: snapshot')) isOpen = true;
    if (received.includes('id: 2\n') && log.length === 2) log.push(event(3));
    if (received.includes('id: 3\n')) ending.abort();
  }
  assert.doesNotMatch(received, /x-[12]/);
  assert.equal(received.match(/x-3/g)?.length, 2, 'once, in its parameters and in its text');
});

test('a calm stream sends a new event without waiting for its next frame', { timeout: 60_000 }, async (t) => {
  let now = 0;
  t.mock.method(performance, 'now', () => now);
  const log: Event[] = [];
  const eventsAfter = async () => {
    if (now === 0 || log.length > 0) return log;
    // The event just misses a calm frame. The clock stands still from here on, so no further frame is due.
    log.push(event(1));
    announceEvents();
    return [];
  };
  const engine: Engine = { ...idle, stopping: t.signal, history: { ...idle.history, eventsAfter } };
  const { body } = await liveStream(engine, 'cluster:x', 'en', '0', t.signal);
  let received = '';
  for await (const chunk of body ?? []) {
    received += Buffer.from(chunk).toString();
    if (received.includes('event: snapshot')) now = 10_000;
    if (received.includes('event: events')) break;
  }
  assert.match(received, /^id: 1\nevent: events$/m);
});

test('a page that joins a running stream gets its snapshot before the next frame is due', async (t) => {
  t.mock.method(performance, 'now', () => 0);
  t.mock.timers.enable({ apis: ['setTimeout'] });
  syncBuiltinESMExports();
  t.after(() => {
    t.mock.timers.reset();
    syncBuiltinESMExports();
  });
  const engine: Engine = { ...idle, stopping: t.signal };
  let snapshots = 0;
  const open = async (): Promise<void> => {
    for await (const chunk of (await liveStream(engine, 'cluster:y', 'en', '0', t.signal)).body ?? [])
      if (Buffer.from(chunk).includes('event: snapshot')) snapshots += 1;
  };
  for (const pages of [1, 2]) {
    void open();
    for (let ms = 0; ms < 50; ms += 1) {
      await new Promise(setImmediate);
      t.mock.timers.tick(1);
    }
    assert.equal(snapshots, pages);
  }
});
