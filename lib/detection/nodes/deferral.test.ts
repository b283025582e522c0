import assert from 'node:assert/strict';
import { test } from 'node:test';

import { Random } from '#bench/harness/random.ts';
import { loadConfig } from '#lib/settings/load.ts';
import { emptyProjection, projectionToJson } from '#lib/events/projection.ts';
import type { ProbeAnswer, ProbeSpec } from '#lib/model/targets/probe.ts';
import type { Instant, Ms } from '#lib/model/time.ts';

import type { Input } from '../machine.ts';
import { createMonitor } from '../monitor.ts';
import { createPools } from '../suspicion/pools.ts';
import { TICK_MS } from '../self/self-monitoring.ts';
import { nodeDetail } from '../snapshots.ts';

const NODES = 520;
/** When the monitor itself stops, and for how long. */
const STALLS_MS = new Map([
  [48_000, 4000],
  [52_500, 70_500],
]);
const END_MS = 126_000;
const EPOCH = Date.UTC(2026, 0, 1);

const configOf = (first: number) => {
  const targets = Array.from({ length: NODES - first }, (_, i) => `n${first + i}:80`);
  const job = `{ name: fleet, interval: 1s, pull: { path: /health }, static_configs: [{ targets: [${targets.join()}] }] }`;
  const loaded = loadConfig(`heartbeats: [${job}]`, 'q.yml');
  assert.ok(loaded.ok);
  return loaded.config;
};

/** In the first seconds of an empty pool, the heartbeats that it hasn't got yet would lower φ. */
const poolsOfAnHour = (): Record<string, string> => {
  const pools = createPools();
  const pool = pools.of('fleet', EPOCH);
  for (let i = 0; i < NODES * 3600; i += 1) pool.lateness.add(0);
  return pools.save();
};

/** What a node responds at some time; null: nothing. */
const responseOf = (node: string, at: Ms): Partial<ProbeAnswer> | null => {
  const failed = (outcome: ProbeAnswer['outcome']) => ({ outcome, error: outcome, status: null });
  if (node === 'n10:80' && at >= 20_000 && at < 35_000) return null;
  if (node === 'n11:80' && at >= 22_000 && at < 30_000) return failed(at < 23_000 ? 'reset' : 'refused');
  if (node === 'n12:80' && at >= 24_000 && at < 25_000) return failed('http-status');
  if (node === 'n13:80') return { body: Buffer.from(JSON.stringify({ incarnation: at < 26_000 ? 1 : 2 })) };
  return node === 'n14:80' ? { date: undefined } : {};
};

/** Monitors a fleet with some failures, and then without its first nodes. @param isDeferred by giving positions */
const monitorFleet = (isDeferred: boolean) => {
  const monitor = createMonitor({ name: 'm', boot: 'b' });
  const random = new Random(5);
  const events: string[] = [];
  const values: string[] = [];
  let probes: readonly ProbeSpec[] = [];
  const instant = (mono: Ms): Instant => ({ wall: EPOCH + mono, mono });
  const step = (input: Input, at: Ms): void => {
    const effects = monitor.step(input, instant(at));
    assert.deepEqual(effects.failures, []);
    probes = effects.probes ?? probes;
    for (const { kind, node } of effects.events) events.push(`${Math.floor(at / 1000)} ${kind} ${node}`);
    for (const { labels, value } of effects.series.flatMap((batch) => batch.values))
      if (/silent|probe/.test(labels.__name__ ?? '') && /^n[2-9]/.test(labels.node ?? ''))
        values.push(`${labels.__name__} ${labels.node} ${value}`);
  };
  step(
    {
      kind: 'restored',
      past: { projection: projectionToJson(emptyProjection), pools: poolsOfAnHour(), lastAliveAt: null },
    },
    0,
  );
  step({ kind: 'configured', config: configOf(0), discovered: new Map() }, 0);
  for (let now = 0; now < END_MS; now += TICK_MS) {
    now += STALLS_MS.get(now) ?? 0;
    if (now === 41_500) step({ kind: 'configured', config: configOf(3), discovered: new Map() }, now);
    step({ kind: 'tick', loopCounters: { main: now, data: now } }, now);
    for (const [index, { key, node }] of (now % 1000 === 0 ? probes : []).entries()) {
      const response = responseOf(node, now);
      const rttMs = 1 + index / 20 + random.next() / 20;
      const [sentAt, monoAt] = [EPOCH + now, now + rttMs];
      const usual = { sentAt, at: EPOCH + monoAt, monoAt, rttMs, date: sentAt, status: 200 };
      const answer: ProbeAnswer = { ...usual, outcome: 'ok', error: null, body: null, ...response };
      if (response !== null) step({ kind: 'answer', key, answer, ...(isDeferred ? { index } : {}) }, monoAt);
    }
  }
  const end = instant(END_MS);
  const learned = JSON.stringify(monitor.state.learned());
  const nodes = [...monitor.state.nodes].map(([id, entry]) => {
    const { samples, meanMs, stdDevMs, silentMs, recent } =
      nodeDetail(monitor.state, id, end) ?? assert.fail();
    return {
      id,
      samples,
      meanMs,
      stdDevMs,
      silentMs,
      recent,
      offset: entry.clock.offset(end),
      ...entry.decision,
    };
  });
  return { events, values, nodes, hadBacklog: learned !== JSON.stringify(monitor.state.learned()) };
};

test('nodes whose heartbeats are deferred have the same events, series and statistics as without that', () => {
  const { hadBacklog, ...deferred } = monitorFleet(true);
  assert.deepEqual({ ...deferred, hadBacklog: !hadBacklog }, monitorFleet(false));
  assert.ok(hadBacklog);
  for (const event of ['node.down n10:80', 'node.down n11:80', 'node.restarted n13:80'])
    assert.ok(
      deferred.events.some((line) => line.endsWith(event)),
      event,
    );
});
