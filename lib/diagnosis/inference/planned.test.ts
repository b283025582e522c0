import assert from 'node:assert/strict';
import { test } from 'node:test';

import { renderText } from '#lib/messages/render.ts';
import type { Ms } from '#lib/model/time.ts';

import { createDiagnoser } from '../diagnoser.ts';
import { observationsOf } from './monitored.ts';
import { NO_MEMORY, observe } from './observe.ts';
import { playMonitor } from '../testdata/monitor.ts';
import type { Scenario } from '../testdata/monitor.ts';

const isWithin = (now: Ms, from: Ms, to: Ms): boolean => now >= from && now < to;

/** The titles of the diagnoses, without their times. @param maintained the nodes that are in maintenance */
const diagnosesOf = (
  scenario: Partial<Scenario>,
  maintained: (now: Ms) => readonly string[],
  forMs: Ms = 45_000,
): string[] => {
  const said: string[] = [];
  const monitor = playMonitor({ answers: () => 'ok', hears: () => true, ...scenario });
  const diagnoser = createDiagnoser(monitor.state);
  monitor.run(forMs, (at) => {
    if (at.mono % 1000 === 0) monitor.maintain(maintained(at.mono));
    for (const event of diagnoser.evaluate(at)) {
      monitor.emit(event);
      if (event.kind === 'diagnosis.changed')
        said.push(renderText(event.title, 'en').replace(/ (since|around) .*/, ''));
    }
  });
  return said;
};

/** What the diagnosis is given after 40 s. */
const observedAfter = (scenario: Partial<Scenario>, maintained: (now: Ms) => readonly string[]) => {
  const monitor = playMonitor({ answers: () => 'ok', hears: () => true, ...scenario });
  let last: ReturnType<typeof observe> | undefined;
  monitor.run(40_000, (at) => {
    if (at.mono % 2000 !== 0) return;
    monitor.maintain(maintained(at.mono));
    const observation = observationsOf(monitor.state, at).find(({ id }) => id === 'kv');
    if (observation !== undefined) last = observe(last?.memory ?? NO_MEMORY, observation, at.wall);
  });
  assert.ok(last !== undefined);
  return last.snapshot;
};

/** kv-3 is away for four seconds from each of these times, and comes back as a new process. */
const restartsAt = (...times: readonly Ms[]): Scenario => {
  const isAway = (node: string, now: Ms): boolean =>
    node === 'kv-3' && times.some((at) => isWithin(now, at, at + 4000));
  return {
    answers: (node, now) => (isAway(node, now) ? 'refused' : 'ok'),
    hears: (_node, peer, now) => !isAway(peer, now),
    adds: (node, now) =>
      node === 'kv-3' ? { incarnation: `run ${times.filter((at) => at < now).length}` } : {},
  };
};
const until = (to: Ms) => (now: Ms) => (isWithin(now, 10_000, to) ? ['kv-3'] : []);

test('a restart during a maintenance is no problem afterwards', () => {
  assert.ok(diagnosesOf(restartsAt(12_000), () => []).includes('kv-3 restarted'));
  assert.deepEqual(diagnosesOf(restartsAt(12_000), until(19_000)), []);
});

test('a restart is planned even if its new process is only recognized after the maintenance', () => {
  const late: Scenario = {
    ...restartsAt(12_000),
    adds: (node, now) => (node === 'kv-3' ? { incarnation: now < 30_000 ? 'old' : 'new' } : {}),
  };
  const restartsWith = (maintained: (now: Ms) => readonly string[]): number =>
    observedAfter(late, maintained).nodes.flatMap(({ restartsAgoMs }) => restartsAgoMs ?? []).length;
  assert.deepEqual([restartsWith(() => []), restartsWith(until(20_000))], [1, 0]);
});

test('a restart after a maintenance is reported, and those during it make no crash loop', () => {
  const said = diagnosesOf(restartsAt(12_000, 20_000, 33_000), until(28_000), 50_000);
  assert.equal(said.at(-1), 'kv-3 restarted');
});

test('what a member answered while it started doesn’t count after its maintenance', () => {
  const starting: Scenario = {
    answers: (node, now) => (node === 'kv-3' && isWithin(now, 12_000, 20_000) ? 'not-ready' : 'ok'),
    hears: () => true,
  };
  assert.deepEqual(diagnosesOf(starting, until(24_000)), []);
});

test('peers get time to hear a member again after its maintenance, but not for ever', () => {
  const unheardUntil = (to: Ms): Scenario => ({
    ...restartsAt(12_000),
    hears: (node, peer, now) => !(node === 'kv-1' && peer === 'kv-3' && isWithin(now, 12_000, to)),
  });
  assert.deepEqual(diagnosesOf(unheardUntil(27_000), until(19_000)), []);
  assert.deepEqual(diagnosesOf(unheardUntil(Infinity), until(19_000)), [
    'Messages from kv-3 haven’t reached kv-1',
  ]);
});

test('a reboot during a maintenance is no evidence of a lost host', () => {
  const rebooted: Partial<Scenario> = {
    adds: (_node, now) => ({ machineUptimeMs: now < 14_000 ? 1e6 + now : now - 13_000 }),
  };
  const { nodes } = observedAfter(rebooted, until(20_000));
  assert.deepEqual(
    nodes.filter(({ isRebooted }) => isRebooted !== true).map(({ id }) => id),
    ['kv-3'],
  );
});
