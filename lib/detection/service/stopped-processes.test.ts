import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { ProbeAnswer } from '#lib/model/targets/probe.ts';

import { runningOf } from './running.ts';
import { createStoppedProcesses } from './stopped-processes.ts';

const answerOf = (outcome: ProbeAnswer['outcome']): ProbeAnswer => ({
  ...{ sentAt: 0, at: 0, monoAt: 0, outcome, rttMs: 1, error: null, body: null, status: null },
});

test('the more members refuse connections, the less often each is tried, except to confirm it', () => {
  let now = 0;
  const stopped = createStoppedProcesses({ wall: () => now, mono: () => now });
  const place = { host: 'n', port: 1 };
  const members = Array.from({ length: 2000 }, () =>
    runningOf({
      ...{ key: 'n', node: 'n', endpoint: 'liveness', reads: null, url: 'tcp://n:1', job: 'kv' },
      target: { kind: 'tcp', ...place },
      queue: { address: 'a:1', slot: 'heartbeat' },
      intervalMs: 1000,
      timeoutMs: 1000,
    }),
  );
  const [first = assert.fail()] = members;
  const secondsWith = (count: number): number => {
    for (const [i, member] of members.entries()) stopped.note(member, answerOf(i < count ? 'refused' : 'ok'));
    for (now = 1000; stopped.mustWait(first, false); now += 1000) assert.ok(!stopped.mustWait(first, true));
    return now / 1000;
  };
  assert.deepEqual([200, 201, 1000, 2000, 1].map(secondsWith), [1, 2, 5, 5, 1]);
});
