import assert from 'node:assert/strict';
import { test } from 'node:test';

import { plainGroup } from '#lib/consensus/plain-group.ts';
import { jobWith, playJob, REFUSED } from '#lib/detection/testdata/job.ts';
import type { NodeStatus } from '#lib/events/projection.ts';
import { renderText } from '#lib/messages/render.ts';
import type { ReachedLimit } from '#lib/model/risks/limit.ts';

import { createDiagnoser, MAX_MEMBERS } from '../diagnoser.ts';
import { isLooping } from '../inference/refuted.ts';
import { playMonitor } from '../testdata/monitor.ts';
import type { Scenario } from '../testdata/monitor.ts';
import { explain } from './explain.ts';

const BROKEN_MS = 15_000;

/** What is said of five members some time after a fault. */
const saidOf = (fault: Partial<Scenario>, limits: readonly ReachedLimit[] = []): string => {
  const monitor = playMonitor({
    answers: (node, now) => (now < BROKEN_MS ? 'ok' : (fault.answers?.(node, now) ?? 'ok')),
    hears: (node, peer, now) => now < BROKEN_MS || (fault.hears?.(node, peer, now) ?? true),
  });
  const diagnoser = createDiagnoser(monitor.state);
  monitor.reach(limits);
  monitor.run(2 * BROKEN_MS, (at) => diagnoser.evaluate(at).forEach(monitor.emit));
  const { clusters, nodes } = monitor.state.projection();
  const { cause, next } = explain(clusters.get('kv') ?? assert.fail(), (id) => nodes.get(id));
  return [...cause, next ?? assert.fail()].map((text) => renderText(text, 'en')).join(' ');
};

const killing = (...dead: string[]): Partial<Scenario> => ({
  answers: (node) => (dead.includes(node) ? 'refused' : 'ok'),
  hears: (_node, peer) => !dead.includes(peer),
});
const BROKEN_LINK: Partial<Scenario> = {
  hears: (...ends) => ends.slice(0, 2).some((node) => node !== 'kv-2' && node !== 'kv-4'),
};
const DATA = { node: 'kv-3', resource: 'disk', part: '/data' };
const BACKUPS = { ...DATA, part: '/mnt/backup', isCoincident: true } as const;

test('a full disk doesn’t explain a broken link between other members', () => {
  for (const limit of [DATA, BACKUPS])
    assert.match(
      saidOf(BROKEN_LINK, [limit]),
      /^kv-2 hasn’t been able to talk to kv-4 since \S+ Next: check the logs of kv-2/,
    );
});

test('a full disk explains the end of a member only if it is likely to hold its data', () => {
  assert.match(
    saidOf(killing('kv-3'), [DATA, BACKUPS]),
    /^kv-3 has run out of disk space \(\/data\).* Next: free up/,
  );
  assert.match(
    saidOf(killing('kv-3'), [BACKUPS]),
    /^kv-3 has been down .* also run out of disk space \(\/mnt\/backup\)\. Nothing shows .* Next: restart kv-3/,
  );
});

test('a fault whose repair wouldn’t help is only a remark', () => {
  const { answers = assert.fail(), hears = assert.fail() } = killing('kv-3', 'kv-5');
  assert.match(
    saidOf({ answers, hears: (...link) => hears(...link) && BROKEN_LINK.hears?.(...link) === true }),
    /^kv-3, kv-5 have been down [^.]+\. Some members can’t reach each other either.* Next: restart kv-3, kv-5/,
  );
});

test('a group that is too large for the diagnosis is explained by its probes', () => {
  const certainty = { kind: 'inferred', confidence: 0.99 } as const;
  const nodes = Array.from({ length: 2 * MAX_MEMBERS }, (_, i): NodeStatus => ({
    ...{
      id: `n${i}`,
      name: `n${i}`,
      labels: {},
      flags: [],
      since: 0,
      incarnation: { id: null, startedAt: null },
    },
    ...{ state: i < 2 ? 'down' : 'up', accepts: i === 0, certainty },
  }));
  const members = nodes.map(({ id, state }) => ({ node: id, state, labels: {}, readError: null }));
  const { cause, next } = explain(plainGroup('web', 'heartbeats', members, null, 0), (id) =>
    nodes.find((node) => node.id === id),
  );
  assert.deepEqual(
    [...cause, next].map((text) => `${text?.code} ${text?.params.nodes}`),
    ['cause.frozen n0', 'cause.unreachable n1', 'next.restart n0'],
  );
});

test('a few silent nodes in a zone that works aren’t blamed on its power', () => {
  const certainty = { kind: 'inferred', confidence: 0.99 } as const;
  for (const probed of [{}, { accepts: false }]) {
    const nodes = Array.from({ length: 100 }, (_, i): NodeStatus => ({
      ...{ id: `n${i}`, name: `n${i}`, labels: { zone: 'a' }, flags: [], since: 0, certainty, ...probed },
      ...{ state: i < 3 ? 'down' : 'up', incarnation: { id: null, startedAt: null } },
    }));
    const members = nodes.map(({ id, state, labels }) => ({ node: id, state, labels, readError: null }));
    const { next } = explain(plainGroup('web', 'heartbeats', members, null, 0), (id) =>
      nodes.find((node) => node.id === id),
    );
    assert.match(
      renderText(next ?? assert.fail(), 'en'),
      /^Next: (?:bring back|check the hosts of) n0, n1, n2/,
    );
  }
});

test('it takes three long outages to be called a crash loop', () => {
  const job = playJob(jobWith());
  job.run(60);
  const looping = [1, 2, 3].map(() => {
    job.run(12);
    const node = job.run(20, REFUSED);
    return isLooping(node, node.since);
  });
  assert.deepEqual(looping, [false, false, true]);
});
