import assert from 'node:assert/strict';

import type { LiveChanges } from '#lib/detection/live.ts';
import type { Effects, Input } from '#lib/detection/machine.ts';
import { createMonitor } from '#lib/detection/monitor.ts';
import { TICK_MS } from '#lib/detection/self/self-monitoring.ts';
import { changesSince } from '#lib/detection/snapshots.ts';
import type { MonitorState } from '#lib/detection/state.ts';
import { loadConfig } from '#lib/settings/load.ts';
import type { EventDraft } from '#lib/model/event.ts';
import type { MachineReading } from '#lib/model/clusters/machine-reading.ts';
import type { ProbeAnswer, ProbeSpec } from '#lib/model/targets/probe.ts';
import type { ReachedLimit } from '#lib/model/risks/limit.ts';
import type { Symptom } from '#lib/model/clusters/symptom.ts';
import type { Instant, Ms } from '#lib/model/time.ts';

const IDS = ['kv-1', 'kv-2', 'kv-3', 'kv-4', 'kv-5'];
/** A Raft cluster of five members, each with an exporter on its host. */
const CONFIG = `clusters:
  - name: kv
    system: raft
    members:
${IDS.map((id, i) => `      - { node: ${id}, address: "10.0.0.${i}:1", host: h${i} }`).join('\n')}
heartbeats:
  - name: exporter
    pull: { path: / }
    static_configs:
${IDS.map((_id, i) => `      - { targets: ["10.0.0.${i}:2"], labels: { host: h${i} } }`).join('\n')}
  - { name: edge, push: {} }
`;
export const EPOCH = Date.UTC(2026, 0, 1);
const STEP_MS = 50;

/** Failed probes of a node that is there. */
const WRONG_ANSWERS = {
  expired: { outcome: 'tls', error: 'certificate has expired' },
  untrusted: { outcome: 'tls', error: 'self-signed certificate' },
  'not-found': { outcome: 'http-status', error: 'it answered 404', status: 404 },
  'not-ready': { outcome: 'http-status', error: 'it answered 503', status: 503 },
  'other-body': { outcome: 'http-status', error: 'the body doesn’t match', status: 200 },
} as const;

export type Outcome = 'ok' | 'refused' | 'timeout' | keyof typeof WRONG_ANSWERS;

/** How each node responds to the monitor, and whether a member receives from a peer, over time. */
export interface Scenario {
  readonly answers: (node: string, now: Ms) => Outcome;
  readonly hears: (node: string, peer: string, now: Ms) => boolean;
  /** Additional fields of a member's status. */
  readonly adds?: (node: string, now: Ms) => object;
  /** The response time; 1 ms by default. */
  readonly rttMs?: (node: string, now: Ms) => Ms;
  /** How far a node's clock is ahead; `m` is the monitor itself. */
  readonly clock?: (node: string, now: Ms) => Ms;
  /** Receives the events and series. */
  readonly store?: (effects: Effects) => void;
}

const statusOf = (node: string, hears: (peer: string) => boolean): object => ({
  state: node === 'kv-1' ? 'leader' : 'follower',
  term: 3,
  leader: 'kv-1',
  commitIndex: 9,
  appliedIndex: 9,
  lastIndex: 9,
  voters: IDS,
  pendingProposals: 0,
  incarnation: 'first',
  peers: IDS.filter((id) => id !== node).map((id) => ({ id, up: hears(id), lastHeardMs: 9, rttMs: 1 })),
});

export interface PlayedMonitor {
  readonly state: MonitorState;
  /** Reads the live state, like a client. */
  changesSince(version: number): LiveChanges;
  emit(event: EventDraft): void;
  /** Sends a heartbeat of a node that claims to run on `host`. */
  push(node: string, host: string): void;
  /** Sets the nodes that are in maintenance. */
  maintain(nodes: readonly string[]): void;
  /** Delivers machine readings from exporters. */
  measure(machines: readonly MachineReading[]): void;
  /** Delivers the limits that nodes have reached. */
  reach(limits: readonly ReachedLimit[]): void;
  /** Delivers what logs and traces say about nodes. */
  report(symptoms: readonly Symptom[]): void;
  /**
   * Advances the virtual time.
   * @param each called at every step
   */
  run(ms: Ms, each: (at: Instant) => void): void;
}

/** Runs the real monitor with five simulated members, in virtual time. */
export const playMonitor = ({
  answers,
  hears,
  adds,
  rttMs = () => 1,
  clock = () => 0,
  store = () => undefined,
}: Scenario): PlayedMonitor => {
  const loaded = loadConfig(CONFIG, 'q.yml');
  assert.ok(loaded.ok, JSON.stringify(loaded));
  const monitor = createMonitor({ name: 'm', boot: 'b' });
  let probes: readonly ProbeSpec[] = [];
  const dueAt = new Map<string, Ms>();
  let landing: { readonly at: Ms; readonly key: string; readonly answer: ProbeAnswer }[] = [];
  let now = 0;
  const wallOf = (node: string, at: Ms): Ms => EPOCH + at + clock(node, at);

  const step = (input: Input): void => {
    const effects = monitor.step(input, { wall: wallOf('m', now), mono: now });
    assert.deepEqual(effects.failures, []);
    probes = effects.probes ?? probes;
    store(effects);
    for (const { key, afterMs } of effects.requests)
      dueAt.set(key, Math.min(dueAt.get(key) ?? 0, now + afterMs));
  };
  const request = ({ key, node, timeoutMs }: ProbeSpec): void => {
    const outcome = answers(node, now);
    const at = now + (outcome === 'timeout' ? timeoutMs : STEP_MS);
    const isOk = outcome === 'ok';
    const status = { ...statusOf(node, (peer) => hears(node, peer, now)), ...adds?.(node, now) };
    const answer = {
      sentAt: wallOf('m', now),
      at: wallOf('m', at),
      monoAt: at,
      rttMs: isOk ? rttMs(node, now) : null,
      error: isOk ? null : outcome,
      body: isOk ? Buffer.from(JSON.stringify(status)) : null,
      status: isOk ? 200 : null,
      date: isOk ? Math.floor(wallOf(node, at) / 1000) * 1000 : undefined,
      ...(isOk || outcome === 'refused' || outcome === 'timeout' ? { outcome } : WRONG_ANSWERS[outcome]),
    };
    landing.push({ at, key, answer });
  };

  step({ kind: 'restored', past: null });
  step({ kind: 'configured', config: loaded.config, discovered: new Map() });
  return {
    state: monitor.state,
    changesSince: (version) => {
      const changes = changesSince(monitor.state, version, { wall: wallOf('m', now), mono: now });
      step({ kind: 'snapshot-taken', nodes: changes.nodes });
      return changes;
    },
    emit: (event) => step({ kind: 'event', event, actor: null }),
    push: (node, host) => {
      const unknown = { incarnation: null, seq: null, intervalMs: null };
      const heartbeat = { node, labels: { host }, arrivedAt: wallOf('m', now), ...unknown };
      step({ kind: 'heartbeats', heartbeats: [heartbeat], jobs: ['edge'] });
    },
    maintain: (nodes) => step({ kind: 'maintained', nodes }),
    measure: (machines) => step({ kind: 'measured', machines }),
    reach: (limits) => step({ kind: 'reached', limits }),
    report: (symptoms) => step({ kind: 'symptoms', symptoms }),
    run: (ms, each) => {
      for (const end = now + ms; now < end; now += STEP_MS) {
        const due = landing.filter(({ at }) => at <= now);
        landing = landing.filter(({ at }) => at > now);
        for (const { key, answer } of due) step({ kind: 'answer', key, answer });
        for (const spec of probes)
          if ((dueAt.get(spec.key) ?? 0) <= now) {
            dueAt.set(spec.key, now + spec.intervalMs);
            request(spec);
          }
        const pulse = now / 10;
        if (now % TICK_MS === 0) step({ kind: 'tick', loopCounters: { main: pulse, data: pulse } });
        each({ wall: wallOf('m', now), mono: now });
      }
    },
  };
};
