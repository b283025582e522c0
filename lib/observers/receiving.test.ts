import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Input } from '#lib/detection/machine.ts';
import { createMonitor } from '#lib/detection/monitor.ts';
import { createSeeds } from '#lib/detection/service/seeds.ts';
import { createWitnesses } from '#lib/detection/witnesses.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { loadSettings } from '#lib/settings/load.ts';

import { createReceiving } from './receiving.ts';
import type { Report } from './report.ts';

const [ADDRESS, KEY] = ['10.0.0.1:80', 'web/w/liveness'];

/** A monitor of one node in virtual time, after 20 s in which it and `oslo` have heard the node. */
const start = (isReplica = false) => {
  const targets = [{ targets: [ADDRESS], labels: { node: 'w' } }];
  const job = { name: 'web', observers: isReplica ? [] : ['oslo'], static_configs: targets };
  const loaded = loadSettings({ heartbeats: [job], detection: { max_silence: '5s' } }, 'test');
  assert.ok(loaded.ok);
  let now = 0;
  const clock = { wall: () => now, mono: () => now };
  const monitor = createMonitor({ name: 'm', boot: 'b' });
  const kinds: string[] = [];
  const step = (input: Input) =>
    kinds.push(...monitor.step(input, { wall: now, mono: now }).events.map(({ kind }) => kind));
  const seeds = createSeeds({
    clock,
    connector: createConnector(),
    onFound: () => {},
    onForeignMember: () => {},
  });
  const { hear } = createReceiving({ state: monitor.state, clock, seeds, step }, loaded.config, () => {});
  step({ kind: 'restored', past: null });
  step({ kind: 'configured', config: loaded.config, discovered: new Map() });

  /** @returns whether the node has ever been down */
  const run = (
    ms: number,
    outcome: ProbeAnswer['outcome'],
    changed = (_at: number): Partial<Report> => ({}),
  ) => {
    for (const end = now + ms; now < end; now += 50) {
      step({ kind: 'tick', loopCounters: {} });
      if (now % 1000 !== 0) continue;
      const answer = {
        sentAt: now,
        at: now,
        monoAt: now,
        outcome,
        rttMs: 1,
        error: null,
        body: null,
        status: null,
      };
      step({ kind: 'answer', key: KEY, answer });
      const nodes = [{ pool: 'web', address: ADDRESS, phi: 0, silentMs: 100 }];
      const ticket = { boot: 'b', at: now - 500, ageMs: 490 };
      hear(
        'oslo',
        { ticket, version: null, isDelayed: false, nodes, found: {}, answers: [], ...changed(now) },
        isReplica,
      );
    }
    return kinds.includes('node.down');
  };
  run(20_000, 'ok');
  return run;
};

for (const isReplica of [false, true])
  for (const outcome of ['timeout', 'refused'] as const)
    void test(`a node that ${isReplica ? 'a replica' : 'an observer'} hears isn’t down on ${outcome}, until it dies`, () => {
      const run = start(isReplica);
      run(1000, 'reset');
      assert.equal(run(90_000, outcome), false);
      const nodes = [{ pool: 'web', address: ADDRESS, phi: 5, silentMs: 2500 }];
      assert.equal(
        run(5000, outcome, () => ({ nodes })),
        true,
      );
    });

const TICKETS: Record<string, (at: number) => Report['ticket']> = {
  repeated: () => ({ boot: 'b', at: 19_000, ageMs: 500 }),
  delayed: (at) => ({ boot: 'b', at: at - 4000, ageMs: 500 }),
  postdated: (at) => ({ boot: 'b', at, ageMs: 60_000 }),
  'from before a restart': (at) => ({ boot: 'a', at, ageMs: 0 }),
};
for (const [name, ticketOf] of Object.entries(TICKETS))
  void test(`reports that are ${name} don’t delay the verdict`, () => {
    assert.equal(
      start()(4500, 'timeout', (at) => ({ ticket: ticketOf(at) })),
      true,
    );
  });

void test('a silent observer is still silent after our restart', () => {
  const loaded = loadSettings(
    { heartbeats: [{ name: 'web', via: 'oslo', static_configs: [{ targets: [ADDRESS] }] }] },
    'test',
  );
  assert.ok(loaded.ok);
  const [before, after] = [createWitnesses(), createWitnesses()];
  before.assign(loaded.config, 0);
  before.hasChanged(11_000);
  after.restore(before.save());
  after.assign(loaded.config, 0);
  assert.deepEqual([before.linkOf('oslo', 0), after.linkOf('oslo', 0)], ['late', 'silent']);
});
