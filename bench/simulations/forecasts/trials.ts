import type { Ms } from '#lib/model/time.ts';

import type { Disk, Filling } from './disks.ts';
import { SCRAPE_MS } from './watchers.ts';
import type { Watcher } from './watchers.ts';

/** The times at which each watcher begins to warn about the same samples, and to page. */
export const alarmsOver = (
  disk: Disk,
  spanMs: Ms,
  watchers: readonly Watcher[],
): { warnings: Ms[]; pages: Ms[] }[] => {
  const seen = watchers.map((watch) => ({
    watch,
    last: { isFiring: false, isPaging: false },
    warnings: [] as Ms[],
    pages: [] as Ms[],
  }));
  for (let at = 0; at < spanMs; at += SCRAPE_MS) {
    const usedShare = disk(at);
    for (const each of seen) {
      const now = each.watch(at, usedShare);
      if (now.isFiring && !each.last.isFiring) each.warnings.push(at);
      if (now.isPaging && !each.last.isPaging) each.pages.push(at);
      each.last = now;
    }
  }
  return seen.map(({ warnings, pages }) => ({ warnings, pages }));
};

/** By what share of the time left the forecast is off once a tenth of the time has passed; Infinity: there is none. */
export const errorAtTenth = ({ disk, beginsAt, fullAt }: Filling, watch: Watcher): number => {
  const tenthAt = beginsAt + (fullAt - beginsAt) / 10;
  let forecast: Ms | null = null;
  for (let at = 0; at < tenthAt + SCRAPE_MS; at += SCRAPE_MS) forecast = watch(at, disk(at)).fullAt;
  return Math.abs((forecast ?? Infinity) - fullAt) / (fullAt - tenthAt);
};
