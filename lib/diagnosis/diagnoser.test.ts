import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { EventDraft } from '#lib/model/event.ts';
import { renderText } from '#lib/messages/render.ts';
import type { LogSymptom, Symptom } from '#lib/model/clusters/symptom.ts';
import type { Instant } from '#lib/model/time.ts';

import { createDiagnoser } from './diagnoser.ts';
import { playMonitor } from './testdata/monitor.ts';
import type { PlayedMonitor, Scenario } from './testdata/monitor.ts';

const BROKEN_MS = 15_000;
const HEALED_MS = 40_000;

/**
 * Plays a scenario for one minute.
 * @returns the emitted events in order, and the monitor
 */
const saidOf = (
  scenario: Partial<Scenario>,
  each: (monitor: PlayedMonitor, at: Instant) => void = () => undefined,
): { readonly said: readonly string[]; readonly monitor: PlayedMonitor } => {
  const said: string[] = [];
  const monitor = playMonitor({ answers: () => 'ok', hears: () => true, ...scenario });
  const diagnoser = createDiagnoser(monitor.state);
  const emit = (event: EventDraft): void => {
    said.push(`${event.kind} ${renderText(event.title, 'en')}`);
    monitor.emit(event);
  };
  monitor.run(60_000, (at) => {
    each(monitor, at);
    diagnoser.evaluate(at).forEach(emit);
  });
  return { said, monitor };
};
const isBroken = (now: number): boolean => now >= BROKEN_MS && now < HEALED_MS;

test('reports a cause once, keeps it while the cluster changes, and ends it when the member is back', () => {
  const isDead = (node: string, now: number): boolean => node === 'kv-3' && isBroken(now);
  const { said, monitor } = saidOf({
    answers: (node, now) => (isDead(node, now) ? 'refused' : 'ok'),
    hears: (_node, peer, now) => !isDead(peer, now),
  });
  assert.equal(said.length, 2, said.join('\n'));
  assert.match(said[0] ?? '', /^diagnosis.changed kv-3 has been down since .* \(connection refused\)\.$/);
  assert.match(said[1] ?? '', /^diagnosis.ended /);
  assert.equal(monitor.state.projection().clusters.get('kv')?.diagnosis, undefined);
});

test('the restart that repairs a reported fault needs no attention, but that of another member does', () => {
  const isDead = (node: string, now: number): boolean => node === 'kv-3' && isBroken(now);
  const afterRestartOf = (restarted: string): string =>
    saidOf({
      answers: (node, now) =>
        isDead(node, now) || (node === restarted && isBroken(now) && now >= HEALED_MS - 1500)
          ? 'refused'
          : 'ok',
      hears: (_node, peer, now) => !isDead(peer, now),
      adds: (node, now) => (node === restarted && now >= HEALED_MS ? { incarnation: 'second' } : {}),
    }).said.join();
  assert.doesNotMatch(afterRestartOf('kv-3'), /restarted/);
  assert.match(afterRestartOf('kv-4'), /kv-4 restarted/);
});

test('the title of an event counts the nodes beyond three, and its detail has them all', () => {
  const isDead = (node: string, now: number): boolean => node !== 'kv-1' && now >= BROKEN_MS;
  const { said, monitor } = saidOf({
    answers: (node, now) => (isDead(node, now) ? 'refused' : 'ok'),
    hears: (_node, peer, now) => !isDead(peer, now),
  });
  assert.match(
    said.findLast((each) => each.includes('kv-')) ?? '',
    /^diagnosis.changed (kv-\d, ){3}\+1 have been down since /,
  );
  assert.equal(monitor.state.projection().clusters.get('kv')?.diagnosis?.nodes.length, 4);
});

test('a member is slow for the diagnosis when it is for the failure detector', () => {
  const slowBy = (ms: number) =>
    saidOf({ rttMs: (node, now) => (node === 'kv-3' && now >= BROKEN_MS ? ms : 2) });
  for (const [ms, isSlow] of [
    [200, false],
    [400, true],
  ] as const) {
    const { said, monitor } = slowBy(ms);
    assert.equal(monitor.state.projection().nodes.get('kv-3')?.flags.includes('degraded'), isSlow);
    assert.equal(/kv-3 has been slow since /.test(said.join()), isSlow);
  }
});

test('doesn’t repeat that members reject its checks if the verdict says so', () => {
  const rejecting = (isRejecting: (node: string) => boolean): readonly string[] =>
    saidOf({ answers: (node) => (isRejecting(node) ? 'not-found' : 'ok') }).said;
  assert.match(rejecting((node) => node === 'kv-3').join(), /kv-3 has been rejecting health checks/);
  assert.doesNotMatch(rejecting((node) => node.startsWith('kv-')).join(), /rejecting/);
});

const logged = (node: string, value: LogSymptom, quote: string, at: number): Symptom => ({
  kind: 'log',
  node,
  observer: node,
  value,
  quote,
  at,
});

test('a log line that arrives after the diagnosis is added to its evidence, once', () => {
  const isDead = (node: string, now: number): boolean => node === 'kv-3' && isBroken(now);
  const { said } = saidOf(
    {
      answers: (node, now) => (isDead(node, now) ? 'refused' : 'ok'),
      hears: (_node, peer, now) => !isDead(peer, now),
    },
    (monitor, { mono, wall }) => {
      if (mono === 25_000 || mono === 27_000)
        monitor.report([logged('kv-3', 'crash', 'panic: no more', wall - 9500)]);
    },
  );
  assert.equal(said.length, 3, said.join('\n'));
  assert.match(said[1] ?? '', /^diagnosis.changed kv-3 logged a crash: “panic: no more”$/);
});

test('what logs and requests say is never a cause by itself', () => {
  const { said } = saidOf(
    { rttMs: (node, now) => (node === 'kv-2' && now >= BROKEN_MS ? 400 : 2) },
    (monitor, { mono, wall }) => {
      if (mono % 5000 !== 0) return;
      monitor.report([
        ...(['no-space', 'out-of-memory', 'crash', 'election'] as const).map((value) =>
          logged('kv-3', value, value, wall),
        ),
        {
          kind: 'requests',
          node: 'kv-3',
          observer: 'shop',
          value: 'refused',
          quote: 'ECONNREFUSED',
          at: wall,
        },
        {
          kind: 'requests',
          node: 'kv-3',
          observer: 'kv-1',
          value: 'failed',
          quote: 'answered 500',
          at: wall,
        },
      ]);
    },
  );
  assert.deepEqual(
    said.filter((each) => each.includes('kv-3')),
    [],
  );
  assert.equal(said.length, 1, 'the slow member is still found');
});
