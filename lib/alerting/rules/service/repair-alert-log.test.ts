import assert from 'node:assert/strict';
import { test } from 'node:test';

import { apply, liveProjection } from '#lib/events/reduce.ts';
import { createStateLog } from '#lib/storage/state-log.ts';

import { repairAlertLog } from './repair-alert-log.ts';

const alert = (id: string, state: 'pending' | 'firing') => ({
  ...{ id, ruleId: 'r', labels: { alertname: id }, annotations: {}, state, value: 1 },
  ...{ activeAt: 1, firedAt: state === 'firing' ? 2 : null, resolvedAt: null, keptSince: null },
});

test('after lost rows, exactly the stored alerts are listed; an intact log gets no event', async () => {
  const projection = liveProjection();
  let commits = 0;
  const log = createStateLog({
    ...{
      clock: { wall: () => 9, mono: () => 9 },
      boot: 'b',
      monitor: 'm',
      signal: new AbortController().signal,
    },
    commit: async ({ events = [] }) => {
      commits += 1;
      for (const event of events) apply(projection, event);
    },
  });
  await repairAlertLog(log, projection, [alert('gone', 'firing'), alert('late', 'pending')]);
  for (const _start of [1, 2])
    await repairAlertLog(log, projection, [alert('late', 'firing'), alert('new', 'firing')]);
  assert.deepEqual(
    [...projection.alerts.values()].map(({ id, state }) => `${id} ${state}`),
    ['late firing', 'new firing'],
  );
  assert.equal(commits, 2);
});
