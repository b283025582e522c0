import assert from 'node:assert/strict';

import { Random } from '#bench/harness/random.ts';
import { createJobNodeReports } from '#lib/detection/job-nodes.ts';
import type { NewEvent } from '#lib/model/event.ts';
import type { Ms } from '#lib/model/time.ts';

import { DAY, MINUTE } from '../forecasts/disks.ts';
import { BACKUP_AT, BACKUP_MS, dump } from '../forecasts/routines.ts';
import { Agenda } from '../world/agenda.ts';
import { useVirtualTimers } from '../world/timers.ts';
import { createWatcher } from '../world/watcher.ts';
import { endOf } from './calendar.ts';
import type { Episode } from './calendar.ts';
import { EPOCH, openQuorate } from './quorate.ts';
import type { Received } from './receivers.ts';
import { startServers } from './servers.ts';

const DELIVERY_MS: Ms = 100;
/** Longer than `group_interval`, for which a message may wait. */
const LAST_MS: Ms = 6 * MINUTE;
const PLANNED_MS: Ms = 5000;

/** Starts Quorate in virtual time, for the rest of this thread's life. */
const start = async (folder: string, file: object, now: () => Ms, agenda: Agenda) => {
  const wall = (): Ms => EPOCH + now();
  Date.now = wall;
  const quorate = await openQuorate(folder, file, { wall, mono: now });
  useVirtualTimers(agenda);
  return quorate;
};

/** Plays every millisecond of the episodes, from the probes to the receivers. */
export const playEpisodes = async (
  folder: string,
  file: object,
  episodes: readonly Episode[],
  seed: number,
): Promise<Received> => {
  const agenda = new Agenda();
  const random = new Random(seed);
  const quorate = await start(folder, file, () => agenda.now, agenda);
  const events: NewEvent[] = [];
  const watcher = createWatcher({
    name: 'quorate',
    config: quorate.config,
    agenda,
    epoch: EPOCH,
    random: () => random.next(),
    peerAt: startServers(agenda, episodes),
    onEvent: (event) => events.push(event),
  });
  agenda.every(DELIVERY_MS, () => void quorate.ingest(events.splice(0), watcher.written()));
  await agenda.runUntil(PLANNED_MS);
  createJobNodeReports(quorate.name)(watcher.state() ?? assert.fail('the monitor has no plan'));
  quorate.run();
  await agenda.runUntil(Math.max(...episodes.map(endOf)) + LAST_MS);
  return quorate.messages;
};

const SCRAPE_MS: Ms = 15_000;
const SIZE = 500 * 2 ** 30;
const DISK = {
  job: 'node',
  instance: 'backup:9100',
  device: '/dev/sdb1',
  fstype: 'ext4',
  mountpoint: '/srv',
};
/** How much later than `BACKUP_AT` a backup may start. */
const LATEST_MS: Ms = 20 * MINUTE;
const AROUND_MS: Ms = 10 * MINUTE;

/**
 * Plays the nights of a disk that a backup takes from 46% to 89.8%. The store gets every scrape, but forecasts, rules
 * and delivery run only from ten minutes before a backup until ten minutes after it, and on while there is an alert. To
 * them, the rest of the day is a suspension, after which they read the disk's history from the store.
 * @param historyDays how many days of scrapes the store has before the first night
 */
export const playBackups = async (
  folder: string,
  days: number,
  historyDays: number,
  seed: number,
): Promise<Received> => {
  const agenda = new Agenda();
  const random = new Random(seed);
  const starts = Array.from(
    { length: historyDays + days },
    (_, day) => day * DAY + BACKUP_AT + random.below(LATEST_MS),
  );
  let skippedMs = 0;
  const now = (): Ms => agenda.now + skippedMs;
  const quorate = await start(folder, {}, now, agenda);
  let scrapeAt = 0;
  const scrape = (): void => {
    for (; scrapeAt <= now(); scrapeAt += SCRAPE_MS) {
      const used = 0.46 + 0.438 * dump(scrapeAt - (starts[Math.floor(scrapeAt / DAY)] ?? Infinity));
      const values = [
        { labels: { __name__: 'node_filesystem_size_bytes', ...DISK }, value: SIZE },
        { labels: { __name__: 'node_filesystem_avail_bytes', ...DISK }, value: SIZE * (1 - used) },
      ];
      quorate.append({ at: EPOCH + scrapeAt, values, stale: [] });
    }
  };
  agenda.every(SCRAPE_MS, scrape);
  for (const [night, at] of starts.slice(historyDays).entries()) {
    skippedMs += Math.max(0, Math.floor((at - AROUND_MS - now()) / SCRAPE_MS)) * SCRAPE_MS;
    scrape();
    if (night === 0) quorate.run();
    await agenda.runUntil(at + BACKUP_MS - skippedMs);
    do await agenda.runUntil(agenda.now + AROUND_MS);
    while (quorate.projection().alerts.size > 0 && now() < at + DAY);
  }
  return quorate.messages;
};
