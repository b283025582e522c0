import assert from 'node:assert/strict';
import { connect } from 'node:net';
import { test } from 'node:test';
import type { TestContext } from 'node:test';
import { setImmediate } from 'node:timers/promises';

import { eventually } from '#bench/harness/wait.ts';
import { listsMembers } from '#lib/consensus/readings/adapter.ts';
import { planOf } from '#lib/detection/plan.ts';
import { createPlannedProber } from '#lib/detection/service/planned-prober.ts';
import { createProbes } from '#lib/detection/service/probes.ts';
import { createSeeds } from '#lib/detection/service/seeds.ts';
import type { ProbeTarget } from '#lib/model/targets/probe-target.ts';
import type { ProbeAnswer, ProbeSpec } from '#lib/model/targets/probe.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { loadConfig } from '#lib/settings/load.ts';

import { servePrimary } from './postgresql/testdata/scripted-primary.ts';
import { SYSTEMS } from './registry.ts';
import { serveSerf } from './serf/testdata/agent.ts';
import { probeOnce } from './service/probe-once.ts';
import type { System } from './system.ts';
import { listen, SERVERS } from './testdata/login-servers.ts';

const WORK_MS = 30_000;
const STEP_MS = 250;
const RECOVERY_AT = 80_000;

/** With this, a MySQL client leaves. It asks for nothing. */
const COM_QUIT = Buffer.from([1, 0, 0, 0, 1]);

const AGENT = { agent: { name: 'a' }, Members: [] };
const ACCEPTING = {
  ...SERVERS,
  postgresql: servePrimary,
  redis: () => listen((socket) => socket.once('data', () => socket.end('+OK\r\n+OK\r\n'))),
  serf: () => serveSerf((command) => (['handshake', 'auth'].includes(command) ? [] : [AGENT])),
};

const serverOf = ({ endpoints, liveness }: System) => {
  const heartbeat = endpoints[liveness] ?? assert.fail();
  if ('protocol' in heartbeat) return ACCEPTING[heartbeat.protocol as keyof typeof SERVERS];
  return ACCEPTING['path' in heartbeat ? 'http' : 'login' in heartbeat ? 'redis' : 'zookeeper'];
};

/** Passes each request on to a server after 30 s, and counts it until then, even if its client has left. */
const delay = async (port: number, now: () => number) => {
  const state = { isSlow: false, most: 0, working: [] as { until: number; finish: () => void }[] };
  const slowPort = await listen((client) => {
    const server = connect(port, '127.0.0.1').on('error', () => client.destroy());
    client.allowHalfOpen = true;
    server.setNoDelay().pipe(client.setNoDelay());
    let held: (() => void)[] | null = null;
    const pass = (send: () => void, isRequest: boolean): void => {
      if (held === null && isRequest && state.isSlow) {
        const own: (() => void)[] = (held = []);
        const finish = (): void => {
          held = null;
          for (const each of own) each();
        };
        state.most = Math.max(state.most, state.working.push({ until: now() + WORK_MS, finish }));
      }
      if (held === null) send();
      else held.push(send);
    };
    client.on('data', (bytes) => pass(() => server.write(bytes), !COM_QUIT.equals(Buffer.from(bytes))));
    client.on('end', () => pass(() => server.end(), false)).on('close', () => server.destroy());
  });
  const finishUntil = (at: number): void => {
    const over = state.working.filter(({ until }) => until <= at);
    state.working = state.working.filter(({ until }) => until > at);
    for (const { finish } of over) finish();
  };
  return { state, port: slowPort, finishUntil };
};

const planFor = (system: System, address: string) => {
  const writes = system.clients?.write;
  const cluster = {
    name: 'slow',
    system: system.id,
    ...(listsMembers(system) ? { seeds: [address] } : { members: [{ node: address, address }] }),
    ...(system.id === 'vault'
      ? { authorization: { credentials: 'secret' } }
      : { basic_auth: { username: 'quorate', password: 'secret' } }),
    ...(writes === undefined
      ? {}
      : { write_check: { address, ...(writes === 'request' ? { path: '/write' } : {}) } }),
  };
  const loaded = loadConfig(JSON.stringify({ clusters: [cluster] }), 'q.yml');
  assert.ok(loaded.ok, JSON.stringify(loaded));
  const nothing = { discovered: new Map(), pushed: new Map(), without: new Set<string>() };
  const { probes } = planOf(loaded.config, { ...nothing, found: () => null, leader: () => address });
  return { config: loaded.config, specs: probes };
};

const atPort = (target: ProbeTarget, port: number): ProbeTarget =>
  target.kind === 'http'
    ? { ...target, url: target.url.replace(/:\d+\//, `:${port}/`) }
    : { ...target, port, ...('others' in target ? { others: [] } : {}) };

/** Whether an answer shows that a request hangs. A client check that wasn't sent has no result, and shows nothing. */
const isFailure = ({ target }: ProbeSpec, { outcome, error, result }: ProbeAnswer): boolean =>
  target.kind === 'client'
    ? result !== undefined && /no (?:answer|connection) in time/.test(error ?? '')
    : outcome === 'timeout';

/** Watches one member with all its endpoints, its client checks, and the search for its peers. */
const watch = async (t: TestContext, system: System) => {
  let now = 0;
  const clock = { wall: () => now, mono: () => now };
  const quickPort = await serverOf(system)('secret');
  const slow = await delay(quickPort, clock.mono);
  const database = await delay(await SERVERS.postgresql(), clock.mono);
  const { config, specs: planned } = planFor(system, `127.0.0.1:${slow.port}`);
  const specs = planned.map((spec) => {
    if (spec.endpoint === 'liveness') return { ...spec, target: atPort(spec.target, quickPort) };
    const isDatabase = spec.target.kind === 'client' && system.clients?.hasOwnLogin === true;
    return isDatabase ? { ...spec, target: atPort(spec.target, database.port) } : spec;
  });
  const direct = createConnector();
  const known = [quickPort, slow.port];
  // The member's other ports are slow, too.
  const connector: typeof direct = {
    ...direct,
    tcp: (host, port, ...rest) => direct.tcp(host, known.includes(port) ? port : slow.port, ...rest),
  };
  // Libraries must not load while the clock runs.
  await Promise.all(specs.map(({ target }) => probeOnce(target, 60_000, { clock, connector })));
  connector.gate.endWaits();

  t.mock.timers.enable({ apis: ['setTimeout'] });
  const answers = new Map(specs.map((spec) => [spec, [] as ProbeAnswer[]]));
  const inFlight = new Set<object>();
  const probes = createProbes({
    ...{ clock, connector, random: () => 0, paceOf: () => 'fast', sleep: () => undefined },
    afterReads: (work) => work(),
    onReset: () => undefined,
    onAnswer: (_key, answer, index) => void answers.get(specs[index] ?? assert.fail())?.push(answer),
    proberOf: (target, options) => {
      const prober = createPlannedProber(target, options);
      return {
        close: () => prober.close(),
        probe: (fresh, done) => {
          inFlight.add(options.spec);
          return prober.probe(fresh, (answer) => void (inFlight.delete(options.spec), done(answer)));
        },
      };
    },
  });
  const seeds = createSeeds({ clock, connector, onFound: () => undefined, onForeignMember: () => undefined });
  const step = async (isAwaited: (spec: ProbeSpec) => boolean): Promise<void> => {
    probes.turn();
    for (let turn = 0; turn < 4; turn += 1) await setImmediate();
    await eventually(
      'the answers',
      () => !specs.some((spec) => isAwaited(spec) && inFlight.has(spec)),
      60_000,
      0,
    );
    now += STEP_MS;
    t.mock.timers.tick(STEP_MS);
  };
  t.after(() => [probes, seeds].forEach((each) => each.close()));

  slow.state.isSlow = database.state.isSlow = true;
  probes.sync(specs);
  seeds.sync(config);
  while (now < RECOVERY_AT) {
    for (const each of [slow, database]) each.finishUntil(now);
    await step(({ endpoint }) => endpoint === 'liveness');
  }
  seeds.close();
  const during = new Map([...answers].map(([spec, all]) => [spec, all.splice(0)]));

  slow.state.isSlow = database.state.isSlow = false;
  for (const each of [slow, database]) each.finishUntil(Infinity);
  const queues = [slow, database].map(({ port }) =>
    connector.gate.queue(`127.0.0.1:${port}`, clock, { cluster: 'slow' }),
  );
  const isFree = (): boolean =>
    inFlight.size === 0 && queues.every((queue) => queue.slots.overdue.length === 0);
  await eventually('the late answers', isFree, 60_000, 0);
  const longestMs = Math.max(...specs.map(({ intervalMs }) => intervalMs));
  while (now <= RECOVERY_AT + longestMs) await step(() => true);
  return { most: Math.max(slow.state.most, database.state.most), during, after: answers };
};

/** Patroni has only five threads. Writes to an address for Vault's clients are closed at their timeout, and still count here. */
const MOST: Record<string, number> = { patroni: 3, vault: 7 };

for (const system of SYSTEMS)
  test(`${system.id}: a member that needs 30 s for all but its heartbeat gets few requests, fails without a gap, and recovers within an interval`, async (t) => {
    const { most, during, after } = await watch(t, system);
    assert.ok(most >= 1 && most <= (MOST[system.id] ?? 5), `${most} at once`);
    // A request that waits for its turn fails once the one before it has timed out.
    const longestMs = Math.max(...during.keys().map(({ timeoutMs }) => timeoutMs));
    const hasWrite = during.keys().some(({ endpoint }) => endpoint === 'write');
    for (const [spec, answers] of during) {
      const { endpoint, intervalMs, timeoutMs } = spec;
      if (endpoint === 'liveness') {
        assert.deepEqual(new Set(answers.map(({ outcome }) => outcome)), new Set(['ok']));
        continue;
      }
      const first = after
        .get(spec)
        ?.find((answer) => !isFailure(spec, answer) && answer.outcome !== 'timeout');
      assert.ok(first !== undefined && first.at <= RECOVERY_AT + intervalMs, `${endpoint} at ${first?.at}`);
      // The read shares its place with the write, whose failure is then the one that is shown.
      if (endpoint === 'client' && hasWrite) continue;
      // The first write may find a read under way that isn't overdue yet.
      const shown = answers.filter(({ result }, i) => i > 0 || endpoint !== 'write' || result !== undefined);
      const wrong = shown.filter((answer) => !isFailure(spec, answer));
      assert.deepEqual(
        wrong.map(({ at, outcome, error }) => `${at} ${outcome} ${error}`),
        [],
        endpoint,
      );
      const times = [0, ...shown.map(({ at }) => at), RECOVERY_AT];
      const gapMs = Math.max(...times.slice(1).map((at, i) => at - (times[i] ?? 0)));
      assert.ok(
        gapMs <= intervalMs + 2 * timeoutMs + longestMs + 2 * STEP_MS,
        `${endpoint} shows nothing for ${gapMs} ms`,
      );
    }
  });
