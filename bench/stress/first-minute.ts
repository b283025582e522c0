// Starts the sample on a busy machine, touches nothing, and reads each headline that the Overview shows.
import { spawn } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';

import { chromium } from '@playwright/test';
import type { Browser } from '@playwright/test';
import { z } from 'zod';

import { startProduct } from '#bench/harness/product.ts';
import type { EventsDto } from '#lib/events/api/schema.ts';

const count = z.coerce.number().int();
const { starts, busy, seconds } = z
  .object({
    starts: count.min(1).default(10),
    busy: count.min(0).default(2),
    seconds: count.min(1).default(60),
  })
  .parse(
    parseArgs({
      options: { starts: { type: 'string' }, busy: { type: 'string' }, seconds: { type: 'string' } },
    }).values,
  );

const HEALTHY = 'All 3 clusters are healthy.';
/** True until the first answers have come. */
const STARTING = /^(?:No clusters yet|Waiting for)/;
/** It also ends when this process is killed. */
const SPIN = `while (process.ppid === ${process.pid}) for (let i = 0; i < 1e8; i += 1);`;

/** In the page. */
declare const noteHeadline: (text: string) => void;

/** @returns whether the start was calm */
const watchStart = async (browser: Browser): Promise<boolean> => {
  await using open = new AsyncDisposableStack();
  const product = open.adopt(await startProduct({ demo: true }), async (each) => void (await each.stop()));
  const page = open.use(await browser.newPage({ locale: 'en-US' }));
  const began = performance.now();
  const headlines: string[] = [];
  await page.exposeFunction('noteHeadline', (text: string) => {
    headlines.push(text);
    console.log(`  ${((performance.now() - began) / 1000).toFixed(1)} s: ${text}`);
  });
  await page.addInitScript(() => {
    let last = '';
    new MutationObserver(() => {
      const text = document.querySelector('[data-testid=verdict]')?.textContent ?? '';
      if (text !== '' && text !== last) noteHeadline((last = text));
    }).observe(document, { subtree: true, childList: true, characterData: true });
  });
  await page.goto(product.url);
  await sleep(1000 * seconds);
  const { events } = await product.get<EventsDto>(
    '/api/events?kind=alert.firing,incident.opened,monitor.degraded',
  );
  for (const { title } of events.toReversed()) console.log(`  event: ${title.text}`);
  return (
    headlines.at(-1) === HEALTHY &&
    headlines.slice(0, -1).every((text) => STARTING.test(text)) &&
    events.every(({ kind }) => kind === 'monitor.degraded')
  );
};

await using browser = await chromium.launch({
  executablePath: process.env.PLAYWRIGHT_CHROMIUM_PATH ?? '/usr/bin/chromium',
});
for (let i = 0; i < busy; i += 1) spawn(process.execPath, ['-e', SPIN], { stdio: 'ignore' }).unref();
let calm = 0;
for (let start = 1; start <= starts; start += 1) {
  console.log(`Start ${start}`);
  if (await watchStart(browser)) calm += 1;
}
console.log(
  `${calm} of ${starts} starts beside ${busy} busy processes had no false headline, alert or incident in ${seconds} s.`,
);
process.exitCode = calm === starts ? 0 : 1;
