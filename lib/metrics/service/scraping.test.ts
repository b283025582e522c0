import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { Registry } from 'prom-client';

import { eventually } from '#bench/harness/wait.ts';
import type { NewEvent } from '#lib/model/event.ts';
import { createHead } from '#lib/metrics/tsdb/head.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { createScheduler } from '#lib/runtime/scheduler.ts';

import { createScraping } from './scraping.ts';
import { scrapeTarget } from './testdata/scrape-target.ts';

/** Scrapes a real server, which responds with `status`. */
const setUp = async (t: TestContext, bound = 10) => {
  const server = { status: 500 };
  const http = createServer((_request, response) =>
    response.writeHead(server.status, { 'content-type': 'text/plain' }).end('m 1\n'),
  ).listen(0, '127.0.0.1');
  await once(http, 'listening');
  const address = http.address();
  const base = `http://127.0.0.1:${typeof address === 'object' && address !== null ? address.port : 0}`;
  const clock = { wall: () => Date.now(), mono: () => performance.now() };
  const head = createHead({ now: clock.wall, maxSeries: () => 1000 });
  const registry = new Registry();
  const scraping = createScraping({
    clock,
    connector: createConnector(),
    boot: 'b',
    monitor: 'here',
    appenderOf: () => head.scrapeAppender(),
    scheduler: createScheduler(clock),
    registry,
    bound,
  });
  const stopping = new AbortController();
  const running = scraping.loop.run(stopping.signal);
  t.after(async () => {
    stopping.abort();
    await running;
    http.closeAllConnections();
    http.close();
  });
  const until = (isSo: () => boolean) => eventually(String(isSo), isSo, 60_000, 2);
  return {
    server,
    base,
    scraping,
    registry,
    until,
    sync: (...paths: readonly string[]) =>
      scraping.sync({
        active: paths.map((path) => ({
          ...scrapeTarget,
          job: 'configured',
          url: `${base}${path}`,
          labels: { job: 'relabelled', instance: 'i', node: path.slice(1, 3) },
          intervalMs: 20,
          limits: { ...scrapeTarget.limits, bodyBytes: 1000 },
        })),
        dropped: { targets: [], counts: { configured: 2 } },
      }),
    stored: async (): Promise<NewEvent[]> => {
      const events: NewEvent[] = [];
      await scraping.storeEvents(async (taken) => void events.push(...taken));
      return events;
    },
  };
};

test('a failing target becomes one event with its name and error but no secrets, and another one when it recovers', async (t) => {
  const { server, base, scraping, until, sync, stored } = await setUp(t);
  sync('/n1?token=hunter2&module=http');
  await until(() => scraping.loop.counters.failed >= 3);
  const url = `${base}/n1?token=<secret>&module=http`;
  const [failed, ...others] = await stored();
  assert.deepEqual(others, []);
  const { at, ...event } = failed ?? assert.fail('no event');
  assert.ok(at > 0);
  const params = { target: 'n1', error: 'server returned HTTP status 500' };
  assert.deepEqual(event, {
    key: 'b-d1',
    monitor: 'here',
    actor: null,
    kind: 'scrape.failed',
    severity: 'warning',
    cluster: null,
    node: 'n1',
    title: { code: 'scrape.failed', params },
    detail: { ...params, url, job: 'relabelled' },
  });
  assert.deepEqual(
    scraping.targets().map(({ scrapeUrl, globalUrl, scrapePool, health, lastError }) => ({
      scrapeUrl,
      globalUrl,
      scrapePool,
      health,
      lastError,
    })),
    [{ scrapeUrl: url, globalUrl: url, scrapePool: 'configured', health: 'down', lastError: params.error }],
  );
  assert.deepEqual(scraping.dropped().counts, { configured: 2 });
  server.status = 200;
  await until(() => scraping.targets()[0]?.health === 'up');
  assert.deepEqual(
    (await stored()).map(({ kind, severity, key }) => [kind, severity, key]),
    [['scrape.recovered', 'info', 'b-d2']],
  );
});

test('events wait while they can’t be stored, and the oldest go first if there are too many', async (t) => {
  const { scraping, until, sync, stored } = await setUp(t, 3);
  sync('/n1', '/n2', '/n3', '/n4');
  await until(() => scraping.targets().every(({ health }) => health === 'down'));
  let tried: readonly NewEvent[] = [];
  await scraping.storeEvents(async (taken) => {
    tried = taken;
    throw new Error('database or disk is full');
  });
  assert.deepEqual(
    tried.map(({ key }) => key),
    ['b-d1', 'b-d2', 'b-d3', 'b-d4'],
  );
  assert.deepEqual(await stored(), tried.slice(1));
  assert.deepEqual(await stored(), []);
});

test('its own metrics count every scrape once', async (t) => {
  const { scraping, registry, until, sync, server } = await setUp(t);
  server.status = 200;
  sync('/n1', '/n2');
  for (const least of [4, 8]) {
    await until(() => scraping.loop.counters.scrapes >= least);
    scraping.count();
    scraping.count();
    const { scrapes, samples, failed } = scraping.loop.counters;
    const lines = (await registry.metrics()).split('\n');
    for (const line of [
      `quorate_scrapes_total ${scrapes}`,
      `quorate_samples_scraped_total ${samples}`,
      `quorate_scrapes_failed_total ${failed}`,
    ])
      assert.ok(lines.includes(line), line);
    assert.equal(samples, scrapes);
  }
});
