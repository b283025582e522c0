import assert from 'node:assert/strict';
import { test } from 'node:test';

import { keyOf } from './cause.ts';
import { diagnose } from './diagnose.ts';
import type { Diagnosis } from './diagnose.ts';
import type { NodeSnapshot, ProbeSeen, Snapshot } from './snapshot.ts';
import { healthy, silentNode } from '../testdata/snapshot.ts';

const failed = (outcome: ProbeSeen['outcome'], error: string): ProbeSeen => ({ outcome, error });
const REFUSED = failed('refused', 'ECONNREFUSED');
const TIMEOUT = failed('timeout', 'no answer after 1.0 s');

/**
 * Evaluates snapshots two seconds apart.
 * @returns the confirmed causes after each, and the causes that ended
 */
const follow = (snapshots: readonly Snapshot[]) => {
  let diagnosis: Diagnosis = [];
  const said: string[] = [];
  const ended: string[] = [];
  snapshots.forEach((snapshot, i) => {
    const next = diagnose(diagnosis, [snapshot], 100_000 + 2000 * i);
    diagnosis = next.diagnosis;
    said.push(
      diagnosis
        .flatMap((each) => (each.isConfirmed ? `${keyOf(each.cause)} since ${each.since}` : []))
        .join('; '),
    );
    for (const { cause, from, to, corrected } of next.ended)
      ended.push(`${keyOf(cause)} ${from}–${to}${corrected === null ? '' : `, was ${keyOf(corrected)}`}`);
  });
  return { said, ended };
};

test('reports a cause after two consecutive evaluations, starting when its node fell silent', () => {
  const down = (silentMs: number): Snapshot => healthy({ n3: silentNode(silentMs, REFUSED) });
  const { said, ended } = follow([
    healthy(),
    down(3000),
    down(5000),
    healthy({ n3: silentNode(7000, REFUSED) }),
  ]);
  assert.deepEqual(said, ['', '', 'process-gone n3 since 99000', 'process-gone n3 since 99000']);
  assert.deepEqual(ended, []);
});

test('neither reports nor ends a cause after a single evaluation', () => {
  const down = healthy({ n3: silentNode(3000, REFUSED) });
  assert.deepEqual(follow([healthy(), down, healthy(), healthy()]).said, ['', '', '', '']);
  const { said, ended } = follow([down, down, healthy(), down, healthy(), healthy()]);
  assert.deepEqual(
    said.map((each) => each !== ''),
    [false, true, true, true, true, false],
  );
  assert.deepEqual(ended, ['process-gone n3 103000–110000']);
});

test('a node that fails again is down since the second failure, and restarted when its new process was first seen', () => {
  const down = (silentMs: number): Snapshot => healthy({ n3: silentNode(silentMs, REFUSED) });
  const back = (restartsAgoMs: number): Snapshot => healthy({ n3: { restartsAgoMs: [restartsAgoMs] } });
  const { said } = follow([down(3000), down(5000), back(500), back(2500), down(1500), down(3500)]);
  assert.match(said[1] ?? '', /^process-gone n3 since 97000$/);
  assert.match(said[3] ?? '', /restart n3 since 103500/);
  assert.match(said[5] ?? '', /process-gone n3 since 106500/);
});

test('a restart that is over does not explain why one peer cannot hear the node', () => {
  const unheard = (restartsAgoMs: number): Snapshot => {
    const peers = ['n1', 'n2', 'n3', 'n4'].map((id) => ({ id, up: id !== 'n3', isRepeated: true }));
    return healthy({ n3: { restartsAgoMs: [restartsAgoMs] }, n5: { peers } });
  };
  assert.doesNotMatch(follow([unheard(2000), unheard(4000)]).said[1] ?? '', /one-way/);
  assert.match(follow([unheard(20_000), unheard(22_000)]).said[1] ?? '', /one-way n3 n5/);
});

test('a problem after a restart began by itself, not with the restart', () => {
  const restarted = (restartsAgoMs: number): Snapshot => healthy({ n3: { restartsAgoMs: [restartsAgoMs] } });
  const measures = { ...healthy().nodes[0]?.measures, clockOffset: { ms: 5000, errorMs: 300 } };
  const skewed = (restartsAgoMs: number): Snapshot =>
    healthy({ n3: { restartsAgoMs: [restartsAgoMs], measures: measures as NodeSnapshot['measures'] } });
  const { said } = follow([restarted(500), restarted(2500), skewed(4500), skewed(6500)]);
  assert.match(said[1] ?? '', /restart n3 since 99500/);
  assert.match(said[3] ?? '', /clock-skew n3 since 103700/);
});

test('reports a node that was slow before it froze as frozen only', () => {
  const frozen = healthy({ n3: { ...silentNode(5000, TIMEOUT), isSlow: true, accepts: true } });
  const { said } = follow([frozen, frozen]);
  assert.match(said[1] ?? '', /^frozen n3 since \d+$/);
});

test('ignores reports of peers that cannot have noticed the silence yet', () => {
  const { cluster, nodes, ...rest } = healthy({ n3: silentNode(3000, TIMEOUT) });
  const unaware = nodes.map((node) => ({
    ...node,
    peers: node.peers.map((peer) => ({ ...peer, up: true })),
  }));
  const early: Snapshot = { ...rest, cluster: { ...cluster, peerSilenceMs: 6000 }, nodes: unaware };
  const late: Snapshot = { ...early, cluster };
  assert.match(follow([early, early]).said[1] ?? '', /^frozen n3 /);
  assert.equal(follow([late, late]).said[1], 'partition M n3 since 97000');
});

test('does not assume that others reach a silent node if no member reports on its peers', () => {
  const { nodes, ...rest } = healthy({ n2: silentNode(9000, TIMEOUT), n3: silentNode(9000, TIMEOUT) });
  const mute = { ...rest, nodes: nodes.map((node) => ({ ...node, peers: [], hostAnswers: null })) };
  assert.equal(follow([mute, mute]).said[1], 'frozen n2 since 93000; frozen n3 since 93000');
});

/** The causes that end when a node is silent for two evaluations and then returns in the given state. */
const recovered = (hostAnswers: boolean, back: Partial<Snapshot['nodes'][number]>): string[] => {
  const silent = { ...silentNode(3000, TIMEOUT), hostAnswers };
  const up = healthy({ n3: back });
  return follow([healthy({ n3: silent }), healthy({ n3: silent }), up, up]).ended;
};
test('corrects a cause when the recovery reveals another one', () => {
  assert.deepEqual(recovered(false, { isRebooted: true, restartsAgoMs: [1000] }), [
    'host-gone n3 99000–106000',
  ]);
  assert.deepEqual(recovered(false, { isRebooted: false, workedWhileSilent: true }), [
    'host-gone n3 99000–106000, was cut-off n3',
  ]);
  assert.deepEqual(recovered(false, { isRebooted: false, workedWhileSilent: false }), [
    'host-gone n3 99000–106000, was frozen n3',
  ]);
  assert.deepEqual(recovered(true, { isRebooted: false, restartsAgoMs: [1000] }), [
    'frozen n3 99000–106000, was process-gone n3',
  ]);
  assert.deepEqual(
    recovered(false, { restartsAgoMs: null }),
    ['host-gone n3 99000–106000'],
    'nothing is said of it',
  );
});

/** Expects a diagnosis for one node in the given state. */
const isFound = (name: string, node: Partial<Snapshot['nodes'][number]>, want: string): void => {
  test(name, () => {
    const snapshot = healthy({ n3: node });
    assert.equal(follow([snapshot, snapshot]).said[1]?.replace(/ since \d+/, ''), want);
  });
};
const expired = failed('tls', 'certificate has expired');
isFound('a certificate that has expired, by the error text', silentNode(9000, expired), 'certificate n3');
isFound(
  'a name that does not resolve',
  silentNode(9000, failed('unreachable', 'getaddrinfo ENOTFOUND n3')),
  'dns n3',
);
isFound(
  'an address that answers 404',
  { probes: Array.from({ length: 5 }, () => failed('http-status', 'answered 404')) },
  'rejected n3',
);
const measures = healthy().nodes[0]?.measures;
assert.ok(measures !== undefined);
isFound(
  'a clock that is off by more than its reading can be wrong',
  { measures: { ...measures, clockOffset: { ms: -2100, errorMs: 500 } } },
  'clock-skew n3',
);
isFound(
  'a clock that is off by less',
  { measures: { ...measures, clockOffset: { ms: -900, errorMs: 500 } } },
  '',
);
isFound('a slow node', { isSlow: true }, 'slow n3');
isFound('three restarts in ten minutes', { restartsAgoMs: [400_000, 200_000, 90_000] }, 'crash-loop n3');
isFound(
  'a process that accepts connections and does not answer',
  { ...silentNode(9000, TIMEOUT), accepts: true },
  'frozen n3',
);

test('what a node went through in an earlier silence doesn’t change the cause of the next one', () => {
  const now = {
    killed: { ...silentNode(9000, REFUSED), hostAnswers: true },
    frozen: { ...silentNode(9000, TIMEOUT), hostAnswers: true, accepts: true },
    lost: { ...silentNode(9000, TIMEOUT), hostAnswers: false, accepts: false },
  };
  const earlier = {
    frozen: { workedWhileSilent: false },
    restarted: { restartsAgoMs: [30_000] },
  };
  const causesOf = (n3: Partial<NodeSnapshot>) =>
    diagnose([], [healthy({ n3 })], 100_000).diagnosis.map(({ cause, alike }) => [keyOf(cause), ...alike]);
  for (const [fault, node] of Object.entries(now))
    for (const [past, traces] of Object.entries(earlier))
      assert.deepEqual(causesOf({ ...node, ...traces }), causesOf(node), `${past}, then ${fault}`);
});
