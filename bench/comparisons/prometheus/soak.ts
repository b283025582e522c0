import { stringify } from 'yaml';

import { OF_FLEET, startFleet } from './fleet.ts';
import { median, startDefaultQuorate, usageOf } from './peers.ts';
import { valueOf } from './stored.ts';
import { keepOpen } from './viewer.ts';

const SERIES = 100_000;
const SETTLING_MINUTES = 20;
/** Memory rises and falls with collections and blocks, so medians of this many minutes are compared. */
const WINDOW_MINUTES = 10;
const MAX_GROWTH = 0.05;

/** @param memory of each minute, in MB */
const judge = (memory: readonly number[]): boolean => {
  const settled = memory.slice(SETTLING_MINUTES);
  if (settled.length < 2 * WINDOW_MINUTES) {
    console.log(`Not judged: that takes ${SETTLING_MINUTES + 2 * WINDOW_MINUTES} minutes.`);
    return false;
  }
  const [first, last] = [median(settled.slice(0, WINDOW_MINUTES)), median(settled.slice(-WINDOW_MINUTES))];
  const isFlat = last <= first * (1 + MAX_GROWTH);
  console.log(
    `${isFlat ? 'Flat' : 'Not flat'}: ${first.toFixed(0)} MB in the ${WINDOW_MINUTES} minutes after minute ${SETTLING_MINUTES}, ${last.toFixed(0)} MB in the last ${WINDOW_MINUTES}. It may grow by ${100 * MAX_GROWTH}%.`,
  );
  return isFlat;
};

/**
 * Quorate scrapes real exporters, of which one cluster is replaced each minute, while alerts fire and a page is open.
 * Prints a row each minute. @returns whether its memory stays flat under the whole load
 */
export const soak = async (minutes = '60'): Promise<boolean> => {
  if (!(Number(minutes) >= 1)) throw new Error('usage: soak [MINUTES, at least 1]');
  await using running = new AsyncDisposableStack();
  const fleet = await startFleet(SERIES, running);
  const quorate = running.adopt(await startDefaultQuorate(stringify(fleet.alerting)), (peer) => peer.stop());
  await keepOpen(quorate.url, running);
  console.log(
    '| Minute | Resident memory, MB | CPU, % of a core | Scraped series | Firing alerts |\n| ---: | ---: | ---: | ---: | ---: |',
  );
  const rows: { memory: number; series: number; firing: number }[] = [];
  while (rows.length < Number(minutes)) {
    await fleet.replaceCluster();
    const { memory, percent } = await usageOf(quorate, 60);
    // One slow response on a busy machine must not end an hour's run.
    const [series = NaN, firing = NaN] = await Promise.all([
      valueOf(quorate, `sum(scrape_samples_scraped${OF_FLEET})`),
      valueOf(quorate, 'count(ALERTS{alertstate="firing"})'),
    ]).catch((cause: unknown) => {
      console.error(cause);
      return [];
    });
    rows.push({ memory, series, firing });
    console.log(`| ${rows.length} | ${memory.toFixed(0)} | ${percent.toFixed(2)} | ${series} | ${firing} |`);
  }
  const loaded = rows.filter(({ series }) => series >= SERIES).length;
  const alerting = rows.filter(({ firing }) => firing > 0).length;
  console.log(
    `\nOf ${rows.length} minutes, ${loaded} ended with all series and ${alerting} with firing alerts.`,
  );
  return judge(rows.map(({ memory }) => memory)) && loaded >= 0.9 * rows.length && alerting > 0;
};
