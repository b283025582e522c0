import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { StateChange } from '#lib/storage/state/state-store.ts';

import { firstRole, stepRole } from '../role.ts';
import { processMs, standingBy } from './permit.ts';
import { createTermJournal } from './term-journal.ts';
import type { Leftovers } from './term.ts';
import { Terms } from './terms.ts';
import type { Office } from './terms.ts';

const leader = (counter: number, timeline = 1): Office => ({ role: 'leader', fence: { timeline, counter } });
const removal = (id: string): StateChange => ({ alerts: { put: [], remove: [id] } });
const idsIn = (changes: readonly StateChange[]) => changes.map(({ alerts }) => alerts?.remove.join());

/** The terms of a leader that has stored one change and not another, after it got a new office. */
const after = (office: Office): Terms => {
  const [terms, journal] = [new Terms(), createTermJournal(() => 0)];
  terms.begin(leader(5), null, null);
  journal.stored(removal('stored'));
  const left: Leftovers = journal.leftovers([removal('waiting')]);
  terms.begin(office, left, null);
  return terms;
};

test('stored changes are repeated after a failover, but not over those of another leader', () => {
  assert.deepEqual(idsIn(after(leader(6, 2)).current.replay), ['stored,waiting', 'waiting']);
  assert.deepEqual(idsIn(after(leader(7)).current.replay), ['waiting']);
});

test('a leader that steps down hands over what it couldn’t store, until that succeeds', async () => {
  const terms = after({ role: 'standby', fence: null });
  const got: StateChange[] = [];
  await assert.rejects(terms.handOver(() => Promise.reject(new Error('no leader'))));
  for (let i = 0; i < 2; i++) await terms.handOver(async (change) => got.push(change));
  assert.deepEqual(idsIn(got), ['waiting']);
});

test('a new lease permits nothing to the threads of the old one', () => {
  const terms = after(leader(6));
  const granted = stepRole(firstRole('a', 0), { kind: 'granted', askedAt: processMs() + 3_600_000 }, 0);
  terms.permit(leader(6), granted);
  assert.equal(standingBy(terms.current.permit), 'sole');
  terms.permit(leader(8), granted);
  assert.equal(standingBy(terms.current.permit), 'quiet');
});

test('a second failover before the threads have loaded keeps what the first one left', () => {
  for (const left of [createTermJournal(() => 0).leftovers([]), null]) {
    const terms = after(leader(6, 2));
    terms.begin(leader(7, 3), left, null);
    assert.deepEqual(idsIn(terms.current.replay), ['stored,waiting', 'waiting']);
  }
});
