import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';
import { promisify } from 'node:util';

import { z } from 'zod';

import { respondToApi } from '#lib/engine/api/listener.ts';
import { answer, eventually, read, send } from '#lib/engine/testdata/quorate.ts';
import { serve } from '#lib/engine/testdata/servers.ts';
import { readConfig } from '#lib/settings/config-manager.ts';
import { startEngine } from '#lib/engine/boot.ts';
import { superviseHttpServer } from '#lib/http/server.ts';
import { isReplaced } from '#lib/storage/contents.ts';

import { finishRestore, SCRATCH } from '../backup/replace.ts';

const root = await mkdtemp(path.join(tmpdir(), 'quorate-backups-'));
const folder = await mkdtemp(path.join(root, 'data-'));
const file = path.join(root, 'backup.tar');
const config = await readConfig(null);
assert.ok(config.ok);

const start = async (data: string) => {
  const started = await startEngine(data, null, config);
  await eventually('the engine is ready', async () => (await send('GET /-/ready')).ok);
  return started;
};
let running = await start(folder);
const server = await serve((request, response) => void respondToApi(request, response));
superviseHttpServer(server.server);
const url = `http://${server.address}`;
after(async () => {
  await server.stop();
  await running.stop();
  await rm(root, { recursive: true, force: true, maxRetries: 5 });
});

const COMMAND = path.join(import.meta.dirname, '../../../bin/quorate.ts');
const quorate = (...args: string[]) => promisify(execFile)(process.execPath, [COMMAND, ...args]);

const traceOf = (n: number): string => String(n + 1).padStart(32, '0');
/** Stores one of each kind of data, marked with a number. */
const write = async (n: number): Promise<void> => {
  const ns = `${Date.now()}000000`;
  const point = {
    asInt: '1',
    timeUnixNano: ns,
    attributes: [{ key: 'n', value: { stringValue: `mark-${n}` } }],
  };
  const span = {
    traceId: traceOf(n),
    id: '1'.repeat(16),
    name: 'x',
    timestamp: Date.now() * 1000,
    duration: 1,
  };
  const bodies = {
    '/v1/metrics': {
      resourceMetrics: [{ scopeMetrics: [{ metrics: [{ name: 'kept', gauge: { dataPoints: [point] } }] }] }],
    },
    '/loki/api/v1/push': { streams: [{ stream: { job: 'kept' }, values: [[ns, `mark-${n}`]] }] },
    '/api/v2/spans': [{ ...span, localEndpoint: { serviceName: 'shop' } }],
    '/api/dashboards': { name: `mark-${n}` },
    '/api/silences': {
      ...{ matchers: ['job="x"'], endsAt: new Date(Date.now() + 3_600_000).toISOString() },
      ...{ createdBy: 'me', comment: `mark-${n}` },
    },
  };
  for (const [address, body] of Object.entries(bodies))
    await eventually(address, async () => (await send(`POST ${address}`, { body })).ok);
};

/** Whether each kind of data with a number is there. */
const stored = async (n: number): Promise<boolean[]> => {
  const addresses = [
    '/api/v1/query?query=kept',
    '/loki/api/v1/query_range?query={job="kept"}&limit=1000',
    '/api/dashboards',
    '/api/silences',
    '/api/audit?limit=500',
  ];
  const texts = await Promise.all(
    addresses.map((address) =>
      eventually(address, async () => JSON.stringify(await read(z.unknown(), `GET ${address}`))),
    ),
  );
  const trace = await send(`GET /api/v2/trace/${traceOf(n)}`);
  return [...texts.map((text) => text.includes(`"mark-${n}"`)), trace.ok];
};
const ALL = Array.from({ length: 6 }, () => true);
const NONE = ALL.map(() => false);
const LATER = 1_000_000;

test('a backup under writes has all that was acknowledged, and a restore brings exactly that back', async () => {
  await write(0);
  await write(1);
  const done = new AbortController();
  const backup = quorate('backup', file, '--url', url).finally(() => done.abort());
  for (let n = 2; !done.signal.aborted; n += 1) await write(n);
  await backup;
  assert.equal((await stat(file)).mode & 0o077, 0, 'only its owner can read it');
  assert.deepEqual(await readdir(path.join(folder, 'snapshots')), []);
  await write(LATER);

  const restore = quorate('restore', file, '--url', url);
  await Promise.race([running.mustRestart, restore]);
  await running.stop();
  const aside = finishRestore(folder) ?? assert.fail('nothing was replaced');
  running = await start(folder);
  await restore;
  assert.deepEqual([await stored(0), await stored(1), await stored(LATER)], [ALL, ALL, NONE]);
  assert.match(JSON.stringify((await answer('GET /api/audit')).body), /"kind":"restore"/);

  await running.stop();
  running = await start(aside);
  assert.deepEqual(await stored(LATER), ALL, 'the replaced data is a data folder');
  const others = (await readdir(aside)).filter(
    (name) => !isReplaced(name) && !['forward', 'lock.db', 'quorate.pid'].includes(name),
  );
  assert.deepEqual(others, [], 'backups know everything that is stored');
});

test('without accounts, nobody behind a reverse proxy gets a backup', async () => {
  const response = await fetch(`${url}/api/backup`, {
    method: 'POST',
    headers: { 'x-forwarded-for': '10.0.0.7' },
  });
  assert.equal(response.status, 401);
  assert.match(await response.text(), /came through a proxy/);
});

test('a running instance refuses a backup that ends early, and goes on', async () => {
  const whole = await readFile(file);
  const half = whole.subarray(0, whole.length / 2);
  const upload = (offset: number) =>
    fetch(`${url}/api/restore/file?offset=${offset}`, { method: 'PUT', body: half });
  assert.equal((await upload(7)).status, 409);
  assert.equal((await upload(0)).status, 204);
  const response = await fetch(`${url}/api/restore`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ bytes: half.length }),
  });
  assert.equal(response.status, 400);
  assert.match(await response.text(), /this backup can’t be used: it is incomplete/);
  assert.deepEqual(await stored(LATER), ALL);
});

test('the folder of a stopped instance is backed up and restored, without touching other files', async () => {
  await running.stop();
  const [second, other] = [path.join(root, 'second.tar'), await mkdtemp(path.join(root, 'other-'))];
  await writeFile(path.join(other, 'targets.json'), '[]');
  await quorate('backup', second, '--data', folder);
  assert.deepEqual(await readdir(path.join(folder, SCRATCH)), []);
  await quorate('restore', second, '--data', other);
  running = await start(other);
  assert.deepEqual([await stored(1), await stored(LATER)], [ALL, NONE]);
  assert.equal(await readFile(path.join(other, 'targets.json'), 'utf8'), '[]');
});
