import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { startReplay } from '#lib/detection/service/testdata/replay.ts';
import type { Reply } from '#lib/detection/service/testdata/replay.ts';
import { podLookup } from '#lib/model/clusters/pod.ts';
import type { ProbeTarget } from '#lib/model/targets/probe-target.ts';
import { loadConfig } from '#lib/settings/load.ts';

import { isMonitored } from './admission.ts';
import recording from './testdata/cloudnativepg.json' with { type: 'json' };
import { playWorld } from './testdata/world.ts';

const inOrder = (values: readonly string[]) => values.filter((value, i) => value !== values[i - 1]);

type Step = (typeof recording.steps)[number];

/** Shows these steps to Quorate, and yields what it knows every 500 ms. */
function* play(t: TestContext, steps: readonly Step[], endMs: number) {
  const responses = new Map<string, Pick<Reply, 'status' | 'body'> | null>();
  const respond = (target: ProbeTarget): Reply => {
    const { hostname, pathname } = new URL('url' in target ? target.url : '');
    const response = responses.get(hostname);
    if (response == null) return { afterMs: 1, outcome: 'refused', status: null, body: null };
    return {
      afterMs: 1,
      outcome: 'ok',
      ...(pathname === '/pg/status' ? response : { status: 200, body: 'OK' }),
    };
  };
  const { watch, tMs, step, stop } = startReplay(
    { config: '', respond, serve: () => ({ outcome: 'ok', did: 'read', durationMs: 1 }) },
    () => undefined,
    { fromMs: 0, wall: recording.startedAt },
  );
  t.after(stop);
  const world = playWorld([]);
  const loaded = loadConfig('', 'q.yml');
  assert.ok(loaded.ok);
  let given = '[]';

  while (tMs() < endMs) {
    world.now = recording.startedAt + tMs();
    const due = steps.filter((each) => each.tMs <= tMs() && each.tMs > tMs() - 500);
    for (const { put, removed, responses: changed } of due) {
      world.put(...put);
      world.remove(...removed);
      for (const [address, response] of Object.entries(changed)) responses.set(address, response);
    }
    const { entries, platform } = world.look();
    const clusters = entries.flatMap(({ state, config }) => (isMonitored(state) ? config : []));
    watch.services.watch.followPlatform(platform);
    if (given !== JSON.stringify(clusters))
      watch.services.watch.configure({ ...loaded.config, clusters }, []);
    given = JSON.stringify(clusters);
    for (let i = 0; i < 50; i += 1) step();
    yield { watch, entries, platform, tMs };
  }
}

test('a real operator’s new cluster is found, and its switchover and drain are planned changes', (t) => {
  const seen: Record<'states' | 'leaders' | 'reasons' | 'unplanned' | 'outages', string[]> = {
    states: [],
    leaders: [],
    reasons: [],
    unplanned: [],
    outages: [],
  };
  let last: unknown[] = [];
  for (const { watch, entries, platform, tMs } of play(t, recording.steps, 200_000)) {
    const projection = watch.state.projection();
    const cluster = projection.clusters.get('shop.orders');
    seen.states.push(...entries.map(({ state }) => state));
    if (cluster?.leader?.node != null) seen.leaders.push(cluster.leader.node);
    if (cluster?.isOutage === true) seen.outages.push(`${tMs()}`);
    for (const { id, state, address } of projection.nodes.values()) {
      const planned = podLookup(platform.pods)(address)?.planned;
      if (planned?.isBack === false) seen.reasons.push(`${planned.reason} ${id}`);
      if (planned == null && state === 'down') seen.unplanned.push(id);
    }
    last = [cluster?.level, cluster?.quorum?.margin.pessimistic, entries.at(0)?.config.scheme];
  }

  assert.deepEqual(inOrder(seen.states), ['creating', 'watched']);
  assert.deepEqual(inOrder(seen.leaders), ['shop.orders-1', 'shop.orders-2', 'shop.orders-1']);
  assert.deepEqual(inOrder(seen.reasons), [
    'switchover shop.orders-1',
    'switchover shop.orders-2',
    'drain shop.orders-2',
  ]);
  assert.deepEqual([seen.unplanned, seen.outages], [[], []]);
  assert.deepEqual(last, ['healthy', 2, 'https']);
});

test('a Cluster that requires a synchronous replica takes no writes without one', (t) => {
  const created = recording.steps.filter(({ tMs }) => tMs < 60_000);
  const primary = created.findLast(({ responses }) => '10.98.1.15' in responses)?.responses['10.98.1.15'];
  const alone = JSON.stringify({ ...JSON.parse(primary?.body ?? ''), replicationInfo: [] });
  const cluster = created.flatMap(({ put }): object[] => put.filter(({ kind }) => kind === 'Cluster')).at(-1);
  const spec = { instances: 3, postgresql: { synchronous: { method: 'any', number: 1 } } };
  const responses = { '10.98.1.15': { status: 200, body: alone }, '10.98.3.10': null, '10.98.2.18': null };
  const later = [
    { tMs: 60_000, put: [{ ...cluster, spec }], removed: [], responses: {} },
    { tMs: 70_000, put: [], removed: [], responses },
  ] as Step[];
  const outages = [
    ...play(t, [...created, ...later], 90_000).flatMap(({ watch, tMs }) => {
      const { isOutage, findings } = watch.state.projection().clusters.get('shop.orders') ?? {};
      return isOutage === true ? [[tMs() > 70_000, findings?.[0]?.reason]] : [];
    }),
  ];
  assert.deepEqual(outages[0], [true, 'replicas']);
});

const ARCHIVE = { barmanObjectStore: {} };
for (const [name, replica, source, expected] of [
  [
    'a replica cluster that reads only an archive is a standby',
    { enabled: true },
    ARCHIVE,
    ['healthy', 'standby'],
  ],
  [
    'a cluster that names another as its primary is a standby',
    { primary: 'eu' },
    ARCHIVE,
    ['healthy', 'standby'],
  ],
  [
    'a replica cluster that has lost its stream warns',
    { enabled: true },
    { connectionParameters: { host: 'eu' } },
    ['degraded', 'standby-stopped'],
  ],
  [
    'a cluster that should be the primary one, and has no primary, is lost',
    { primary: 'orders' },
    ARCHIVE,
    ['lost', undefined],
  ],
] as const)
  test(name, (t) => {
    const created = recording.steps.filter(({ tMs }) => tMs < 60_000);
    const cluster = created
      .flatMap(({ put }): object[] => put.filter(({ kind }) => kind === 'Cluster'))
      .at(-1);
    const streaming = created.findLast(({ responses }) => '10.98.3.10' in responses)?.responses['10.98.3.10'];
    const responseOf = (pod: string, isWalReceiverActive: boolean) => {
      const status = {
        ...JSON.parse(streaming?.body ?? ''),
        pod: { metadata: { name: pod } },
        isWalReceiverActive,
      };
      return { status: 200, body: JSON.stringify(status) };
    };
    // The other two stream from the first, as long as it is the designated primary of a replica cluster.
    const isReplica = expected[0] !== 'lost';
    const spec = {
      instances: 3,
      replica: { source: 'eu', ...replica },
      externalClusters: [{ name: 'eu', ...source }],
    };
    const responses = {
      '10.98.1.15': responseOf('orders-1', false),
      '10.98.3.10': responseOf('orders-2', isReplica),
      '10.98.2.18': responseOf('orders-3', isReplica),
    };
    const later = [{ tMs: 60_000, put: [{ ...cluster, spec }], removed: [], responses }] as Step[];
    const seen = play(t, [...created, ...later], 100_000).map(({ watch }) =>
      watch.state.projection().clusters.get('shop.orders'),
    );
    const { level, findings = [] } = seen.toArray().at(-1) ?? {};
    assert.deepEqual([level, findings.find(({ kind }) => kind.startsWith('standby'))?.kind], expected);
  });
