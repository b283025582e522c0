import assert from 'node:assert/strict';

import { projectionToJson } from '#lib/events/projection.ts';
import type { NodeStatus } from '#lib/events/projection.ts';
import type { NewEvent } from '#lib/model/event.ts';
import { labelsKey } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { ProbeAnswer, ProbeSpec } from '#lib/model/targets/probe.ts';
import type { Ms } from '#lib/model/time.ts';
import { loadConfig } from '#lib/settings/load.ts';

import type { Input, Past } from '../machine.ts';
import { createMonitor } from '../monitor.ts';
import { TICK_MS } from '../self/self-monitoring.ts';

export type Result = Pick<ProbeAnswer, 'outcome'> & Partial<ProbeAnswer>;

export const OK: Result = { outcome: 'ok', rttMs: 20 };
export const ERROR: Result = { outcome: 'http-status', status: 500, error: '/ answered 500' };
export const REFUSED: Result = { outcome: 'refused', error: 'connect ECONNREFUSED' };
export const FROZEN: Result = { outcome: 'timeout', error: 'no answer', accepted: true, isProvisional: true };
export const LOST: Result = { ...FROZEN, accepted: false, isHostLost: true };

/** A job `web` with the nodes `h:1`, `h:2` and `h:3`. */
export const jobWith = (keys = 'interval: 1s'): string =>
  `heartbeats: [{ name: web, ${keys}, static_configs: [{ targets: ["h:1", "h:2", "h:3"] }] }]`;

/** A monitor in virtual time whose probes, also the extra ones, get scripted results at once. */
export const playJob = (config = jobWith(), past: Past | null = null) => {
  const monitor = createMonitor({ name: 'm', boot: String(past?.lastAliveAt) });
  const events: NewEvent[] = [];
  const extraAt = new Map<string, Ms>();
  /** The last value of each series that hasn't ended. */
  const series = new Map<string, { readonly labels: Labels; readonly value: number }>();
  let probes: readonly ProbeSpec[] = [];
  let now = past?.lastAliveAt ?? 0;
  const step = (input: Input): void => {
    const effects = monitor.step(input, { wall: now, mono: now });
    assert.deepEqual(effects.failures, []);
    probes = effects.probes ?? probes;
    events.push(...effects.events);
    for (const { values, stale } of effects.series) {
      for (const labels of stale) series.delete(labelsKey(labels));
      for (const sample of values) series.set(labelsKey(sample.labels), sample);
    }
    for (const { key, afterMs } of effects.requests) extraAt.set(key, now + afterMs);
  };
  const configure = (text: string): void => {
    const loaded = loadConfig(text, 'q.yml');
    assert.ok(loaded.ok, JSON.stringify(loaded));
    step({ kind: 'configured', config: loaded.config, discovered: new Map() });
  };
  const node = (id = 'h:1'): NodeStatus => monitor.state.projection().nodes.get(id) ?? assert.fail(id);
  /** @param result that of `h:1` @param others that of all other nodes */
  const run = (seconds: number, result: Result | (() => Result) = OK, others = OK): NodeStatus => {
    for (const end = now + seconds * 1000; now < end; now += TICK_MS) {
      for (const { key, node: id, intervalMs } of probes) {
        if (now % intervalMs !== 0 && now < (extraAt.get(key) ?? Infinity)) continue;
        extraAt.delete(key);
        const own = id !== 'h:1' ? others : typeof result === 'function' ? result() : result;
        const empty = { sentAt: now, at: now, monoAt: now, rttMs: null, error: null, body: null, status: null };
        step({ kind: 'answer', key, answer: { ...empty, ...own } });
      }
      step({ kind: 'tick', loopCounters: { main: now, data: now } });
    }
    return node();
  };
  step({ kind: 'restored', past });
  configure(config);
  return {
    state: monitor.state,
    configure,
    step,
    node,
    run,
    /** The current value of a series of `h:1`. */
    valueOf: (name: string): number | undefined =>
      series.values().find(({ labels }) => labels.__name__ === name && labels.node === 'h:1')?.value,
    /** The kinds of finding that rules can see. */
    kinds: () => [...series.values()].flatMap(({ labels }) => (labels.__name__ === 'quorate_cluster_finding' ? [labels.kind] : [])),
    count: (kind: NewEvent['kind']): number => events.filter((event) => event.kind === kind).length,
    push: (name: string, job = 'web'): void =>
      step({
        kind: 'heartbeats',
        jobs: [job],
        heartbeats: [{ node: name, labels: {}, incarnation: null, seq: null, intervalMs: null, arrivedAt: now }],
      }),
    /** In whole seconds; Infinity: not within two minutes. */
    secondsUntilDown: (result: Result): number => {
      for (let seconds = 1; seconds <= 120; seconds += 1) if (run(1, result).state === 'down') return seconds;
      return Infinity;
    },
    past: (): Past => ({
      projection: projectionToJson(monitor.state.projection()),
      pools: monitor.state.learned(),
      lastAliveAt: now,
    }),
  };
};
