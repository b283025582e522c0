import assert from 'node:assert/strict';
import { test } from 'node:test';

import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import type { ProbeAnswer, ProbeSpec } from '#lib/model/targets/probe.ts';
import type { Ms } from '#lib/model/time.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';

import { createProbes } from './probes.ts';

const specOf = (key: string, more: Partial<ProbeSpec> = {}): ProbeSpec => ({
  key,
  node: key,
  endpoint: 'liveness',
  reads: null,
  target: { kind: 'http', url: `http://${key}/`, status: [200], body: null, access: OPEN_ACCESS },
  url: `http://${key}/`,
  job: 'kv',
  intervalMs: 1000,
  timeoutMs: 600,
  ...more,
});

/** The schedule of all probes, with a clock and endpoints that the test controls. */
const start = (
  specs: readonly ProbeSpec[],
  afterMs: () => Ms | null = () => 5,
  /** Whether servers close idle connections. */
  closesIdle = false,
  /** How long it takes to read responses. */
  readingMs: Ms = 0,
) => {
  let now = 0;
  let responses: { readonly at: Ms; readonly respond: () => void }[] = [];
  const log: string[] = [];
  const afterReads: (() => void)[] = [];
  const clock = { wall: () => now, mono: () => now };
  const answer = (outcome: ProbeAnswer['outcome']): ProbeAnswer => ({
    ...{ sentAt: now, at: now, monoAt: now, outcome, rttMs: 1, error: null, body: null, status: null },
  });
  const probes = createProbes({
    clock,
    connector: createConnector(),
    random: () => 0,
    paceOf: () => 'healthy',
    afterReads: (work) => afterReads.push(work),
    sleep: (ms) => log.push(`${now} sleeps ${ms}`),
    onAnswer: (key, { outcome }) => log.push(`${now} ${key} ${outcome}`),
    onReset: ({ key }) => {
      log.push(`${now} ${key} reset`);
      probes.now(key, true);
    },
    proberOf: (target, { onReset }) => {
      const host = target.kind === 'http' ? new URL(target.url).host : '';
      return {
        probe: (fresh, done) => {
          log.push(`${now} ${host}${fresh ? ' fresh' : ''}`);
          let isDone = false;
          const land = (outcome: ProbeAnswer['outcome']): void => {
            if (!isDone) done(answer(outcome));
            isDone = true;
            if (closesIdle) responses.push({ at: now + 100, respond: onReset });
          };
          const delay = afterMs();
          if (delay !== null) responses.push({ at: now + delay, respond: () => land('ok') });
          return { expire: () => land('timeout') };
        },
        close: () => log.push(`${now} ${host} closed`),
      };
    },
  });
  const read = (): void => {
    const landing = responses.filter(({ at }) => at <= now + 9);
    responses = responses.filter(({ at }) => at > now + 9);
    for (const { respond } of landing) respond();
  };
  probes.sync(specs);
  return {
    probes,
    /** What happened since the last call. */
    log: () => log.splice(0),
    /** Lets time pass without running anything. */
    freeze: (ms: Ms): void => {
      now += ms;
    },
    run: (ms: Ms): void => {
      for (const end = now + ms; now < end; now += 10) {
        probes.turn();
        read();
        for (let work = afterReads.shift(); work !== undefined; work = afterReads.shift()) {
          now += readingMs;
          work();
          log.push(`${now} reads`);
          read();
        }
      }
    },
  };
};

test('an endpoint is probed on its interval; a slow one is skipped while a probe is on its way', () => {
  const slow = start([specOf('a', { timeoutMs: 3000 })], () => 1500);
  slow.run(4100);
  assert.deepEqual(slow.log(), ['0 a', '1500 a ok', '2000 a', '3500 a ok', '4000 a']);
  assert.equal(slow.probes.counters.skipped, 2);
});

test('an endpoint that doesn’t respond in time is reported once, and probed again on its interval', () => {
  const silent = start([specOf('a')], () => null);
  silent.run(1700);
  assert.deepEqual(silent.log(), ['0 a', '600 a timeout', '1000 a', '1600 a timeout']);
});

test('after a freeze of this process, missed probes are not made up for, and waiting responses still count', () => {
  const { run, freeze, log, probes } = start([specOf('a')], () => 100);
  run(1050);
  log();
  freeze(5000); // the response to the second probe arrives meanwhile
  run(2000);
  assert.deepEqual(log(), ['6050 a ok', '7000 a', '7100 a ok', '8000 a']);
  assert.ok(probes.counters.late > 0);
  assert.equal(probes.counters.skipped, 5);
});

test('in a busy thread, a client check gets its round trips before it times out, and a heartbeat doesn’t wait', () => {
  const target = { kind: 'client' } as ProbeSpec['target'];
  const check = specOf('check', { target, intervalMs: 60_000, timeoutMs: 3000 });
  const { run, freeze, log } = start(
    [check, specOf('a', { intervalMs: 59_000, timeoutMs: 3000 })],
    () => null,
  );
  for (let turn = 0; turn < 30; turn += 1) {
    run(10);
    freeze(490);
  }
  assert.deepEqual(
    log().filter((line) => line.endsWith('timeout')),
    ['3000 a timeout', '10500 check timeout'],
  );
});

test('a new plan keeps the connections of unchanged endpoints, and drops what the others still respond', () => {
  const { run, log, probes } = start([specOf('a'), specOf('b'), specOf('c')], () => 100);
  run(50);
  log();
  const moved = specOf('c', { url: 'http://d/', target: { ...specOf('d').target } });
  probes.sync([specOf('a'), moved]);
  assert.deepEqual(log(), ['50 b closed', '50 c closed']);
  run(100);
  assert.deepEqual(log(), ['50 d', '100 a ok']);
  probes.close();
  assert.deepEqual(log(), ['150 a closed', '150 d closed']);
});

test('an extra probe comes when requested, over a new connection if necessary, but never twice at once', () => {
  const { run, log, probes } = start([specOf('a')], () => 100);
  run(300);
  log();
  probes.now('a', false);
  probes.now('a', true);
  probes.soon('a', 200, true);
  probes.soon('unknown', 0, true);
  run(400);
  assert.deepEqual(log(), ['300 a', '400 a ok', '500 a fresh', '600 a ok']);
});

test('a server that closes idle connections isn’t probed more often for it', () => {
  const { run, log } = start([specOf('a')], () => 5, true);
  run(3500);
  assert.deepEqual(log(), [
    '0 a',
    '0 a ok',
    '100 a reset',
    '100 a fresh',
    '110 a ok',
    '1000 a',
    '1000 a ok',
    '2000 a',
    '2000 a ok',
    '3000 a',
    '3000 a ok',
  ]);
});

test('of many new endpoints, some wait for their first probe, and the others keep their interval', () => {
  const { run, log, probes } = start(Array.from({ length: 180 }, (_, i) => specOf(`n${i}`)));
  const probed = (): number => log().filter((line) => / n\d+$/.test(line)).length;
  for (const [count, isBehind] of [
    [100, true],
    [180, false],
    [180, false],
  ]) {
    run(1000);
    assert.deepEqual([probed(), probes.isBehind()], [count, isBehind]);
  }
  assert.deepEqual([probes.counters.skipped, probes.counters.late], [0, 0]);
});

test('endpoints that can’t be probed at all don’t wait for their first probe forever', () => {
  const { run, probes } = start(Array.from({ length: 180 }, (_, i) => specOf(`no host ${i}`)));
  run(4000);
  assert.equal(probes.counters.failed, probes.counters.probes);
  assert.equal(probes.isBehind(), false);
});

test('of endpoints that are probed together, only those time out that don’t respond and are still monitored', () => {
  const specs = Array.from({ length: 800 }, (_, i) => specOf(`n${i}`));
  let probed = 0;
  const { run, log, probes } = start(specs, () => ((probed += 1) === 2 || probed === 3 ? null : 5));
  run(100);
  probes.sync(specs.filter(({ key }) => key !== 'n2'));
  run(800);
  assert.deepEqual(
    log().filter((line) => line.endsWith('timeout')),
    ['600 n1 timeout'],
  );
  assert.equal(probes.counters.failed, 1);
});

test('responses are read between the probes of many endpoints, unless that delays them', () => {
  const specs = Array.from({ length: 100 }, (_, i) => specOf(`n${i}`));
  for (const [readingMs, reads] of [
    [1, 3],
    [30, 1],
  ]) {
    const { run, log, probes } = start(specs, () => null, false, readingMs);
    probes.sync([...specs, ...specs.map(({ key }) => specOf(`other-${key}`))]);
    run(950);
    log();
    run(500);
    assert.equal(log().filter((line) => line.endsWith('reads')).length, reads);
  }
});

test('thousands of endpoints are spread evenly over their interval', () => {
  const { run, log } = start(Array.from({ length: 4000 }, (_, i) => specOf(`n${i}`)));
  run(1010);
  log();
  for (let turn = 0; turn < 100; turn += 1) {
    run(10);
    const probed = log().filter((line) => / n\d+$/.test(line)).length;
    assert.ok(probed >= 20 && probed <= 60, `${probed} probes in turn ${turn}`);
  }
});

test('after the probes of a busy turn, the thread sleeps once for all responses that came together', () => {
  for (const [count, afterMs, sleeps] of [
    [150, 5, 1],
    [150, null, 0],
    [99, 5, 0],
  ] as const) {
    const specs = Array.from({ length: count }, (_, i) => specOf(`n${i}`));
    const { run, log, probes } = start(specs, () => afterMs);
    run(1500);
    log();
    run(1000);
    const lines = log();
    assert.equal(lines.filter((line) => line.includes('sleeps')).length, sleeps);
    assert.equal(lines.filter((line) => / (ok|timeout)$/.test(line)).length, count);
    assert.equal(probes.counters.skipped, 0);
  }
});
