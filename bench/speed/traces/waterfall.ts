import { chromium } from '@playwright/test';
import type { CDPSession, Page } from '@playwright/test';

import { startProduct } from '#bench/harness/product.ts';
import { otlpJson } from '#lib/traces/testdata/otlp.ts';
import { makeSpan } from '#lib/traces/testdata/spans.ts';

const PER_REQUEST = 5000;
/** A busy machine reads a large trace slowly. */
const VISIBLE_MS = 180_000;
const SCROLLED_PX = 8000;
const PX_PER_FRAME = 50;

/** Unlike counted ids, these don't compress. */
const idOf = (i: number): string =>
  ((BigInt(i + 1) * 0x9e3779b97f4a7c15n) % (1n << 64n)).toString(16).padStart(16, '0');

/** Sends one trace: a minute of steps, each with up to six calls below it. */
const sendTrace = async (url: string, spans: number): Promise<string> => {
  const trace = `${idOf(spans)}${idOf(spans + 1)}`;
  const at = Date.now() - 70_000;
  for (let first = 0; first < spans; first += PER_REQUEST) {
    const batch = Array.from({ length: Math.min(PER_REQUEST, spans - first) }, (_, offset) => {
      const i = first + offset;
      return makeSpan({
        id: idOf(i),
        ...(i === 0 ? {} : { parent: idOf(Math.floor((i - 1) / 6)) }),
        name: `step ${i % 17}`,
        service: `service-${i % 12}`,
        node: `node-${i % 12}`,
        kind: i % 2 === 0 ? 'server' : 'client',
        start: (54_000_000 * i) / spans,
        duration: i === 0 ? 60_000_000 : 6_000_000 / (1 + i / 10),
        isFailed: i % 5000 === 4999,
      });
    });
    const response = await fetch(`${url}/v1/traces`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: otlpJson(batch, trace, at),
    });
    if (!response.ok) throw new Error(`${response.status}: ${await response.text()}`);
  }
  return trace;
};

/** Scrolls steadily, as with a wheel. @returns how many frames that took */
const scroll = (page: Page): Promise<number> =>
  page.getByRole('tree').evaluate(
    (tree, { distance, perFrame }) =>
      new Promise<number>((resolve) => {
        let frames = 0;
        const frame = (): void => {
          frames += 1;
          tree.scrollTop += perFrame;
          if (frames * perFrame < distance) requestAnimationFrame(frame);
          else resolve(frames);
        };
        requestAnimationFrame(frame);
      }),
    { distance: SCROLLED_PX, perFrame: PX_PER_FRAME },
  );

/** CPU time of the page's main thread, in milliseconds: unlike frames per second, it doesn't depend on other processes. */
const busyMs = async (client: CDPSession): Promise<number> => {
  const { metrics } = await client.send('Performance.getMetrics');
  return 1000 * (metrics.find(({ name }) => name === 'TaskDuration')?.value ?? NaN);
};

export interface Waterfall {
  readonly spans: number;
  /** Until the page shows anything, and until it shows the first spans. */
  readonly paintMs: number;
  readonly visibleMs: number;
  readonly framesPerSecond: number;
  /** CPU time. */
  readonly perFrameMs: number;
  /** After scrolling, with garbage. */
  readonly heapBytes: number;
}

/** Opens traces of these sizes in a browser, and measures what their pages cost. */
export const measureWaterfalls = async (sizes: readonly number[]): Promise<Waterfall[]> => {
  const product = await startProduct();
  const browser = await chromium.launch({
    executablePath: process.env.PLAYWRIGHT_CHROMIUM_PATH ?? '/usr/bin/chromium-headless-shell',
  });
  try {
    const measured: Waterfall[] = [];
    // Nobody opens a trace with a browser and a server that have just started.
    const first = await browser.newPage();
    await first.goto(`${product.url}/traces`);
    await first.close();
    for (const spans of sizes) {
      const trace = await sendTrace(product.url, spans);
      const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
      const client = await page.context().newCDPSession(page);
      const begin = performance.now();
      await page.goto(`${product.url}/traces/${trace}`, { waitUntil: 'commit' });
      await page.getByRole('treeitem').first().waitFor({ timeout: VISIBLE_MS });
      const visibleMs = performance.now() - begin;
      const paintMs = await page.evaluate(
        () => performance.getEntriesByName('first-contentful-paint')[0]?.startTime ?? NaN,
      );
      await client.send('Performance.enable', { timeDomain: 'threadTicks' });
      const before = await busyMs(client);
      const scrolledAt = performance.now();
      const frames = await scroll(page);
      const framesPerSecond = (1000 * frames) / (performance.now() - scrolledAt);
      const perFrameMs = ((await busyMs(client)) - before) / frames;
      const { usedSize } = await client.send('Runtime.getHeapUsage');
      measured.push({ spans, paintMs, visibleMs, framesPerSecond, perFrameMs, heapBytes: usedSize });
      await page.close();
    }
    return measured;
  } finally {
    await browser.close();
    await product.stop();
  }
};
