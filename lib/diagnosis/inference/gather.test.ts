import assert from 'node:assert/strict';
import { test } from 'node:test';

import { isNormal } from './evidence.ts';
import { gather } from './gather.ts';
import type { Measures, NodeSnapshot, Snapshot } from './snapshot.ts';
import { healthy, silentNode } from '../testdata/snapshot.ts';

/** The evidence that something is wrong. Uncertain evidence has a question mark. */
const abnormal = (...snapshots: readonly Snapshot[]): string[] =>
  gather(snapshots)
    .filter((each) => !isNormal(each))
    .map(
      ({ kind, value, subject, reliability }) => `${kind} ${value} ${subject}${reliability < 1 ? '?' : ''}`,
    )
    .sort();
const measured = (measures: Partial<Measures>): Partial<NodeSnapshot> => ({
  measures: {
    ...{ isLagging: false, clockOffset: null, isDiskFull: false, cpuShare: null },
    wasKilledForMemory: null,
    ...measures,
  },
});

/** What a monitor sees of one of five nodes, and the evidence that follows. Limits are part of the cases. */
const CASES: readonly (readonly [string, Partial<NodeSnapshot>, readonly string[]])[] = [
  ['nothing', {}, []],
  ['a late heartbeat', { phi: 1 }, ['phi mid n3']],
  ['a suspect node', { phi: 3 }, ['phi high n3']],
  ['a node at the limit', { phi: 6.4 }, ['phi extreme n3']],
  ['a clock within its error', measured({ clockOffset: { ms: -550, errorMs: 50 } }), []],
  ['a clock beyond it', measured({ clockOffset: { ms: -551, errorMs: 50 } }), ['clock skewed n3']],
  ['a full disk', measured({ isDiskFull: true }), ['disk full n3']],
  ['a busy processor', measured({ cpuShare: 0.95 }), []],
  ['a saturated one', measured({ cpuShare: 0.951 }), ['cpu saturated n3']],
  ['a member that is far behind', measured({ isLagging: true }), ['lag high n3']],
  ['a process killed for its memory', measured({ wasKilledForMemory: true }), ['oom yes n3']],
  ['a restart a minute ago', { restartsAgoMs: [60_000] }, []],
  ['a recent restart', { restartsAgoMs: [59_999] }, ['start once n3']],
  ['many restarts', { restartsAgoMs: [500_000, 300_000, 100_000] }, ['start many n3']],
  ['a slow node', { isSlow: true }, ['http slow n3', 'latency outlier n3']],
];

test('what a monitor sees of a node becomes evidence from its limits on', () => {
  for (const [name, node, expected] of CASES)
    assert.deepEqual(abnormal(healthy({ n3: node })), expected, name);
});

test('what a silent node reported before is no evidence of its current state', () => {
  const refused = { outcome: 'refused', error: 'ECONNREFUSED' } as const;
  const snapshot = healthy({
    n3: { ...silentNode(9000, refused), isRebooted: false, workedWhileSilent: true },
  });
  const about = gather([snapshot]).filter(({ subject, observer }) => subject === 'n3' && observer === 'n3');
  assert.deepEqual(
    about.filter(({ kind }) => ['boot', 'work', 'start'].includes(kind)),
    [],
  );
  assert.ok(abnormal(snapshot).includes('tcp refused n3'));
});

test('a missing leader, rivals and rising terms count only if they last', () => {
  const after = (ms: number, change: Partial<Snapshot['cluster']>): string[] => {
    const snapshot = healthy();
    const cluster = { ...snapshot.cluster, leaderlessMs: ms, rivalMs: 0, ...change };
    return abnormal({ ...snapshot, cluster });
  };
  const claim = (node: string, major: string) => ({
    ...{ node, valid: false, why: { code: 'claim.unbacked', params: {} } },
    term: { kind: 'term' as const, text: major, major, minor: null },
  });
  const none = { leader: { state: 'none', claims: [] } } as const;
  assert.deepEqual([after(1999, none), after(2000, none)], [[], ['leaders none C']]);
  const rivals = (...terms: readonly [string, string]) => ({
    rivalMs: 2000,
    leader: { state: 'contested' as const, claims: [claim('n1', terms[0]), claim('n2', terms[1])] },
  });
  assert.deepEqual(after(0, rivals('4', '5')), ['leaders two-terms C']);
  assert.deepEqual(after(0, rivals('5', '5')), ['leaders same-term C']);
  assert.deepEqual(after(0, { isChurning: true }), ['elections high C']);
});

test('what several monitors read from a member counts once', () => {
  const snapshot = healthy({ n3: { phi: 3 } });
  const other = { ...snapshot, monitor: { ...snapshot.monitor, id: 'M2' } };
  const reports = (...all: readonly Snapshot[]): number =>
    gather(all).filter(({ kind }) => kind === 'peer').length;
  assert.equal(reports(snapshot, other), reports(snapshot));
  assert.deepEqual(
    abnormal(snapshot, other),
    ['phi high n3', 'phi high n3'],
    'each has its own view of the silence',
  );
});
