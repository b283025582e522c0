import { Counter } from 'prom-client';
import type { Registry } from 'prom-client';

import type { NewEvent } from '#lib/model/event.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { maskQuery } from '#lib/model/rights/secret.ts';
import { message } from '#lib/messages/message.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import { createScrapeLoop } from '#lib/metrics/scrape/loop.ts';
import type { ScrapeLoopOptions, ScrapeLoop } from '#lib/metrics/scrape/loop.ts';
import type { SeriesChange } from '#lib/metrics/scrape/series-change.ts';
import type { ScrapeTarget } from '#lib/metrics/scrape/target.ts';

import type { PastScrapeTarget } from './past-targets.ts';
import type { DroppedTargets, PoolStep, ScrapeTargets } from './targets.ts';
import { threadCpuMs } from '#lib/runtime/clock.ts';
import type { Scheduler } from '#lib/runtime/scheduler.ts';

export interface ScrapeTargetStatus {
  readonly discoveredLabels: Readonly<Record<string, string>>;
  readonly labels: Readonly<Record<string, string>>;
  readonly scrapePool: string;
  readonly scrapeUrl: string;
  readonly globalUrl: string;
  readonly lastError: string;
  readonly lastScrapeAt: Ms | null;
  readonly lastScrapeDurationMs: number;
  readonly health: 'up' | 'down' | 'unknown';
  readonly scrapeIntervalMs: Ms;
  readonly scrapeTimeoutMs: Ms;
}

export interface ScrapingService {
  targets(): ScrapeTargetStatus[];
  /** Targets that aren't scraped. */
  dropped(): DroppedTargets;
  /** What each relabeling rule of a job does to these labels; null: there is no such job. */
  relabelSteps(pool: string, labels: Labels): PoolStep[] | null;
  /** How the series of targets would change under other settings; null: not at all. */
  preview(next: readonly ScrapeTarget[]): Promise<(SeriesChange | null)[]>;
  /** The scrape targets at a past time. */
  targetsAt(at: Ms): Promise<PastScrapeTarget[]>;
}

export interface ScrapingOptions {
  readonly clock: Clock;
  readonly connector: Connector;
  readonly boot: string;
  readonly monitor: string;
  readonly appenderOf: ScrapeLoopOptions['appenderOf'];
  readonly scheduler: Scheduler;
  readonly registry: Registry;
  /** How many events to hold while they can't be stored. */
  readonly bound: number;
}

const createCounts = (registry: Registry, loop: ScrapeLoop): (() => void) => {
  const counter = (name: string, help: string) => new Counter({ name, help, registers: [registry] });
  const scrapes = counter('quorate_scrapes_total', 'Scrapes.');
  const failures = counter('quorate_scrapes_failed_total', 'Scrapes that failed.');
  const samples = counter('quorate_samples_scraped_total', 'Samples of good scrapes.');
  const skipped = counter('quorate_scrape_skipped_total', 'Scrapes left out since the one before still ran.');
  const late = counter('quorate_scrape_late_total', 'Scrapes begun more than 100 ms late.');
  const counted = { scrapes: 0, failed: 0, samples: 0, skipped: 0, late: 0 };
  return () => {
    const now = loop.counters;
    scrapes.inc(now.scrapes - counted.scrapes);
    failures.inc(now.failed - counted.failed);
    samples.inc(now.samples - counted.samples);
    skipped.inc(now.skipped - counted.skipped);
    late.inc(now.late - counted.late);
    Object.assign(counted, now);
  };
};

type Recorded = Pick<NewEvent, 'kind' | 'severity' | 'cluster' | 'node' | 'title' | 'detail'>;

const healthEvent = (target: ScrapeTarget, error: string | null): Recorded => {
  const url = maskQuery(target.url);
  const name = target.labels.node ?? target.labels.instance ?? url;
  const title =
    error === null
      ? message('scrape.recovered', { target: name })
      : message('scrape.failed', { target: name, error });
  return {
    kind: error === null ? 'scrape.recovered' : 'scrape.failed',
    severity: error === null ? 'info' : 'warning',
    cluster: null,
    node: target.labels.node ?? null,
    title,
    // The `job` label of the target's series, because past targets are looked up by it.
    detail: { ...title.params, url, job: target.labels.job ?? target.job },
  };
};

/** The scrapes of this monitor: the loop, events about failing targets, and metrics. */
export const createScraping = (options: ScrapingOptions) => {
  const { clock, connector, boot, monitor, appenderOf, scheduler, registry, bound } = options;
  let events: NewEvent[] = [];
  let made = 0;
  let dropped: DroppedTargets = { targets: [], counts: {} };
  const record = (event: Recorded): void =>
    void events.push({
      ...event,
      key: `${boot}-d${(made += 1)}`,
      at: clock.wall(),
      monitor,
      actor: null,
    });
  const loop = createScrapeLoop({
    clock,
    cpuMs: threadCpuMs,
    connector,
    identity: monitor,
    appenderOf,
    goOn: (work) => scheduler.run('scrape', work),
    onHealth: (target, error) => {
      if (target.internal === undefined) record(healthEvent(target, error));
    },
  });
  return {
    loop,
    /** Adds an event to those that `storeEvents` stores. */
    record,
    dropped: (): DroppedTargets => dropped,
    /** Replaces the list of targets. */
    sync: (targets: ScrapeTargets): void => {
      ({ dropped } = targets);
      loop.sync(targets.active);
    },
    targets: (): ScrapeTargetStatus[] =>
      loop.status().map(({ target, lastError, lastScrapeAt, lastScrapeDurationMs, health }) => ({
        discoveredLabels: { ...target.discoveredLabels },
        labels: { ...target.labels },
        scrapePool: target.job,
        scrapeUrl: maskQuery(target.url),
        globalUrl: maskQuery(target.url),
        scrapeIntervalMs: target.intervalMs,
        scrapeTimeoutMs: target.timeoutMs,
        lastError,
        lastScrapeAt,
        lastScrapeDurationMs,
        health,
      })),
    preview: (next: readonly ScrapeTarget[]): Promise<(SeriesChange | null)[]> =>
      scheduler.run('query', loop.preview(next)),
    /** Stores the events since the last call. Those that can't be stored are kept for the next one. */
    storeEvents: async (store: (events: readonly NewEvent[]) => Promise<void>): Promise<void> => {
      const taken = events;
      events = [];
      await store(taken).catch(() => {
        events = [...taken, ...events].slice(-bound);
      });
    },
    /** Updates this monitor's own metrics. */
    count: createCounts(registry, loop),
  };
};
