import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { gzipSync } from 'node:zlib';

import { compressSync } from 'snappy';

import { COST_PER_VALUE, MAX_COST } from '#lib/runtime/body-budget.ts';
import { usageOf } from '#lib/runtime/shared-usage.ts';
import { whileBudgetIsFull } from '#lib/runtime/testdata/full-budget.ts';
import { hearTroubles } from '#lib/runtime/troubles.ts';

import { answer, assertRejected, eventually, send, startQuorate } from '../testdata/quorate.ts';
import type { Quorate } from '../testdata/quorate.ts';
import { handle } from './router.ts';

const LINES = '/api/ingest/logs';
const PROTOBUF = { 'content-type': 'application/x-protobuf' };
const GZIP = { 'content-encoding': 'gzip' };

const post = async (
  path: string,
  body: string | Uint8Array | ReadableStream,
  headers = {},
): Promise<number> => {
  const init = {
    method: 'POST',
    headers: { 'content-type': 'application/json', ...headers },
    body: body instanceof Uint8Array ? new Uint8Array(body) : body,
    duplex: 'half',
  };
  return (await handle(new Request(`http://127.0.0.1${path}`, init))).status;
};

let quorate: Quorate;
const stopping = new AbortController();
const limits = new Set<string>();
const reported = (subject: string) => eventually(subject, async () => limits.has(subject));
before(async () => {
  hearTroubles(({ subject }) => limits.add(subject), stopping.signal);
  quorate = await startQuorate({ config: 'self: { canary: [] }\nstorage: { max_series: 1000 }' });
  await eventually('lines are received', async () => (await post(LINES, 'a')) === 204);
});
after(() => {
  stopping.abort();
  return quorate.stop();
});

test('without room, a push is refused unread with a status that its sender retries, and changes go on', async () => {
  await whileBudgetIsFull(async () => {
    for (const [path, status] of [
      [LINES, 429],
      ['/v1/traces', 429],
      ['/v1/metrics', 503],
      ['/api/v1/write', 503],
    ] as const) {
      let reads = 0;
      const body = new ReadableStream(
        { pull: (controller) => controller.enqueue(new Uint8Array((reads += 1))) },
        { highWaterMark: 0 },
      );
      assert.deepEqual(
        [await post(path, body, { ...PROTOBUF, 'content-length': '1000' }), reads],
        [status, 0],
        path,
      );
      assert.equal(await post(path, 'without a length', PROTOBUF), status, path);
    }
    assert.equal(await post('/api/config/check', JSON.stringify({ text: '#'.repeat(100_000) })), 200);
  });
  await reported('memory for requests');
});

test('other threads count what a body is decompressed to against the same budget, and give it back', async () => {
  const text = `${'a'.repeat(999)}\n`.repeat(200);
  await whileBudgetIsFull(async () => {
    assert.equal(await post(LINES, gzipSync('a'), GZIP), 204);
    assert.equal(await post(LINES, gzipSync(text), GZIP), 429);
    assert.equal(await post('/api/v1/write', compressSync(text), PROTOBUF), 503);
  }, 1024 * 1024);
  assert.equal(await post(LINES, gzipSync(text), GZIP), 204);
  assert.equal(await post(LINES, 'not gzip', GZIP), 400);
  assert.equal(usageOf('body KiB').total(), 0);
});

test('a body that could never be decoded within the budget is too large', async () => {
  const values = MAX_COST / COST_PER_VALUE + 1;
  assert.equal(await post(LINES, 'a\n'.repeat(values)), 413);
  assert.equal(await post('/v1/traces', '\n\0'.repeat(values), PROTOBUF), 413);
  const resource = { attributes: [{ key: 'a', value: { stringValue: 'x'.repeat(60_000) } }] };
  const logRecords = Array.from({ length: 50_000 }, () => ({}));
  assert.equal(
    await post('/v1/logs', JSON.stringify({ resourceLogs: [{ resource, scopeLogs: [{ logRecords }] }] })),
    413,
  );
});

test('lines and series that are left out are reported', async () => {
  const timeUnixNano = `${Date.now()}000000`;
  const streams = [{ stream: { job: 'odd' }, values: [null, [timeUnixNano, 'kept']] }];
  const response = await send('POST /loki/api/v1/push', { body: { streams } });
  assert.equal(await response.text(), 'not all lines were stored: invalid (1)\n');
  assert.match(await (await send('GET /loki/api/v1/query_range?query={job="odd"}')).text(), /"kept"/);
  await reported('loki entries');
  const metrics = Array.from({ length: 1001 }, (_, i) => ({
    name: `m${i}`,
    gauge: { dataPoints: [{ timeUnixNano, asInt: 1 }] },
  }));
  await send('POST /v1/metrics', { body: { resourceMetrics: [{ scopeMetrics: [{ metrics }] }] } });
  await reported('storage.max_series');
});

test('impossible queries are refused before they start', async () => {
  for (const [request, status, says] of [
    ['/api/v1/query?query=count_over_time(vector(1)[1y:1ms])', 422, /has 31536000000 steps/],
    ['/api/v1/query?query=max_over_time(rate(up[1h:1ms])[30d:1h])', 422, /use a longer step/],
    ['/api/v1/query_range?query=rate(up[1h:1ms])&start=0&end=360000&step=1h', 422, /use a longer step/],
    ['/api/v1/query?query=max_over_time(count_over_time(vector(1)[5ms:1ms])[1y:30d])', 200, /"5"/],
    ['/loki/api/v1/query_range?query=vector(1)&step=0.001', 400, /at most 11000 points/],
    [`/loki/api/v1/query?query=${'1^'.repeat(20_000)}1`, 400, /shorten it/],
    [`/loki/api/v1/query?query=${'1^'.repeat(2400)}1`, 200, /"1"/],
  ] as const) {
    const response = await send(`GET ${request}`);
    assert.match(await response.text(), says);
    assert.equal(response.status, status);
  }
});

test('YAML that multiplies or nests without end is a bad request, but not an anchor that many jobs use', async () => {
  const doubling = Array.from({ length: 30 }, (_, i) => `a${i + 1}: &a${i + 1} [*a${i}, *a${i}]`);
  for (const text of [['a0: &a0 x', ...doubling].join('\n'), '['.repeat(20_000), 'a: &a [*a]'])
    await assertRejected([
      ['POST /api/config/check', 400, 'bad-request', /^\d+:\d+: invalid YAML/, { body: { text } }],
    ]);
  const problemsOf = async (text: string) =>
    JSON.stringify((await answer('POST /api/config/check', { body: { text } })).body);
  const jobs = Array.from(
    { length: 120 },
    (_, i) => `- { job_name: j${i}, scheme: ${i === 0 ? '&s http' : '*s'} }`,
  );
  assert.match(await problemsOf(['scrape_configs:', ...jobs].join('\n')), /"problems":\[\]/);
  assert.match(await problemsOf('<<: 1'), /invalid YAML/);
});
