import { parseArgs } from 'node:util';

import { chromium } from '@playwright/test';

import { median } from '#bench/comparisons/prometheus/peers.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Call } from './call.ts';
import { commandCalls } from './commands.ts';
import { startInstallation } from './installation.ts';
import type { Size } from './installation.ts';
import { pageCalls } from './pages.ts';
import { routeCalls } from './routes.ts';
import { toolCalls } from './tools.ts';

/**
 * Times each page, route, command and tool with 10 clusters and a day of history, and again with more of either.
 * `npm run prove -- calls [PATTERN] [--sizes 1000x1,10x90] [--broken 3] [--rounds 3] [--verbose]`
 */
const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: {
    sizes: { type: 'string', default: '1000x1,10x90' },
    broken: { type: 'string', default: '3' },
    rounds: { type: 'string', default: '3' },
    verbose: { type: 'boolean', default: false },
  },
});
const WANTED = new RegExp(positionals[0] ?? '');
const SIZES = ['10x1', ...values.sizes.split(',')].map((text): Size => {
  const [clusters = 0, days = 0] = text.split('x').map(Number);
  return { clusters, days, broken: Math.min(clusters, Number(values.broken)) };
});
const MAX_RATIO = 2;
const SLOWEST = 15;
/** Less than this is noise on a machine that also runs the fleet. */
const NOTICEABLE_MS = 25;

interface Timing {
  readonly ms: Ms;
  readonly size: number;
}

const failures = new Map<string, string>();

const measure = async (size: Size): Promise<Map<string, Timing>> => {
  await using running = new AsyncDisposableStack();
  const installation = await startInstallation(size, running);
  const timings = new Map<string, Timing>();
  /** @param isNeeded others depend on it, so it runs even if it isn't wanted */
  const time = async (calls: Iterable<Call> | AsyncIterable<Call>, isNeeded = false): Promise<void> => {
    for await (const call of calls) {
      const isWanted = WANTED.test(call.name);
      if (!isWanted && !isNeeded) continue;
      try {
        const rounds: Timing[] = [];
        while (rounds.length < (call.isOnce === true ? 1 : Number(values.rounds))) {
          const began = performance.now();
          const answer = await call.run();
          rounds.push({ ms: performance.now() - began, ...answer });
        }
        const [ms, size] = [median(rounds.map((each) => each.ms)), median(rounds.map((each) => each.size))];
        if (!isWanted) continue;
        timings.set(call.name, { ms, size });
        if (values.verbose)
          console.error(
            `${call.name}: ${rounds.map((each) => each.ms.toFixed(0)).join(' ')} ms, size ${size}`,
          );
      } catch (cause) {
        if (values.verbose) console.error(`${call.name}: ${messageOf(cause)}`);
        if (isWanted)
          failures.set(
            call.name,
            messageOf(cause)
              .replaceAll(/[\s|]+/g, ' ')
              .slice(0, 110),
          );
      }
    }
  };
  const routes = routeCalls(installation);
  await time(routes.creations, true);
  {
    await using browser = await chromium.launch({
      executablePath: process.env.PLAYWRIGHT_CHROMIUM_PATH ?? '/usr/bin/chromium',
    });
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
    await time(pageCalls(installation, page, routes.createdAt('/api/dashboards')));
  }
  await time(routes.reads);
  await time(await toolCalls(installation, running));
  await time(await commandCalls(installation));
  await time(routes.changes);
  return timings;
};

const results: Map<string, Timing>[] = [];
for (const size of SIZES) results.push(await measure(size));

const rows = [...new Set(results.flatMap((timings) => [...timings.keys()]))].map((name) => {
  const [base, ...larger] = results.map((timings) => timings.get(name) ?? { ms: NaN, size: NaN });
  const { ms = NaN, size = NaN } = base ?? {};
  const grown = larger.map((each) => ({
    ...each,
    ratio: each.ms / ms,
    answerRatio: Math.max(1, each.size) / Math.max(1, size),
  }));
  const excess = grown.map((each) =>
    each.ms - ms > NOTICEABLE_MS ? each.ratio / Math.max(1, each.answerRatio) : 0,
  );
  return {
    name,
    cells: [
      ms.toFixed(0),
      ...grown.map(
        (each) => `${each.ms.toFixed(0)} (×${each.ratio.toFixed(1)}; ×${each.answerRatio.toFixed(1)})`,
      ),
    ],
    slowest: Math.max(...[ms, ...larger.map((each) => each.ms)].filter(Number.isFinite)),
    ratio: Math.max(...grown.map(({ ratio }) => ratio)),
    excess: Math.max(...excess),
  };
});
type Row = (typeof rows)[number];

const print = (
  title: string,
  chosen: readonly Row[],
  key: 'slowest' | 'ratio' | 'excess',
  most = Infinity,
): void => {
  const heads = SIZES.map(({ clusters, days }) => `${clusters} clusters, ${days} d`);
  console.log(`\n| ${title} | ${heads.join(' | ')} |\n| --- |${' ---: |'.repeat(heads.length)}`);
  for (const { name, cells } of chosen.toSorted((a, b) => b[key] - a[key]).slice(0, most))
    console.log(`| ${name} | ${cells.join(' | ')} |`);
};

const { page: pages = [], other = [] } = Object.groupBy(rows, ({ name }) =>
  name.startsWith('page ') ? 'page' : 'other',
);
const overGoal = pages.filter(({ ratio }) => !(ratio <= MAX_RATIO));
console.log(
  `${rows.length} calls, in ms. In brackets: the time and the answer’s size, relative to the first column.`,
);
console.log(
  `${overGoal.length} of ${pages.length} pages take more than ${MAX_RATIO} times as long as there.`,
);
print('The pages that grow most', pages, 'ratio', Math.max(SLOWEST, overGoal.length));
print('The slowest pages', pages, 'slowest', 5);
print('The slowest routes, commands and tools', other, 'slowest', SLOWEST);
print(
  'Those that grow faster than their answer',
  other.filter(({ excess }) => excess > MAX_RATIO),
  'excess',
);
console.log('\n| Not called | Why |\n| --- | --- |');
for (const [name, why] of failures) console.log(`| ${name} | ${why} |`);
if (overGoal.length > 0) process.exitCode = 1;
