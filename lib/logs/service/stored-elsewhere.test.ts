import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { test } from 'node:test';

import { createConnector } from '#lib/runtime/network/connector.ts';
import { createStoreReader } from '#lib/ingest/stores/store-reader.ts';

import type { FoundLine, LogsService } from './logs.ts';
import { withLogsElsewhere } from './stored-elsewhere.ts';

const NOW = Date.UTC(2026, 0, 1);
const signal = new AbortController().signal;
const stats = { chunks: 0, readChunks: 0, lines: 0, bytes: 0, elapsedMs: 0 };
const own: FoundLine = {
  us: NOW * 1000,
  ns: 0,
  line: 'here',
  metadata: {},
  parsed: {},
  stream: 0,
  level: 'info',
};

/** One line here, at `NOW`. */
const here: LogsService = {
  query: async ({ expression, to }) =>
    expression.startsWith('{')
      ? { type: 'lines', streams: [{ node: 'n1' }], lines: [own], hasMore: false, stats }
      : { type: 'matrix', series: [{ labels: {}, points: [[to, 1]] }], stats },
  labels: async () => ['node'],
  values: async () => ['n1'],
  streams: async () => [{ node: 'n1' }],
  volume: async (_expression, { from, to }, buckets) => ({
    from,
    stepMs: (to - from) / buckets,
    levels: [{ level: 'info', counts: [0, 0, 0, 1] }],
    stats,
  }),
  patterns: async () => [],
  novelties: async () => [],
  tail: async () => ({ streams: [], lines: [], cursor: '', dropped: 0 }),
  storage: async () => ({ lines: 1, bytes: 4, diskBytes: 4, oldest: NOW, newest: NOW, damages: [] }),
};

/** In the form of Loki 3 (its source, `pkg/util/marshal`), with labels by category. */
const answerTo = (url: URL): unknown => {
  const query = url.searchParams.get('query') ?? '';
  if (url.pathname.endsWith('/labels')) return ['job'];
  if (url.pathname.endsWith('/values')) return ['cron'];
  if (url.pathname.endsWith('/series')) return [{ job: 'cron' }];
  if (query.startsWith('absent'))
    return {
      resultType: 'matrix',
      result: [{ metric: {}, values: [[(NOW - 2000) / 1000, '1']] }],
      stats: {},
    };
  if (query.startsWith('sum'))
    return {
      resultType: 'matrix',
      result: [{ metric: { detected_level: 'error' }, values: [[(NOW - 2000) / 1000, '3']] }],
      stats: {},
    };
  return {
    resultType: 'streams',
    encodingFlags: ['categorize-labels'],
    result: [
      {
        stream: { job: 'cron' },
        values: [
          [
            `${NOW - 1000}000001`,
            'older',
            { structuredMetadata: { detected_level: 'error', trace_id: 'ab' } },
          ],
          [`${NOW - 2000}000000`, 'oldest', {}],
        ],
      },
    ],
    stats: {},
  };
};

test('lines in Loki come before those that are stored here, and are counted with them', async (t) => {
  const asked: URL[] = [];
  let isBroken = false;
  const server = createServer((request, response) => {
    const url = new URL(request.url ?? '', 'http://loki');
    asked.push(url);
    if (isBroken) response.writeHead(502).end('bad gateway');
    else response.end(JSON.stringify({ status: 'success', data: answerTo(url) }));
  }).listen(0, '127.0.0.1');
  await new Promise((resolve) => server.once('listening', resolve));
  t.after(() => server.close());
  const { port } = server.address() as AddressInfo;
  const access = { authorization: null, tls: null };
  const store = {
    name: 'loki',
    type: 'loki' as const,
    url: `http://127.0.0.1:${port}`,
    timeoutMs: 5000,
    access,
    readsRecent: false,
  };
  const logs = withLogsElsewhere(
    here,
    createStoreReader({
      connector: createConnector(),
      clock: { wall: () => NOW, mono: () => 0 },
      stores: () => [store],
    }),
  );

  const range = { from: NOW - 4000, to: NOW + 10 };
  const lines = { ...range, expression: '{job=~".+"}', limit: 2, newestFirst: true, stepMs: 1000 };
  const found = await logs.query(lines, signal);
  assert.ok(found.type === 'lines');
  assert.deepEqual(
    found.lines.map(({ line, level, stream, ns }) => [line, level, ns, found.streams[stream]]),
    [
      ['here', 'info', 0, { node: 'n1' }],
      ['older', 'error', 1, { job: 'cron' }],
    ],
  );
  assert.equal(found.hasMore, true);
  assert.equal(
    asked[0]?.searchParams.get('end'),
    `${NOW}000000`,
    'only the time before the oldest line here',
  );
  assert.deepEqual(await logs.labels(range, null), ['job', 'node']);
  assert.deepEqual(await logs.values('job', range, null), ['cron', 'n1']);
  assert.deepEqual(await logs.streams(range, null), [{ node: 'n1' }, { job: 'cron' }]);
  const { levels } = await logs.volume('{job=~".+"}', { from: NOW - 4000, to: NOW }, 4, signal);
  assert.deepEqual(levels, [
    { level: 'info', counts: [0, 0, 0, 1] },
    { level: 'error', counts: [0, 3, 0, 0] },
  ]);

  // Here, there is a gap at the end of the range; in Loki, only two seconds ago.
  const gapsUntil = async (to: number): Promise<unknown> => {
    const gaps = await logs.query({ ...lines, to, expression: 'absent_over_time({job=~".+"}[1s])' }, signal);
    return gaps.type === 'matrix' && gaps.series;
  };
  assert.deepEqual(await gapsUntil(NOW - 1000), []);
  assert.deepEqual(await gapsUntil(NOW - 2000), [{ labels: {}, points: [[NOW - 2000, 1]] }]);

  asked.length = 0;
  await logs.query({ ...lines, from: NOW + 1 }, signal);
  assert.deepEqual(asked, [], 'there are no lines here that are missing');

  isBroken = true;
  const alone = await logs.query(lines, signal);
  assert.ok(alone.type === 'lines');
  assert.deepEqual([alone.lines.length, logs.unread()[0]?.name], [1, 'loki']);
  assert.match(logs.unread()[0]?.error ?? '', /^answered 502/);
});
