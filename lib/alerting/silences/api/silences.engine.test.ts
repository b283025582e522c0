import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { engine as idle } from '#lib/engine/testdata/engine.ts';
import { setEngine } from '#lib/engine/handle.ts';
import type { Engine } from '#lib/engine/handle.ts';

import type { SilenceDraft } from '../silence.ts';
import { readSilence, readSilences, saveSilence } from './silences.ts';

after(() => setEngine(idle));

const NOW = Date.parse('2026-01-31T12:00:00Z');
const MINUTE = 60_000;
type Given = readonly [id: string, fromMinute: number, toMinute: number, changes?: Partial<SilenceDraft>];

let saved: unknown = null;
const serve = (silences: readonly Given[]): void => {
  const kept = silences.map(([id, from, to, changes]) => ({
    ...{ id, version: 1, change: id === 'deleted' ? 'deleted' : 'created', at: NOW, actor: null },
    draft: {
      matchers: [{ name: 'a', op: '=', value: 'b' }],
      ...{ startsAt: NOW + from * MINUTE, endsAt: NOW + to * MINUTE, createdBy: 'ann', comment: '' },
      ...changes,
    },
  }));
  const alerts: Partial<Engine['alerts']> = {
    silence: async (edit) => {
      saved = edit.draft;
      return edit.id ?? 'new';
    },
    silenceById: async (id) => (kept.find((each) => each.id === id) as never) ?? null,
    silences: async () => kept.filter(({ change }) => change !== 'deleted') as never,
  };
  setEngine({
    ...idle,
    alerts: { ...idle.alerts, ...alerts },
    history: { ...idle.history, latest: async () => kept as never }, // only silences are read
  });
};

test('silences are listed in the order of Alertmanager, and their state is that of the time shown', async (t) => {
  t.mock.timers.enable({ apis: ['Date'], now: NOW });
  serve([
    ['ended', -60, -30],
    ['just ended', -60, 0],
    ['lasting', -5, 60],
    ['ending', -5, 1],
    ['far', 90, 100],
    ['soon', 10, 200],
    ['starting', 0, 30],
    ['deleted', -5, 5],
  ]);
  const listed = async (at: number | null): Promise<string[]> =>
    (await readSilences(at)).silences.map(({ id, state }) => `${id} ${state}`);
  assert.deepEqual(await listed(null), [
    ...['ending active', 'starting active', 'lasting active', 'soon pending', 'far pending'],
    ...['just ended expired', 'ended expired'],
  ]);
  assert.deepEqual(await listed(NOW - 45 * MINUTE), [
    ...['ended active', 'just ended active', 'lasting pending', 'ending pending'],
    ...['starting pending', 'soon pending', 'far pending'],
  ]);
  await assert.rejects(readSilence('nobody', null), { code: 'not-found' });
});

test('a silence without a start begins now, and an edited one began when it did', async (t) => {
  t.mock.timers.enable({ apis: ['Date'], now: NOW });
  serve([
    ['old', -30, 30],
    ['new', 0, 60],
  ]);
  const draft = { matchers: ['a="b"'], endsAt: '2026-01-31T13:00:00Z', createdBy: 'ben', comment: '' };
  const startOf = async (id: string | null, changes: object = {}): Promise<unknown> => {
    await saveSilence(id, { ...draft, ...changes }, null);
    return (saved as SilenceDraft).startsAt - NOW;
  };
  assert.equal(await startOf(null), 0);
  assert.equal(await startOf('old'), -30 * MINUTE);
  assert.equal(await startOf('old', { startsAt: '2026-01-31T12:10:00Z' }), 10 * MINUTE);
  const wrong: readonly (readonly [changes: Partial<typeof draft> & { startsAt?: string }, field: string])[] =
    [
      [{ endsAt: 'tomorrow' }, 'endsAt'],
      [{ startsAt: '2026-01-31' }, 'startsAt'],
      [{ matchers: ['a'] }, 'matchers'],
      [{ matchers: [] }, 'matchers'],
    ];
  for (const [changes, field] of wrong)
    await assert.rejects(saveSilence(null, { ...draft, ...changes }, null), { field });
});
