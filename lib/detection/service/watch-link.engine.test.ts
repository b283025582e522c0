import assert from 'node:assert/strict';
import { test } from 'node:test';
import { MessageChannel } from 'node:worker_threads';

import { eventually } from '#bench/harness/wait.ts';
import { emptyProjection } from '#lib/events/projection.ts';
import { link } from '#lib/runtime/rpc.ts';

import type { Past } from '../machine.ts';
import { createWatchLink } from './watch-link.ts';

test('the stored state reaches the monitor although the first read of it fails', async (t) => {
  let reads = 0;
  const pools = async () => {
    if ((reads += 1) === 1) throw new Error('the database is away');
    return { kv: 'learned' };
  };
  const unused = () => assert.fail();
  const watch = createWatchLink({
    storage: { events: { projection: () => emptyProjection }, append: unused, putPools: unused },
    now: () => 0,
    appender: { append: unused },
    onEvents: unused,
    onChanged: unused,
    readMachines: async () => [],
    readClusters: async () => [],
    recovered: () => ({ reader: { pools }, lastAliveAt: null }),
  });
  const { port1, port2 } = new MessageChannel();
  t.after(() => port2.close());
  const restored: Past[] = [];
  link(port2, { restore: (past: Past) => restored.push(past), measured: () => null, series: () => null });
  watch.connect(port1);
  void watch.run(t.signal);
  assert.deepEqual((await eventually('the stored state', () => restored[0])).pools, { kv: 'learned' });
});
