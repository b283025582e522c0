import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { compress, uncompress } from 'snappy';

import type { RemoteReadConfig } from '#lib/metrics/config/remote.ts';
import { decodeReadRequest, encodeReadResponse } from '#lib/metrics/remote-read/messages.ts';
import type { ReadQuery } from '#lib/metrics/remote-read/messages.ts';
import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Matcher } from '#lib/model/series/matcher.ts';
import type { SeriesPoints } from '#lib/model/series/sample.ts';
import { runSync } from '#lib/model/task.ts';
import { arraySamples } from '#lib/query/promql/testdata/queries.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { createScheduler } from '#lib/runtime/scheduler.ts';

import { createRemoteSource } from './remote-source.ts';

const is = (name: string, value: string): Matcher => ({ name, op: '=', value });
const seriesOf = (
  labels: Labels,
  ...samples: readonly (readonly [at: number, value: number])[]
): SeriesPoints => ({
  labels,
  samples: samples.map(([at, value]) => ({ at, value, stale: false })),
});

type Answer = readonly SeriesPoints[] | { readonly status: number; readonly body: string } | 'nothing';

/** A server of `remote_read` that records what it is asked for, and returns the same series to every query. */
const listen = async (t: TestContext, answer: Answer, settings: Partial<RemoteReadConfig> = {}) => {
  const asked: ReadQuery[] = [];
  const server = createServer((request, response) => {
    void buffer(request).then(async (body) => {
      const { queries } = decodeReadRequest(Buffer.from(await uncompress(body)));
      asked.push(...queries);
      if (answer === 'nothing') return;
      if ('status' in answer) response.writeHead(answer.status).end(answer.body);
      else
        response.end(
          await compress(
            Buffer.from(
              runSync(
                encodeReadResponse(
                  queries.map(() => answer),
                  Infinity,
                ),
              ),
            ),
          ),
        );
    });
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  t.after(() => {
    server.closeAllConnections();
    server.close();
  });
  const config: RemoteReadConfig = {
    name: 'far',
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/read?x=1`, // it listens on a port
    timeoutMs: 10_000,
    access: OPEN_ACCESS,
    readsRecent: true,
    requiredMatchers: {},
    filtersExternalLabels: true,
    ...settings,
  };
  return { asked, config };
};

/** The series that a query sees, as `labels value@time …`, and the warnings. */
const read = async (
  servers: readonly { readonly config: RemoteReadConfig }[],
  query: ReadQuery,
  {
    local = [],
    external = {},
    oldest = 0,
    signal = new AbortController().signal,
  }: {
    local?: readonly SeriesPoints[];
    external?: Labels;
    oldest?: number;
    signal?: AbortSignal;
  } = {},
): Promise<{ series: string[]; warnings: string[] }> => {
  const warnings: string[] = [];
  const source = createRemoteSource({
    connector: createConnector(),
    scheduler: createScheduler({ mono: () => 0 }),
    servers: () => servers.map(({ config }) => config),
    externalLabels: () => external,
    oldest: () => oldest,
  });
  const both = await source.read([query], arraySamples(local), signal, (text) => warnings.push(text));
  const series = [...both.select(query.matchers, query.from, query.to, null)].flatMap((each) =>
    each === null
      ? []
      : [
          `${JSON.stringify(each.labels)} ${[...each.samples].map(({ at, value }) => `${value}@${at}`).join(' ')}`,
        ],
  );
  return { series: series.sort(), warnings };
};

const UP: ReadQuery = { matchers: [is('__name__', 'up')], from: 100, to: 200 };

test('a series that both sides have is one series, with every sample once', async (t) => {
  const far = await listen(t, [
    seriesOf({ __name__: 'up', a: '1' }, [110, 1], [120, 2], [130, 3]),
    seriesOf({ __name__: 'up', a: '2' }, [110, 7]),
  ]);
  const also = await listen(t, [seriesOf({ __name__: 'up', a: '2' }, [110, 7], [150, 8])]);
  const local = [
    seriesOf({ __name__: 'up', a: '1' }, [130, 3], [140, 4]),
    seriesOf({ __name__: 'up', a: '3' }, [140, 9]),
  ];
  assert.deepEqual(await read([far, also], UP, { local }), {
    series: [
      '{"__name__":"up","a":"1"} 1@110 2@120 3@130 4@140',
      '{"__name__":"up","a":"2"} 7@110 8@150',
      '{"__name__":"up","a":"3"} 9@140',
    ],
    warnings: [],
  });
  assert.deepEqual(far.asked, [UP]);
});

test('a server is asked only for times before the samples that are stored here, unless it is read for all', async (t) => {
  for (const [oldest, readsRecent, expected] of [
    [0, false, null],
    [100, false, null],
    [150, false, [100, 150]],
    [900, false, [100, 200]],
    [0, true, [100, 200]],
  ] as const) {
    const far = await listen(t, [], { readsRecent });
    await read([far], UP, { oldest });
    assert.deepEqual(
      far.asked.map(({ from, to }) => [from, to]),
      expected === null ? [] : [expected],
      `${oldest} ${readsRecent}`,
    );
  }
});

test('a server is asked only for what its required matchers select', async (t) => {
  const far = await listen(t, [], { requiredMatchers: { job: 'db', env: 'live' } });
  const withJob = [...UP.matchers, is('job', 'db')];
  await read([far], UP);
  await read([far], { ...UP, matchers: withJob });
  await read([far], { ...UP, matchers: [...withJob, { name: 'env', op: '=~', value: 'live' }] });
  assert.deepEqual(far.asked, []);
  await read([far], { ...UP, matchers: [...withJob, is('env', 'live')] });
  assert.equal(far.asked.length, 1);
});

test('external labels select our own series on the server, and are removed unless the query names them', async (t) => {
  const external = { site: 'north', replica: 'a' };
  const theirs = [seriesOf({ __name__: 'up', site: 'north', replica: 'a' }, [110, 1])];
  const far = await listen(t, theirs);
  const { series } = await read([far], UP, { external, local: [seriesOf({ __name__: 'up' }, [120, 2])] });
  assert.deepEqual(series, ['{"__name__":"up"} 1@110 2@120']);
  assert.deepEqual(far.asked[0]?.matchers, [...UP.matchers, is('site', 'north'), is('replica', 'a')]);

  const bySite = { ...UP, matchers: [...UP.matchers, is('site', 'north')] };
  assert.deepEqual((await read([far], bySite, { external })).series, [
    '{"__name__":"up","site":"north"} 1@110',
  ]);
  assert.deepEqual(far.asked[1]?.matchers, [...bySite.matchers, is('replica', 'a')]);

  const unfiltered = await listen(t, theirs, { filtersExternalLabels: false });
  assert.deepEqual((await read([unfiltered], UP, { external })).series, [
    '{"__name__":"up","replica":"a","site":"north"} 1@110',
  ]);
  assert.deepEqual(unfiltered.asked, [UP]);
});

test('a server that fails is a warning that doesn’t quote its response; the other samples are there', async (t) => {
  const good = await listen(t, [seriesOf({ __name__: 'up', a: '1' }, [110, 1])]);
  const local = [seriesOf({ __name__: 'up', a: '2' }, [120, 2])];
  for (const [answer, settings, warning] of [
    [
      { status: 500, body: 'secret of another host' },
      {},
      /^remote_read far: answered 500 \(text, 22 bytes\)$/,
    ],
    [{ status: 200, body: 'secret that isn’t compressed' }, {}, /^remote_read far: /],
    [{ status: 200, body: '' }, {}, /^remote_read far: /],
    ['nothing', { timeoutMs: 20 }, /^remote_read far: .*timeout/],
    [[], { url: 'http://127.0.0.1:1/' }, /^remote_read far: .*ECONNREFUSED/],
  ] as const) {
    const bad = await listen(t, answer, settings);
    const { series, warnings } = await read([bad, good], UP, { local });
    assert.deepEqual(series, ['{"__name__":"up","a":"1"} 1@110', '{"__name__":"up","a":"2"} 2@120']);
    assert.equal(warnings.length, 1);
    assert.match(warnings[0] ?? '', warning);
    assert.doesNotMatch(warnings[0] ?? '', /secret/);
  }
});

test('a canceled query doesn’t wait for its servers', async (t) => {
  const silent = await listen(t, 'nothing');
  const canceling = new AbortController();
  const reading = read([silent], UP, { signal: canceling.signal });
  canceling.abort();
  assert.equal((await reading).warnings.length, 1);
});
