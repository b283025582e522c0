import type { TestContext } from 'node:test';

import { serveWebhook } from '#lib/engine/testdata/servers.ts';
import { configOf, eventually, freshFolder, start } from '#lib/detection/service/testdata/monitor.ts';
import { createScrapeLoop } from '#lib/metrics/scrape/loop.ts';
import { runSync } from '#lib/model/task.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';

/**
 * A monitor whose first canary has arrived, and the service outside that gets its heartbeat every 10 s.
 * @param status what that service responds
 */
export const startWithCanary = async (t: TestContext, status?: () => number) => {
  const outside = await serveWebhook(status);
  const config = configOf(`self: { heartbeat: { url: "http://${outside.address}/ping", interval: 10s } }\n`);
  const monitor = await start(freshFolder(), config);
  const { canary, clock, samples } = monitor;
  const [serving, scraping] = [new AbortController(), new AbortController()];
  t.after(async () => {
    serving.abort();
    scraping.abort();
    await monitor.stop();
    await outside.stop();
  });
  await canary.start(serving.signal);
  const loop = createScrapeLoop({
    clock,
    cpuMs: () => 0,
    connector: createConnector(),
    identity: 'm',
    appenderOf: () => canary.appenderOf(samples.scrapeAppender()),
    goOn: async (work) => runSync(work),
    onHealth: () => undefined,
  });
  void loop.run(scraping.signal);
  /** Lets time pass, but not while a scrape is in flight. Syncing makes the loop's timer look at the clock. */
  const until = (what: string, check: () => boolean): Promise<void> =>
    eventually(what, async () => {
      loop.sync(canary.targets());
      await new Promise((resolve) => setTimeout(resolve));
      if (loop.oldest() === null) await monitor.advance(1000);
      return check();
    });
  await until('the first canary', () => canary.status().deliveredAt !== null);
  return { ...monitor, outside, scraping, until };
};
