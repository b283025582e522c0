import assert from 'node:assert/strict';
import { after, mock, test } from 'node:test';
import { MessageChannel } from 'node:worker_threads';

import type { NewEvent } from '#lib/model/event.ts';
import { createInbox, createOutbox } from '#lib/events/service/outbox.ts';
import type { Delivery } from '#lib/events/service/outbox.ts';
import { link } from '#lib/runtime/rpc.ts';
import { logFailedTasks } from '#lib/runtime/testdata/failed-tasks.ts';

import { createDeliveryWay } from './delivery.ts';

const eventOf = (key: string): NewEvent => ({
  ...{ key, at: 1, kind: 'node.up', severity: 'info', monitor: 'm', actor: null, cluster: null, node: 'a' },
  title: { code: 'node.up', params: { node: 'a' } },
  detail: {},
});

test('events that could not be stored are delivered again, with all that came since', async (t) => {
  const failed = logFailedTasks(t);
  mock.timers.enable({ apis: ['setTimeout'] });
  after(() => mock.timers.reset());
  const outbox = createOutbox('b');
  const way = createDeliveryWay(outbox, {
    restore: () => undefined,
    measured: () => undefined,
    reached: () => undefined,
    series: () => undefined,
  });
  outbox.add([eventOf('b-1')], []);
  await way.deliver(); // nobody is there yet
  const { port1, port2 } = new MessageChannel();
  after(() => port1.close());
  const received: (readonly string[])[] = [];
  const data = {
    ingest: async ({ events }: Delivery): Promise<void> => {
      received.push(events.map(({ key }) => key));
      if (received.length === 1) throw new Error('the disk is full');
    },
    putPools: async (): Promise<void> => {
      throw new Error('the disk is full');
    },
  };
  link(port2, data);
  way.attach(port1);
  let isOver = false;
  const failing = way.deliver().then(() => (isOver = true));
  outbox.add([eventOf('b-2')], []);
  while (!isOver) {
    await way.deliver(); // one at a time
    await new Promise((resolve) => setImmediate(resolve));
    mock.timers.tick(50);
  }
  await failing;
  await way.deliver();
  assert.deepEqual(received, [['b-1'], ['b-1', 'b-2']]);
  assert.equal(outbox.next(), null);
  assert.deepEqual(failed, ['storing the states of nodes: the disk is full']);
  await way.keep({ kv: 'learned' }); // can be learned again, so an error doesn't matter
});

test('a restarted receiver can use its first delivery', async () => {
  const outbox = createOutbox('b');
  const way = createDeliveryWay(outbox, {
    restore: () => undefined,
    measured: () => undefined,
    reached: () => undefined,
    series: () => undefined,
  });
  const values = [{ labels: { __name__: 'a' }, value: 1 }];
  const taken: number[] = [];
  for (const at of [1, 2]) {
    const { port1, port2 } = new MessageChannel();
    after(() => port1.close());
    link(port2, { ingest: createInbox((batch) => taken.push(batch.at)).take });
    way.attach(port1);
    outbox.add([], [{ at, values, stale: [] }]);
    await way.deliver();
  }
  assert.deepEqual(taken, [1, 2]);
});
