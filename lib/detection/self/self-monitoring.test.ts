import assert from 'node:assert/strict';
import { test } from 'node:test';

import { renderText } from '#lib/messages/render.ts';
import { IDLE_MS } from '#lib/model/loop-intervals.ts';
import type { Ms } from '#lib/model/time.ts';

import { createOutput } from '../output.ts';
import { createSelfMonitoring, TICK_MS } from './self-monitoring.ts';

const PUSHES = { liveness: null, etaMs: 1000 };
const PROBED = { liveness: 'kv/a/liveness', etaMs: 1000 };

/** The self-checks of a monitor, with clocks and threads that the test controls. */
const start = () => {
  const output = createOutput('m', 'b');
  const health = createSelfMonitoring(output);
  const log: string[] = [];
  let [now, aheadMs, main, data] = [0, 0, 0, 0];
  /** @param afterMs time since the last check @param areRunning whether each of the other threads ran meanwhile */
  const tick = (
    afterMs: Ms = TICK_MS,
    areRunning: readonly [main: boolean, data: boolean] = [true, true],
  ): void => {
    now += afterMs;
    main += areRunning[0] ? afterMs / 25 : 0;
    data += areRunning[1] ? afterMs / 25 : 0;
    const at = { mono: now, wall: 1_000_000 + now + aheadMs };
    output.begin(at);
    health.tick({ main, data }, at);
    for (const { title } of output.end().events)
      log.push(`${now} ${renderText(title, 'en').replaceAll('\u00a0', ' ')}`);
  };
  return {
    health,
    tick,
    run: (ms: Ms, areRunning?: readonly [boolean, boolean]): void => {
      for (const end = now + ms; now < end;) tick(TICK_MS, areRunning);
    },
    setClock: (ms: Ms): void => {
      aheadMs += ms;
    },
    log: () => log.splice(0),
  };
};

test('a pause of the monitor is reported, and doesn’t count as silence of any node', () => {
  const { health, run, tick, log } = start();
  run(1000);
  tick(3050);
  assert.deepEqual(log(), [
    '4050 Quorate paused for 3 s (watch thread). Heartbeats missed meanwhile don’t count.',
  ]);
  assert.deepEqual([health.silence(500, 4050, PROBED), health.silence(500, 4050, PUSHES)], [550, 550]);
  assert.deepEqual([health.holds(4050), health.holds(6050), health.stallSeconds()], [true, false, 3]);
  tick(60_050, [false, false]);
  assert.match(log()[0] ?? '', /Quorate was suspended for 1 min/);
});

test('while the main thread is blocked, only nodes that push are excused', () => {
  const { health, run, log } = start();
  run(1000);
  run(4000, [false, true]);
  assert.deepEqual([health.silence(1000, 5000, PROBED), health.silence(1000, 5000, PUSHES)], [4000, 0]);
  assert.deepEqual(log(), [], 'it is reported once it is over');
  run(100);
  assert.deepEqual(log(), [
    '5050 Quorate paused for 4.1 s (main thread). Heartbeats missed meanwhile don’t count.',
  ]);
});

test('a clock that is set is reported with its direction, and isn’t a pause', () => {
  const { health, run, setClock, log } = start();
  run(100);
  setClock(3_600_000);
  run(100);
  setClock(-90_000);
  run(100);
  assert.deepEqual(log(), [
    '150 The system clock of this monitor jumped by 1 h.',
    '250 The system clock of this monitor jumped by −1 min 30 s.',
  ]);
  assert.equal(health.stallSeconds(), 0);
});

test('a monitor that is late again and again says so, until it ran well for twenty seconds', () => {
  const { health, run, tick, log } = start();
  run(1000);
  for (let i = 0; i < 3; i += 1) tick(400);
  assert.deepEqual(log(), ['2200 Quorate is running slowly, so failures may be detected late.']);
  assert.ok(health.holds(9000));
  run(19_950);
  assert.ok(!health.holds(22_150), 'verdicts don’t wait for the announcement');
  assert.deepEqual(log(), []);
  run(50);
  assert.deepEqual(log(), ['22200 Quorate is running normally again.']);
});

test('slow ticks while there is nothing to monitor aren’t pauses, but a pause in that time is one', () => {
  const output = createOutput('m', 'b');
  const health = createSelfMonitoring(output);
  const kinds = (mono: Ms, main: number, wasIdle: boolean): string[] => {
    const at = { mono, wall: mono };
    output.begin(at);
    health.tick({ main }, at, wasIdle);
    return output.end().events.map(({ kind }) => kind);
  };
  // The heartbeat of the other thread may come just before one tick and just after the next.
  const idle = [0, 1, 1, 3, 4].flatMap((main, tick) => kinds(IDLE_MS * tick, main, true));
  const busyAt = 4 * IDLE_MS;
  const busyAgain = Array.from({ length: 70 }, (_, i) => kinds(busyAt + 50 + 50 * i, i < 60 ? 4 : i, false));
  const endAt = busyAt + 3500;
  assert.deepEqual([...idle, ...busyAgain.flat()], []);
  assert.deepEqual([health.stallSeconds(), health.silence(0, endAt, PUSHES)], [0, endAt]);
  assert.deepEqual(kinds(endAt + IDLE_MS + 3000, 80, true), ['monitor.stall']);
  assert.equal(health.stallSeconds(), 3);
});

test('a pause just after idle time isn’t taken for a suspension, because the other threads may still sleep', () => {
  const output = createOutput('m', 'b');
  const health = createSelfMonitoring(output);
  output.begin({ mono: 0, wall: 0 });
  for (const mono of [0, IDLE_MS, IDLE_MS + 50, IDLE_MS + 2000])
    health.tick({ main: 1 }, { mono, wall: mono }, mono <= IDLE_MS);
  assert.deepEqual(
    output.end().events.map(({ kind }) => kind),
    ['monitor.stall'],
  );
});

test('on a busy machine, running slowly is announced once, and its end when the pauses are over', () => {
  const { run, tick, log } = start();
  for (const calmMs of [1000, 1000, 1000, 12_000, 12_000, 12_000]) {
    run(calmMs);
    tick(400);
  }
  assert.match(log().join('|'), /^\d+ Quorate is running slowly[^|]+$/);
  run(21_000);
  assert.match(log().join('|'), /^\d+ Quorate is running normally again\.$/);
});
