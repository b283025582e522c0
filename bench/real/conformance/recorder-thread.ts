import { parentPort, workerData } from 'node:worker_threads';

import { familiesOf } from '#lib/consensus/readings/rules.ts';
import { createPlannedProber } from '#lib/detection/service/planned-prober.ts';
import { createWatch } from '#lib/engine/watch.ts';
import { createOutbox } from '#lib/events/service/outbox.ts';
import { onlyNames } from '#lib/metrics/exposition/families.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import { systemClock } from '#lib/runtime/clock.ts';
import { createLoopCounters } from '#lib/runtime/loop-heartbeat.ts';
import { loadConfig } from '#lib/settings/load.ts';
import { systemOf } from '#lib/systems/registry.ts';
import { socketOf } from '#lib/systems/service/socket-of.ts';

import { inspectionOf, requestOf } from './recording.ts';
import type { Listed, Reset, Response } from './recording.ts';

// Monitors a cluster as the thread `watch` does, and posts each response. When asked, it posts the members that it has found.

const loaded = loadConfig(JSON.stringify(workerData), 'quorate.yml');
if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
const system = systemOf(loaded.config.clusters[0]?.system ?? '');
const post = (message: Response | Reset | Listed[]): void => parentPort?.postMessage(message);

/** Of metrics, only those that the system's rules read. */
const textOf = (endpoint: string, { body, result }: ProbeAnswer): string | null => {
  if (result !== undefined) return JSON.stringify(result);
  if (body === null) return null;
  const parse = system?.endpoints[endpoint]?.parse;
  const families =
    typeof parse === 'object' ? new Set(parse.families) : familiesOf(system?.fields[endpoint] ?? {});
  return Buffer.from(
    parse === 'metrics' || typeof parse === 'object' ? onlyNames(body, families) : body,
  ).toString();
};

const proberOf: typeof createPlannedProber = (target, options) => {
  const onReset = (): void => {
    post({ host: socketOf(target).host, at: Date.now() });
    options.onReset();
  };
  const prober = createPlannedProber(target, { ...options, onReset });
  const { endpoint, reads } = options.spec;
  const isInspection = endpoint === 'inspection';
  /** A request that a change of the plan ends says nothing about the member. */
  let isClosed = false;
  return {
    close: () => {
      isClosed = true;
      prober.close();
    },
    probe: (fresh, done) =>
      prober.probe(fresh, (answer) => {
        const { sentAt, at, outcome, status, error, accepted } = answer;
        const body = textOf(endpoint === 'liveness' ? (system?.liveness ?? '') : endpoint, answer);
        // No fault of the suite changes a setting, and they are large.
        if (!isClosed && !(isInspection && reads === 'settings'))
          post({
            request: isInspection ? inspectionOf(reads, target) : requestOf(target),
            sentAt,
            afterMs: at - sentAt,
            outcome,
            status,
            error,
            accepted,
            isClosed: answer.isClosed,
            body,
          });
        done(answer);
      }),
  };
};

// The other threads would show by these that they run.
const loopCounters = createLoopCounters();
const counters = new Int32Array(loopCounters);
setInterval(() => counters.fill((counters[0] ?? 0) + 1), 20);

const options = { monitor: 'recorder', boot: 'only', config: loaded.config, found: [], loopCounters };
const outbox = { ...createOutbox(options.boot), add: () => undefined };
const watch = createWatch(options, systemClock, Math.random, proberOf, outbox);
parentPort?.on('message', () => {
  const members = watch.state.groups.values().next().value?.plan.members ?? [];
  post(members.flatMap(({ node, address }) => (address === null ? [] : { node, address })));
});
await watch.run(new AbortController().signal);
