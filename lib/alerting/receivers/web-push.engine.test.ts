import assert from 'node:assert/strict';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';

import { isBackedUp } from '#lib/storage/contents.ts';
import { openObjects } from '#lib/storage/objects.ts';

import { createNotificationSender } from '../notify/service/notification-sender.ts';
import { createPushKeys, openPushKeyPair } from './service/push-keys.ts';
import { startPushService } from './testdata/push-service.ts';
import { firing, flood, resolved } from './testdata/vendor.ts';

const openPushKeys = async (from: string) => {
  const objects = await openObjects(from);
  return createPushKeys(openPushKeyPair(objects)(), () => objects.flush());
};

const [folder = '', other = ''] = [0, 1].map(() => mkdtempSync(path.join(tmpdir(), 'quorate-push-')));
const service = await startPushService(await (await openPushKeys(folder)).publicKey());
after(async () => {
  await service.stop();
  for (const each of [folder, other]) rmSync(each, { recursive: true });
});

/** Sends as a monitor does that has just started on a data folder. */
const send = async (message = firing, from = folder) => {
  const sender = createNotificationSender(undefined, await openPushKeys(from));
  const delivery = {
    kind: 'webpush',
    settings: service.settings,
    key: 'k',
    authorization: null,
    timeoutMs: 5000,
  };
  const { error } = await sender.send({ ...delivery, message }, new AbortController().signal);
  await sender.close();
  return error;
};

test('a message is signed, encrypted for the browser, and replaced by its resolution', async () => {
  assert.equal(await send({ ...firing, acknowledgeURL: 'https://monitor.example/respond/a.b.c' }), null);
  assert.equal(await send(resolved), null);
  const [first, second] = service.received;
  assert.partialDeepStrictEqual(JSON.parse(first?.text ?? ''), {
    title: '🔴 Critical: kv-1 is down <1 min & counting (+1 more)',
    text: '🔴 Critical: Disk *full* on [kv-2]',
    token: 'a.b.c',
  });
  assert.deepEqual([first?.headers.urgency, second?.headers.urgency], ['high', 'normal']);
  assert.equal(first?.headers.topic, second?.headers.topic);
  assert.deepEqual(readdirSync(folder).map(isBackedUp), [true]);
});

test('any number of alerts fits into a message', async () => {
  for (const character of ['节', '🔥', '\u0001']) assert.equal(await send(flood(character)), null);
});

test('another key and an expired subscription are reported', async () => {
  assert.match(String(await send(firing, other)), /403: the browser subscribed with another key/);
  service.subscription.isExpired = true;
  assert.match(String(await send()), /410: the subscription has expired/);
});
