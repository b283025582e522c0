import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Ms } from '#lib/model/time.ts';

import { keyOf } from './cause.ts';
import { diagnose } from './diagnose.ts';
import type { Diagnosis, Ended } from './diagnose.ts';
import { observationsOf } from './monitored.ts';
import { NO_MEMORY, observe } from './observe.ts';
import { playMonitor } from '../testdata/monitor.ts';
import type { Outcome, PlayedMonitor } from '../testdata/monitor.ts';

const BROKEN_MS = 15_000;

/** What breaks after 15 s: how a node responds, and whether a member receives from a peer. */
interface Trouble {
  readonly answers?: (node: string) => Outcome;
  readonly hears?: (node: string, peer: string) => boolean;
  /** Additional fields of a member's status. */
  readonly adds?: (node: string) => object;
  /** How far each clock is ahead; `m` is the monitor itself. */
  readonly clock?: (node: string) => Ms;
}

/**
 * Runs the real monitor and diagnoses its state every two seconds.
 * @returns the last diagnosis, and the causes that ended before
 */
const followed = (
  monitor: PlayedMonitor,
  forMs: Ms,
): { readonly diagnosis: Diagnosis; readonly ended: readonly Ended[] } => {
  let memory = NO_MEMORY;
  let diagnosis: Diagnosis = [];
  const over: Ended[] = [];
  monitor.run(forMs, (at) => {
    const { mono, wall } = at;
    if (mono % 2000 !== 0) return;
    const observation = observationsOf(monitor.state, at).find(({ id }) => id === 'kv');
    assert.ok(observation !== undefined);
    const observed = observe(memory, observation, wall);
    memory = observed.memory;
    const found = diagnose(diagnosis, [observed.snapshot], wall);
    ({ diagnosis } = found);
    over.push(...found.ended);
  });
  return { diagnosis, ended: over };
};
const diagnosed = ({
  answers = () => 'ok',
  hears = () => true,
  adds = () => ({}),
  clock = () => 0,
}: Trouble): string[] => {
  const monitor = playMonitor({
    answers: (node, now) => (now < BROKEN_MS ? 'ok' : answers(node)),
    hears: (node, peer, now) => now < BROKEN_MS || hears(node, peer),
    adds: (node, now) => (now < BROKEN_MS ? {} : adds(node)),
    clock: (node, now) => (now < BROKEN_MS ? 0 : clock(node)),
  });
  const { diagnosis } = followed(monitor, 2 * BROKEN_MS);
  return diagnosis.filter(({ isConfirmed }) => isConfirmed).map(({ cause }) => keyOf(cause));
};

const isFound = (name: string, trouble: Trouble, want: readonly string[]): void => {
  test(`by the monitor itself: ${name}`, () => assert.deepEqual(diagnosed(trouble), want));
};
const but =
  (...nodes: string[]) =>
  (_node: string, peer: string) =>
    !nodes.includes(peer);

isFound('nothing is wrong', {}, []);
isFound(
  'a member is killed',
  { answers: (node) => (node === 'kv-3' ? 'refused' : 'ok'), hears: but('kv-3') },
  ['process-gone kv-3'],
);
for (const [answer, want] of [
  ['expired', ['certificate kv-3']],
  ['untrusted', ['certificate kv-3']],
  ['not-found', ['rejected kv-3']],
  ['not-ready', ['errors kv-3']],
  ['other-body', []],
] as const)
  isFound(
    `a member answers wrongly: ${answer}`,
    { answers: (node) => (node === 'kv-3' ? answer : 'ok') },
    want,
  );
isFound(
  'a member is frozen',
  { answers: (node) => (node === 'kv-3' ? 'timeout' : 'ok'), hears: but('kv-3') },
  ['frozen kv-3'],
);
isFound(
  'a machine is gone',
  { answers: (node) => (node === 'kv-3' || node === '10.0.0.2:2' ? 'timeout' : 'ok'), hears: but('kv-3') },
  ['host-gone kv-3'],
);
isFound(
  'only the monitor does not reach a member',
  { answers: (node) => (node === 'kv-3' ? 'timeout' : 'ok') },
  ['partition kv-3 m'],
);
isFound(
  'two members are cut off from the others',
  { hears: (node, peer) => ['kv-1', 'kv-2'].includes(node) === ['kv-1', 'kv-2'].includes(peer) },
  ['partition kv-1,kv-2 kv-3,kv-4,kv-5'],
);
isFound(
  'a member leads a cluster of its own',
  {
    hears: but('kv-3'),
    adds: (node) =>
      node === 'kv-3' ? { state: 'leader', leader: node, term: 2, voters: [node], peers: [] } : {},
  },
  ['split-brain kv'],
);
isFound(
  'a former leader is stuck in its old term',
  { adds: (node) => (node === 'kv-3' ? { state: 'leader', leader: node, term: 8 } : { term: 9 }) },
  [],
);
isFound(
  'a replaced leader claims the term of its successor for a while, as after a failover by sentinels',
  { adds: (node) => (node === 'kv-3' ? { state: 'leader', leader: node } : {}) },
  [],
);
isFound(
  'two members claim to lead, and neither has a majority',
  {
    adds: (node) =>
      node === 'kv-5'
        ? { term: 4, leader: null }
        : ['kv-3', 'kv-4'].includes(node)
          ? { term: 4, leader: 'kv-3', state: node === 'kv-3' ? 'leader' : 'follower' }
          : { term: 4 },
  },
  ['split-brain kv'],
);
isFound(
  'a member cannot write its log, and is silent to the others',
  {
    hears: (node, peer) => node !== 'kv-3' && peer !== 'kv-3',
    adds: (node) =>
      node === 'kv-3' ? { storageError: 'ENOSPC: no space left on device, write' } : { storageError: null },
  },
  ['disk-full kv-3'],
);
isFound(
  'the clock of a machine is ahead',
  { clock: (node) => (node === 'kv-3' || node === '10.0.0.2:2' ? 3000 : 0) },
  ['clock-skew kv-3'],
);
isFound('the clocks of two machines are wrong', { clock: (node) => (/[45]$/.test(node) ? -60_000 : 0) }, [
  'clock-skew kv-4',
  'clock-skew kv-5',
]);
isFound('the clock of the monitor itself is set', { clock: (node) => (node === 'm' ? 3_600_000 : 0) }, []);
isFound('clocks differ by less than can be measured', { clock: (node) => (node === 'kv-3' ? 400 : 0) }, []);
isFound('the monitor is without a network', { answers: () => 'timeout' }, ['monitor-network m']);

/**
 * Silences a machine and its exporter for 15 s.
 * @returns the corrected causes after the recovery
 */
const turnsOut = (said: (now: Ms) => object): (string | null)[] => {
  const isSilent = (now: Ms): boolean => now >= BROKEN_MS && now < 2 * BROKEN_MS;
  const monitor = playMonitor({
    answers: (node, now) => (isSilent(now) && (node === 'kv-3' || node === '10.0.0.2:2') ? 'timeout' : 'ok'),
    hears: (_node, peer, now) => peer !== 'kv-3' || !isSilent(now),
    adds: (node, now) => (node === 'kv-3' ? said(now) : {}),
  });
  return followed(monitor, 3 * BROKEN_MS).ended.map(({ corrected }) => corrected && keyOf(corrected));
};

test('corrects the cause of a silence from the reports after the recovery', () => {
  const DAY_MS = 86_400_000;
  const runs = (longestPauseMs: Ms) => (now: Ms) => ({ machineUptimeMs: DAY_MS + now, longestPauseMs });
  assert.deepEqual(turnsOut(runs(20)), ['cut-off kv-3'], 'it went on working');
  assert.deepEqual(
    turnsOut((now) => runs(now < 2 * BROKEN_MS ? 20 : BROKEN_MS)(now)),
    ['frozen kv-3'],
    'it did not run',
  );
  assert.deepEqual(
    turnsOut(() => ({})),
    [null],
    'it does not say',
  );
  const another = (uptimeMs: (now: Ms) => Ms) => (now: Ms) => ({
    machineUptimeMs: uptimeMs(now),
    incarnation: now < BROKEN_MS ? 'first' : 'second',
  });
  assert.deepEqual(
    turnsOut(another((now) => DAY_MS + now)),
    ['process-gone kv-3'],
    'another process on a machine that ran on',
  );
  const restarted = another((now) => (now < BROKEN_MS ? DAY_MS + now : now - 2 * BROKEN_MS + 5000));
  assert.deepEqual(turnsOut(restarted), [null], 'the machine was gone, as was said');
});

test('a pushed heartbeat proves that its host responds to its own job only', () => {
  const monitor = playMonitor({
    answers: (node) => (node === 'kv-3' || node === '10.0.0.2:2' ? 'timeout' : 'ok'),
    hears: () => true,
  });
  monitor.run(5000, ({ mono }) => {
    if (mono % 1000 === 0) for (const node of ['p-1', 'p-2']) monitor.push(node, 'h2');
  });
  const nodes = observationsOf(monitor.state, { wall: 5000, mono: 5000 }).flatMap((each) => each.nodes);
  const hostAnswers = (id: string) => nodes.find((node) => node.id === id)?.hostAnswers;
  assert.deepEqual([hostAnswers('kv-3'), hostAnswers('p-1')], [false, true]);
});

test('reports no clock skew while responses from before a jump of the own clock still count', () => {
  const monitor = playMonitor({
    answers: () => 'ok',
    hears: () => true,
    clock: (node, now) => (node === 'm' ? Math.floor(now / 7000) * 60_000 : 0),
  });
  const { diagnosis, ended } = followed(monitor, 60_000);
  assert.deepEqual([diagnosis, ended], [[], []]);
});

test('the time since which a node is down is the stored instant, whatever its measured silence', () => {
  const monitor = playMonitor({
    answers: (node, now) => (now >= BROKEN_MS && node === 'kv-3' ? 'refused' : 'ok'),
    hears: (_node, peer, now) => now < BROKEN_MS || peer !== 'kv-3',
  });
  const times = new Set();
  monitor.run(2 * BROKEN_MS, (at) => {
    if (at.mono < BROKEN_MS + 5000 || at.mono % 2000 !== 0) return;
    const observation = observationsOf(monitor.state, at).find(({ id }) => id === 'kv') ?? assert.fail();
    // As after a restart of the monitor, which remembers no diagnosis either.
    const nodes = observation.nodes.map((node) => ({
      ...node,
      silentMs: Math.min(3000, node.silentMs ?? 0),
    }));
    const { snapshot } = observe(NO_MEMORY, { ...observation, nodes }, at.wall);
    times.add(diagnose([], [snapshot], at.wall).diagnosis[0]?.since ?? assert.fail());
  });
  assert.deepEqual([...times], [monitor.state.projection().nodes.get('kv-3')?.lastHeardAt]);
});
