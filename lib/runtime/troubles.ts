import { BroadcastChannel } from 'node:worker_threads';

import { LRUCache } from 'lru-cache';

import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';
import type { TroubleReport } from '#lib/model/trouble.ts';

/** Any thread reports here what is wrong with Quorate itself. It is logged, shown on every page, and alerts. */

const CHANNEL = 'quorate.troubles';
/** How often the same trouble is passed on. */
const REPEAT_MS: Ms = 2000;
const LIMIT_MS: Ms = 300_000;

const reportedAt = new LRUCache<string, Ms>({ max: 1000 });

/** Reports a trouble, or that it goes on. It is cheap to call often. */
export const reportTrouble = (report: TroubleReport): void => {
  const { kind, subject, reason, lastsMs } = report;
  const key = `${kind} ${subject}`;
  const agoMs = performance.now() - (reportedAt.get(key) ?? Number.NEGATIVE_INFINITY);
  if (lastsMs !== null && agoMs < REPEAT_MS) return;
  reportedAt.set(key, performance.now());
  if (agoMs >= (lastsMs ?? 0)) console.error(`quorate: ${subject}: ${reason}`);
  const channel = new BroadcastChannel(CHANNEL);
  channel.postMessage(report);
  channel.close();
};

/**
 * Reports that a limit refused or dropped something. It is over five minutes after the last call.
 * @param subject the setting or the name of the limit, such as `storage.max_series`
 * @param detail what was refused, and what to do
 */
export const limitReached = (subject: string, detail: string): void =>
  reportTrouble({ kind: 'limit', subject, reason: detail, lastsMs: LIMIT_MS });

/** Reports that a file or folder couldn't be written. @param lastsMs longer than it takes until the next attempt */
export const writeFailed = (place: string, cause: unknown, lastsMs: Ms = 60_000): void =>
  reportTrouble({ kind: 'disk-failing', subject: place, reason: messageOf(cause), lastsMs });

/** Reports stored data that is missing or can't be read; call it once. @param reason also says what became of the file */
export const reportDamage = (file: string, reason: string): void =>
  reportTrouble({ kind: 'damage', subject: file, reason, lastsMs: null });

/** Passes on the reports of all threads until the signal aborts. */
export const hearTroubles = (hear: (report: TroubleReport) => void, signal: AbortSignal): void => {
  const channel = new BroadcastChannel(CHANNEL);
  channel.onmessage = ({ data }) => hear(data as TroubleReport); // only this file posts there
  channel.unref();
  signal.addEventListener('abort', () => channel.close(), { once: true });
};
