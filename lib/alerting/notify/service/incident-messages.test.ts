import assert from 'node:assert/strict';
import { test } from 'node:test';

import { startChat } from '#lib/alerting/receivers/testdata/chat.ts';
import { eventually, freshFolder, START } from '#lib/detection/service/testdata/monitor.ts';
import type { Ms } from '#lib/model/time.ts';

import { startIncidentMonitor } from '../testdata/incident-monitor.ts';

type Chat = Awaited<ReturnType<typeof startChat>>;

const INTERVAL: Ms = 2000;

/** Starts Quorate with one message per incident to Telegram. */
const open = async (chat: Chat, folder = freshFolder(), at = START) => {
  const notify = {
    route: {
      receiver: 'ops',
      group_by_incident: true,
      group_by: ['node'],
      group_wait: '2s',
      group_interval: '2s',
    },
    receivers: [{ name: 'ops', telegram_configs: [chat.settings.telegram] }],
  };
  const monitor = await startIncidentMonitor(notify, folder, at, ['a', 'b', 'c']);
  const { alerting, reader } = monitor;
  const sent = async (): Promise<string[]> =>
    (await reader.eventsAfter('0', 100)).flatMap(({ kind, title }) =>
      kind === 'notification.sent' ? title.code : [],
    );
  return {
    ...monitor,
    sent,
    /** Lets a group interval pass, and waits until this many messages were sent in all. */
    deliver: async (total: number): Promise<void> => {
      await monitor.advance(INTERVAL);
      await eventually(`${total} messages`, async () => (await sent()).length >= total);
    },
    /** The title of each post, as it is now. */
    titles: () =>
      Array.from(chat.posts.values(), (versions) =>
        /<b>(.*?)<\/b>/.exec(String(versions.at(-1)?.text))?.[1]?.replace(/ after .*?:/, ':'),
      ),
    explained: (node: string) => {
      const alert = monitor
        .projection()
        .alerts.values()
        .find(({ labels }) => labels.node === node);
      return alerting.alerts.explain(alert?.id ?? '')[0]?.texts[0];
    },
  };
};

test('the message of an incident is edited, even after a restart, and its end is a new one', async (t) => {
  const [chat, folder] = [await startChat(t), freshFolder()];
  const before = await open(chat, folder);
  await before.openIncident();
  await before.fire('a');
  await before.deliver(1);
  assert.equal(before.explained('a')?.code, 'notified.sent');
  await before.stop();

  const monitor = await open(chat, folder, before.clock.now);
  await monitor.fire('b');
  await monitor.deliver(2);
  assert.deepEqual(chat.versions(), [2]);
  assert.match(String(chat.posts.get('1')?.at(-1)?.text), /Down \(b\) \(\+1 more\)/);
  assert.equal(monitor.explained('b')?.code, 'notified.updated');

  await monitor.resolve('a', 'b');
  await monitor.deliver(3);
  assert.deepEqual(chat.versions(), [2, 1]);
  assert.deepEqual(await monitor.sent(), ['notification.sent', 'notification.updated', 'notification.sent']);
  await monitor.stop();
});

test('an alert that is still waiting when its incident opens joins its message, for good', async (t) => {
  const [chat, folder] = [await startChat(t), freshFolder()];
  const before = await open(chat, folder);
  await before.fire('a');
  await before.openIncident();
  await before.fire('b');
  await before.deliver(1);
  assert.deepEqual(before.titles(), ['🔴 Alert: Down (a) (+1 more)']);
  await before.stop();

  const monitor = await open(chat, folder, before.clock.now);
  await monitor.resolve('a', 'b');
  await monitor.deliver(2);
  assert.match(String(chat.posts.get('2')?.[0]?.text), /Resolved.*\(a\).*Resolved.*\(b\)/s);
  await monitor.stop();
});

test('an alert that was sent before its incident opened stays apart, and its end is sent there', async (t) => {
  const monitor = await open(await startChat(t));
  await monitor.fire('a');
  await monitor.deliver(1);
  await monitor.openIncident();
  await monitor.fire('b');
  await monitor.deliver(2);
  await monitor.resolve('a');
  await monitor.deliver(3);
  assert.deepEqual(monitor.titles(), ['🔴 Alert: Down (a)', '🔴 Alert: Down (b)', '✅ Resolved: Down (a)']);
  await monitor.stop();
});

test('an explanation gives the time when a message arrived after retries, not when it was due', async (t) => {
  const chat = await startChat(t);
  const monitor = await open(chat);
  chat.state.isDown = true;
  await monitor.fire('a');
  await monitor.advance(INTERVAL);
  await eventually('fails', async () => (await monitor.listed())[0]?.notification?.error != null);
  chat.state.isDown = false;
  monitor.clock.now = START + 60_000;
  await eventually('arrives', async () => (await monitor.sent()).length === 1);
  assert.deepEqual(monitor.explained('a')?.params, { sentAt: new Date(START + 60_000).toISOString() });
  await monitor.stop();
});
