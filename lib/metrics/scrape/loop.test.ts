import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import type { RequestListener } from 'node:http';
import { test } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';

import { eventually } from '#bench/harness/wait.ts';
import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import { DEFAULT_EXPOSITION } from '#lib/metrics/exposition/settings.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { labelsKey } from '#lib/model/series/labels.ts';
import type { Task } from '#lib/model/task.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';

import { createScrapeLoop } from './loop.ts';
import { createResponses } from './responses.ts';
import { offsetOf, stampOf, tickAfter } from './schedule.ts';
import type { ScrapeAppender } from '#lib/metrics/tsdb/appender.ts';
import { createHead } from '#lib/metrics/tsdb/head.ts';
import { outgoingConnections } from '#lib/runtime/file-reserve.ts';
import { MACHINE } from '#lib/runtime/shared-usage.ts';
import { hearTroubles } from '#lib/runtime/troubles.ts';
import { createTargetIngest } from './target.ts';
import type { ScrapeTarget } from './target.ts';

const clock = { wall: () => Date.now(), mono: () => performance.now() };
/** Runs the rest of a task, one step per turn of the event loop. */
const goOn = async <T>(work: Task<T>): Promise<T> => {
  for (;;) {
    await nextTurn();
    const { done, value } = work.next();
    if (done === true) return value;
  }
};
const LIMITS = { bodyBytes: 1_000_000, samples: 0, labels: 0, labelName: 0, labelValue: 0 };
const targetOf = (url: string, more: Partial<ScrapeTarget> = {}): ScrapeTarget => ({
  job: 'j',
  url,
  labels: { job: 'j', instance: 'i', zone: 'a' },
  discoveredLabels: {},
  intervalMs: 100,
  timeoutMs: 20_000, // a busy machine must not look like a silent target
  honorLabels: false,
  honorTimestamps: true,
  failureLog: null,
  compression: true,
  exposition: DEFAULT_EXPOSITION,
  limits: LIMITS,
  access: OPEN_ACCESS,
  metricRelabel: [],
  refusal: null,
  ...more,
});

/** Scrapes a real server with a real loop. @returns what a store would have received */
const scrape = async (
  listener: RequestListener,
  until: (seen: Seen) => boolean,
  more: Partial<ScrapeTarget> = {},
): Promise<Seen> => {
  const server = createServer(listener);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = server.address();
  const url = `http://127.0.0.1:${typeof address === 'object' && address !== null ? address.port : 0}/metrics`;
  const seen: Seen = { values: new Map(), failed: 0, good: 0, up: [], stale: [], health: [], error: '' };
  const names: string[] = [];
  const appender: ScrapeAppender = {
    admit: () => undefined,
    series: (labels: Labels) => {
      const key = labelsKey(labels);
      if (!names.includes(key)) names.push(key);
      return names.indexOf(key);
    },
    commit: (_at, scrape) => {
      if (scrape === null) {
        seen.failed += 1;
        return;
      }
      const { refs, values } = scrape.changed;
      seen.good += 1;
      Array.from(refs).forEach((ref, i) => seen.values.set(names[ref] ?? '', Number(values[i])));
      for (const ref of scrape.stale) seen.stale.push(names[ref] ?? '');
    },
    report: (_refs, values) => seen.up.push(values[0] ?? -1),
    end: () => undefined,
  };
  const stopping = new AbortController();
  const loop = createScrapeLoop({
    clock,
    cpuMs: clock.mono,
    connector: createConnector(),
    identity: 'm',
    goOn,
    appenderOf: () => appender,
    onHealth: (_target, error) => seen.health.push(error),
  });
  loop.sync([targetOf(url, more)]);
  const running = loop.run(stopping.signal);
  for (const end = performance.now() + 60_000; !until(seen) && performance.now() < end;)
    await new Promise((resolve) => setTimeout(resolve, 10));
  seen.error = loop.status()[0]?.lastError ?? '';
  stopping.abort();
  await running;
  server.closeAllConnections();
  await new Promise((resolve) => server.close(resolve));
  assert.ok(until(seen), `not seen: ${JSON.stringify({ ...seen, values: [...seen.values] })}`);
  return seen;
};
interface Seen {
  readonly values: Map<string, number>;
  failed: number;
  good: number;
  readonly up: number[];
  readonly stale: string[];
  readonly health: (string | null)[];
  error: string;
}
/** For targets that never respond, or not completely. */
const SOON = { timeoutMs: 80 };
/** 50 MB, compressed to 50 kB. */
const BOMB = gzipSync(Buffer.alloc(50_000_000));
const TEXT = { 'content-type': 'text/plain; version=0.0.4' };

test('adds the labels of the target, and renames clashing labels of a sample', async () => {
  const seen = await scrape(
    (_request, response) => response.writeHead(200, TEXT).end('a{zone="own",x="1"} 5\n'),
    ({ good }) => good >= 3,
  );
  assert.equal(
    seen.values.get(
      labelsKey({ __name__: 'a', job: 'j', instance: 'i', zone: 'a', exported_zone: 'own', x: '1' }),
    ),
    5,
  );
  assert.ok(seen.up.every((up) => up === 1));
});

test('a refused target counts as failed without a request', async () => {
  let requests = 0;
  const seen = await scrape(
    (_request, response) => void response.end(`a ${(requests += 1)}\n`),
    ({ failed }) => failed > 1,
    { refusal: 'too many targets' },
  );
  assert.deepEqual([requests, seen.error, seen.up[0]], [0, 'too many targets', 0]);
});

test('reads a gzip body, and sends the same request headers as Prometheus', async () => {
  let headers: Record<string, unknown> = {};
  const seen = await scrape(
    (request, response) => {
      headers = { ...request.headers };
      response.writeHead(200, { ...TEXT, 'content-encoding': 'gzip' }).end(gzipSync('a 1\n'));
    },
    ({ good }) => good >= 1,
  );
  assert.equal(seen.values.size, 1);
  assert.match(String(headers.accept), /text\/plain;version=0\.0\.4/);
  assert.equal(headers['accept-encoding'], 'gzip');
  assert.equal(headers['x-prometheus-scrape-timeout-seconds'], '20');
});

test('reports each kind of failure once, with cause and location, and sets up to 0', async () => {
  for (const [listener, error, more] of [
    [(_request, response) => response.writeHead(503).end('no'), /server returned HTTP status 503/],
    [
      (_request, response) => response.writeHead(200, { 'content-type': 'text/html' }).end('<p>'),
      /text\/html/,
    ],
    [
      (_request, response) => response.writeHead(200, TEXT).end('a 1\nb one\n'),
      /line 2, column 3: the value is not a number; the body is text, 10 bytes$/,
    ],
    [
      (_request, response) => response.writeHead(200, TEXT).end('a 1\n'.repeat(300_000)),
      /larger than 1000000 bytes/,
    ],
    [() => undefined, /no first byte from 127\.0\.0\.1:\d+ after/, SOON],
    [
      (_request, response) =>
        void response.writeHead(200, { ...TEXT, 'content-length': '100' }).write('a 1\n'),
      /body stopped at 4 bytes of 100 after/,
      SOON,
    ],
    [
      (_request, response) =>
        response.writeHead(200, { ...TEXT, 'content-encoding': 'gzip' }).end('nonsense'),
      /gzip body of .* is damaged/,
    ],
    [
      (_request, response) => response.writeHead(200, { ...TEXT, 'content-encoding': 'gzip' }).end(BOMB),
      /larger than 1000000 bytes/,
    ],
    [(request) => request.socket.destroy(), /reading from 127\.0\.0\.1/],
  ] as readonly (readonly [RequestListener, RegExp, Partial<ScrapeTarget>?])[]) {
    const seen = await scrape(listener, ({ failed }) => failed >= 2, more);
    assert.match(seen.error, error);
    assert.ok(seen.up.every((up) => up === 0));
    assert.equal(seen.health.filter((each) => each !== null).length, 1);
  }
});

/** A loop with one target. Each time it ingests a response, a second passes on the clocks. */
const startSlow = (cpuMs: (skewMs: number) => number) => {
  let skew = 0;
  const stopping = new AbortController();
  const loop = createScrapeLoop({
    clock: { wall: () => Date.now() + skew, mono: () => performance.now() + skew },
    cpuMs: () => cpuMs(skew),
    connector: createConnector(),
    identity: 'm',
    goOn,
    appenderOf: () => ({
      admit: () => undefined,
      series: () => 0,
      commit: () => void (skew += 1000),
      report: () => undefined,
      end: () => undefined,
    }),
    onHealth: () => undefined,
    clientOf: () => ({
      get: (_request, done) => {
        done({ ok: true, status: 200, contentType: 'text/plain', body: Buffer.from(`a ${skew}\n`) });
        return { expire: () => undefined };
      },
      close: () => undefined,
    }),
  });
  loop.sync([targetOf('http://127.0.0.1:1/metrics', { intervalMs: 10 })]);
  const running = loop.run(stopping.signal);
  return {
    counters: loop.counters,
    wait: (ms: number) => void (skew += ms),
    seen: (isSo: () => boolean) => eventually(String(isSo), isSo, 60_000, 1),
    stop: () => {
      stopping.abort();
      return running;
    },
  };
};

test('scrapes a target less often if its responses take long to ingest', async () => {
  const { counters, seen, wait, stop } = startSlow((skewMs) => skewMs);
  await seen(() => counters.skipped >= 20);
  assert.equal(counters.scrapes, 2);
  wait(9000);
  await seen(() => counters.scrapes === 3);
  await stop();
});

test('doesn’t skip scrapes if the machine paused while it ingested the responses', async () => {
  const { counters, seen, stop } = startSlow(() => 0);
  await seen(() => counters.scrapes >= 5);
  assert.equal(counters.skipped, 0);
  await stop();
});

test('scrapes other targets while it ingests a long response', async () => {
  const body = (job: string): string =>
    job === 'long' ? Array.from({ length: 2000 }, (_, i) => `m{i="${i}"} 1\n`).join('') : 'm 1\n';
  const good = new Map<string, number>();
  const gate = Promise.withResolvers<void>();
  const stopping = new AbortController();
  const loop = createScrapeLoop({
    clock,
    cpuMs: clock.mono,
    connector: createConnector(),
    identity: 'm',
    goOn: async (work) => {
      await gate.promise;
      return goOn(work);
    },
    appenderOf: ({ job }) => ({
      admit: () => undefined,
      series: (labels) => Number(labels.i ?? -1) + 10,
      commit: (_at, scrape) =>
        void good.set(job, (good.get(job) ?? 0) + (scrape === null ? 0 : scrape.changed.refs.length)),
      report: () => undefined,
      end: () => undefined,
    }),
    onHealth: () => undefined,
    clientOf: (origin) => ({
      get: (_request, done) => {
        done({ ok: true, status: 200, contentType: 'text/plain', body: Buffer.from(body(origin.slice(7))) });
        return { expire: () => undefined };
      },
      close: () => undefined,
    }),
  });
  loop.sync(['long', 'short'].map((job) => targetOf(`http://${job}/metrics`, { job, intervalMs: 10 })));
  const running = loop.run(stopping.signal);
  const seen = (isSo: () => boolean) => eventually(String(isSo), isSo, 60_000, 1);
  await seen(() => loop.counters.scrapes >= 5 && loop.counters.skipped >= 5);
  assert.equal(good.get('long'), undefined, 'half an answer is none');
  gate.resolve();
  await seen(() => good.has('long'));
  assert.equal(good.get('long'), 2000);
  stopping.abort();
  await running;
});

test('continues with the next good body after a failure, and marks removed series as stale', async () => {
  let count = 0;
  const seen = await scrape(
    (_request, response) => {
      count += 1;
      if (count === 2) response.writeHead(500).end();
      else response.writeHead(200, TEXT).end(count < 4 ? 'a 1\nb 2\n' : 'a 1\n');
    },
    ({ stale }) => stale.length > 0,
  );
  assert.equal(seen.failed, 1);
  assert.ok(seen.stale[0]?.includes('__name__\u0001b'));
  assert.deepEqual(
    seen.health.map((each) => each === null),
    [false, true],
  );
});

test('keeps the offset of a target across restarts, and uses the tick as timestamp of a punctual scrape', () => {
  const offset = offsetOf('http://a/metrics', 'j', 'm', 15_000);
  assert.equal(offset, offsetOf('http://a/metrics', 'j', 'm', 15_000));
  assert.notEqual(offset, offsetOf('http://a/metrics', 'j', 'other', 15_000));
  const offsets = Array.from({ length: 1000 }, (_, i) => offsetOf(`http://${i}/metrics`, 'j', 'm', 1000));
  assert.deepEqual(
    [...new Set(offsets)].sort((a, b) => a - b),
    [0, 100, 200, 300, 400, 500, 600, 700, 800, 900],
    'targets start in groups',
  );
  const tick = tickAfter(1_000_000, offset, 15_000);
  assert.equal((tick - offset) % 15_000, 0);
  assert.ok(tick >= 1_000_000 && tick < 1_015_000);
  assert.equal(stampOf(tick, tick + 2, 15_000), tick);
  assert.equal(stampOf(tick, tick + 3, 15_000), tick + 3);
});

test('reports an internal error on the affected target, and scrapes the others', async (t) => {
  const server = createServer((_request, response) => response.writeHead(200, TEXT).end('a 1\n'));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const stopping = new AbortController();
  t.after(() => {
    stopping.abort();
    server.closeAllConnections();
    server.close();
  });
  const address = server.address();
  const url = `http://127.0.0.1:${typeof address === 'object' && address !== null ? address.port : 0}/metrics`;
  let good = 0;
  const enough = Promise.withResolvers<void>();
  const appenderOf = ({ job }: ScrapeTarget): ScrapeAppender => {
    if (job === 'no-series') throw new Error('no series left');
    return {
      admit: () => undefined,
      series: () => 0,
      commit: () => {
        if (job === 'no-room') throw new Error('no room');
        good += 1;
        if (good === 3) enough.resolve();
      },
      report: () => undefined,
      end: () => undefined,
    };
  };
  const loop = createScrapeLoop({
    clock,
    cpuMs: clock.mono,
    connector: createConnector(),
    identity: 'm',
    goOn,
    appenderOf,
    onHealth: () => undefined,
  });
  loop.sync(['no-series', 'no-room', 'fine'].map((job) => targetOf(url, { job })));
  void loop.run(stopping.signal);
  await enough.promise;
  assert.deepEqual(
    Object.fromEntries(loop.status().map(({ target, lastError }) => [target.job, lastError])),
    {
      'no-series': 'scraping could not begin: no series left',
      'no-room': 'the answer could not be stored: no room',
      fine: '',
    },
  );
});

test('a body that takes several turns to read may be overwritten after the first one', async () => {
  const head = createHead();
  const target = targetOf('http://a/');
  const ingest = createTargetIngest(target, head.scrapeAppender());
  const responses = createResponses({ clock, cpuMs: clock.mono, goOn, onHealth: () => undefined });
  const status = { health: 'unknown', lastError: '', lastScrapeAt: null, lastScrapeDurationMs: 0 } as const;
  const body = Buffer.from(Array.from({ length: 2000 }, (_, i) => `a{n="${i}"} 1\n`).join(''));
  const result = { ok: true, status: 200, contentType: TEXT['content-type'], body } as const;
  responses.take({ target, ingest, restsUntil: 0, tookMs: 0, status }, result, 1, 1, () => true);
  assert.ok(responses.isTaking(ingest));
  body.fill(0);
  while (responses.isTaking(ingest)) await nextTurn();
  assert.equal(responses.counters.samples, 2000);
});

test(
  'without an open file, a scrape is skipped and reported, and its target isn’t down',
  { skip: !Number.isFinite(MACHINE.openFiles) },
  async (t) => {
    let said = '';
    outgoingConnections.add(MACHINE.openFiles);
    hearTroubles(({ reason }) => {
      if (said === '') outgoingConnections.add(-MACHINE.openFiles);
      said = reason;
    }, t.signal);
    const seen = await scrape(
      (_request, response) => response.writeHead(200, TEXT).end('a 1\n'),
      ({ good }) => good >= 1,
    );
    assert.match(said, /^scrapes are skipped; raise the limit from \d+ to \d+/);
    assert.equal(seen.failed, 0);
  },
);
