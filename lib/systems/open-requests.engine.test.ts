import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo, Socket } from 'node:net';
import { test } from 'node:test';
import type { TestContext } from 'node:test';
import { setImmediate } from 'node:timers/promises';

import { listsMembers } from '#lib/consensus/readings/adapter.ts';
import { planOf } from '#lib/detection/plan.ts';
import { createPlannedProber } from '#lib/detection/service/planned-prober.ts';
import { createProbes } from '#lib/detection/service/probes.ts';
import { createSeeds } from '#lib/detection/service/seeds.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { loadConfig } from '#lib/settings/load.ts';

import { SYSTEMS } from './registry.ts';
import { probeOnce } from './service/probe-once.ts';
import type { System } from './system.ts';

const WORK_MS = 30_000;
const STEP_MS = 100;
/** A handshake packet of protocol 10, with an empty salt. A MySQL client sends nothing before it. */
const MYSQL_GREETING = Buffer.from(`300000000a3800${'00'.repeat(13)}fff7${'00'.repeat(30)}`, 'hex');

/** Watches one member for 100 s, with all its endpoints, its client checks, and the search for its peers. */
const watch = async (t: TestContext, system: System, configured = system.id) => {
  let now = 0;
  let isWorking = false;
  /** When each request is finished, whether or not its connection is still open. */
  let working: { readonly until: number; readonly socket: Socket }[] = [];
  const seen = { most: 0, finished: 0, heartbeats: [] as string[] };
  const speaksFirst = Object.values(system.endpoints).some(
    (each) => 'protocol' in each && each.protocol === 'mysql',
  );
  const sockets = new Set<Socket>();
  const server = createServer((socket) => {
    sockets.add(socket.on('error', () => undefined));
    if (!isWorking) return void socket.destroy();
    const begin = (): void => {
      if (!working.some((each) => each.socket === socket)) working.push({ until: now + WORK_MS, socket });
      seen.most = Math.max(seen.most, working.length);
    };
    if (speaksFirst) socket.write(MYSQL_GREETING);
    socket.on('data', begin);
  });
  Object.assign(server, { allowHalfOpen: true });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;

  const address = `127.0.0.1:${port}`;
  const writes = system.clients?.write;
  const cluster = {
    name: 'slow',
    system: configured,
    ...(listsMembers(system) ? { seeds: [address] } : { members: [{ node: address, address }] }),
    basic_auth: { username: 'quorate', password: 'secret' },
    ...(writes === undefined || configured === 'auto'
      ? {}
      : { write_check: writes === 'request' ? { path: '/write' } : {} }),
  };
  const loaded = loadConfig(JSON.stringify({ clusters: [cluster] }), 'q.yml');
  assert.ok(loaded.ok, JSON.stringify(loaded));
  const { probes: specs } = planOf(loaded.config, {
    ...{ discovered: new Map(), pushed: new Map(), without: new Set() },
    found: () => null,
    leader: () => address,
  });
  const clock = { wall: () => now, mono: () => now };
  const real = createConnector();
  // The member's other ports lead to the same server.
  const connector: typeof real = { ...real, tcp: (host, _port, ...rest) => real.tcp(host, port, ...rest) };
  // Libraries must not load while the clock runs.
  await Promise.all(specs.map(({ target }) => probeOnce(target, 60_000, { clock, connector })));

  isWorking = true;
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const seeds = createSeeds({ clock, connector, onFound: () => undefined, onForeignMember: () => undefined });
  const probes = createProbes({
    ...{ clock, connector, random: () => 0, proberOf: createPlannedProber, paceOf: () => 'fast' },
    afterReads: (work) => work(),
    sleep: () => undefined,
    onReset: () => undefined,
    onAnswer: (key, { outcome }) =>
      void (key.endsWith(`/${system.liveness}`) && seen.heartbeats.push(outcome)),
  });
  probes.sync(specs);
  seeds.sync(loaded.config);
  for (; now < 100_000; now += STEP_MS) {
    const { over = [], rest = [] } = Object.groupBy(working, ({ until }) => (until <= now ? 'over' : 'rest'));
    working = rest;
    seen.finished += over.length;
    for (const { socket } of over) socket.destroy();
    probes.turn();
    for (let turn = 0; turn < 4; turn += 1) await setImmediate();
    t.mock.timers.tick(STEP_MS);
  }
  probes.close();
  seeds.close();
  for (const socket of sockets) socket.destroy();
  await new Promise((done) => server.close(done));
  for (let turn = 0; turn < 10; turn += 1) await setImmediate();
  return seen;
};

// One in each of the four slots, the write check, and two more heartbeats.
for (const system of SYSTEMS) {
  test(`${system.id}: a member that finishes each request after 30 s works on seven of ours at most`, async (t) => {
    const { most, finished, heartbeats } = await watch(t, system);
    assert.ok(most <= 7, `${most} at once`);
    assert.ok(finished >= 3, 'it is still asked');
    assert.ok(heartbeats.filter((outcome) => outcome === 'timeout').length >= 20, 'its silence is reported');
  });
}

test('two requests are open at most while the system at an address is not known yet', async (t) => {
  const { most, finished } = await watch(t, SYSTEMS[0] ?? assert.fail(), 'auto');
  assert.ok(most <= 2 && finished >= 3, `${most} at once, ${finished} in all`);
});
