import assert from 'node:assert/strict';

import { loadConfig } from '#lib/settings/load.ts';
import type { Input, Past } from '#lib/detection/machine.ts';
import { createMonitor } from '#lib/detection/monitor.ts';
import { TICK_MS } from '#lib/detection/self/self-monitoring.ts';
import { projectionToJson } from '#lib/events/projection.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Sample } from '#lib/model/series/sample.ts';
import { runSync } from '#lib/model/task.ts';

import { createSeriesReader } from '../readings.ts';
import type { SeriesStore } from '../recent.ts';

/** The lines of each target, by `instance` or `job/instance`. The value `rising` is that of a counter. */
export type Scrapes = Readonly<Record<string, readonly string[]>>;

const INTERVAL_MS = 5000;
const EPOCH = Date.UTC(2026, 0, 1);

/** A monitor in virtual time, with series as from a sender that doesn't mark their end. */
export const createWorld = (config = '') => {
  const series = new Map<string, { labels: Labels; samples: Sample[] }>();
  const store: SeriesStore = {
    select: (matchers, from, _to, steps) =>
      series
        .values()
        .filter(({ labels }) => matchers.every(({ name, value }) => (labels[name] ?? '') === value))
        .map(({ labels, samples }) => ({ labels, samples: samples.filter(({ at }) => at >= from).slice(steps === null ? 0 : -1) })),
  };
  const readSeries = createSeriesReader(store);
  let now = 0;
  let monitor: ReturnType<typeof createMonitor>;
  const step = (input: Input): void => assert.deepEqual(monitor.step(input, { wall: EPOCH + now, mono: now }).failures, []);
  const start = (past: Past | null): void => {
    const loaded = loadConfig(config, 'q.yml');
    assert.ok(loaded.ok);
    monitor = createMonitor({ name: 'm', boot: `b${now}` });
    step({ kind: 'restored', past });
    step({ kind: 'configured', config: loaded.config, discovered: new Map() });
  };
  const append = (target: string, line: string): void => {
    const [instance = '', job = 'job'] = target.split('/').reverse();
    const [, name = '', pairs = '', value] = /^(\w+)(.*) (\S+)$/.exec(line) ?? [];
    const own = pairs.matchAll(/(\w+)="([^"]+)"/g).map(([, label = '', text = '']) => [label, text] as const);
    const key = target + name + pairs;
    const entry = series.get(key) ?? { labels: { __name__: name, job, instance, ...Object.fromEntries(own) }, samples: [] };
    entry.samples.push({ at: EPOCH + now, value: value === 'rising' ? now : Number(value), stale: false });
    series.set(key, entry);
  };
  start(null);
  return {
    /** @returns the id, level and leader of each cluster */
    run: (scrapes: Scrapes, ms = 45_000): string => {
      for (const end = now + ms; now < end; now += TICK_MS) {
        if (now % INTERVAL_MS === 0) {
          for (const [target, lines] of Object.entries(scrapes)) for (const line of lines) append(target, line);
          step({ kind: 'series', readings: runSync(readSeries(EPOCH + now)) });
        }
        step({ kind: 'tick', loopCounters: { main: now / 10, data: now / 10 } });
      }
      return [...monitor.state.projection().clusters.values()]
        .map(({ id, level, leader }) => `${id} ${level} ${leader?.node ?? '-'}`)
        .join(', ');
    },
    step,
    inspect: () => [monitor.state, now] as const,
    members: (): string[] => [...monitor.state.projection().clusters.values()].flatMap(({ members }) => members.map(({ node }) => node)).sort(),
    /** Without the series. */
    restart: (): void => {
      const { projection, learned } = monitor.state;
      series.clear();
      start({ projection: projectionToJson(projection()), pools: learned(), lastAliveAt: EPOCH + now });
    },
  };
};
