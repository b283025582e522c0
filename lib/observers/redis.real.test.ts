import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { test } from 'node:test';

import { freePort } from '#bench/harness/ports.ts';
import { startProgram, skipWithout } from '#bench/harness/program.ts';
import { redisCommand, REDIS } from '#bench/harness/redis.ts';
import { eventually, read, send, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { ClusterSchema } from '#lib/status/schema.ts';

import { startObserver } from './testdata/observer.ts';

const skip = skipWithout(REDIS);
const firing = async (): Promise<string> =>
  (await send(`GET /api/v1/query?query=${encodeURIComponent('ALERTS{alertstate="firing"}')}`)).text();

void test('Redis is read through an observer, and its alerts outlast the observer', { skip }, async (t) => {
  const port = await freePort();
  const address = `127.0.0.1:${port}`;
  const folder = mkdtempSync(`${tmpdir()}/quorate-redis-`);
  const redis = startProgram(redisCommand(folder, '127.0.0.1', port, ['requirepass secret', 'save ""']));
  t.after(() => redis.stop().then(() => rmSync(folder, { recursive: true })));
  const cluster = {
    name: 'cache',
    system: 'redis',
    seeds: [address],
    via: 'oslo',
    basic_auth: { username: 'default', password: 'secret' },
  };
  const quorate = await startQuorate({ config: JSON.stringify({ clusters: [cluster] }) });
  t.after(await startObserver('oslo'));
  t.after(() => quorate.stop());
  const status = () => read(ClusterSchema, 'GET /api/clusters/cache');
  await eventually('its master', async () => (await status()).leader?.state === 'one');

  await redis.stop();
  await eventually('the alert', async () => (await firing()).includes('QuorumLost'));
  assert.ok((await send('DELETE /api/observers/oslo')).ok);
  await eventually('the silence', async () => (await status()).verdict.level === 'unknown');
  await eventually('an evaluation', async () => (await firing()).includes('ObserverSilent'));
  for (const name of [/NodeDown/, /QuorumLost/]) assert.match(await firing(), name);
});
