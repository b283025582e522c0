import assert from 'node:assert/strict';

import { projectionToJson } from '#lib/events/projection.ts';
import type { NewEvent } from '#lib/model/event.ts';
import type { ProbeAnswer, ProbeSpec } from '#lib/model/targets/probe.ts';
import type { Ms } from '#lib/model/time.ts';
import { loadConfig } from '#lib/settings/load.ts';

import type { Input, Past } from '../machine.ts';
import { createMonitor } from '../monitor.ts';
import { TICK_MS } from '../self/self-monitoring.ts';

const MEMBERS = ['n1', 'n2', 'n3'];
/** A Raft group `kv`, a check `web` and a job `edge` whose node `e1` pushes. All are on this machine. */
const CONFIG = `clusters:
  - name: kv
    system: raft
    members: [${MEMBERS.map((node, i) => `{ node: ${node}, address: "127.0.0.1:${i + 1}", host: h${i} }`).join()}]
heartbeats:
  - { name: web, interval: 1s, static_configs: [{ targets: ["127.0.0.1:9"], labels: { node: w1 } }] }
  - { name: edge, push: { interval: 1s } }
`;
const STEP_MS = 10;

/** A monitor in virtual time that only runs when the test lets it. */
export const playStarved = (past: Past | null = null) => {
  const monitor = createMonitor({ name: 'm', boot: String(past?.lastAliveAt) });
  const world = {
    /** They neither answer nor push. */
    silent: new Set<string>(),
    /** Whether the silent ones refuse connections. */
    refuses: false,
    /** What members say of the silent ones; null: nothing. */
    peersHear: null as boolean | null,
    leader: 'n1' as string | null,
    isMainBlocked: false,
    isDataBlocked: false,
    isSliced: false,
    queuedMs: 0,
  };
  const events: NewEvent[] = [];
  const series = new Map<string, number>();
  const delays: number[] = [];
  const probes = new Map<string, { readonly spec: ProbeSpec; dueAt: Ms; flight: ProbeAnswer | null }>();
  let now = past?.lastAliveAt ?? 0;
  let [pushedAt, main, data] = [-Infinity, 0, 0];

  const step = (input: Input): void => {
    const effects = monitor.step(input, { wall: now, mono: now });
    assert.deepEqual(effects.failures, []);
    events.push(...effects.events);
    for (const { labels, value } of effects.series.flatMap(({ values }) => values)) {
      if (labels.__name__ === 'quorate_monitor_delay_seconds') delays.push(value);
      series.set([labels.__name__, labels.node ?? labels.cluster, labels.state].join(' ').trim(), value);
    }
    for (const spec of effects.probes ?? [])
      if (!probes.has(spec.key)) probes.set(spec.key, { spec, dueAt: now, flight: null });
    for (const { key, afterMs } of effects.requests) {
      const probe = probes.get(key);
      if (probe !== undefined) probe.dueAt = Math.min(probe.dueAt, now + afterMs);
    }
  };
  const statusOf = (node: string): object => ({
    state: world.leader === null ? 'candidate' : node === world.leader ? 'leader' : 'follower',
    leader: world.leader,
    term: 2,
    voters: MEMBERS,
    peers: MEMBERS.filter((id) => id !== node).flatMap((id) => {
      const up = world.silent.has(id) ? world.peersHear : true;
      return up === null ? [] : { id, up };
    }),
  });
  const answerTo = ({ node, timeoutMs }: ProbeSpec): ProbeAnswer => {
    const at = now + (world.silent.has(node) && !world.refuses ? timeoutMs : STEP_MS);
    const times = { sentAt: now, at, monoAt: at };
    const body = Buffer.from(JSON.stringify(statusOf(node)));
    return world.silent.has(node)
      ? { ...times, outcome: world.refuses ? 'refused' : 'timeout', rttMs: null, error: 'no answer', body: null, status: null }
      : { ...times, outcome: 'ok', rttMs: STEP_MS, error: null, body, status: 200 };
  };
  const push = (): void => {
    if (now - pushedAt < 1000 || world.silent.has('e1') || world.isMainBlocked) return;
    pushedAt = now;
    const heartbeat = { node: 'e1', labels: {}, incarnation: null, seq: null, intervalMs: null };
    step({ kind: 'heartbeats', jobs: ['edge'], heartbeats: [{ ...heartbeat, arrivedAt: now }] });
  };
  /** As in the event loop, a tick comes before the responses that have arrived meanwhile. */
  const run = (ms: Ms): void => {
    for (const end = now + ms; now < end; now += STEP_MS) {
      if (!world.isMainBlocked) main = now;
      if (!world.isDataBlocked) data = now;
      const { isSliced, queuedMs } = world;
      if (now % TICK_MS === 0) step({ kind: 'tick', loopCounters: { main, data }, isSliced, queuedMs });
      for (const [key, probe] of probes) {
        const { flight, spec } = probe;
        if (flight !== null && flight.at <= now) {
          probe.flight = null;
          step({ kind: 'answer', key, answer: { ...flight, at: now, monoAt: now } });
        } else if (flight === null && probe.dueAt <= now) {
          probe.dueAt = now + spec.intervalMs;
          probe.flight = answerTo(spec);
        }
      }
      push();
    }
  };
  const configure = (text: string): void => {
    const loaded = loadConfig(text, 'q.yml');
    assert.ok(loaded.ok, JSON.stringify(loaded));
    step({ kind: 'configured', config: loaded.config, discovered: new Map() });
  };
  step({ kind: 'restored', past });
  configure(CONFIG);
  const { projection, learned } = monitor.state;
  return {
    world,
    series,
    delays,
    configure,
    state: monitor.state,
    now: () => now,
    run,
    /** Stalls and runs by turns, for about `ms`. */
    starve: (ms: Ms, stallMs: Ms, runMs: Ms): void => {
      for (const end = now + ms; now < end; run(runMs)) now += stallMs;
    },
    node: (id: string) => projection().nodes.get(id) ?? assert.fail(id),
    cluster: (id: string) => projection().clusters.get(id) ?? assert.fail(id),
    /** Those since the last call that aren't about the monitor. */
    events: (): string[] =>
      events.splice(0).flatMap(({ kind, node, cluster }) => (kind.startsWith('monitor.') ? [] : `${kind} ${node ?? cluster}`)),
    past: (): Past => ({ projection: projectionToJson(projection()), pools: learned(), lastAliveAt: now }),
  };
};
