import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';

import { freePort } from '#bench/harness/ports.ts';
import { startProduct } from '#bench/harness/product.ts';
import { isMissing, startProgram } from '#bench/harness/program.ts';
import { redisCommand } from '#bench/harness/redis.ts';
import { eventually } from '#bench/harness/wait.ts';
import { effectOf } from '#lib/model/clusters/finding.ts';
import { ROOT } from '#lib/runtime/installation.ts';
import type { ClustersDto } from '#lib/status/schema.ts';

const skip = isMissing('redis-server') && 'apt-get install redis-server';

test('status fails on a partial outage only if it is asked to', { skip }, async () => {
  await using running = new AsyncDisposableStack();
  const folder = running.use(await mkdtempDisposable(path.join(tmpdir(), 'quorate-redis-')));
  const masters = [];
  for (let i = 0; i < 3; i += 1) {
    const port = await freePort();
    const settings = [
      'cluster-enabled yes',
      `cluster-port ${await freePort()}`,
      `cluster-config-file ${folder.path}/nodes-${port}.conf`,
      'cluster-node-timeout 2000',
      'cluster-require-full-coverage no',
    ];
    const program = startProgram(redisCommand(folder.path, '127.0.0.1', port, settings));
    running.defer(async () => void (await program.stop()));
    await eventually('it responds', () => spawnSync('redis-cli', ['-p', String(port), 'ping']).status === 0);
    masters.push({ program, address: `127.0.0.1:${port}` });
  }
  const addresses = masters.map(({ address }) => address);
  execFileSync('redis-cli', ['--cluster', 'create', ...addresses, '--cluster-yes']);

  const product = await startProduct({
    config: JSON.stringify({ clusters: [{ name: 'cache', system: 'redis-cluster', seeds: addresses }] }),
  });
  running.defer(async () => void (await product.stop()));
  const exitCodesAt = async (effect: string) => {
    await eventually(effect, async () =>
      (await product.get<ClustersDto>('/api/clusters')).clusters.some(
        ({ verdict }) => effectOf(verdict) === effect,
      ),
    );
    return [[], ['--fail-on', 'partial-outage']].map(
      (options) =>
        spawnSync(process.execPath, ['bin/quorate.ts', 'status', '--url', product.url, ...options], {
          cwd: ROOT,
        }).status,
    );
  };

  // Without replicas, the next failure would stop some writes.
  assert.deepEqual(await exitCodesAt('endangers'), [0, 0]);
  masters[2]?.program.signal('SIGKILL');
  assert.deepEqual(await exitCodesAt('stops-some-writes'), [0, 3]);
  masters[1]?.program.signal('SIGKILL');
  assert.deepEqual(await exitCodesAt('stops-writes'), [3, 3]);
});
