import assert from 'node:assert/strict';
import { test } from 'node:test';

import { keyOf } from './cause.ts';
import { infer } from './infer.ts';
import { crashed, Evidence, NODES, ONE, others, scopeWith } from '../testdata/evidence.ts';

/** Expects exactly these causes to explain the scenario's evidence, in any order. */
const explains = (name: string, evidence: Evidence, expected: readonly string[], scope = ONE): void => {
  test(name, () => {
    const found = infer(scope, evidence.atoms);
    assert.deepEqual(
      found.map(({ cause }) => keyOf(cause)).sort(),
      [...expected].sort(),
      found.map(({ cause, marginDb }) => `${keyOf(cause)} ${marginDb.toFixed(1)}`).join('; '),
    );
  });
};
const two = scopeWith('M', 'M2');

explains('1 nothing is wrong', new Evidence(), []);
explains('2 a process refuses connections while its host answers', crashed(new Evidence(), 'n3'), [
  'process-gone n3',
]);
const hostGone = new Evidence().mute('n3').silence(['n3']).say('peer', 'down', ['n3']);
explains('3 a node and its host are silent', hostGone, ['host-gone n3']);
explains(
  '4 a node is back after a boot',
  new Evidence()
    .silence(['n3'])
    .say('peer', 'down', ['n3'])
    .say('boot', 'changed', ['n3'])
    .say('start', 'once', ['n3'])
    .say('work', 'frozen', ['n3']),
  ['host-gone n3'],
);
explains('5 a process restarted', new Evidence().say('start', 'once', ['n3']).say('phi', 'high', ['n3']), [
  'restart n3',
]);
explains(
  '6 a process restarted and isn’t ready yet',
  new Evidence().say('start', 'once', ['n3']).say('http', '5xx', ['n3']),
  ['restart n3'],
);
explains(
  '7 a process starts again and again',
  new Evidence()
    .say('start', 'many', ['n3'])
    .say('tcp', 'refused', ['n3'])
    .say('oom', 'yes', ['n3'])
    .say('peer', 'down', ['n3'], ['n1', 'n2']),
  ['crash-loop n3'],
);
explains(
  '8 a process accepts connections and does not answer',
  new Evidence()
    .mute('n3')
    .say('http', 'timeout', ['n3'])
    .say('phi', 'extreme', ['n3'])
    .say('peer', 'down', ['n3']),
  ['frozen n3'],
);
explains(
  '9 a node that was silent is the same process and went on working',
  new Evidence()
    .mute('n3')
    .silence(['n3'])
    .say('peer', 'down', ['n3'])
    .say('start', 'same', ['n3'])
    .say('boot', 'same', ['n3'])
    .say('work', 'advanced', ['n3']),
  ['cut-off n3'],
);
explains(
  '10 three nodes see each other and nobody else',
  new Evidence().cut(['n3', 'n4', 'n5'], ['n1', 'n2']).silence(['n3', 'n4', 'n5']),
  ['partition M,n1,n2 n3,n4,n5'],
);
explains(
  '11 two pairs are cut off from each other, one node reaches all',
  new Evidence().cut(['n1', 'n2'], ['n3', 'n4']).say('elections', 'high', ['C']),
  ['partition n1,n2 n3,n4'],
);
explains(
  '12 two nodes do not reach each other',
  new Evidence().cut(['n1'], ['n5']).say('elections', 'high', ['C']),
  ['partition n1 n5'],
);
explains(
  '13 one node does not hear another that hears it',
  new Evidence().say('peer', 'down', ['n1'], ['n5']).say('elections', 'high', ['C']),
  ['one-way n1 n5'],
);
explains(
  '14 a whole zone is silent',
  new Evidence().mute('n3', 'n4').silence(['n3', 'n4']).say('peer', 'down', ['n3', 'n4']),
  ['zone-outage n3,n4'],
);
explains(
  '16 everything is silent, and so is the canary',
  new Evidence()
    .mute(...NODES)
    .silence(NODES)
    .say('canary', 'failed', ['M']),
  ['monitor-network M'],
);
explains(
  '17 everything is silent to a monitor that is late itself',
  new Evidence()
    .say('phi', 'extreme', NODES)
    .say('http', 'timeout', NODES)
    .say('tcp', 'timeout', NODES)
    .say('delay', 'high', ['M']),
  ['monitor-stall M'],
);
explains(
  '18 one monitor sees nothing, the other sees all',
  new Evidence(two).silence(NODES),
  ['monitor-network M'],
  two,
);
explains(
  '19 a node is slower than the others',
  new Evidence().say('http', 'slow', ['n4']).say('latency', 'outlier', ['n4']).say('lag', 'high', ['n4']),
  ['slow n4'],
);
explains('20 a node answers with errors', new Evidence().say('http', '5xx', ['n4']), ['errors n4']);
explains(
  '21 a node is slow and its processor is busy',
  new Evidence()
    .say('cpu', 'saturated', ['n4'])
    .say('latency', 'outlier', ['n4'])
    .say('http', 'slow', ['n4']),
  ['overload n4'],
);
explains(
  '23 terms rise and nobody leads',
  new Evidence().say('elections', 'high', ['C']).say('leaders', 'none', ['C']),
  ['leader-churn C'],
);
explains('24 two nodes lead in one term', new Evidence().say('leaders', 'same-term', ['C']), [
  'split-brain C',
]);
explains('25 a disk is full', new Evidence().say('disk', 'full', ['n2']), ['disk-full n2']);
explains('26 a clock is wrong', new Evidence().say('clock', 'skewed', ['n2']), ['clock-skew n2']);
explains('27 a certificate has expired', new Evidence().say('tls', 'expired', ['n2'], ['M']), [
  'certificate n2',
]);
explains('28 a node answers 404', new Evidence().say('http', '4xx', ['n2']), ['rejected n2']);
explains(
  '29 three processes of five are gone',
  ['n1', 'n2', 'n3']
    .reduce(crashed, new Evidence())
    .say('leaders', 'none', ['C'])
    .say('commit', 'stalled', ['C']),
  ['process-gone n1', 'process-gone n2', 'process-gone n3'],
);
explains(
  '30 one process is gone and another node is slow',
  crashed(new Evidence(), 'n2').say('http', 'slow', ['n4']).say('latency', 'outlier', ['n4']),
  ['process-gone n2', 'slow n4'],
);
explains(
  '31 nobody hears a node that hears everybody',
  new Evidence().silence(['n1']).say('peer', 'down', ['n1']),
  ['one-way n1 M,n2,n3,n4,n5'],
);
explains(
  '32 two halves with a leader and a monitor each',
  new Evidence(two)
    .cut(['n1', 'n2'], ['n3', 'n4', 'n5'])
    .silence(['n3', 'n4', 'n5'], ['M'])
    .silence(['n1', 'n2'], ['M2'])
    .say('leaders', 'two-terms', ['C']),
  ['partition M,n1,n2 M2,n3,n4,n5'],
  two,
);
explains(
  '33 a name does not resolve',
  new Evidence().say('dns', 'failed', ['n2'], ['M']).say('phi', 'extreme', ['n2']),
  ['dns n2'],
);
explains(
  '34 the leader is slow',
  new Evidence().say('http', 'slow', ['n1']).say('latency', 'outlier', ['n1']),
  ['slow n1'],
);
explains('35 one heartbeat was late', new Evidence().say('phi', 'high', ['n3'], null, 0.5), []);
explains('36 a peer missed a node once', new Evidence().say('peer', 'down', ['n3'], ['n1'], 0.5), []);

test('names both sides of every partition of five nodes, on whichever side the monitor is', () => {
  const pairs = NODES.flatMap((a, i) => NODES.slice(i + 1).map((b) => [a, b]));
  for (const pair of pairs)
    for (const isAmongPair of [true, false]) {
      const rest = others(...pair);
      const [near, far] = isAmongPair ? [pair, rest] : [rest, pair];
      const found = infer(ONE, new Evidence().cut(near, far).silence(far).atoms);
      assert.deepEqual(
        found.map(({ cause: { kind, subjects, others: across } }) => [
          kind,
          new Set([subjects.join(), across.join()]),
        ]),
        [['partition', new Set([['M', ...near].join(), far.join()])]],
      );
    }
});

test('cannot distinguish a dead host from an isolated one until it is back', () => {
  const [live] = infer(ONE, hostGone.atoms);
  assert.equal(live?.runnerUp?.kind, 'cut-off');
  assert.ok((live?.marginDb ?? 99) < 6, `${live?.marginDb} dB`);
  assert.equal(live?.certainty, 'inferred');
  assert.equal(live?.nextProbe, null);
});
