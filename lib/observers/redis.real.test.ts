import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { test } from 'node:test';

import { eventually, read, send, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serve } from '#lib/engine/testdata/servers.ts';
import { ClusterSchema } from '#lib/status/schema.ts';

import { startObserver } from './testdata/observer.ts';

const skip = spawnSync('redis-server', ['--version']).status === 0 ? false : 'needs redis-server';
const firing = async (): Promise<string> =>
  (await send(`GET /api/v1/query?query=${encodeURIComponent('ALERTS{alertstate="firing"}')}`)).text();

void test('Redis is read through an observer, and its alerts outlast the observer', { skip }, async (t) => {
  const free = await serve(() => {});
  await free.stop();
  const { address } = free;
  const redis = spawn('redis-server', ['-'], { stdio: ['pipe', 'ignore', 'inherit'] });
  redis.stdin.end(`bind 127.0.0.1\nport ${address.split(':')[1]}\nrequirepass secret\nsave ""\n`);
  t.after(() => redis.kill());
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

  redis.kill('SIGKILL');
  await eventually('the alert', async () => (await firing()).includes('QuorumLost'));
  assert.ok((await send('DELETE /api/observers/oslo')).ok);
  await eventually('the silence', async () => (await status()).verdict.level === 'unknown');
  await eventually('an evaluation', async () => (await firing()).includes('ObserverSilent'));
  for (const name of [/NodeDown/, /QuorumLost/]) assert.match(await firing(), name);
});
