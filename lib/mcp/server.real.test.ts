import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';

import { NO_POSTGRES, startPostgres } from '#bench/harness/postgres.ts';
import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import { builtBasePath } from '#lib/runtime/installation.ts';

import { connect } from './testdata/assistant.ts';
import { authConfig, checkMcp, pingStatus, ROOT_TOKEN } from './testdata/contract.ts';
import { startFleet } from './testdata/fleet.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'quorate-mcp-'));
after(() => rmSync(folder, { recursive: true }));

const rootOf = ({ url }: Product): string => url + builtBasePath();

test('assistants read a fleet from the built command', async (t) => {
  const fleet = await startFleet();
  t.after(fleet.stop);
  const file = path.join(folder, 'root');
  writeFileSync(file, ROOT_TOKEN);
  const product = await startProduct({ config: `${fleet.config}\n${authConfig(file)}` });
  t.after(() => product.stop());
  await checkMcp(t, rootOf(product), fleet);
});

test('without accounts, only this machine needs no token, and links begin with external_url', async (t) => {
  const external = `https://quorate.example${builtBasePath()}`;
  const product = await startProduct({ config: `self: { external_url: "${external}/" }` });
  t.after(() => product.stop());
  const root = rootOf(product);
  const { ask } = await connect(root, null);
  assert.ok((await ask('list_risks')).includes(`"url":"${external}/risks"`));
  assert.equal(await pingStatus(root, { host: 'other.example' }), 403);
  assert.equal(await pingStatus(root, { origin: 'https://other.example' }), 403);
  assert.equal(await pingStatus(root, { 'x-forwarded-for': '192.0.2.1' }), 401);
});

test('a standby answers with what its leader knows', { skip: NO_POSTGRES }, async (t) => {
  const postgres = await startPostgres();
  const database = await postgres.createDatabase();
  const started: Product[] = [];
  t.after(async () => {
    await Promise.all(started.map((each) => each.stop('SIGKILL')));
    postgres.remove();
  });
  const start = async (name: string): Promise<Product> => {
    const config = `{ self: { name: ${name} }, storage: { postgres: { url: '${database.url}' } } }`;
    const product = await startProduct({ config, dataDir: path.join(folder, name), isConfigApart: true });
    started.push(product);
    await eventually('one leads', async () =>
      JSON.stringify(await product.get('/api/replicas')).includes('leader'),
    );
    return product;
  };
  const leader = await start('a');
  const standby = await start('b');
  const values = [[`${Date.now()}000000`, 'only at the leader']];
  await leader.change('POST /loki/api/v1/push', { streams: [{ stream: { job: 'x' }, values }] });
  for (const mode of ['auto', 'legacy'] as const) {
    const text = await (await connect(rootOf(standby), null, mode)).ask('search_logs');
    assert.ok(text.includes('only at the leader') && text.includes(`${rootOf(standby)}/logs`), text);
  }
});
