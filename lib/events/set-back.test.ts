import assert from 'node:assert/strict';
import { test } from 'node:test';

import { ERROR, playJob } from '#lib/detection/testdata/job.ts';
import { DAY_MS } from '#lib/model/time.ts';

import { reduceAll } from './reduce.ts';
import { setBack } from './set-back.ts';

test('times of the past and the end of an acknowledgement move back, but no other number does', () => {
  const kept = { since: 10, count: 9000, incarnation: { startedAt: 9000 } };
  assert.equal(setBack(kept, 1000, 8000), kept);
  assert.deepEqual(
    setBack(
      { kept, findings: [{ since: 8900 }], firedAt: 9500, acknowledgement: { at: 8950, until: 20_000 } },
      1000,
      8000,
    ),
    { kept, findings: [{ since: 900 }], firedAt: 1000, acknowledgement: { at: 950, until: 12_000 } },
  );
});

test('after a start with an earlier time, a node has been down as long as before, unless that clock is days behind', () => {
  const job = playJob();
  job.run(100);
  const { since, state } = job.run(40, ERROR);
  assert.equal(state, 'down');
  const sinceAfter = (backMs: number) => {
    const start = {
      ...{
        kind: 'monitor.started',
        key: 'k',
        at: 140_000 - backMs,
        severity: 'info',
        cluster: null,
        node: null,
      },
      ...{ title: { code: 'x', params: {} }, detail: { lastAliveAt: 140_000 }, monitor: 'm', actor: null },
    } as const;
    return reduceAll([start as never], job.state.projection()).nodes.get('h:1')?.since;
  };
  assert.deepEqual(
    [sinceAfter(0), sinceAfter(60_000), sinceAfter(5 * DAY_MS)],
    [since, since - 60_000, since],
  );
});
