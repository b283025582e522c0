import assert from 'node:assert/strict';
import { test } from 'node:test';

import { refusal } from '#lib/model/refusal.ts';
import type { StateChange } from '#lib/storage/state/state-store.ts';

import { processMs, setPermit } from './permit.ts';
import { createTermStore } from './term-store.ts';
import type { TermStoreOptions } from './term-store.ts';
import { Terms } from './terms.ts';

/** The store of a leader whose permit lasts, as where the monotonic clock stood still. */
const leaderStore = (commit: TermStoreOptions['commit'], replay: readonly StateChange[] = []) => {
  const term = { ...new Terms().current, role: 'leader' as const, replay };
  const until = processMs() + 3_600_000;
  setPermit(term.permit, { soleUntil: until, actsUntil: until });
  return createTermStore({ term, commit, project: () => undefined, isAhead: () => false });
};

for (const [code, standing] of Object.entries({ fenced: 'quiet', unavailable: 'sole' }))
  test(`a leader whose write fails as ${code} is ${standing}`, async () => {
    const store = leaderStore(() => Promise.reject(refusal(code, 'not stored')));
    assert.equal(store.duty.standing(), 'sole');
    await assert.rejects(store.commit({}, null), { code });
    assert.equal(store.duty.standing(), standing);
  });

test('a silence that another leader has edited costs neither alerts nor other silences', async () => {
  const draft = { matchers: [], startsAt: 0, endsAt: 1, createdBy: 'ops', comment: '' };
  const silences = ['contested', 'new'].map((id) => ({
    id,
    version: 1,
    change: 'created' as const,
    draft,
    at: 0,
    actor: null,
  }));
  const alerts = { put: [], remove: ['ended'] };
  const stored: StateChange[] = [];
  await leaderStore(async () => undefined, [{ alerts, silences }]).replay(async (change) => {
    if (change.silences?.[0]?.id === 'contested') throw refusal('version-mismatch', 'it was edited');
    stored.push(change);
  });
  assert.deepEqual(stored, [{ alerts }, { silences: silences.slice(1) }]);
});
