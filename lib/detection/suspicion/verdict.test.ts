import assert from 'node:assert/strict';
import { describe, test } from 'node:test';

import { createCrashEvidence } from '../nodes/crash-evidence.ts';
import { createMonitorHealth } from '../self/monitor-health.ts';
import { createVerdict } from './verdict.ts';
import type { Observed } from './verdict.ts';

const options = { etaMs: 1000, suspectAt: 3, downAt: 6.4, maxSilenceMs: 8000, tolerateMs: 0 };
const observed = (
  at: number,
  silenceMs: number | null,
  phi: number,
  more: Partial<Observed> = {},
): Observed => ({
  at,
  isOverdue: (silenceMs ?? 0) >= (phi >= options.downAt ? 2000 : options.maxSilenceMs),
  phi,
  withheld: false,
  hold: false,
  ...more,
});

void describe('verdict', () => {
  void test('a node is unknown until it is heard or its checks fail', () => {
    const verdict = createVerdict(options);
    assert.equal(verdict.evaluate(observed(0, null, 0)).state, 'unknown');
    assert.equal(verdict.evaluate(observed(99_999, null, 0)).state, 'unknown');
    verdict.heard(100_000, false);
    assert.equal(verdict.evaluate(observed(100_000, 0, 0)).state, 'up');
  });

  void test('a stopped node is suspect, then down after the maximum silence; once heard, recovering and up', () => {
    const verdict = createVerdict(options);
    verdict.heard(0, false);
    assert.equal(verdict.evaluate(observed(2000, 2000, 2)).state, 'up');
    assert.equal(verdict.evaluate(observed(3000, 3000, 3.2)).state, 'suspect');
    assert.equal(verdict.evaluate(observed(7999, 7999, 5)).state, 'suspect');
    const down = verdict.evaluate(observed(8000, 8000, 5));
    assert.equal(down.state, 'down');
    assert.equal(down.certainty.kind, 'inferred');
    verdict.heard(20_000, false);
    assert.equal(verdict.evaluate(observed(20_000, 0, 0)).state, 'recovering');
    verdict.heard(21_000, false);
    verdict.heard(22_000, false);
    const up = verdict.evaluate(observed(22_000, 0, 0));
    assert.equal(up.state, 'up');
    assert.deepEqual(up.flags, []);
  });

  void test('a node that its peers hear is suspect, not down, even if they miss it briefly', () => {
    const verdict = createVerdict(options);
    verdict.heard(0, false);
    const states = [
      observed(9000, 9000, 7, { withheld: true }),
      observed(10_000, 10_000, 7),
      observed(14_000, 14_000, 7),
      observed(15_000, 15_000, 7, { withheld: true }),
      observed(16_000, 16_000, 7, { withheld: true }),
      observed(16_100, 16_100, 7, { withheld: true }),
    ].map((each) => verdict.evaluate(each).state);
    assert.deepEqual(states, ['suspect', 'suspect', 'down', 'down', 'suspect', 'suspect']);
  });

  void test('a node that was down before our restart stays down until a peer has heard it for a while', () => {
    const verdict = createVerdict(options, {
      state: 'down',
      flags: [],
      certainty: { kind: 'certain', confidence: 1 },
    });
    const states = [9000, 10_000, 11_000].map(
      (at) => verdict.evaluate(observed(at, at, 7, { withheld: true })).state,
    );
    assert.deepEqual(states, ['down', 'down', 'suspect']);
  });

  void test('a crash is certain immediately; a new incarnation is up immediately, with the flag restarted', () => {
    const verdict = createVerdict(options);
    verdict.heard(0, false);
    verdict.crashed(100);
    assert.deepEqual(verdict.evaluate(observed(100, 100, 0)), {
      state: 'down',
      flags: [],
      certainty: { kind: 'certain', confidence: 1 },
    });
    verdict.heard(5000, true);
    assert.deepEqual(verdict.evaluate(observed(5000, 0, 0)).flags, ['restarted']);
    assert.equal(verdict.evaluate(observed(5000, 0, 0)).state, 'up');
  });

  void test('a node that its peers hear is suspect with the flag withheld, never down by silence', () => {
    const verdict = createVerdict(options);
    verdict.heard(0, false);
    const decision = verdict.evaluate(observed(60_000, 60_000, 20, { withheld: true }));
    assert.equal(decision.state, 'suspect');
    assert.deepEqual(decision.flags, ['withheld']);
    assert.equal(verdict.evaluate(observed(64_000, 64_000, 20)).state, 'down', 'once the peers miss it too');
  });

  void test('a degraded monitor delays suspicion by five seconds and down by thirty, but hides neither', () => {
    const verdict = createVerdict(options);
    verdict.heard(0, false);
    const stateAt = (at: number): string => verdict.evaluate(observed(at, at, 20, { hold: true })).state;
    assert.deepEqual([10_000, 14_999, 15_000, 39_999, 40_000].map(stateAt), [
      ...['up', 'up', 'suspect'],
      ...['suspect', 'down'],
    ]);
  });

  void test('a node that was down before our restart stays down until it is heard', () => {
    const verdict = createVerdict(options, {
      state: 'down',
      flags: [],
      certainty: { kind: 'inferred', confidence: 1 },
    });
    assert.equal(verdict.evaluate(observed(0, null, 0)).state, 'down');
    verdict.heard(10, false);
    assert.equal(verdict.evaluate(observed(10, 0, 0)).state, 'recovering');
  });

  void test('a node that its peers heard before our restart stays so until they have reported again', () => {
    const verdict = createVerdict(options, {
      state: 'suspect',
      flags: ['withheld'],
      certainty: { kind: 'inferred', confidence: 1 },
    });
    const flagsAt = (at: number) => verdict.evaluate(observed(at, at, 0)).flags;
    assert.deepEqual(flagsAt(0), ['withheld']);
    assert.deepEqual(flagsAt(7999), ['withheld']);
    assert.deepEqual(flagsAt(8000), []);
  });

  void test('after our restart, such a node is not down before its peers could report again', () => {
    const verdict = createVerdict(options, {
      state: 'suspect',
      flags: ['withheld'],
      certainty: { kind: 'inferred', confidence: 1 },
    });
    const stateAt = (at: number) => verdict.evaluate(observed(at, at, options.downAt)).state;
    assert.deepEqual([0, 7999, 8000].map(stateAt), ['suspect', 'suspect', 'down']);
  });

  void test('a node that its peers hear is suspect and not down, even if only max_silence shows its silence', () => {
    const verdict = createVerdict(options);
    verdict.heard(0, false);
    const { state, flags } = verdict.evaluate(
      observed(options.maxSilenceMs, options.maxSilenceMs, 0, { withheld: true }),
    );
    assert.deepEqual([state, flags], ['suspect', ['withheld']]);
  });
});

void describe('crash evidence', () => {
  void test('a reset followed by a refusal is immediate proof', () => {
    const evidence = createCrashEvidence();
    evidence.reset();
    assert.equal(evidence.outcome(0, 'refused', false), true);
  });
  void test('two refusals are proof only with a responding neighbor and 200 ms between them', () => {
    const evidence = createCrashEvidence();
    assert.equal(evidence.outcome(0, 'refused', true), false);
    assert.equal(evidence.outcome(100, 'refused', true), false);
    assert.equal(evidence.outcome(250, 'refused', false), false);
    assert.equal(evidence.outcome(300, 'refused', true), true);
  });
  void test('a timeout in between clears the evidence: a stopped process does not refuse connections', () => {
    const evidence = createCrashEvidence();
    evidence.reset();
    assert.equal(evidence.outcome(0, 'timeout', true), false);
    assert.equal(evidence.outcome(500, 'refused', true), false);
  });
});

void describe('monitor health', () => {
  void test('a late tick is a stall; if no other thread ran either, the process was suspended', () => {
    const health = createMonitorHealth(50, 10);
    health.tick({ mono: 0, wall: 0, othersAdvanced: 5 });
    assert.equal(health.tick({ mono: 60, wall: 60, othersAdvanced: 5 }).stall, null);
    assert.deepEqual(health.tick({ mono: 3110, wall: 3110, othersAdvanced: 290 }).stall, {
      from: 110,
      to: 3110,
      kind: 'stall',
    });
    assert.equal(health.tick({ mono: 13_160, wall: 13_160, othersAdvanced: 3 }).stall?.kind, 'suspended');
    assert.equal(health.multiplier(), 2);
    assert.equal(health.stallSeconds(), 13);
    assert.ok(health.holdUntil() >= 15_160);
  });
  void test('reports a jump of the wall clock without counting it as a stall', () => {
    const health = createMonitorHealth(50, 10);
    health.tick({ mono: 0, wall: 0, othersAdvanced: 5 });
    assert.equal(health.tick({ mono: 50, wall: 3_600_050, othersAdvanced: 5 }).clockJumpMs, 3_600_000);
    assert.equal(health.multiplier(), 0);
  });
  void test('recovers by one step every ten clean seconds', () => {
    const health = createMonitorHealth(50, 10);
    health.tick({ mono: 0, wall: 0, othersAdvanced: 5 });
    health.tick({ mono: 500, wall: 500, othersAdvanced: 45 });
    assert.equal(health.multiplier(), 1);
    for (let mono = 550; mono <= 10_600; mono += 50) health.tick({ mono, wall: mono, othersAdvanced: 5 });
    assert.equal(health.multiplier(), 0);
  });
});
