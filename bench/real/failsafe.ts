import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';

import { Client } from 'pg';

import { missingFor, startCluster, versionOf } from '#bench/harness/cluster/cluster.ts';
import type { Member, RealSystem } from '#bench/harness/cluster/system.ts';
import { etcdCommand, etcdOn } from '#bench/harness/etcd-command.ts';
import { enterNamespace } from '#bench/harness/namespace.ts';
import { prepare, settingsOf } from '#bench/harness/patroni.ts';
import { startProduct } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { ClusterDto } from '#lib/status/schema.ts';

import { system as patroni } from './systems/plain/patroni.ts';

/**
 * Takes etcd away from two members of Patroni in failsafe mode while Quorate watches them. A client writes once a second,
 * and no write may fail. Takes `--seconds N`, `--only killed` or `frozen`, and another built checkout to try.
 */
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { seconds: { type: 'string', default: '300' }, only: { type: 'string' } },
});
const quorate = path.resolve(positionals[0] ?? '.', 'bin/quorate.ts');

const STORE = 'store';
const WRITE_MS = 3000;
/** With Patroni's default times. */
const FAILSAFE = { failsafe_mode: true, ttl: 30, loop_wait: 10, retry_timeout: 10 };

const system: RealSystem = {
  ...patroni,
  members: [STORE, 'pg1', 'pg2'],
  programs: async (member, [store = member]) => {
    if (member === store) return [[...etcdCommand(etcdOn(store)), '--logger=zap', '--log-level=error']];
    const settings = settingsOf(member, [`${store.address}:2379`]);
    Object.assign(settings.bootstrap.dcs, FAILSAFE);
    return [await prepare(member, settings)];
  },
};

const write = async ({ address }: Member): Promise<void> => {
  const limits = { connectionTimeoutMillis: WRITE_MS, query_timeout: WRITE_MS };
  const client = new Client({ host: address, user: 'postgres', ...limits }).on('error', () => undefined);
  try {
    await client.connect();
    await client.query('CREATE TABLE IF NOT EXISTS log (at timestamptz); INSERT INTO log VALUES (now())');
  } finally {
    await client.end();
  }
};

/** @returns whether every write succeeded */
const prove = async (fault: string): Promise<boolean> => {
  await using cleanup = new AsyncDisposableStack();
  const cluster = cleanup.adopt(await startCluster(system), (started) => started.stop());
  const servers = cluster.members.slice(1);
  const config = JSON.stringify({
    clusters: [{ name: 'db', system: 'patroni', ...patroni.cluster(servers) }],
  });
  const product = await startProduct({ config, command: [quorate, 'serve'] });
  cleanup.defer(async () => void (await product.stop()));
  const verdict = async (): Promise<ClusterDto['verdict']> =>
    (await product.get<ClusterDto>('/api/clusters/db')).verdict;
  let last: ClusterDto['verdict'] | undefined;
  const healthy = (): Promise<unknown> =>
    eventually(
      () => `it is healthy. ${last?.sentence.text} ${last?.why?.text ?? ''}`,
      async () => (last = await verdict()).level === 'healthy',
      300_000,
      250,
    );
  await eventually('the replica runs', async () => {
    const answers = await Promise.all(servers.map(({ address }) => fetch(`http://${address}:8008/replica`)));
    return answers.some(({ ok }) => ok);
  });
  await eventually('the primary knows whom to ask', async () => {
    const answers = servers.map(async ({ address }) =>
      (await fetch(`http://${address}:8008/failsafe`)).text(),
    );
    return (await Promise.all(answers)).every((text) => servers.every(({ name }) => text.includes(name)));
  });
  await healthy();

  await (fault === 'killed' ? cluster.kill(STORE) : cluster.freeze(STORE));
  const writes: Promise<unknown>[] = [];
  const shown = new Set<string>();
  for (let second = 0; second < Number(values.seconds); second += 1) {
    writes.push(
      Promise.any(servers.map(write)).then(
        () => true,
        () => false,
      ),
    );
    await sleep(1000);
    const { level, findings = [] } = await verdict();
    shown.add([level, ...findings.map(({ kind }) => kind)].join(' '));
  }
  const failed = (await Promise.all(writes)).filter((isDone) => isDone === false).length;

  await (fault === 'killed' ? cluster.restart(STORE) : cluster.thaw(STORE));
  const backAt = performance.now();
  await healthy();
  const seconds = Math.round((performance.now() - backAt) / 1000);
  console.log(`| ${fault} | ${failed} of ${writes.length} | ${[...shown].join('; ')} | ${seconds} s |`);
  return failed === 0;
};

enterNamespace(true);
const missing = missingFor(system);
if (missing.length > 0) throw new Error(`it needs ${missing.join(', ')}`);
console.log(`Patroni ${versionOf(system)}\n`);
console.log('| etcd is | failed writes | Quorate showed | healthy after etcd’s return |\n| - | - | - | - |');
for (const fault of values.only === undefined ? ['killed', 'frozen'] : [values.only])
  if (!(await prove(fault))) process.exitCode = 1;
