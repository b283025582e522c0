import assert from 'node:assert/strict';

import { loadConfig } from '#lib/settings/load.ts';
import { projectionToJson } from '#lib/events/projection.ts';
import { renderText } from '#lib/messages/render.ts';
import type { ProbeAnswer, ProbeSpec } from '#lib/model/targets/probe.ts';
import type { Instant, Ms } from '#lib/model/time.ts';

import type { Effects, Input, Past } from '../machine.ts';
import type { MonitorConfig } from '../monitor-config.ts';
import { createMonitor } from '../monitor.ts';
import { TICK_MS } from '../self/self-monitoring.ts';
import { changesSince } from '../snapshots.ts';

/** A three-member etcd cluster, led by n1. */
export const CONFIG = `clusters:
  - name: kv
    system: etcd
    members:
      - { node: n1, address: "10.0.0.1:1", host: a }
      - { node: n2, address: "10.0.0.2:1", host: b }
      - { node: n3, address: "10.0.0.3:1", host: c }
`;
export const CANARY = 'self: { canary: ["10.0.0.9:53"] }\n';
export const EPOCH = Date.UTC(2026, 0, 1);
const STEP_MS = 10;

/** Cluster status events are tested elsewhere. */
const EVENTS = /^(node|monitor|quorum)\./;

export type Said = 'ok' | 'refused' | 'reset' | 'nothing';

/** A monitor with scripted probe results. It has no clock except the times of its inputs. */
export const begin = (
  probeResults: (node: string, at: Ms, endpoint: string) => Said,
  {
    past = null,
    from = 0,
    config = CONFIG,
    isInterim = false,
    defaults = {},
  }: { past?: Past | null; from?: Ms; config?: string; isInterim?: boolean; defaults?: Pick<MonitorConfig, 'defaultCanaries'> } = {},
) => {
  const loaded = loadConfig(config, 'q.yml');
  assert.ok(loaded.ok);
  const monitor = createMonitor({ name: 'm', boot: `b${from}`, isInterim });
  const lines: string[] = [];
  /** How often each metric was written. */
  const written = new Map<string | undefined, number>();
  const requested = new Map<string, { readonly spec: ProbeSpec; at: Ms }>();
  let landing: { readonly at: Ms; readonly input: Input }[] = [];
  let now = from;
  let pulse = 0;

  const instant = (): Instant => ({ wall: EPOCH + now, mono: now });
  const request = ({ key, node, endpoint, timeoutMs }: ProbeSpec): void => {
    const said = probeResults(node, now, endpoint);
    const sentAt = EPOCH + now;
    const at = now + (said === 'nothing' ? timeoutMs : STEP_MS);
    const body = { header: { member_id: node.slice(1) }, leader: '1', raftTerm: '2', raftIndex: '9' };
    const answer: ProbeAnswer = {
      sentAt,
      at: EPOCH + at,
      monoAt: at,
      outcome: said === 'nothing' ? 'timeout' : said,
      rttMs: said === 'nothing' ? null : STEP_MS,
      error: said === 'ok' ? null : said,
      body: said === 'ok' ? Buffer.from(JSON.stringify(body)) : null,
      status: said === 'ok' ? 200 : null,
    };
    landing.push({ at, input: { kind: 'answer', key, answer } });
  };
  const step = (input: Input): void => {
    const effects: Effects = monitor.step(input, instant());
    assert.deepEqual(effects.failures, []);
    for (const { at, kind, title } of effects.events)
      if (EVENTS.test(kind))
        lines.push(
          `${((at - EPOCH) / 1000).toFixed(1)} ${kind}: ${renderText(title, 'en')
            .replaceAll('\u00a0', ' ')
            .replace(/\d\d:\d\d:\d\d/, 'then')}`,
        );
    for (const { labels } of effects.series.flatMap(({ values }) => values))
      written.set(labels.__name__, (written.get(labels.__name__) ?? 0) + 1);
    for (const spec of effects.probes ?? []) requested.set(spec.key, { spec, at: now });
    for (const { key, afterMs } of effects.requests) {
      const probe = requested.get(key);
      if (probe !== undefined) probe.at = Math.min(probe.at, now + afterMs);
    }
  };
  step({ kind: 'restored', past });
  step({ kind: 'configured', config: { ...loaded.config, ...defaults }, discovered: new Map() });
  return {
    state: monitor.state,
    written,
    snapshot: () => changesSince(monitor.state, 0, instant()),
    /** Blocks the monitor's thread for some time while the others run. */
    block: (ms: Ms): void => {
      now += ms;
      pulse += ms / STEP_MS;
    },
    /** A process ends, which closes the connections held to it. */
    kill: (node: string): void => {
      for (const { spec } of requested.values())
        if (spec.node === node) step({ kind: 'reset', key: spec.key });
    },
    /** A client pushes a heartbeat to the job `edge`. */
    push: (node: string, labels: Readonly<Record<string, string>>, isRemote = false): void =>
      step({
        kind: 'heartbeats',
        jobs: ['edge'],
        heartbeats: [
          { node, labels, incarnation: null, seq: null, intervalMs: null, arrivedAt: EPOCH + now, isRemote },
        ],
      }),
    configure: (text: string): void => {
      const next = loadConfig(text, 'q.yml');
      assert.ok(next.ok);
      step({ kind: 'configured', config: next.config, discovered: new Map() });
    },
    /** The clusters of a node and its role in each, as pages get them. */
    rolesOf: (node: string): string[] | undefined =>
      changesSince(monitor.state, 0, instant())
        .nodes.find(({ status }) => status.id === node)
        ?.clusters.map(({ id, role }) => `${role} of ${id}`),
    past: (): Past => ({
      projection: projectionToJson(monitor.state.projection()),
      pools: monitor.state.learned(),
      lastAliveAt: EPOCH + now,
    }),
    /** @returns the events since the last call */
    run: (ms: Ms, isBehind = false): string[] => {
      for (const end = now + ms; now < end; now += STEP_MS) {
        pulse += 1;
        const due = landing.filter(({ at }) => at <= now);
        landing = landing.filter(({ at }) => at > now);
        for (const { input } of due) step(input);
        for (const probe of requested.values())
          if (probe.at <= now) {
            probe.at = now + (probe.spec.calmMs ?? probe.spec.intervalMs);
            request(probe.spec);
          }
        if (now % TICK_MS === 0) step({ kind: 'tick', isBehind, loopCounters: { main: pulse, data: pulse } });
      }
      return lines.splice(0);
    },
  };
};

