import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { after, before, test } from 'node:test';

import { z } from 'zod';

import { eventually } from '#bench/harness/wait.ts';
import type { FaultCommand } from '#demo/description.ts';
import { startSampleCluster } from '#demo/supervisor.ts';
import type { SampleCluster } from '#demo/supervisor.ts';
import { explain } from '#lib/diagnosis/explain/explain.ts';
import { loadConfig } from '#lib/settings/load.ts';
import { createWatch } from '#lib/engine/watch.ts';
import { systemClock } from '#lib/runtime/clock.ts';
import { createLoopCounters } from '#lib/runtime/loop-heartbeat.ts';

/**
 * Runs the monitor against the real processes of the sample cluster: it must diagnose each fault, and clear the
 * diagnosis once the fault is healed.
 */
const WAIT_MS = 60_000;
const stopping = new AbortController();
let dir = '';
let sample: SampleCluster;
let watch: ReturnType<typeof createWatch>;
let ended: Promise<void>;

before(async () => {
  dir = await mkdtemp(path.join(tmpdir(), 'quorate-faults-'));
  sample = await startSampleCluster({ dir, log: () => undefined, signal: stopping.signal });
  const [kv] = sample.config().clusters;
  assert.ok(kv !== undefined);
  // Each member gets its own host, so that no neighbor shows whether the host is alive.
  const members = kv.members.map(({ node, address }) => ({ node, address, host: `host-of-${node}` }));
  const loaded = loadConfig(
    JSON.stringify({
      clusters: [{ name: 'kv', system: 'raft', members }],
      detection: { max_silence: '5s' },
    }),
    'q.yml',
  );
  assert.ok(loaded.ok, JSON.stringify(loaded));
  const options = {
    monitor: 'm',
    boot: 'b',
    config: loaded.config,
    found: [],
    loopCounters: createLoopCounters(),
  };
  watch = createWatch(options, systemClock, Math.random);
  ended = watch.run(stopping.signal);
  await until('the cluster is healthy', () => status()?.level === 'healthy');
});
after(async () => {
  stopping.abort();
  await Promise.all([ended, sample.stop()]);
  await rm(dir, { recursive: true, force: true });
});

const status = () => watch.services.detection.changesSince(0).clusters[0]?.status;
const said = (): string => {
  const { clusters, nodes } = watch.state.projection();
  const [cluster] = clusters.values();
  const causes = cluster === undefined ? [] : explain(cluster, (id) => nodes.get(id)).causes;
  return (
    causes.flatMap(({ why }) => why.map(({ code, params }) => `${code} ${params.nodes}`)).join('; ') ||
    'nothing'
  );
};
const until = (what: string, isSo: () => boolean) =>
  eventually(() => `${what}; it says ${said()}`, isSo, WAIT_MS);

const isNamed = (name: string, fault: FaultCommand, want: string): void => {
  test(name, async () => {
    const id = await sample.inject(fault);
    await until(`it says ${want}`, () => said() === want);
    await sample.heal(id);
    await until('it says nothing more', () => said() === 'nothing' && status()?.level === 'healthy');
  });
};

isNamed(
  'a process that is stopped is frozen: its host still accepts connections',
  { kind: 'stop', node: 'kv-3' },
  'cause.frozen kv-3',
);
/** The current status that a member reports about itself. */
const statusOf = async (node: string) => {
  const member = sample
    .describe()
    .groups.flatMap(({ members }) => members)
    .find((each) => each.node === node);
  const status: unknown = await (await fetch(`http://${member?.address}/status`)).json();
  return z
    .object({ longestPauseMs: z.number(), peers: z.array(z.object({ up: z.boolean() })) })
    .parse(status);
};

test('a member that was stopped reports its pause once it runs again', async () => {
  assert.ok((await statusOf('kv-3')).longestPauseMs > 3000);
});

test('a slow member responds late until the fault is healed', async () => {
  const id = await sample.inject({ kind: 'slow', node: 'kv-4', value: 700 });
  const requestedAt = performance.now();
  await statusOf('kv-4');
  assert.ok(performance.now() - requestedAt >= 699);
  await sample.heal(id);
  assert.deepEqual(sample.describe().faults, []);
});

test('a member that loses all messages hears no peer until the fault is healed', async () => {
  const hears = async (): Promise<boolean[]> => (await statusOf('kv-4')).peers.map(({ up }) => up);
  const id = await sample.inject({ kind: 'drop', node: 'kv-4', value: 100 });
  await eventually('no peer hears it', async () => !(await hears()).includes(true));
  await sample.heal(id);
  await eventually('every peer hears it', async () => !(await hears()).includes(false));
});

isNamed(
  'a clock that is ahead is wrong, and no other one',
  { kind: 'skew', node: 'kv-2', value: 4000 },
  'cause.clock-skew kv-2',
);
isNamed(
  'a journal that takes nothing more is a full disk',
  { kind: 'disk-full', node: 'kv-5' },
  'why.disk-full kv-5',
);
