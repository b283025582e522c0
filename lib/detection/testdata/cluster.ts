import assert from 'node:assert/strict';

import { projectionToJson } from '#lib/events/projection.ts';
import type { ClientResult } from '#lib/model/targets/client-check.ts';
import type { Hold } from '#lib/model/targets/hold.ts';
import type { ProbeSpec } from '#lib/model/targets/probe.ts';
import { loadConfig } from '#lib/settings/load.ts';

import type { Input, Past } from '../machine.ts';
import { createMonitor } from '../monitor.ts';
import { TICK_MS } from '../self/self-monitoring.ts';
import type { Result } from './job.ts';

export const answered = (body: object | string): Result => ({
  outcome: 'ok',
  status: 200,
  body: Buffer.from(typeof body === 'string' ? body : JSON.stringify(body)),
});
export const checked = (result: ClientResult): Result => ({
  result,
  outcome: result.outcome === 'ok' ? 'ok' : 'unreachable',
});
export const held = (reason: Hold['reason'], result: Result): Result => ({
  ...result,
  isRepeated: true,
  hold: { reason, remainingMs: 30_000 },
});
export const BUSY = held('busy', { outcome: 'timeout', error: 'not sent' });
export const NOT_FOUND: Result = { outcome: 'http-status', status: 404, error: 'it answered 404' };
export const HANGS = checked({ outcome: 'failed', did: 'read', error: 'h:1: no answer in time' });

const usual = ({ node, endpoint, url }: ProbeSpec): Result => {
  if (endpoint === 'client') return checked({ outcome: 'ok', did: 'read' });
  if (endpoint === 'write') return checked({ outcome: 'ok', did: 'write' });
  if (endpoint === 'metrics') return answered('up 1\n');
  if (!url.endsWith('/status')) return answered({ health: 'true' });
  return answered({ header: { member_id: node.slice(1), cluster_id: '9' }, leader: '1', raftTerm: '2' });
};

/** A monitor in virtual time with an etcd `kv` that `n1` leads. Its probes get scripted results at once. */
export const playCluster = (settings: object = {}, past: Past | null = null, others: readonly object[] = []) => {
  const monitor = createMonitor({ name: 'm', boot: String(past?.lastAliveAt) });
  /** The probes whose wait was ended. */
  const released: string[] = [];
  /** The probes that were requested out of turn. */
  const requested = new Set<string>();
  let probes: readonly ProbeSpec[] = [];
  let now = past?.lastAliveAt ?? 0;
  const step = (input: Input): void => {
    const effects = monitor.step(input, { wall: now, mono: now });
    assert.deepEqual(effects.failures, []);
    probes = effects.probes ?? probes;
    for (const { key } of effects.requests) requested.add(key);
    for (const { key, endsWait } of effects.requests) if (endsWait) released.push(key);
  };
  const configure = (more: object, numbers = [1, 2, 3]): void => {
    const members = numbers.map((i) => ({ node: `n${i}`, address: `127.0.0.1:${i}` }));
    const loaded = loadConfig(JSON.stringify({ clusters: [{ name: 'kv', system: 'etcd', members, ...more }, ...others] }), 'q.yml');
    assert.ok(loaded.ok, JSON.stringify(loaded));
    step({ kind: 'configured', config: loaded.config, discovered: new Map() });
  };
  const status = () => monitor.state.projection().clusters.get('kv') ?? assert.fail('no verdict');
  step({ kind: 'restored', past });
  configure(settings);
  return {
    state: monitor.state,
    step,
    configure,
    status,
    released,
    requested,
    now: () => ({ wall: now, mono: now }),
    stall: (seconds: number): void => void (now += seconds * 1000),
    /** @param results by `node/endpoint`, endpoint or node @returns the level and the findings */
    run: (seconds: number, results: Readonly<Record<string, Result>> = {}): string => {
      for (const end = now + seconds * 1000; now < end; now += TICK_MS) {
        step({ kind: 'tick', loopCounters: { main: now, data: now } });
        for (const spec of probes.filter(({ intervalMs }) => now % intervalMs === 0)) {
          const { key, node, endpoint } = spec;
          const result = results[`${node}/${endpoint}`] ?? results[node] ?? results[endpoint] ?? usual(spec);
          const empty = { sentAt: now, at: now, monoAt: now, rttMs: 0, error: null, body: null, status: null };
          step({ kind: 'answer', key, answer: { ...empty, ...result } });
        }
      }
      const { level, findings = [] } = status();
      return [level, ...findings.map(({ kind, subjects }) => [kind, ...subjects].join(' '))].join(', ');
    },
    past: (): Past => ({
      projection: projectionToJson(monitor.state.projection()),
      pools: monitor.state.learned(),
      lastAliveAt: now,
    }),
  };
};
