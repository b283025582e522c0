import { once } from 'node:events';
import { text } from 'node:stream/consumers';
import { Worker } from 'node:worker_threads';

import type { Product } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import { serve } from '#lib/engine/testdata/servers.ts';
import type { EventsDto } from '#lib/events/api/schema.ts';

/** Healthy nodes in a thread of their own, and a receiver for their alerts. */
export const startNodes = async (count: number) => {
  const worker = new Worker(new URL('./nodes-thread.ts', import.meta.url), { workerData: count });
  const addresses: string[] = (await once(worker, 'message'))[0];
  const messages: string[] = [];
  const stopped = new Set<string>();
  const receiver = await serve((request, response) => {
    void text(request).then((message) => {
      messages.push(message);
      return response.end();
    });
  });
  return {
    addresses,
    /** Keys of `quorate.yml`. */
    config: {
      self: { canary: [] },
      notify: {
        route: { receiver: 'hook', group_by: ['...'], group_wait: '1s' },
        receivers: [{ name: 'hook', webhook_configs: [{ url: `http://${receiver.address}` }] }],
      },
    },
    /** Stops a node. @returns the seconds until the receiver has its alert */
    fail: async (index: number): Promise<string> => {
      const [address = '', since] = [addresses[index], performance.now()];
      stopped.add(address);
      worker.postMessage(index);
      await eventually(
        `NodeDown of ${address}`,
        () => messages.some((each) => each.includes('NodeDown') && each.includes(address)),
        60_000,
      );
      return ((performance.now() - since) / 1000).toFixed(1);
    },
    /** How often a running node was called down. */
    falseAlarms: async (product: Product): Promise<number> => {
      const { events } = await product.get<EventsDto>('/api/events?limit=1000&kind=node.down');
      return events.filter(({ node }) => !stopped.has(node ?? '')).length;
    },
    stop: async (): Promise<void> => {
      await Promise.all([worker.terminate(), receiver.stop()]);
    },
  };
};
