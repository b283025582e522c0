import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Notice, PublicState, PublicStatus, StatusPage } from './api/schema.ts';
import { publicStatus } from './public-status.ts';

const iso = (dayAndHour: string): string => `2026-01-${dayAndHour}:00:00.000Z`;
const ms = (dayAndHour: string): number => Date.parse(iso(dayAndHour));
const stamp = { id: 'p', version: 1, changedAt: iso('01T00'), title: 'Acme' };
const page: StatusPage = {
  ...stamp,
  slug: 'a',
  description: '',
  isPublished: true,
  days: 4,
  showsLostRedundancy: false,
  logo: null,
  links: [],
  components: [{ cluster: 'kv', name: 'Shop' }],
};
const segments = (
  [
    ['08T12', '08T18', 'healthy'],
    ['08T18', '09T06', 'lost'],
    ['09T06', '10T12', 'at-risk'],
  ] as const
).map(([from, to, value]) => ({ from: ms(from), to: ms(to), value, detail: {} }));
const show = (state: PublicState | null, notices: readonly Notice[] = [], at = '10T12'): PublicStatus =>
  publicStatus(page, notices, {
    at: ms(at),
    states: new Map(state === null ? [] : [['kv', state]]),
    history: { to: ms('10T12'), lanes: [{ kind: 'level', subject: 'kv', segments }] },
  });
const notice = (state: Notice['updates'][number]['state'], window: Notice['window'] = null): Notice => ({
  ...stamp,
  page: 'p',
  clusters: ['kv'],
  incident: null,
  window,
  updates: [{ at: iso('01T00'), state, text: 'x' }],
});

test('an outage over midnight counts on both days, and unobserved time on none', () => {
  const { components, outages } = show('operational');
  assert.deepEqual(
    components[0]?.days.map(({ uptimePercent }) => uptimePercent),
    [null, 50, 75, 100],
  );
  assert.equal(components[0]?.uptimePercent, 75);
  assert.deepEqual(outages, [{ component: 'Shop', from: iso('08T18'), to: iso('09T06') }]);
});

test('a maintenance follows its window, and hides neither an outage nor ignorance', () => {
  const window = { startsAt: iso('10T13'), endsAt: iso('10T15') };
  const planned = [notice('scheduled', window)];
  assert.deepEqual(
    ['10T12', '10T13', '10T15']
      .map((at) => show('operational', planned, at))
      .map(({ state, notices }) => `${state} ${notices[0]?.phase}`),
    ['operational upcoming', 'maintenance current', 'operational past'],
  );
  assert.equal(show('outage', planned, '10T14').state, 'outage');
  assert.equal(show(null, planned, '10T14').state, 'unknown');
  assert.equal(show('operational', [notice('canceled', window)], '10T14').state, 'operational');
});

test('an old incident stays on its own page until it is resolved', () => {
  assert.equal(show('operational', [notice('identified')]).state, 'incident');
  assert.deepEqual(
    show('operational', [notice('resolved'), { ...notice('identified'), page: 'other' }]).notices,
    [],
  );
});
