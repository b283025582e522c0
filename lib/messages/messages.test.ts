import assert from 'node:assert/strict';
import { test } from 'node:test';

import { writeSpan } from './duration.ts';
import en from './en.json' with { type: 'json' };
import { renderText } from './render.ts';
import { createTranslator } from './translator.ts';

test('writes each value in the format that its message names', () => {
  assert.equal(writeSpan(38, 'en'), '38\u00a0ms');
  assert.equal(writeSpan(4210, 'en'), '4.2\u00a0s');
  assert.equal(writeSpan(779_000, 'en'), '12\u00a0min 59\u00a0s');
  assert.deepEqual(
    [38, 4210, 779_000, 187_200_000].map((ms) => writeSpan(ms, 'zh')),
    ['38\u00a0ms', '4.2\u00a0秒', '12\u00a0分钟 59\u00a0秒', '2\u00a0天 4\u00a0小时'],
  );
  assert.equal(
    renderText({ code: 'node.suspect', params: { node: 'kv-1', silentMs: 4200 } }, 'en'),
    'kv-1 is suspect: no heartbeat for 4.2\u00a0s.',
  );
  const elected = { code: 'leader.elected', params: { cluster: 'kv', node: 'kv-1', term: 'epoch 4' } };
  assert.match(renderText(elected, 'en'), /epoch 4/);
  assert.match(renderText(elected, 'zh'), /纪元 4/);
  const pending = { code: 'alerts.fires-in', params: { leftMs: 60_000 } };
  assert.equal(renderText(pending, 'zh'), '1\u00a0分钟后触发');
  assert.equal(renderText({ ...pending, params: { leftMs: 500 } }, 'zh'), '500\u00a0ms 后触发');
});

test('names the day of a time only if it isn’t the given one', () => {
  const since = new Date(2026, 10, 23, 9, 5).toISOString();
  const outage = { code: 'verdict.place-gone', params: { place: 'rack r7', down: 25, sinceAt: since } };
  const on = (day: number): string => createTranslator('en', en, new Date(2026, 10, day))(outage);
  assert.match(on(23), /^Rack r7 is offline: all 25 nodes down since 09:05:00\.$/);
  assert.match(on(24), /since Mon 23, 09:05:00\.$/);
});

test('shows an unknown value as a question mark, and an unknown message as its code', () => {
  const params = { cluster: 'kv', node: null, term: 'term 2' };
  assert.match(renderText({ code: 'leader.elected', params }, 'en'), /\?/);
  assert.equal(renderText({ code: 'no.such.code', params: {} }, 'en'), 'no.such.code');
  assert.equal(renderText({ code: 'constructor', params: {} }, 'en'), 'constructor');
});

test('names the leader of a system without terms, without a placeholder for the term', () => {
  const params = { cluster: 'events', node: 'nats-1', term: null, backers: 3, voters: 3 };
  const write = (code: string, lang: 'en' | 'zh'): string =>
    renderText({ code, params }, lang).replaceAll(/[\u2066-\u2069]/g, '');
  assert.equal(write('leader.elected', 'en'), 'nats-1 became leader of events.');
  assert.equal(write('consensus.leads', 'en'), 'nats-1 is the leader, recognized by 3 of 3 members.');
  for (const code of ['leader.elected', 'leader.lost', 'consensus.leads'])
    assert.doesNotMatch(write(code, 'zh'), /\?|（|\uE000/);
});
