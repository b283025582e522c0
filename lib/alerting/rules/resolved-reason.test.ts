import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { startReceiver } from '#bench/harness/receiver.ts';
import { configOf, eventually, freshFolder, start } from '#lib/detection/service/testdata/monitor.ts';
import { message } from '#lib/messages/message.ts';

import { noticeIn } from '../notice/notice.ts';
import type { RuleDraft } from './rule.ts';

const DISK: RuleDraft = {
  ...{ group: 'own', kind: 'alert', name: 'Disk', expr: 'used > 0.75', forMs: 0, keepFiringForMs: 0 },
  ...{ labels: {}, annotations: { quorate_unit: 'percentunit' }, enabled: true },
};

const setUp = async (t: TestContext) => {
  const receiver = await startReceiver();
  t.after(receiver.stop);
  const route = { receiver: 'all', group_by: ['...'], group_wait: '0s', group_interval: '1s' };
  const receivers = [{ name: 'all', webhook_configs: [{ url: receiver.url }] }];
  const monitor = await start(freshFolder(), configOf(JSON.stringify({ notify: { route, receivers } })));
  t.after(monitor.stop);
  /** The title and the details of the next message, without the duration. */
  const next = async (): Promise<string | undefined> => {
    await eventually('a message', async () => {
      await monitor.advance(500);
      await monitor.alerting.replica.idle();
      return receiver.received.length > 0;
    });
    const [topic] = noticeIn({ ...(receiver.received.shift() ?? assert.fail()).body, version: '4' }).topics;
    return [topic?.title.replace(/ after .*?:/, ':'), ...(topic?.details ?? [])].join(' · ');
  };
  return { monitor, next };
};

/** A rule fires for a disk at 78%. */
const withDisk = async (t: TestContext, draft = DISK) => {
  const { monitor, next } = await setUp(t);
  const edit = (id: string | null, changes: Partial<RuleDraft>) =>
    monitor.alerting.rules.edit([
      {
        id,
        change: id === null ? 'created' : 'edited',
        draft: { ...draft, ...changes },
        expected: null,
        actor: null,
      },
    ]);
  const [id = ''] = await edit(null, {});
  monitor.sample('used', 0.78, { instance: 'db' });
  await next();
  return { monitor, next, edit: (changes: Partial<RuleDraft>) => edit(id, changes) };
};

test('a resolved message has the current value instead of the failing one', async (t) => {
  const { monitor, next } = await withDisk(t);
  monitor.sample('used', 0.6, { instance: 'db' });
  assert.equal(await next(), 'Resolved: Disk on db. The value is now 60%');
});

test('a summary of the user stays, and the reason follows it', async (t) => {
  const { monitor, next } = await withDisk(t, { ...DISK, annotations: { summary: 'db is full' } });
  monitor.sample('used', 0.6, { instance: 'db' });
  assert.equal(await next(), 'Resolved: db is full · The value is now 0.6.');
});

test('a resolved message says that the data has ended', async (t) => {
  const { monitor, next } = await withDisk(t);
  monitor.samples
    .appender()
    .append({ at: monitor.clock.now, values: [], stale: [{ __name__: 'used', instance: 'db' }] });
  assert.equal(await next(), 'Resolved: Disk on db. Its data has ended');
});

test('a resolved message says that the rule was changed, also after keep_firing_for, or turned off', async (t) => {
  const { next, edit } = await withDisk(t, { ...DISK, keepFiringForMs: 20_000 });
  await edit({ expr: 'used > 0.9' });
  assert.equal(await next(), 'Resolved: Disk on db. The rule was changed. The value is now 78%');
  await edit({});
  await next();
  await edit({ enabled: false });
  assert.equal(await next(), 'Resolved: Disk on db: 78%, above 75% · Its rule was removed or turned off.');
});

test('a built-in alert outlasts the series of its node, and says when the node was removed', async (t) => {
  const { monitor, next } = await setUp(t);
  const emit = (kind: 'node.added' | 'node.removed') =>
    monitor.append([
      {
        ...{ kind, key: kind, at: monitor.clock.now, severity: 'info', cluster: null, node: 'a' },
        ...{
          title: message('monitor.started'),
          detail: { address: 'a:1', job: 'web', labels: {} },
          monitor: 'm',
          actor: null,
        },
      },
    ]);
  await emit('node.added');
  monitor.down('a', 1);
  await next();
  await monitor.advance(330_000);
  assert.deepEqual(monitor.states(), ['NodeDown firing']);
  await emit('node.removed');
  assert.match((await next()) ?? '', /^Resolved: a is down.*It is no longer monitored\.$/);
});
