import { setTimeout as sleep } from 'node:timers/promises';

import { z } from 'zod';

import { startProduct } from '#bench/harness/product.ts';
import { startReceiver } from '#bench/harness/receiver.ts';
import { eventually } from '#bench/harness/wait.ts';
import { DATABASES } from '#bench/real/clients/database.ts';
import { stageOf } from '#bench/real/clients/stage.ts';
import { usual, WORKLOADS } from '#bench/real/clients/workloads.ts';
import { USUAL_SETTINGS } from '#lib/model/alerts/route-settings.ts';

const CALM_MS = 30_000;

const SlackMessage = z.object({ attachments: z.tuple([z.object({ title: z.string(), text: z.string() })]) });

/**
 * Lets a migration wait for a lock in a real PostgreSQL, with the application's writes behind it.
 * @param running ends the database and its Quorate
 * @returns the address of the incident, and the message that a chat has got
 */
export const stageLockQueue = async (
  running: AsyncDisposableStack,
): Promise<{ url: string; message: string }> => {
  const stop = async (started: { stop(): Promise<unknown> }): Promise<void> => void (await started.stop());
  if (DATABASES.postgresql?.isThere !== true) throw new Error('The picture of an incident needs PostgreSQL.');
  const database = running.adopt(await DATABASES.postgresql.start({}), stop);
  const stage = running.adopt(stageOf(database), ({ end }) => end());
  const chat = running.adopt(await startReceiver(), stop);
  const { seeds, ...keys } = z.looseObject({ seeds: z.tuple([z.string()]) }).parse(database.cluster);
  const members = [{ node: 'pg-1', address: seeds[0] }];
  const config = JSON.stringify({ clusters: [{ name: 'orders', members, ...keys }] });
  const product = running.adopt(await startProduct({ config }), stop);
  await product.change('POST /api/receivers', {
    ...USUAL_SETTINGS,
    name: 'chat',
    kind: 'slack',
    api_url: chat.url,
  });
  usual(stage);
  await sleep(CALM_MS);
  Promise.resolve(WORKLOADS['lock-queue']?.begin(stage)).catch(() => undefined); // it waits until its session ends
  const { body } = await eventually('a message', () => chat.received[0]);
  const [{ title, text }] = SlackMessage.parse(body).attachments;
  return { url: `${product.url}/incidents/1`, message: `${title}\n${text}` };
};
