import { setImmediate as nextTurn } from 'node:timers/promises';

import type { Input } from '#lib/detection/machine.ts';
import { createMonitor } from '#lib/detection/monitor.ts';
import { TICK_MS } from '#lib/detection/self/self-monitoring.ts';
import { configOf, freshFolder, START, start } from '#lib/detection/service/testdata/monitor.ts';
import { OK, REFUSED } from '#lib/detection/testdata/job.ts';
import { projectionToJson } from '#lib/events/projection.ts';
import { createTargetIngest } from '#lib/metrics/scrape/target.ts';
import type { TargetIngest } from '#lib/metrics/scrape/target.ts';
import type { Disk } from '#lib/metrics/service/journal-writer.ts';
import { scrapeTarget } from '#lib/metrics/service/testdata/scrape-target.ts';
import { openSampleWriter } from '#lib/metrics/storage/writer.ts';
import { TooManySeries } from '#lib/metrics/tsdb/appender.ts';
import type { NewEvent } from '#lib/model/event.ts';
import type { SeriesBatch } from '#lib/model/series/sample.ts';
import type { ProbeSpec } from '#lib/model/targets/probe.ts';
import { runSync } from '#lib/model/task.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { createClockMemory, createSteadyClock } from '#lib/runtime/steady-clock.ts';
import type { Config } from '#lib/settings/config.ts';

import { createClockSteps } from '../clock-steps.ts';
import { alertAppender, createStore, nodeAppender, supersedeAhead } from '../data-samples.ts';

/** Detection, samples, rules and delivery in one thread, on a clock that a test sets. Only the pods are made up. */

export interface Pod {
  isDead: boolean;
  /** Whether its counter of errors rises. */
  isFailing: boolean;
  errors: number;
}

const MAX_SERIES = 1000;
const SCRAPE_MS = 5000;
/** Nodes that are never broken. With them, nodes have more series than the share of one target. */
const OTHERS = Array.from({ length: 20 }, (_, i) => `other${i}:1`);

const configFor = (pods: Iterable<string>, url: string): Config =>
  configOf(
    JSON.stringify({
      storage: { max_series: MAX_SERIES },
      heartbeats: [{ name: 'web', interval: '1s', static_configs: [{ targets: [...OTHERS, ...pods] }] }],
      notify: {
        route: { receiver: 'all', group_by: ['alertname'], group_wait: '1s', group_interval: '5s' },
        receivers: [{ name: 'all', webhook_configs: [{ url }] }],
      },
    }),
  );

/** One run of the threads, from a start to a stop. */
const startRun = async (folder: string, disk: Disk, clock: Clock, first: Config, pods: Map<string, Pod>, boot: string) => {
  const samples = createStore(clock, () => first.storage);
  runSync(samples.open(folder));
  const lastAliveAt = samples.lastAt;
  await supersedeAhead(samples, async (...which) => runSync(samples.select(...which)), clock.wall());
  const parts = { clock, samples, boot, appender: alertAppender(samples) };
  const data = await start(folder, first, START, clock.wall() - (lastAliveAt ?? clock.wall()), parts);
  const monitor = createMonitor({ name: 'm', boot });
  const [nodeSeries, others] = [nodeAppender(samples), samples.appender()];
  const scraped = new Map<string, TargetIngest>();
  let probes: readonly ProbeSpec[] = [];
  const [events, series]: [NewEvent[], SeriesBatch[]] = [[], []];
  const step = (input: Input): void => {
    const effects = monitor.step(input, { wall: clock.wall(), mono: clock.mono() });
    probes = effects.probes ?? probes;
    events.push(...effects.events);
    series.push(...effects.series);
  };
  const configure = (config: Config): void => step({ kind: 'configured', config, discovered: new Map() });
  step({ kind: 'restored', past: { projection: projectionToJson(data.projection()), pools: {}, lastAliveAt } });
  configure(first);

  const probe = (): void => {
    for (const { key, node } of probes) {
      const times = { sentAt: clock.wall(), at: clock.wall(), monoAt: clock.mono() };
      const result = pods.get(node ?? '')?.isDead === true ? REFUSED : OK;
      step({ kind: 'answer', key, answer: { ...times, rttMs: null, error: null, body: null, status: null, ...result } });
    }
  };
  const scrape = (): void => {
    for (const [instance, ingest] of scraped) if (!pods.has(instance) && scraped.delete(instance)) ingest.stale(clock.wall());
    for (const [instance, pod] of pods) {
      const target = { ...scrapeTarget, labels: { job: 'pods', instance } };
      const ingest = scraped.get(instance) ?? createTargetIngest(target, samples.scrapeAppender());
      scraped.set(instance, ingest);
      pod.errors += pod.isFailing ? 50 : 0;
      const body = Buffer.from(`errors_total ${pod.errors}\n`);
      runSync(ingest.accept({ ok: true, status: 200, contentType: 'text/plain', body }, clock.wall(), 0));
    }
  };
  /** Series that are refused are lost, as in the product. */
  const unlessFull = (add: () => void): void => {
    try {
      add();
    } catch (cause) {
      if (!(cause instanceof TooManySeries)) throw cause;
    }
  };
  const deliver = async (): Promise<void> => {
    const added = events.splice(0);
    if (added.length > 0) await data.append(added);
    for (const batch of series.splice(0)) unlessFull(() => nodeSeries.append(batch));
    if (added.length > 0) data.alerting.stateChanged();
    for (let i = 0; i < 8; i += 1) await nextTurn();
    await data.alerting.replica.idle();
  };

  let ticks = 0;
  return {
    ...data,
    reload: (config: Config): Promise<void> => {
      configure(config);
      return data.alerting.configure(config);
    },
    /** Another writer takes all the room that there is. */
    fill: (): void => {
      for (let i = 0; i < MAX_SERIES; i += 1) {
        const values = [{ labels: { __name__: 'flood', id: `${clock.mono()}-${i}` }, value: 1 }];
        unlessFull(() => others.append({ at: clock.wall(), values, stale: [] }));
      }
    },
    /** Does what is due after `TICK_MS`. */
    tick: async (): Promise<void> => {
      const ms = (ticks += 1) * TICK_MS;
      if (ms % 1000 === TICK_MS) probe();
      // The first scrapes come later than the first evaluations.
      if (ms % SCRAPE_MS === 0) scrape();
      step({ kind: 'tick', loopCounters: { main: ticks, data: ticks } });
      if (ms % 500 === TICK_MS) await deliver();
      if (ms % SCRAPE_MS === 0) await samples.sealWhenDue(disk, clock.wall());
    },
    stop: async (): Promise<void> => {
      await deliver();
      await samples.commit(disk);
      await data.stop();
    },
  };
};

/** @param url of the webhook that gets all alerts */
export const startLongRun = async (url: string, pods: Map<string, Pod>) => {
  const folder = freshFolder();
  const writer = openSampleWriter(folder);
  const disk: Disk = {
    journal: async (record) => writer.journal(record),
    seal: (block) => writer.seal(block),
    end: async (refs, at) => writer.end(refs, at),
  };
  const system = { offsetMs: START, monoAt: 0, wall: () => system.monoAt + system.offsetMs, mono: () => system.monoAt };
  let memory = createClockMemory();
  let runs = 0;
  let startedAt: Ms = 0;
  const begin = () => {
    startedAt = system.mono();
    const clock = createSteadyClock(system, memory);
    return startRun(folder, disk, clock, configFor(pods.keys(), url), pods, `run${(runs += 1)}`);
  };
  let run = await begin();
  const restart = async (between: () => void): Promise<void> => {
    await run.stop();
    between();
    run = await begin();
  };
  const stepsOf = () => createClockSteps({ memory, mono: system.mono, troubles: () => [], restart, onStep: () => undefined });
  let followClock = stepsOf();
  return {
    system,
    run: () => run,
    /** Monotonic: since when Quorate has run without a break. */
    startedAt: () => startedAt,
    reload: () => run.reload(configFor(pods.keys(), url)),
    /** Stops the process for some time. */
    restart: (ms: Ms) =>
      restart(() => {
        system.monoAt += ms;
        memory = createClockMemory();
        followClock = stepsOf();
      }),
    /** Freezes the process for some time. */
    freeze: (ms: Ms): void => void (startedAt = system.monoAt += ms),
    second: async (): Promise<void> => {
      for (let ms = 0; ms < 1000; ms += TICK_MS) {
        system.monoAt += TICK_MS;
        await run.tick();
      }
      await followClock();
    },
    stop: async (): Promise<void> => {
      await run.stop();
      writer.close();
    },
  };
};
