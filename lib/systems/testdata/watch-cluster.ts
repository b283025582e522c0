import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { MessageChannel } from 'node:worker_threads';

import { createWatch } from '#lib/engine/watch.ts';
import type { ClusterStatus } from '#lib/events/projection.ts';
import type { Advice } from '#lib/maintenance/service/advice.ts';
import { systemClock } from '#lib/runtime/clock.ts';
import { createLoopCounters, THREADS } from '#lib/runtime/loop-heartbeat.ts';
import { link } from '#lib/runtime/rpc.ts';
import { loadConfig } from '#lib/settings/load.ts';

const WAIT_MS = 120_000;

/** Monitors one cluster over real connections. @param cluster its entry in `quorate.yml` */
export const watchCluster = (cluster: object) => {
  const loaded = loadConfig(JSON.stringify({ clusters: [cluster] }), 'q.yml');
  assert.ok(loaded.ok, JSON.stringify(loaded));
  const loopCounters = createLoopCounters();
  const counters = new Int32Array(loopCounters);
  const beat = setInterval(() => THREADS.forEach((_, i) => Atomics.add(counters, i, 1)), 50);
  const options = { monitor: 'm', boot: 'b', config: loaded.config, found: [], loopCounters };
  const watch = createWatch(options, systemClock, Math.random);
  const stopping = new AbortController();
  const ended = watch.run(stopping.signal);
  const { port1, port2 } = new MessageChannel();
  const { remote } = link<Advice & { restore(past: null): void }>(port1, { ingest: () => undefined });
  watch.attach('data', port2);
  void remote.restore(null);
  const live = () => watch.services.detection.changesSince(0).clusters[0];
  return {
    live,
    okToStop: (...node: string[]) => remote.okToStop({ node, host: [], rack: [], zone: [] }, new Set()),
    until: async (what: string, isSo: (status: ClusterStatus) => boolean | Promise<boolean>) => {
      for (const end = Date.now() + WAIT_MS; ; await sleep(100)) {
        const status = live()?.status;
        if (status !== undefined && (await isSo(status))) return status;
        assert.ok(Date.now() < end, `waited in vain until ${what}: ${JSON.stringify(status)}`);
      }
    },
    stop: async (): Promise<void> => {
      clearInterval(beat);
      stopping.abort();
      await ended;
      port1.close();
    },
  };
};
