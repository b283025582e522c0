import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import type { WebhookPayload } from '../notify/payload.ts';
import type { Delivery, Posted } from '../notify/service/delivery.ts';
import { isPassing } from '../notify/service/delivery.ts';
import { createNotificationSender } from '../notify/service/notification-sender.ts';
import { startChat } from './testdata/chat.ts';
import { firing, flood } from './testdata/vendor.ts';

const sender = createNotificationSender();
after(() => sender.close());

/** Sends a message of an incident. @param before the outcome of the message that it updates */
const send = (kind: string, settings: Delivery['settings'], message: WebhookPayload, before?: Posted) => {
  const incident = { postId: before?.post?.id ?? null };
  const delivery = { kind, settings, message, incident, key: 'k', authorization: null, timeoutMs: 20_000 };
  return sender.send(delivery, new AbortController().signal);
};

for (const kind of ['telegram', 'discord', 'slack', 'googlechat', 'ntfy'] as const)
  test(`${kind}: a post is updated again and again, however long it is`, async (t) => {
    const chat = await startChat(t);
    const first = await send(kind, chat.settings[kind], flood('满'));
    const second = await send(kind, chat.settings[kind], flood('满'), first);
    const third = await send(kind, chat.settings[kind], firing, second);
    assert.deepEqual(chat.versions(), [3]);
    assert.match(JSON.stringify(chat.posts.get('1')?.at(-1)), /Disk .*full/);
    assert.deepEqual([first.post?.isUpdate, third.post?.isUpdate], [false, true]);
  });

for (const kind of ['telegram', 'discord', 'slack'] as const)
  test(`${kind}: a new post takes the place of a deleted one`, async (t) => {
    const chat = await startChat(t);
    const first = await send(kind, chat.settings[kind], firing);
    chat.posts.clear();
    const second = await send(kind, chat.settings[kind], firing, first);
    assert.deepEqual([second.error, second.post?.isUpdate], [null, false]);
    await send(kind, chat.settings[kind], firing, second);
    assert.deepEqual(chat.versions(), [2]);
  });

test('an update that fails for now is retried later, instead of becoming a new post', async (t) => {
  const chat = await startChat(t);
  const first = await send('telegram', chat.settings.telegram, firing);
  chat.state.isDown = true;
  const second = await send('telegram', chat.settings.telegram, firing, first);
  assert.ok(second.error !== null && isPassing(second));
  assert.equal(chat.state.refused, 1);
});

test('a post whose button is refused is sent and updated without it', async (t) => {
  const chat = await startChat(t);
  const message = { ...firing, acknowledgeURL: 'http://localhost:9320/respond/t' };
  const first = await send('telegram', chat.settings.telegram, message);
  await send('telegram', chat.settings.telegram, message, first);
  assert.deepEqual([chat.versions(), chat.state.refused], [[2], 2]);
  assert.match(String(chat.posts.get('1')?.at(-1)?.text), /href="http:\/\/localhost:9320\/respond\/t"/);
});

test('the id of a post isn’t used in another chat', async (t) => {
  const chat = await startChat(t);
  const first = await send('telegram', chat.settings.telegram, firing);
  await send('telegram', { ...chat.settings.telegram, chat_id: '2' }, firing, first);
  assert.deepEqual(chat.versions(), [1, 1]);
});
