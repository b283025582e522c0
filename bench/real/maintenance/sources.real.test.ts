import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { after, describe, test } from 'node:test';
import { promisify } from 'node:util';

import { FROM_SOURCE } from '#bench/harness/cluster/quorate.ts';
import { ETCD, etcdCommand } from '#bench/harness/etcd-command.ts';
import { freePort } from '#bench/harness/ports.ts';
import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { skipWithout, startProgram } from '#bench/harness/program.ts';
import type { Program } from '#bench/harness/program.ts';
import { REDIS } from '#bench/harness/redis.ts';
import { eventually } from '#bench/harness/wait.ts';
import { AlertsSchema } from '#lib/alerting/api/schema.ts';
import type { StopAnswerDto } from '#lib/maintenance/api/schema.ts';
import { NodesSchema } from '#lib/status/schema.ts';

import { startScript } from './script.ts';

const skip = skipWithout(ETCD, REDIS);

const folder = await mkdtemp(`${tmpdir()}/quorate-sources-`);
const children: Program[] = [];
const products: Product[] = [];
after(async () => {
  await Promise.all([...children, ...products].map((each) => each.stop()));
  await rm(folder, { recursive: true });
});

const run = (command: readonly string[]): Program => {
  const child = startProgram(command, { cwd: folder });
  children.push(child);
  return child;
};
const monitor = async (config: object): Promise<Product> => {
  const product = await startProduct({ command: FROM_SOURCE, config: JSON.stringify(config) });
  products.push(product);
  return product;
};
const startEtcd = async (prefix: string) => {
  const url = async (): Promise<string> => `http://127.0.0.1:${await freePort()}`;
  const places = await Array.fromAsync([1, 2, 3], async (i) => ({
    name: prefix + i,
    data: prefix + i,
    client: await url(),
    peer: await url(),
  }));
  const processes = places.map((place) => run(etcdCommand(place, places)));
  await eventually('etcd works', async () => (await fetch(`${places[0]?.client}/health`)).ok);
  return { processes, targets: places.map(({ client }) => new URL(client).host) };
};
const answerOf = async (product: Product, query: string): Promise<string> =>
  (await product.get<StopAnswerDto>(`/api/ok-to-stop?${query}`)).answer;
const firing = async (product: Product): Promise<string[]> =>
  AlertsSchema.parse(await product.get('/api/alerts')).alerts.flatMap(({ rule, state, silencedBy }) =>
    state === 'firing' && silencedBy.length === 0 ? rule : [],
  );

void describe('maintenance of real systems', { concurrency: true, skip }, () => {
  void test('a scraped etcd gets a yes only by waiting for its next scrapes', async () => {
    const { targets, processes } = await startEtcd('s');
    const product = await monitor({
      scrape_configs: [{ job_name: 'kv', scrape_interval: '30s', static_configs: [{ targets }] }],
    });
    const forTwo = new Set<string>();
    await eventually(
      'it is a cluster',
      async () => forTwo.add(await answerOf(product, `node=${targets[0]}&node=${targets[1]}`)).has('no'),
      120_000,
    );
    assert.ok(!forTwo.has('yes'));
    const { exited, output } = startScript(product.url, `maintenance begin --node ${targets[0]} --wait 2m`);
    assert.equal(await exited, 0, output.stderr);
    await processes[1]?.stop();
    assert.notEqual(await answerOf(product, `node=${targets[0]}`), 'yes');
  });

  void test('a member that has left both etcd and discovery is dropped', async () => {
    const { targets } = await startEtcd('d');
    const file = `${folder}/targets.json`;
    await writeFile(file, JSON.stringify([{ targets }]));
    const product = await monitor({
      clusters: [{ name: 'kv', system: 'etcd', file_sd_configs: [{ files: [file] }] }],
    });
    await eventually('it may stop', async () => (await answerOf(product, `node=${targets[2]}`)) === 'yes');
    const status = await fetch(`http://${targets[2]}/v3/maintenance/status`, { method: 'POST', body: '{}' });
    const body = JSON.stringify({ ID: /"member_id":"(\d+)"/.exec(await status.text())?.[1] });
    await eventually(
      'it is removed',
      async () => (await fetch(`http://${targets[0]}/v3/cluster/member/remove`, { method: 'POST', body })).ok,
    );
    await writeFile(file, JSON.stringify([{ targets: targets.slice(0, 1) }]));
    const nodes = async (): Promise<string[]> =>
      NodesSchema.parse(await product.get('/api/nodes')).nodes.map(({ id }) => id);
    await eventually('it is dropped', async () => (await nodes()).length < 3);
    assert.deepEqual(new Set(await nodes()), new Set(targets.slice(0, 2)));
    await eventually('nothing is down', async () => !(await firing(product)).includes('NodeDown'));
  });

  void test('a Redis master that restarts empty is reported, even in maintenance', async () => {
    const ports = await Array.fromAsync([0, 1], async () => String(await freePort()));
    const [first = '', second = ''] = ports;
    const serve = (port: string, ...more: string[]): Program =>
      run([
        REDIS,
        '--bind',
        '127.0.0.1',
        '--port',
        port,
        '--save',
        '',
        '--dbfilename',
        `${port}.rdb`,
        ...more,
      ]);
    const master = serve(first);
    serve(second, '--replicaof', '127.0.0.1', first);
    await eventually('it has a key', () => promisify(execFile)('redis-cli', ['-p', first, 'set', 'a', '1']));
    const members = ports.map((port, i) => ({ node: `r${i}`, address: `127.0.0.1:${port}` }));
    const product = await monitor({ clusters: [{ name: 'cache', system: 'redis', members }] });
    await eventually('it is read', async () => (await answerOf(product, 'node=r1')) === 'yes');
    await product.change('POST /api/maintenance', { node: ['r0'], force: true });
    await master.stop('SIGTERM');
    serve(first);
    await eventually('it pages', async () => (await firing(product)).includes('RedisDataLost'));
    assert.match(JSON.stringify(await product.get('/api/events')), /cache has lost data: r0/);
  });
});
