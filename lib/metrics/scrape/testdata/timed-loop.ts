import type { TestContext } from 'node:test';

import { createScrapeLoop } from '#lib/metrics/scrape/loop.ts';
import type { ScrapeTarget } from '#lib/metrics/scrape/target.ts';
import { scrapeTarget } from '#lib/metrics/service/testdata/scrape-target.ts';
import { createHead } from '#lib/metrics/tsdb/head.ts';
import { compileMatchers } from '#lib/metrics/tsdb/matcher.ts';
import { headSamples } from '#lib/metrics/tsdb/testdata/head-samples.ts';
import { runSync } from '#lib/model/task.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';

const SECOND = 1000;
const START = 1_700_000_000_000;

/** A target that is scraped every second, and whose settings change. The test controls the time. */
export const startTimedLoop = (t: TestContext, page = 'm{job="own"} 1\nn 2\n') => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  let now = START;
  const skew = { ms: 0 };
  const clock = { wall: () => now + skew.ms, mono: () => now };
  const head = createHead({ now: clock.wall, maxSeries: () => 1000 });
  const target: ScrapeTarget = {
    ...scrapeTarget,
    labels: { job: 'j' },
    intervalMs: SECOND,
    timeoutMs: SECOND,
    limits: { ...scrapeTarget.limits, bodyBytes: 1000 },
  };
  const log: string[] = [];
  const server = { page, status: 200 };
  const loop = createScrapeLoop({
    clock,
    cpuMs: () => 0,
    connector: createConnector(),
    identity: 'm',
    goOn: async (work) => runSync(work),
    appenderOf: () => head.scrapeAppender(),
    onHealth: (_target, error) => log.push(error === null ? 'recovered' : 'failed'),
    clientOf: () => {
      log.push('connected');
      return {
        get: (_request, done) => {
          const { status } = server;
          done({ ok: true, status, contentType: 'text/plain', body: Buffer.from(server.page) });
          return { expire: () => undefined };
        },
        close: () => log.push('closed'),
      };
    },
  });
  const stopping = new AbortController();
  void loop.run(stopping.signal);
  t.after(() => stopping.abort());
  /** The samples of each series: their values or `end`, and how many seconds after the first scrape. */
  const history = (): Record<string, string> => {
    let first = Number.POSITIVE_INFINITY;
    const found = [...head.match(compileMatchers([]))].flat().flatMap((info) => {
      if (info.labels.__name__?.startsWith('scrape_') === true) return [];
      const samples = [...headSamples(head, info, 0, Number.POSITIVE_INFINITY)];
      first = Math.min(first, samples[0]?.at ?? first);
      const { __name__: name, ...labels } = info.labels;
      return [{ key: `${name} ${Object.entries(labels).flat().join(' ')}`, samples }];
    });
    return Object.fromEntries(
      Object.entries(Object.groupBy(found, ({ key }) => key)).map(([key, runs = []]) => [
        key,
        runs
          .map(({ samples }) =>
            samples
              .map(({ at, value, stale }) => `${Math.round((at - first) / SECOND)}:${stale ? 'end' : value}`)
              .join(' '),
          )
          .join(' | '),
      ]),
    );
  };
  return {
    /** By how much the wall clock was set forward. */
    skew,
    head,
    loop,
    log,
    server,
    target,
    history,
    sync: (...changes: readonly Partial<ScrapeTarget>[]) =>
      loop.sync(changes.map((change) => ({ ...target, ...change }))),
    /** Time passes, but nothing runs. */
    pause: (seconds: number): void => void (now += seconds * SECOND),
    wait: (seconds: number): void => {
      for (const end = now + seconds * SECOND; now < end;) {
        now += 10;
        t.mock.timers.tick(10);
      }
    },
  };
};
