import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, globSync, readdirSync, readFileSync } from 'node:fs';
import { appendFile, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';
import { gunzipSync } from 'node:zlib';

import { extract } from 'tar';

import type { AlertsDto } from '#lib/alerting/api/schema.ts';
import { eventually, send } from '#lib/engine/testdata/quorate.ts';
import { readConfig } from '#lib/settings/config-manager.ts';
import { startEngine } from '#lib/engine/boot.ts';

import { createClient, RECORDINGS, startScene } from './scene.ts';
import type { Stored } from './scene.ts';

const QUORATE = path.join(import.meta.dirname, '../../bin/quorate.ts');
/** The recordings get older every day. */
const SETTINGS = `
self: { name: monitor, canary: [] }
storage: { retention: { time: 100y }, traces: { time: 100y }, logs: { time: 100y } }
`;

const work = await mkdtemp(path.join(tmpdir(), 'quorate-upgrade-'));
const scene = await startScene();
after(() => Promise.all([scene.stop(), rm(work, { recursive: true, maxRetries: 5 })]));
const client = createClient((line, body) => send(line, { body }));

/** How each file of a recording becomes a data folder. */
const UNPACK: Readonly<Record<string, (file: string, folder: string) => Promise<void>>> = {
  'data.tar.gz': (file, cwd) => extract({ file, cwd }),
  'backup.gz': async (file, folder) => {
    await writeFile(`${folder}.backup`, gunzipSync(readFileSync(file)));
    execFileSync(process.execPath, [QUORATE, 'restore', `${folder}.backup`, '--data', folder]);
  },
};

/** The alert of the rule that always fires is the same one after the rule was evaluated again. */
const assertStillFiring = async ({ responses }: Stored, startedAt: number): Promise<void> => {
  await eventually('the rule was evaluated', async () => {
    const query = `timestamp(ALERTS{alertname="AlwaysOn"})>${startedAt / 1000}`;
    return (await client.text(`GET /api/v1/query?query=${query}`)).includes('AlwaysOn');
  });
  const [, before] = Object.entries(responses).find(([address]) => address.startsWith('/api/alerts')) ?? [];
  const alerts = (before as AlertsDto).alerts.filter(({ rule }) => rule === 'AlwaysOn'); // a part of that type
  assert.equal(alerts.length, 1);
  assert.partialDeepStrictEqual(await client.json('GET /api/alerts'), { alerts });
};

const assertLetIn = async ({ token, ...body }: NonNullable<Stored['credentials']>): Promise<void> => {
  const responses = [
    await send('GET /api/nodes'),
    await send('GET /api/nodes', { headers: { authorization: `Bearer ${token}` } }),
    await send('POST /api/session', { body }),
  ];
  assert.deepEqual(
    responses.map(({ status }) => status),
    [401, 200, 200],
  );
};

for (const release of readdirSync(RECORDINGS))
  for (const [name, unpack] of Object.entries(UNPACK)) {
    const file = path.join(RECORDINGS, release, name);
    if (!existsSync(file)) continue;
    test(`${name} of ${release} opens whole`, async (t) => {
      const stored = JSON.parse(readFileSync(path.join(file, '../stored.json'), 'utf8')) as Stored; // by record.ts
      const folder = path.join(work, `${release}-${name}`);
      await mkdir(folder);
      await unpack(file, folder);
      await writeFile(`${folder}.yml`, scene.config + SETTINGS);
      const config = await readConfig(`${folder}.yml`);
      assert.ok(config.ok, JSON.stringify(config));
      const startedAt = Date.now();
      const engine = await startEngine(folder, `${folder}.yml`, config);
      t.after(() => engine.stop());
      await engine.started;
      await eventually('it is ready', () => client.text('GET /-/ready'));

      await assertStillFiring(stored, startedAt);
      for (const [address, response] of Object.entries(stored.responses))
        await t.test(address.split('?')[0], async () =>
          assert.partialDeepStrictEqual(await client.json(`GET ${address}`), response),
        );
      assert.deepEqual(globSync('**/*damaged*', { cwd: folder }), []);
      if (stored.credentials === null) return;
      await appendFile(`${folder}.yml`, 'auth: { accounts: true }\n');
      await engine.reload();
      await assertLetIn(stored.credentials);
    });
  }
