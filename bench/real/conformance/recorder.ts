import { Worker } from 'node:worker_threads';

import { COMPILE_CACHE } from '#bench/harness/cluster/monitor.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Period } from './outcome.ts';
import type { Listed, Recording, Reset, Response } from './recording.ts';
import type { Cluster } from './scene.ts';
import { logsAround, neutralizerOf } from './shipper.ts';

const BASELINE_MS = 6000;

/** The same keys without what a replay doesn't have: files, and a network in which to ask seeds. */
const forReplay = (keys: unknown, members: readonly Listed[]): unknown => {
  if (Array.isArray(keys)) return keys.map((each: unknown) => forReplay(each, members));
  if (typeof keys !== 'object' || keys === null) return keys;
  return Object.fromEntries(
    Object.entries(keys).flatMap(([key, value]: [string, unknown]) => {
      if (key === 'tls_config') return [];
      if (key === 'seeds') return [['members', members]];
      if (key.endsWith('_file')) return [[key.replace(/_file$/, ''), 'secret']];
      return [[key, forReplay(value, members)]];
    }),
  );
};

/** Begins to record what a cluster responds to Quorate's requests. @param config the content of `quorate.yml` */
export const startRecorder = (config: object) => {
  const began = Date.now();
  const responses: Response[] = [];
  const resets: Reset[] = [];
  let members: readonly Listed[] = [];
  const worker = new Worker(new URL('recorder-thread.ts', import.meta.url), {
    workerData: config,
    env: { ...process.env, NODE_COMPILE_CACHE: COMPILE_CACHE },
  });
  worker.on('message', (message: Response | Reset | Listed[]) => {
    if (Array.isArray(message)) members = message;
    else if ('request' in message) responses.push(message);
    else resets.push(message);
  });
  return {
    /** Waits until it has recorded the healthy cluster for a while, and notes the members. */
    awaitBaseline: async (baselineMs: Ms = BASELINE_MS): Promise<void> => {
      const isLongEnough = (): boolean => Date.now() - (responses[0]?.sentAt ?? Infinity) > baselineMs;
      await eventually('a baseline is recorded', isLongEnough);
      worker.postMessage(null);
    },
    stop: (): Promise<unknown> => worker.terminate(),
    /** @param fault from its beginning until now */
    finish: async (
      fault: Period,
      { operator, logs }: Pick<Cluster, 'operator' | 'logs'>,
    ): Promise<Recording> => {
      const neutral = neutralizerOf(operator);
      await worker.terminate();
      const zero = fault.from;
      return {
        config: forReplay(config, members),
        endMs: fault.to - zero,
        responses: responses.map((each) => ({
          ...each,
          sentAt: each.sentAt - zero,
          body: each.body && neutral(each.body),
        })),
        resets: resets.map(({ host, at }) => ({ host, at: at - zero })),
        writes: operator.writes
          .filter(({ from }) => from >= began)
          .map(({ from, to, isAccepted }) => ({ from: from - zero, to: to - zero, isAccepted })),
        logs: logsAround(logs, fault),
      };
    },
  };
};
