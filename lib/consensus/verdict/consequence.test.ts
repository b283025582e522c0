import assert from 'node:assert/strict';
import { test } from 'node:test';

import { message } from '#lib/messages/message.ts';
import { renderText } from '#lib/messages/render.ts';

import { consequenceOf, detailOf } from './consequence.ts';

test('the consequence of a lost quorum depends on what the voters are for', () => {
  const said = (lack: string): string =>
    renderText(consequenceOf({ code: 'verdict.quorum-lost', params: { name: 'orders', lack } }), 'en');
  assert.equal(said('majority'), 'orders has lost quorum.');
  assert.equal(said('controllers'), 'orders can’t fail over.');
  assert.equal(said('servers'), 'orders has no master.');
});

test('a reason that the consequence leaves out stands below it, and a short verdict isn’t repeated', () => {
  const refuses = message('verdict.refuses', {
    named: 'no',
    names: '',
    name: 'orders',
    writes: 'all',
    reason: 'quota',
  });
  assert.equal(renderText(consequenceOf(refuses), 'en'), 'orders can’t accept writes.');
  assert.equal(detailOf(refuses), refuses);
  assert.equal(detailOf(message('verdict.nodes-none', { size: 'many', name: 'web' })), null);
});

test('below the consequence of a partition stand only its numbers', () => {
  const params = { name: 'kv', lack: 'majority', reach: 'leader', alive: 3, voters: 5, quorumSize: 3 };
  const detail = detailOf({ code: 'verdict.at-risk', params });
  assert.equal(detail && renderText(detail, 'en'), '3 of 5 voters reach the leader, 3 required.');
});
