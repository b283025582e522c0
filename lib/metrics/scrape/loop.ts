import type { MetricMetadata } from '#lib/metrics/exposition/metadata.ts';
import type { ScrapeAppender } from '#lib/metrics/tsdb/appender.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Task } from '#lib/model/task.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import { createWheel, createWheelTimer, Timer } from '#lib/runtime/wheel.ts';
import type { Wheel } from '#lib/runtime/wheel.ts';
import { hasFileFor, isOutOfFiles, reportNoFiles } from '#lib/runtime/file-reserve.ts';

import type { HttpClient, HttpRequest, HttpResult, PendingRequest } from './client.ts';
import { createResponses } from './responses.ts';
import type { ResponsesOptions, Scraped, ScrapeCounters, ScrapeStatus } from './responses.ts';
import { createScrapeClient } from './scrape-client.ts';
import { seriesChange } from './series-change.ts';
import type { SeriesChange } from './series-change.ts';
import { offsetOf, stampOf, tickAfter } from './schedule.ts';
import { createTargetIngest } from './target.ts';
import type { ScrapeTarget, TargetIngest } from './target.ts';

export interface ScrapeLoopOptions extends ResponsesOptions {
  readonly connector: Connector;
  /** Gives each monitor different scrape offsets for the same targets. */
  readonly identity: string;
  readonly appenderOf: (target: ScrapeTarget) => ScrapeAppender;
  readonly clientOf?: (origin: string) => HttpClient;
}

export interface ScrapeLoop {
  /** Replaces the list of targets. Unchanged ones keep their cache and connection. */
  sync(targets: readonly ScrapeTarget[]): void;
  status(): ScrapeStatus[];
  size(): number;
  /** The metadata from each target's last good scrape, target by target. */
  metadata(): Iterable<{ readonly labels: Labels; readonly metadata: readonly MetricMetadata[] }>;
  /** How the series of targets would change under other settings, by the last response of each; null: not at all. */
  preview(next: readonly ScrapeTarget[]): Task<(SeriesChange | null)[]>;
  /** The timestamp of the oldest scrape whose samples aren't stored yet; null: all are. */
  oldest(): Ms | null;
  readonly counters: Readonly<ScrapeCounters>;
  run(signal: AbortSignal): Promise<void>;
}

const LATE_MS = 100;
const DRAIN_MS = 100;
interface Running extends Scraped {
  readonly url: URL;
  readonly client: HttpClient;
  readonly offsetMs: Ms;
  nextAt: Ms;
  /** Whether the connection of its last scrape was kept. */
  isConnected: boolean;
  /** What the wheel calls when the next scrape starts, and when the time for a response is up. */
  readonly onTick: Timer;
  readonly onDeadline: Timer;
  pending: {
    readonly request: PendingRequest;
    readonly startedMono: Ms;
    readonly stamp: Ms;
    drained: boolean;
  } | null;
}

const UNSCRAPED = {
  health: 'unknown',
  lastError: '',
  lastScrapeAt: null,
  lastScrapeDurationMs: 0,
} as const;

const targetKey = (target: ScrapeTarget): string =>
  `${target.job}\u0000${target.url}\u0000${JSON.stringify(target.labels)}`;

/** Whether interval and credentials are the same, so that the connection can be kept. */
const isSameService = (a: ScrapeTarget, b: ScrapeTarget): boolean =>
  a.intervalMs === b.intervalMs &&
  a.replicaGroup === b.replicaGroup &&
  a.refusal === b.refusal &&
  JSON.stringify(a.access) === JSON.stringify(b.access);

/** The settings that decide how responses become series. */
const readingOf = (target: ScrapeTarget): string =>
  JSON.stringify({
    ...target,
    intervalMs: 0,
    replicaGroup: undefined,
    access: null,
    refusal: null,
    discoveredLabels: {},
  });

function* previewOf(
  running: Iterable<Running>,
  next: readonly ScrapeTarget[],
): Task<(SeriesChange | null)[]> {
  const known = new Map([...running].map((entry) => [`${entry.target.job}\u0000${entry.target.url}`, entry]));
  const changes: (SeriesChange | null)[] = [];
  for (const target of next) {
    const entry = known.get(`${target.job}\u0000${target.url}`);
    // Labels of the target are the same for all its series, so they aren't compared here.
    const before = entry === undefined ? target : { ...entry.target, labels: target.labels };
    const response = readingOf(before) === readingOf(target) ? null : (entry?.ingest.response() ?? null);
    changes.push(response === null ? null : yield* seriesChange(before, target, response));
  }
  return changes;
}

const oldestOf = (running: Iterable<Running>, stamps: Iterable<Ms>): Ms | null => {
  let oldest = Number.POSITIVE_INFINITY;
  for (const { pending } of running) oldest = Math.min(oldest, pending?.stamp ?? oldest);
  for (const stamp of stamps) oldest = Math.min(oldest, stamp);
  return Number.isFinite(oldest) ? oldest : null;
};

const requestOf = ({ url, ingest, target }: Running): HttpRequest => ({
  url,
  headers: ingest.headers,
  maxBytes: target.limits.bodyBytes,
});

const refusing = (error: string): HttpClient => ({
  get: (_request, done) => {
    done({ ok: false, error });
    return { expire: () => undefined };
  },
  close: () => undefined,
});

const entryOf = (
  target: ScrapeTarget,
  ingest: TargetIngest,
  status: Running['status'],
  { clientOf, connector, clock, identity }: ScrapeLoopOptions,
): Omit<Running, 'onTick' | 'onDeadline'> => {
  const url = new URL(target.url);
  return {
    target,
    url,
    client:
      target.refusal === null
        ? (clientOf?.(url.origin) ??
          createScrapeClient(url.origin, target.access, connector, () => clock.mono()))
        : refusing(target.refusal),
    ingest,
    offsetMs:
      target.internal?.offsetMs ??
      offsetOf(target.url, target.job, target.replicaGroup ?? identity, target.intervalMs),
    nextAt: 0,
    isConnected: false,
    restsUntil: 0,
    tookMs: 0,
    pending: null,
    status,
  };
};

/**
 * Removed targets, and former settings of others. Their series end after two more intervals, unless the target
 * returns.
 */
const createLeaving = (
  { clock }: Pick<ScrapeLoopOptions, 'clock'>,
  wheel: Wheel,
  responses: Pick<ReturnType<typeof createResponses>, 'isTaking'>,
) => {
  const entries = new Map<string, { readonly entry: Running; readonly end: Timer }>();
  let former = 0;
  const add = (key: string, entry: Running): void => {
    const end = new Timer(() => {
      if (responses.isTaking(entry.ingest)) {
        wheel.schedule(clock.mono() + DRAIN_MS, end);
        return;
      }
      entries.delete(key);
      entry.ingest.stale(tickAfter(clock.wall(), entry.offsetMs, entry.target.intervalMs));
    });
    entries.set(key, { entry, end });
    wheel.schedule(clock.mono() + entry.target.intervalMs * 2.1, end);
  };
  return {
    add,
    /** The target continues with other settings, which its former series don't know. */
    addFormer: (key: string, entry: Running): void => add(`${key}\u0000${(former += 1)}`, entry),
    get: (key: string): Running | undefined => entries.get(key)?.entry,
    remove: (key: string): void => {
      const left = entries.get(key);
      if (left === undefined) return;
      entries.delete(key);
      left.end.cancel();
    },
  };
};

/** A scrape that this machine has no open file for says nothing about its target, so it leaves no sample. */
const skipForFiles = (counters: ScrapeCounters): void => {
  counters.skipped += 1;
  reportNoFiles('scrapes are skipped');
};

const hasFile = ({ isConnected, target }: Running): boolean =>
  isConnected || target.internal !== undefined || hasFileFor('usual');

/**
 * Scrapes every target at its own offset within its own interval. One timer wheel handles all starts and deadlines.
 */
export const createScrapeLoop = (options: ScrapeLoopOptions): ScrapeLoop => {
  const { clock } = options;
  const wheel = createWheel();
  const running = new Map<string, Running>();
  let listed: readonly Running[] = [];
  /** Targets that couldn't be started because of an internal error. The next configuration change retries them. */
  const unstarted = new Map<string, ScrapeStatus>();
  const responses = createResponses(options);
  const leaving = createLeaving(options, wheel, responses);
  const { counters } = responses;

  const plan = (entry: Running, afterWall: Ms): void => {
    entry.nextAt = tickAfter(afterWall, entry.offsetMs, entry.target.intervalMs);
    wheel.schedule(clock.mono() + (entry.nextAt - clock.wall()), entry.onTick);
  };

  const finish = (key: string, entry: Running, result: HttpResult): void => {
    const { pending } = entry;
    if (pending === null) return;
    entry.pending = null;
    if (running.get(key) !== entry) return;
    entry.onDeadline.cancel();
    entry.isConnected = result.ok && hasFileFor('idle');
    if (result.ok && !entry.isConnected) entry.client.close();
    if (!result.ok && isOutOfFiles(result.error)) return skipForFiles(counters);
    const durationMs = clock.mono() - pending.startedMono;
    responses.take(entry, result, pending.stamp, durationMs, () => running.get(key) === entry);
  };

  const start = (key: string, entry: Running): void => {
    if (running.get(key) !== entry) return;
    const scheduled = entry.nextAt;
    const now = clock.wall();
    if (now - scheduled > LATE_MS) counters.late += 1;
    // A start may be early by a rounding error. If it is much too early, the clock was set back.
    const isSetBack = scheduled - now > entry.target.intervalMs / 2;
    plan(entry, (isSetBack ? now : Math.max(now, scheduled)) + 1);
    if (entry.pending !== null || responses.isTaking(entry.ingest) || clock.mono() < entry.restsUntil) {
      counters.skipped += 1;
      return;
    }
    if (!hasFile(entry)) return skipForFiles(counters);
    const startedMono = clock.mono();
    const stamp = stampOf(scheduled, now, entry.target.intervalMs, entry.target.replicaGroup !== undefined);
    let early: HttpResult | null = null;
    let request: PendingRequest = { expire: () => undefined };
    try {
      request = entry.client.get(requestOf(entry), (result) => {
        early = result;
        finish(key, entry, result);
      });
    } catch (cause) {
      early = { ok: false, error: `the request could not be sent: ${messageOf(cause)}` };
    }
    entry.pending = { request, startedMono, stamp, drained: false };
    if (early !== null) finish(key, entry, early);
    else wheel.schedule(startedMono + entry.target.timeoutMs, entry.onDeadline);
  };

  const deadline = (entry: Running): void => {
    if (entry.pending === null) return;
    const lateMs = clock.mono() - entry.pending.startedMono - entry.target.timeoutMs;
    if (lateMs > LATE_MS && !entry.pending.drained) {
      // This thread was delayed: read what has arrived before the request times out.
      entry.pending.drained = true;
      wheel.schedule(clock.mono() + DRAIN_MS, entry.onDeadline);
      return;
    }
    entry.pending.request.expire();
  };

  const turn = (): void => {
    for (const { run } of wheel.due(clock.mono())) run();
  };

  const timer = createWheelTimer(wheel, () => clock.mono(), turn);

  const stop = (key: string, entry: Running): void => {
    running.delete(key);
    entry.onTick.cancel();
    entry.onDeadline.cancel();
    entry.pending?.request.expire();
    entry.client.close();
  };

  const begin = (key: string, target: ScrapeTarget): void => {
    const kept = running.get(key);
    const before = kept ?? leaving.get(key);
    const isReadAlike = before !== undefined && readingOf(before.target) === readingOf(target);
    if (kept !== undefined && isReadAlike && isSameService(kept.target, target)) {
      kept.target = target;
      return;
    }
    const ingest = isReadAlike ? before.ingest : createTargetIngest(target, options.appenderOf(target));
    const entry: Running = {
      ...entryOf(target, ingest, before?.status ?? UNSCRAPED, options),
      onTick: new Timer(() => start(key, entry)),
      onDeadline: new Timer(() => deadline(entry)),
    };
    if (kept !== undefined) stop(key, kept);
    leaving.remove(key);
    if (before !== undefined && !isReadAlike) leaving.addFormer(key, before);
    running.set(key, entry);
    plan(entry, clock.wall());
  };

  return {
    counters,
    sync: (targets) => {
      const wanted = new Map(targets.map((target) => [targetKey(target), target]));
      for (const [key, entry] of running) {
        if (wanted.has(key)) continue;
        stop(key, entry);
        leaving.add(key, entry);
      }
      unstarted.clear();
      for (const [key, target] of wanted)
        try {
          begin(key, target);
        } catch (cause) {
          const lastError = `scraping could not begin: ${messageOf(cause)}`;
          unstarted.set(key, { ...UNSCRAPED, target, lastError, health: 'down' });
        }
      listed = [...running.values()].filter(({ target }) => target.internal === undefined);
      timer.wake();
    },
    size: () => listed.length,
    status: () => [
      ...listed.map((entry) => ({ target: entry.target, ...entry.status })),
      ...unstarted.values(),
    ],
    metadata: () =>
      running.values().map(({ target, ingest }) => ({ labels: target.labels, metadata: ingest.metadata() })),
    preview: (next) => previewOf(running.values(), next),
    oldest: () => oldestOf(running.values(), responses.stamps()),
    run: (signal) =>
      new Promise((resolve) => {
        timer.start();
        const finishAll = (): void => {
          timer.stop();
          for (const entry of running.values()) entry.client.close();
          resolve();
        };
        if (signal.aborted) finishAll();
        else signal.addEventListener('abort', finishAll, { once: true });
      }),
  };
};
