import assert from 'node:assert/strict';
import { test } from 'node:test';

import { ERROR, playJob } from '#lib/detection/testdata/job.ts';
import { DAY_MS } from '#lib/model/time.ts';

import { reduceAll } from './reduce.ts';
import { setBack } from './set-back.ts';

test('times of the past and the end of an acknowledgement move back, but no other number does', () => {
  const move = setBack(1000, 8000);
  const alert = {
    ...({ id: 'a', ruleId: 'r', rule: 'R', state: 'firing', severity: 'warning', limit: null } as const),
    ...{ labels: {}, annotations: {}, since: 10, value: 9000, forMs: 9000 },
  };
  assert.deepEqual(
    move.alert({ ...alert, firedAt: 9500, acknowledgement: { by: 'x', at: 8950, until: 20_000 } }),
    {
      ...alert,
      firedAt: 1000,
      acknowledgement: { by: 'x', at: 950, until: 12_000 },
    },
  );
  const incident = (since: number) => {
    const text = { code: 'x', params: { sinceAt: since, count: 9000 } };
    return {
      ...({
        id: '1',
        severity: 'warning',
        endedAt: null,
        next: null,
        correction: null,
        owner: null,
      } as const),
      ...{ since, clusters: [], nodes: [], news: [text], causes: [{ key: 'k', since, text }] },
      outages: [{ cluster: 'kv', ms: 9000, since }],
    };
  };
  assert.deepEqual(move.incident(incident(8900)), incident(900));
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
