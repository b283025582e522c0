import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';

import { run } from '#bench/harness/cluster/secured-system.ts';
import { freePort } from '#bench/harness/ports.ts';
import { startProgram } from '#bench/harness/program.ts';
import { REDIS, redisCommand } from '#bench/harness/redis.ts';
import { startRelay } from '#bench/harness/relay.ts';
import { eventually } from '#bench/harness/wait.ts';

import type { HarmCase, Stage } from '../case.ts';
import { watchCluster } from '../watch-cluster.ts';

const CLI = '/usr/bin/redis-cli';
/** One in each third of the slots. */
const KEYS = ['b', 'c', 'a'];
const SECONDS = 30;

/** It announces the port of its relay, so heartbeats and writes go to the same address. */
const startNode = async ({ cleanup }: Stage) => {
  const [port, own, bus] = [await freePort(), await freePort(), await freePort()];
  const folder = cleanup.use(mkdtempDisposableSync(`${tmpdir()}/quorate-redis-`)).path;
  const settings = ['cluster-enabled yes', `cluster-port ${bus}`, `cluster-announce-port ${port}`];
  const redis = startProgram(redisCommand(folder, '127.0.0.1', own, settings));
  cleanup.defer(() => redis.stop());
  const relay = cleanup.adopt(await startRelay(port, own), (started) => started.stop());
  const command = (...words: string[]) => run([CLI, '-e', '-c', '-p', String(port), ...words]);
  await eventually('Redis runs', () => command('PING'));
  return { address: `127.0.0.1:${port}`, relay, command };
};

/** One heartbeat to a primary of a Redis Cluster never gets an answer. All later ones do. */
export const harm: HarmCase = {
  needs: { [REDIS]: 'redis-server', [CLI]: 'redis-tools' },
  version: [REDIS, '--version'],
  run: async (stage) => {
    const first = await startNode(stage);
    const addresses = [first.address];
    while (addresses.length < 6) addresses.push((await startNode(stage)).address);
    await run([CLI, '--cluster', 'create', ...addresses, '--cluster-replicas', '1', '--cluster-yes'], 60_000);
    const write = () => Promise.all(KEYS.map((key) => first.command('INCR', key)));
    await eventually('the cluster works', write);
    const watched = await watchCluster(stage, {
      system: 'redis-cluster',
      seeds: [first.address],
      write_check: {},
    });
    await first.relay.swallowNext('INFO replication');
    await watched.expectNoPage(SECONDS, write);
  },
};
