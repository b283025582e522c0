import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { json } from 'node:stream/consumers';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import type { WebhookPayload } from '#lib/alerting/notify/payload.ts';
import { configOf, freshFolder, start, START } from '#lib/detection/service/testdata/monitor.ts';
import { serve } from '#lib/engine/testdata/servers.ts';
import type { Ms } from '#lib/model/time.ts';
import { takeSnapshot } from '#lib/storage/snapshot.ts';

import { finishRestore } from './replace.ts';
import { backupOf } from './send.ts';
import { stageRestore } from './stage.ts';

const HOUR: Ms = 3_600_000;

/** Starts a webhook that notes messages as `a` or, for a resolution, `a!`. @returns a function that starts a monitor */
const setUp = async (t: TestContext) => {
  const heard: string[] = [];
  const server = await serve(async (request, response) => {
    const { alerts } = (await json(request)) as WebhookPayload;
    heard.push(...alerts.map(({ labels, status }) => `${labels.node}${status === 'resolved' ? '!' : ''}`));
    response.end();
  });
  t.after(server.stop);
  const notify = {
    route: { receiver: 'ops', group_by: ['node'], group_wait: '5s' },
    receivers: [{ name: 'ops', webhook_configs: [{ url: `http://${server.address}/` }] }],
  };
  return async (folder: string, at: Ms) => {
    const monitor = await start(folder, configOf(JSON.stringify({ notify })), at);
    return {
      ...monitor,
      /** Lets time pass while nodes are down (1) or up (0). @returns what the webhook got meanwhile */
      heardWith: async (nodes: Readonly<Record<string, number>>, ms: Ms): Promise<string[]> => {
        for (let left = ms; left > 0; left -= 1000) {
          for (const [node, value] of Object.entries(nodes)) monitor.down(node, value);
          await monitor.advance(1000);
          await monitor.alerting.replica.idle();
        }
        return heard.splice(0).sort();
      },
    };
  };
};

const backUp = async (folder: string): Promise<string> => {
  const file = path.join(freshFolder(), 'backup.tar');
  await writeFile(file, await backupOf(folder, await takeSnapshot(folder, false)));
  return file;
};

test('after a restore, receivers go on from what they were last told', async (t) => {
  const [open, folder] = [await setUp(t), freshFolder()];
  const first = await open(folder, START);
  assert.deepEqual(await first.heardWith({ recovered: 1 }, 30_000), ['recovered']);
  const backup = await backUp(folder);
  // The server still runs while the backup is checked.
  await stageRestore(folder, backup);
  assert.deepEqual(await first.heardWith({ recovered: 0, lasting: 1, later: 1 }, 90_000), [
    'lasting',
    'later',
    'recovered!',
  ]);
  await first.stop();
  finishRestore(folder);

  const second = await open(folder, first.clock.now + 10_000);
  assert.deepEqual(
    await second.heardWith({ recovered: 1, lasting: 0, later: 0 }, 22_000),
    [],
    'the states of the backup',
  );
  assert.deepEqual(await second.heardWith({ recovered: 0, lasting: 1, later: 0 }, 360_000), ['later!']);
  assert.deepEqual(await second.heardWith({ recovered: 0, lasting: 0, later: 0 }, 60_000), ['lasting!']);
  await second.stop();
});

test('on another machine, an alert of the backup isn’t repeated before it is evaluated again', async (t) => {
  const [open, folder, other] = [await setUp(t), freshFolder(), freshFolder()];
  const first = await open(folder, START);
  const labels = { alertname: 'Down', node: 'posted' };
  await first.alerting.alerts.post([
    { labels, annotations: {}, startsAt: START, endsAt: START + HOUR, generatorUrl: '' },
  ]);
  assert.deepEqual(await first.heardWith({ over: 1, lasting: 1 }, 30_000), ['lasting', 'over', 'posted']);
  const backup = await backUp(folder);
  await first.stop();
  const empty = await open(other, START + 5 * HOUR);
  await empty.heardWith({ own: 1 }, 30_000);
  await empty.stop();
  await stageRestore(other, backup);
  finishRestore(other);

  const second = await open(other, START + 6 * HOUR);
  assert.deepEqual(await second.heardWith({ lasting: 1, own: 0 }, 60_000), ['lasting', 'over!', 'own!']);
  assert.deepEqual(await second.heardWith({ lasting: 1 }, 420_000), ['posted!']);
  await second.stop();
});
