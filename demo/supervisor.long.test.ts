import assert from 'node:assert/strict';
import { once } from 'node:events';
import { spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test, type TestContext } from 'node:test';

import { eventually } from '#bench/harness/wait.ts';

import type { SampleCluster } from './supervisor.ts';
import { startSampleCluster } from './supervisor.ts';

const STAND_IN = path.join(import.meta.dirname, 'supervisor', 'testdata');

/** Creates a temporary folder, which is removed after all clusters started in it have stopped. */
const folder = async (t: TestContext) => {
  const dir = await mkdtemp(path.join(tmpdir(), 'quorate-sample-'));
  const started: SampleCluster[] = [];
  t.after(async () => {
    await Promise.all(started.map((cluster) => cluster.stop()));
    await rm(dir, { recursive: true, force: true });
  });
  const start = async (root?: string, telemetryUrl?: string): Promise<SampleCluster> => {
    const cluster = await startSampleCluster({
      dir,
      ...(telemetryUrl === undefined ? {} : { telemetryUrl }),
      log: () => undefined,
      signal: t.signal,
      ...(root === undefined ? {} : { root }),
    });
    started.push(cluster);
    return cluster;
  };
  return { dir, start };
};

const members = (cluster: SampleCluster) => {
  const { groups, services } = cluster.describe();
  return [...groups.flatMap((group) => group.members), ...services];
};

const member = (cluster: SampleCluster, node: string) => {
  const found = members(cluster).find((candidate) => candidate.node === node);
  assert.ok(found, node);
  return found;
};

/** The state letter of proc(5), or null if there is no such process. A zombie has exited but isn't reaped yet. */
const stateOf = (pid: number): string | null => {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
    return stat.slice(stat.lastIndexOf(')') + 2, stat.lastIndexOf(')') + 3);
  } catch {
    return null;
  }
};

const pidOf = (cluster: SampleCluster, node: string): number => {
  const { pid } = member(cluster, node);
  assert.ok(pid !== null, `${node} has no pid`);
  return pid;
};

const getJson = async (
  address: string,
  url: string,
  withinMs = 10_000,
): Promise<Record<string, unknown> | null> => {
  try {
    const response = await fetch(`http://${address}${url}`, { signal: AbortSignal.timeout(withinMs) });
    return (await response.json()) as Record<string, unknown>;
  } catch {
    return null;
  }
};

const cutsAt = async (cluster: SampleCluster, node: string) =>
  (await getJson(member(cluster, node).address, '/status'))?.cuts;

test('signals, broken links and healing reach the real processes, and no process is left behind', async (t) => {
  const cluster = await (await folder(t)).start(STAND_IN);
  assert.equal(members(cluster).filter(({ alive }) => alive).length, 10);
  const pids = members(cluster).map(({ node }) => pidOf(cluster, node));

  const kill = await cluster.inject({ kind: 'kill', node: 'kv-1' });
  assert.deepEqual([member(cluster, 'kv-1').alive, member(cluster, 'kv-1').pid], [false, null]);
  const stop = await cluster.inject({ kind: 'stop', node: 'px-2' });
  await eventually('px-2 is stopped', () => (stateOf(pidOf(cluster, 'px-2')) === 'T' ? true : null));
  assert.equal(member(cluster, 'px-2').alive, true);

  await cluster.inject({ kind: 'partition', node: 'kv-2', peer: 'kv-3', direction: 'to' });
  const isolation = await cluster.inject({ kind: 'partition', node: 'px-1' });
  await cluster.inject({ kind: 'partition', node: 'kv-4', peer: 'monitor' });
  assert.deepEqual(await cutsAt(cluster, 'kv-2'), [{ peer: 'kv-3', to: true, from: false }]);
  assert.deepEqual(await cutsAt(cluster, 'kv-3'), [{ peer: 'kv-2', to: false, from: true }]);
  assert.deepEqual(await cutsAt(cluster, 'kv-4'), [{ peer: 'monitor', to: true, from: true }]);
  assert.deepEqual(await cutsAt(cluster, 'px-3'), [{ peer: 'px-1', to: true, from: true }]);
  assert.equal(cluster.describe().faults.length, 5);

  await cluster.heal(stop);
  assert.notEqual(stateOf(pidOf(cluster, 'px-2')), 'T');
  assert.deepEqual(
    await cutsAt(cluster, 'px-2'),
    [{ peer: 'px-1', to: true, from: true }],
    'it gets what it had missed',
  );
  await cluster.heal(isolation);
  assert.deepEqual(await cutsAt(cluster, 'px-3'), []);
  await cluster.inject({ kind: 'restart', node: 'kv-2' });
  assert.deepEqual(
    await cutsAt(cluster, 'kv-2'),
    [{ peer: 'kv-3', to: true, from: false }],
    'a restart heals no cut',
  );
  await cluster.heal(kill);
  assert.equal(member(cluster, 'kv-1').alive, true);
  await assert.rejects(cluster.heal(kill), /no fault/);

  process.kill(pidOf(cluster, 'kv-5'), 'SIGKILL');
  await eventually('kv-5 is seen to be dead', () => (member(cluster, 'kv-5').alive ? null : true));
  await cluster.inject({ kind: 'stop', node: 'web-1' });
  await cluster.healAll();
  assert.deepEqual(cluster.describe().faults, []);
  assert.ok(members(cluster).every(({ alive }) => alive));
  assert.deepEqual(await cutsAt(cluster, 'kv-3'), []);

  await cluster.inject({ kind: 'stop', node: 'kv-3' });
  pids.push(...members(cluster).map(({ node }) => pidOf(cluster, node)));
  await cluster.stop();
  assert.deepEqual(
    pids.filter((pid) => stateOf(pid) !== null),
    [],
  );
  await assert.rejects(cluster.inject({ kind: 'kill', node: 'kv-1' }), /stopping/);
});

test('resends the broken links to a resumed member until it accepts them', async (t) => {
  const cluster = await (await folder(t)).start(STAND_IN);
  await cluster.inject({ kind: 'stop', node: 'px-2' });
  await cluster.inject({ kind: 'partition', node: 'px-1', peer: 'px-2' });
  await cluster.healAll();
  assert.deepEqual(await cutsAt(cluster, 'px-2'), []);
  assert.deepEqual(cluster.describe().faults, []);
});

test('rejects invalid faults and lists the valid options', async (t) => {
  const cluster = await (await folder(t)).start(STAND_IN);
  await assert.rejects(
    cluster.inject({ kind: 'melt', node: 'kv-1' }),
    /'melt'.*kill, stop, continue, restart, partition, slow, drop, skew, disk-full/,
  );
  await assert.rejects(
    cluster.inject({ kind: 'drop', node: 'kv-1', value: 101 }),
    /percent of the messages that are lost, from 1 to 100/,
  );
  await assert.rejects(cluster.inject({ kind: 'disk-full', node: 'web-1' }), /web-1 writes nothing/);
  await assert.rejects(cluster.inject({ kind: 'disk-fill', node: 'web-1' }), /web-1 writes nothing/);
  await assert.rejects(cluster.inject({ kind: 'kill', node: 'kv-9' }), /'kv-9'.*kv-1, .*web-2/);
  await assert.rejects(cluster.inject({ kind: 'partition', node: 'kv-1', peer: 'nobody' }), /'nobody'/);
  await assert.rejects(cluster.inject({ kind: 'partition', node: 'kv-1', peer: 'kv-1' }), /itself/);
  assert.deepEqual(cluster.describe().faults, []);
});

test('a service writes to both groups, serves heartbeats, and goes silent when its link to the monitor is broken', async (t) => {
  const cluster = await (await folder(t)).start(STAND_IN);
  const { address } = member(cluster, 'web-1');
  const metrics = async () => (await fetch(`http://${address}/metrics`)).text();
  for (const target of ['kv', 'px'])
    await eventually(`web-1 writes to ${target}`, async () =>
      new RegExp(`service_requests_total\\{target="${target}",outcome="ok"\\} [1-9]`).test(await metrics())
        ? true
        : null,
    );
  const [first, second] = [await getJson(address, '/heartbeat'), await getJson(address, '/heartbeat')];
  assert.equal(first?.node, 'web-1');
  assert.equal(first?.incarnation, second?.incarnation);
  assert.equal(Number(second?.seq), Number(first?.seq) + 1);
  const cut = await cluster.inject({ kind: 'partition', node: 'web-1', peer: 'monitor' });
  const kept = getJson(address, '/health');
  assert.equal(await getJson(address, '/health', 1000), null);
  await cluster.heal(cut);
  assert.equal((await kept)?.status, 'ok', 'a request that has waited arrives, as over TCP');
  await cluster.inject({ kind: 'restart', node: 'web-1' });
  assert.notEqual((await getJson(address, '/heartbeat'))?.incarnation, first?.incarnation);
});

test('addresses stay the same across runs, and processes left behind by a killed supervisor are killed', async (t) => {
  const { dir, start } = await folder(t);
  const script = `
    import { startSampleCluster } from '#demo/supervisor.ts';
    const [dir, root] = process.argv.slice(1);
    const cluster = await startSampleCluster({ dir, root, log: () => undefined, signal: new AbortController().signal });
    await cluster.inject({ kind: 'stop', node: 'kv-1' });
    console.log(JSON.stringify({ config: cluster.config(), pid: cluster.describe().groups[0].members[0].pid }));`;
  const killed = spawn(process.execPath, ['--input-type=module', '-e', script, dir, STAND_IN], {
    cwd: path.join(import.meta.dirname, '..'),
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  t.after(() => killed.kill('SIGKILL'));
  const [line] = await once(killed.stdout, 'data');
  const before = JSON.parse(String(line)) as { config: unknown; pid: number };
  killed.kill('SIGKILL');
  await once(killed, 'exit');
  assert.equal(stateOf(before.pid), 'T', 'a stopped member cannot notice that its supervisor is gone');

  const cluster = await start(STAND_IN);
  await eventually('the leftover is gone', () =>
    [null, 'Z', 'X'].includes(stateOf(before.pid)) ? true : null,
  );
  assert.deepEqual(cluster.config(), before.config);
});

test('if a member cannot start, the whole start fails with its error and stops the others', async (t) => {
  const { dir, start } = await folder(t);
  await assert.rejects(start(path.join(dir, 'nowhere')), /did not start \(exit 1\).*Cannot find module/);
});

interface Sent {
  readonly node: string;
  readonly traceId?: string;
  readonly status?: { readonly message?: string };
  readonly attributes?: readonly { readonly key: string; readonly value: { readonly intValue?: number } }[];
  readonly body?: { readonly stringValue: string };
}

/** Receives the spans and log lines of the processes. */
const receiver = async (t: TestContext) => {
  const sent: Sent[] = [];
  const server = createServer(async (request, response) => {
    let text = '';
    for await (const part of request) text += String(part);
    const { resourceSpans = [], resourceLogs = [] } = JSON.parse(text);
    for (const { resource, scopeSpans = [], scopeLogs = [] } of [...resourceSpans, ...resourceLogs]) {
      const node = resource.attributes.find(({ key }: { key: string }) => key === 'service.instance.id');
      for (const { spans = [], logRecords = [] } of [...scopeSpans, ...scopeLogs])
        for (const item of [...spans, ...logRecords]) sent.push({ ...item, node: node.value.stringValue });
    }
    response.end('{}');
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  t.after(() => server.close().closeAllConnections());
  const address = server.address();
  assert.ok(typeof address === 'object' && address !== null);
  return { sent, url: `http://127.0.0.1:${address.port}` };
};

const real = path.join(import.meta.dirname, 'member.ts');

test(
  'the real groups elect a leader, replace it after a crash and let it rejoin; traces and logs tell of it',
  { skip: !existsSync(real) && 'no demo/member.ts' },
  async (t) => {
    const { sent, url } = await receiver(t);
    const cluster = await (await folder(t)).start(undefined, url);
    const leaderOf = async (group: 'kv' | 'px'): Promise<string | null> => {
      const { members: all = [] } = cluster.config().clusters.find(({ name }) => name === group) ?? {};
      const votes = await Promise.all(
        all.map(async ({ address }) => (await getJson(address, '/status'))?.leader),
      );
      const named = votes.filter((vote) => typeof vote === 'string');
      return named.find((vote) => named.filter((other) => other === vote).length > all.length / 2) ?? null;
    };
    for (const group of ['kv', 'px'] as const) {
      const old = await eventually(`${group} has a leader`, () => leaderOf(group));
      await cluster.inject({ kind: 'kill', node: old });
      await eventually(`${group} has another leader`, async () => {
        const leader = await leaderOf(group);
        return leader === old ? null : leader;
      });
      const port = Number(member(cluster, old).address.split(':')[1]);
      await eventually(`a span says that ${old} refuses connections`, () =>
        sent.some(
          ({ status, attributes = [] }) =>
            status?.message === 'ECONNREFUSED' &&
            attributes.some(({ key, value }) => key === 'server.port' && value.intValue === port),
        )
          ? true
          : null,
      );
      await eventually(`a member logs the loss of ${old}`, () =>
        sent.some(({ body }) => body?.stringValue.includes(`leader ${old} is silent`)) ? true : null,
      );
    }
    await eventually('a trace crosses a service, a leader and a follower', () => {
      const nodes = Map.groupBy(sent, ({ traceId }) => traceId);
      return [...nodes].some(
        ([traceId, items]) =>
          traceId !== undefined &&
          new Set(items.map(({ node }) => node).filter((node) => node.startsWith('px'))).size > 1 &&
          items.some(({ node }) => node === 'web-1'),
      )
        ? true
        : null;
    });
    await cluster.healAll();
    assert.ok(members(cluster).every(({ alive }) => alive));
    const web = member(cluster, 'web-1').address;
    for (const target of ['kv', 'px'])
      await eventually(`web-1 writes to ${target}`, async () => {
        const text = await (await fetch(`http://${web}/metrics`)).text();
        return new RegExp(`service_requests_total\\{target="${target}",outcome="ok"\\} [1-9]`).test(text)
          ? true
          : null;
      });
    const pids = members(cluster).map(({ node }) => pidOf(cluster, node));
    await cluster.stop();
    assert.deepEqual(
      pids.filter((pid) => stateOf(pid) !== null),
      [],
    );
  },
);

test('it has started only when each member knows a leader, so that the first write check works', async (t) => {
  const cluster = await (await folder(t)).start();
  const all = cluster.describe().groups.flatMap((group) => group.members);
  for (const status of await Promise.all(all.map(({ address }) => getJson(address, '/status'))))
    assert.equal(typeof status?.leader, 'string');
});
