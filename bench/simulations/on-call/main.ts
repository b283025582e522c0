import { existsSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';

import type { Ms } from '#lib/model/time.ts';

import { drawCalendar } from './calendar.ts';
import { judge } from './judge.ts';
import type { Verdict } from './judge.ts';
import { partsOf } from './month.ts';
import { poll, POLLERS } from './others.ts';
import { RECEIVERS } from './receivers.ts';
import { run } from './run.ts';
import type { Job } from './run.ts';

/** Who is woken in a month of a small company. `npm run prove -- on-call [--days N] [--seed N] [--checkout FOLDER]` */
const { values } = parseArgs({
  options: {
    days: { type: 'string', default: '30' },
    seed: { type: 'string', default: '1' },
    checkout: { type: 'string' },
  },
});
const [days, seed, checkout] = [Number(values.days), Number(values.seed), values.checkout];
const fail = (problem: string): never => {
  console.error(problem);
  process.exit(2);
};
if (!Number.isInteger(days) || days < 1) fail('--days must be a whole number from 1 on, such as 30.');
if (!Number.isInteger(seed)) fail('--seed must be a whole number.');
if (checkout !== undefined && !['lib', 'node_modules'].every((name) => existsSync(path.join(checkout, name))))
  fail(`--checkout: ${checkout} must have the sources of Quorate 0.5.0 or later. Run "npm ci" there.`);

const HISTORY_DAYS = 7;
const NEW_NIGHTS = Math.min(days, 3);

const calendar = drawCalendar(days, seed);
const play = async (part: Job['part']) => ({
  episodes: 'episodes' in part ? part.episodes : [],
  received: await run({ checkout, seed, part }),
});
const [newDisk, ...month] = await Promise.all([
  play({ nights: NEW_NIGHTS, historyDays: 0 }),
  play({ nights: days, historyDays: HISTORY_DAYS }),
  ...partsOf(calendar).map(play),
]);

const own = RECEIVERS.map(
  ({ name }) =>
    [name, judge(month.map(({ episodes, received }) => ({ episodes, messages: received[name] })))] as const,
);
const others = Object.entries(POLLERS).map(
  ([name, poller]) =>
    [name, judge([{ episodes: calendar, messages: poll(poller, calendar, seed) }])] as const,
);

const seconds = (ms: Ms | null): number | string => (ms === null ? '-' : Math.round(ms / 1000));
const ROWS: Readonly<Record<string, (counts: Verdict['counts']) => number | string>> = {
  'harmless: critical messages': (counts) => counts.harmlessRings,
  'harmless: other messages': (counts) => counts.harmlessOthers,
  'outages that rang within 30 s': (counts) => counts.inTime,
  'outages that rang later': (counts) => counts.late,
  'outages that never rang': (counts) => counts.never,
  'extra rings': (counts) => counts.extraRings,
  'outages that ended once': (counts) => counts.endedOnce,
  'extra ends': (counts) => counts.extraEnds,
  'other messages about outages': (counts) => counts.otherMessages,
  'median delay of the ring, s': (counts) => seconds(counts.ringMs),
  'median delay of the end, s': (counts) => seconds(counts.endMs),
};

const count = (...kinds: string[]): number => calendar.filter(({ kind }) => kinds.includes(kind)).length;
console.log(`${days} days with seed ${seed}${checkout === undefined ? '' : `, on the sources in ${checkout}`}
60 checks and five clusters: ${count('deploy')} deploys, ${count('rolling restart')} rolling restarts, ${days} backups, \
${count('lost request', 'slow request', 'burst of lost packets')} faults of a link, \
and ${calendar.filter(({ outageMs }) => outageMs > 0).length} outages`);
const columns = [...own.map(([name, verdict]) => [`Quorate, ${name}`, verdict] as const), ...others];
console.table(
  Object.fromEntries(
    Object.entries(ROWS).map(([row, valueOf]) => [
      row,
      Object.fromEntries(columns.map(([name, { counts }]) => [name, valueOf(counts)])),
    ]),
  ),
);
console.log(`Quorate has the defaults of its forms. Calm time between events is cut to 10-20 s, on a clock that never jumps.
The disk has ${HISTORY_DAYS} days of history, and is judged from ten minutes before each backup until ten minutes after it.
Without history, its first ${NEW_NIGHTS} nights ring ${newDisk.received.PagerDuty.filter(({ kind }) => kind === 'ring').length} time(s).
Gatus and Uptime Kuma are models with one HTTP check for each check and member, which fails without a quorum, too.
They watch no disks, and have no severities, so each alert rings.`);
for (const [name, { intervalMs, timeoutMs, failures, successes, sendsEnd }] of Object.entries(POLLERS))
  console.log(
    `${name}: every ${intervalMs / 1000} s, timeout ${timeoutMs / 1000} s, down after ${failures}, up after ${successes}, ${sendsEnd ? 'sends' : 'doesn’t send'} the end.`,
  );
for (const [name, { misses }] of own) for (const miss of misses) console.error(`${name}: ${miss}`);
process.exitCode = Number(own.some(([, { misses }]) => misses.length > 0));
