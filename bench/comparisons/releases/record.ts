import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, globSync } from 'node:fs';
import { cp, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { gzipSync } from 'node:zlib';

import { create } from 'tar';

import { freePort } from '#bench/harness/ports.ts';
import { NO_POSTGRES, startPostgres } from '#bench/harness/postgres.ts';
import { eventually } from '#lib/engine/testdata/quorate.ts';

import { storeAccounts, storeEverything } from './contents.ts';
import { commandLine, configNames, interfaceNames, metricNames } from './interfaces.ts';
import { formatNames } from './names.ts';
import { createClient, RECORDINGS, startScene } from './scene.ts';
import type { Stored } from './scene.ts';

/**
 * Runs a built release, and records its names, its data folder and a backup for the tests in this folder. A second run
 * keeps its state in PostgreSQL, and also records the database.
 */

const [name, checkout = '.'] = process.argv.slice(2);
const root = path.resolve(checkout);
if (
  name === undefined ||
  existsSync(path.join(RECORDINGS, name)) ||
  !['.next', 'dist/.next'].some((build) => existsSync(path.join(root, build, 'BUILD_ID'))) ||
  NO_POSTGRES !== false
) {
  console.error(
    'usage: npm run record-release -- NAME [CHECKOUT]\nThe name must be new, the checkout built, and PostgreSQL installed.',
  );
  process.exit(2);
}

const quorate = path.join(root, 'bin/quorate.ts');
const keys = (await configNames(root)).map((key) => key.join('.'));
const flags = commandLine(root).flags.filter((flag) => flag === '--web.enable-admin-api');
const RULES = 'groups: [{ name: from-file, rules: [{ record: shop:orders, expr: orders_total }] }]';

/** Writes a recording into the folder `out`. @param database the URL of the one that has the state */
const record = async (out: string, database: string | null): Promise<void> => {
  const work = await mkdtemp(path.join(tmpdir(), 'quorate-release-'));
  const inWork = (file: string): string => path.join(work, file);
  const data = inWork('data');

  const scene = await startScene(keys.includes('clusters.write_check'));
  const config = `${scene.config}self: { name: monitor${keys.includes('self.canary') ? ', canary: []' : ''} }
rule_files: [rules.yml]
${database === null ? '' : `storage: { postgres: { url: '${database}' } }`}
`;
  await writeFile(inWork('rules.yml'), RULES);
  await writeFile(inWork('quorate.yml'), config);
  await writeFile(inWork('behind'), '');
  await mkdir(inWork('out'));

  const listen = `127.0.0.1:${await freePort()}`;
  const url = `http://${listen}`;
  const server = spawn(
    process.execPath,
    [quorate, '--listen', listen, '--data', data, '--config', inWork('quorate.yml'), ...flags],
    {
      env: {
        ...process.env,
        NODE_OPTIONS: `--require=${JSON.stringify(path.join(import.meta.dirname, 'clock-behind.cjs'))}`,
        CLOCK_BEHIND_WHILE: inWork('behind'),
      },
    },
  );
  let output = '';
  for (const stream of [server.stdout, server.stderr])
    stream.on('data', (text) => (output += String(text))).pipe(process.stderr);
  const exited = once(server, 'exit');
  const stop = async (): Promise<void> => {
    server.kill();
    await exited;
  };
  let cookie = '';
  const client = createClient(async (line, body, token) => {
    const [method = '', address = ''] = line.split(' ');
    const headers = {
      'content-type': 'application/json',
      'if-match': '*',
      cookie,
      ...(token === undefined ? {} : { authorization: `Bearer ${token}` }),
    };
    const response = await fetch(url + address, { method, headers, body: JSON.stringify(body) });
    cookie = response.headers.get('set-cookie')?.split(';')[0] ?? cookie;
    return response;
  });

  /** Turns accounts on for as long as it takes to store them. */
  const withAccounts = async (): Promise<Stored['credentials']> => {
    await writeFile(inWork('quorate.yml'), `${config}auth: { accounts: true }\n`);
    const secret = await eventually('the link', async () => /\/login\S*?([\w-]{20,})/.exec(output)?.[1]);
    const credentials = await storeAccounts(client, secret, url);
    await writeFile(inWork('quorate.yml'), config);
    await client.text('POST /-/reload');
    return credentials;
  };

  try {
    await eventually('some samples', async () =>
      (await client.text('GET /api/v1/query?query=orders_total>8')).includes('shop'),
    );
    const metrics = await metricNames(client);
    await rm(inWork('behind'));
    await eventually('a block of samples', async () => globSync('blk-*.db', { cwd: data }).length > 0);
    await scene.kv.kill('kv-1');
    const { body } = await eventually('a message about the node', async () => scene.received[0]);
    if (database === null)
      await writeFile(
        inWork('out/names.yml'),
        formatNames([...metrics, ...(await interfaceNames(root, client, body))]),
      );

    const responses = await storeEverything(client, data);
    const credentials = keys.includes('auth') ? await withAccounts() : null;
    const lines = Object.entries(responses).map((entry) =>
      entry.map((part) => JSON.stringify(part)).join(': '),
    );
    await writeFile(
      inWork('out/stored.json'),
      `{"credentials": ${JSON.stringify(credentials)}, "responses": {\n${lines.join(',\n')}\n}}\n`,
    );
    if (commandLine(root).commands.includes('backup')) {
      await promisify(execFile)(process.execPath, [quorate, 'backup', inWork('backup'), '--url', url]);
      await writeFile(inWork('out/backup.gz'), gzipSync(await readFile(inWork('backup'))));
    }
    await stop();
    await create(
      { file: inWork('out/data.tar.gz'), cwd: data, gzip: true, portable: true },
      await readdir(data),
    );
    await cp(inWork('out'), out, { recursive: true });
  } finally {
    await Promise.all([stop(), scene.stop()]);
    await rm(work, { recursive: true });
  }
};

const recording = path.join(RECORDINGS, name);
try {
  await record(recording, null);
  if (keys.includes('storage.postgres')) {
    const postgres = await startPostgres();
    const { url } = await postgres.createDatabase();
    await record(path.join(recording, 'postgres'), url);
    await writeFile(path.join(recording, 'postgres/database.sql.gz'), gzipSync(postgres.dump(url)));
  }
} catch (cause) {
  await rm(recording, { recursive: true, force: true });
  throw cause;
}
console.log(`Recorded in ${recording}.`);
