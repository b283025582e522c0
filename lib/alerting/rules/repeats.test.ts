import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { configOf, eventually, freshFolder, start } from '#lib/detection/service/testdata/monitor.ts';
import type { EventKind, JsonObject } from '#lib/model/event.ts';
import type { Labels } from '#lib/model/series/labels.ts';

const NODES = {
  alone: '10.0.0.1:2379',
  shared: '10.0.0.2:2379',
  beside: '10.0.0.2:6379',
  local: '127.0.0.1:2379',
};

const open = async (t: TestContext) => {
  const monitor = await start(freshFolder(), configOf('{}'));
  t.after(monitor.stop);
  const { clock } = monitor;
  const emit = (kind: EventKind, node: string, detail: JsonObject) =>
    monitor.append([
      {
        ...{ kind, node, detail, key: `${kind} ${node} ${clock.now}`, at: clock.now, severity: 'info' },
        ...{ monitor: 'm', actor: null, cluster: null, title: { code: kind, params: {} } },
      },
    ]);
  for (const [node, address] of Object.entries(NODES))
    await emit('node.added', node, { address, state: 'up' });
  const failing = (): string[] =>
    [...monitor.projection().alerts.values()]
      .flatMap(({ rule, state, labels }) =>
        rule === 'ScrapeFailing' && state === 'firing' ? (labels.instance ?? []) : [],
      )
      .sort();
  return {
    emit,
    set: async (node: string, state: 'up' | 'down'): Promise<void> => {
      await emit(`node.${state}`, node, { state });
      monitor.down(node, Number(state === 'down'));
    },
    fail: (...targets: readonly Labels[]): void => {
      for (const labels of targets) monitor.sample('up', 0, { job: 'j', ...labels });
    },
    /** Lets `ScrapeFailing` fire, and compares its targets. */
    expectFailing: async (...instances: readonly string[]): Promise<void> => {
      await monitor.advance(80_000);
      await eventually('they fire', () => failing().length >= instances.length);
      assert.deepEqual(failing(), instances);
    },
  };
};

test('a dead node raises no alert about its scrapes, but a host with a node that responds does', async (t) => {
  const monitor = await open(t);
  for (const node of ['alone', 'shared', 'local']) await monitor.set(node, 'down');
  monitor.fail(
    ...[...Object.values(NODES), '10.0.0.1:9100', '10.0.0.2:9100', '127.0.0.1:9100'].map((instance) => ({
      instance,
    })),
    { instance: '10.0.0.2:2381', node: 'shared' },
  );
  await monitor.expectFailing('10.0.0.2:6379', '10.0.0.2:9100', '127.0.0.1:9100');
});

test('a scrape that failed before its node did keeps firing, and one that still fails afterwards begins to', async (t) => {
  const monitor = await open(t);
  monitor.fail({ instance: '10.0.0.1:9100' });
  await monitor.expectFailing('10.0.0.1:9100');
  await monitor.set('alone', 'down');
  monitor.fail({ instance: NODES.alone });
  await monitor.expectFailing('10.0.0.1:9100');
  await monitor.set('alone', 'up');
  await monitor.expectFailing(NODES.alone, '10.0.0.1:9100');
});

test('the scrape reports a dead node for which NodeDown doesn’t fire', async (t) => {
  const monitor = await open(t);
  await monitor.emit('node.down', 'alone', { state: 'down' });
  monitor.fail({ instance: NODES.alone });
  await monitor.expectFailing(NODES.alone);
});
