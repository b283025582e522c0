import assert from 'node:assert/strict';
import { globSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';

import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';

const DAY = 86_400_000;
const YEAR = 365 * DAY;
const work = mkdtempSync(path.join(tmpdir(), 'quorate-clock-'));
const [dataDir, shiftFile] = [path.join(work, 'data'), path.join(work, 'shift')];
const preload = path.join(import.meta.dirname, 'testdata/shifted-clock.cjs');
const files = (pattern: string) => globSync(pattern, { cwd: dataDir });

const shiftClock = (ms: number) => {
  writeFileSync(`${shiftFile}.new`, String(ms));
  renameSync(`${shiftFile}.new`, shiftFile);
};
let product!: Product;
const restart = async (shiftMs: number, config = '') => {
  await product?.stop();
  shiftClock(shiftMs);
  product = await startProduct({
    dataDir,
    isConfigApart: true,
    config: `heartbeats: [{ name: edge, push: { interval: 10m } }]\n${config}`,
    env: { NODE_OPTIONS: `--require=${JSON.stringify(preload)}`, CLOCK_SHIFT_FILE: shiftFile },
  });
};
after(async () => {
  await product?.stop();
  rmSync(work, { recursive: true });
});

const hasNotice = async () =>
  (await product.get<{ troubles: { kind: string }[] }>('/api/status')).troubles.some(
    ({ kind }) => kind === 'clock',
  );
/** Rules run after the first search for old data. */
const awaitWarning = () =>
  eventually('it warns', async () =>
    (await product.get<{ alerts: { rule: string }[] }>('/api/alerts?state=firing')).alerts.some(
      ({ rule }) => rule === 'MonitorClockJumped',
    ),
  );

await restart(-40 * 60_000);
// Their events are enough for a checkpoint.
await product.change(
  'POST /api/heartbeats',
  Array.from({ length: 300 }, (_, i) => ({ node: `edge-${i}` })),
);
await eventually('there are samples', async () => {
  const { data } = await product.get<{ data: { result: object[] } }>(
    '/api/v1/query?query=count({node="edge-299"})',
  );
  return data.result.length > 0;
});
shiftClock(0);
await eventually('they are in a block', async () => files('blk-*.db').length > 0);
const [startsAt, endsAt] = [DAY, 2 * DAY].map((ms) => new Date(Date.now() + ms).toISOString());
const maintenance = { title: 'Move', matchers: ['cluster="edge"'], createdBy: 'ops', comment: 'Racks' };
await product.change('POST /api/silences', { ...maintenance, startsAt, endsAt });
const padding = Array.from({ length: 200 }, (_, i) => `${i}${'x'.repeat(4000)}`);
await eventually('log lines are in a segment', async () => {
  const values = padding.map((line) => [`${Date.now()}000000`, line]);
  await product.change('POST /loki/api/v1/push', { streams: [{ stream: { app: 'shop' }, values }] });
  return files('logs/*.segment').length > 0;
});
await eventually('spans are in a segment', async () => {
  const span = { traceId: String(Date.now()).padStart(32, 'a'), name: 'buy', timestamp: Date.now() * 1000 };
  const spans = padding.map((text, i) => ({ ...span, id: String(i).padStart(16, 'b'), tags: { text } }));
  await product.change('POST /api/v2/spans', spans);
  return files('traces/*.spans').length > 0;
});

const [lines = '', spans = ''] = ['logs/*.segment', 'traces/*.spans'].map((each) => files(each)[0]);
const storedAt = Date.now() / 1000;
const kept = async () => {
  const { data } = await product.get<{ data: { result: object[] } }>(
    `/api/v1/query?query={node="edge-299"}[2h]&time=${storedAt}`,
  );
  const has = {
    samples: data.result.length > 0,
    events:
      (await product.get<{ events: { id: string }[] }>('/api/events?order=oldest&limit=1')).events[0]?.id ===
      '1',
    maintenance: (await product.get<{ silences: object[] }>('/api/silences')).silences.length > 0,
    logs: files(lines).length > 0,
    traces: files(spans).length > 0,
  };
  return Object.entries(has).flatMap(([kind, isKept]) => (isKept ? kind : []));
};
const ALL = ['samples', 'events', 'maintenance', 'logs', 'traces'];

test('starts with a wrong year delete nothing, even in the folder of an earlier release', async () => {
  assert.equal(await hasNotice(), false);
  await product.stop();
  const file = path.join(dataDir, 'folder.json');
  writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), clock: undefined }));
  await restart(10 * YEAR);
  await awaitWarning();
  assert.match(product.output(), /Deletion by age waits/);
  await restart(10 * YEAR);
  await eventually('the notice is back', hasNotice);
  await restart(0);
  assert.deepEqual(await kept(), ALL);
  assert.equal(await hasNotice(), false);
});

test('neither does a jump while it runs', async () => {
  shiftClock(20 * YEAR);
  await eventually('the notice is shown', hasNotice);
  await eventually('the threads run with the new time', () =>
    product.output().includes('system clock was set'),
  );
  await awaitWarning();
  assert.deepEqual(await kept(), ALL);
});

test('limits of size apply meanwhile, and the rest is deleted once the clock is confirmed', async () => {
  await restart(20 * YEAR, 'storage: { logs: { size: 1B } }');
  await eventually('the log lines are deleted', async () => files(lines).length === 0);
  assert.deepEqual(await kept(), ALL.toSpliced(3, 1));
  await product.change('POST /api/clock/confirm');
  await eventually('the maintenance is deleted', async () => !(await kept()).includes('maintenance'));
  await restart(20 * YEAR);
  await eventually('all is deleted', async () => (await kept()).length === 0);
  assert.equal(await hasNotice(), false);
});
