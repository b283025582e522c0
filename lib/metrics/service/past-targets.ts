import type { Event } from '#lib/model/event.ts';
import { labelsKey } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Sample } from '#lib/model/series/sample.ts';
import type { Ms } from '#lib/model/time.ts';
import type { StateReader } from '#lib/storage/state/state-store.ts';

import type { SelectSeries } from './samples.ts';

/** A scrape target at a past time, from its series and the event log. Null stands for unknown. */
export interface PastScrapeTarget {
  readonly labels: Readonly<Record<string, string>>;
  readonly scrapePool: string;
  readonly scrapeUrl: string | null;
  readonly health: 'up' | 'down';
  /** The error that started the current failure. Later errors of the same failure aren't recorded. */
  readonly firstError: string | null;
  readonly lastScrapeAt: Ms;
  readonly lastScrapeDurationMs: number;
  /** How many samples the last scrape had. */
  readonly samples: number | null;
  readonly scrapeIntervalMs: Ms | null;
}

/** PromQL's default lookback. */
const LOOKBACK_MS = 300_000;
/** Intervals are rounded to a tenth of a second, because a scrape's timestamp may be slightly late. */
const INTERVAL_STEP_MS = 100;
const MAX_EVENTS = 2000;

type TargetLabels = Omit<Labels, '__name__'>;

const targetOf = ({ __name__, ...labels }: Labels): TargetLabels => labels;

/** The median time between scrapes, or null if there was only one. */
const intervalOf = (samples: readonly Sample[]): Ms | null => {
  const gaps = samples
    .slice(1)
    .map(({ at }, i) => at - (samples[i]?.at ?? at))
    .sort((a, b) => a - b);
  const median = gaps[Math.floor(gaps.length / 2)];
  return median === undefined ? null : Math.round(median / INTERVAL_STEP_MS) * INTERVAL_STEP_MS;
};

/** Identifies a target in the event log: by the `job` label of its series and its name in event titles. */
const historyKey = (job: string, name: string): string => `${job}\u0000${name}`;

/** The newest scrape event of each target up to a time. */
const errorHistories = async (
  reader: Pick<StateReader, 'readEvents'>,
  at: Ms,
): Promise<ReadonlyMap<string, Event>> => {
  const filter = {
    from: null,
    to: at,
    kinds: ['scrape.failed', 'scrape.recovered'],
    cluster: null,
    node: null,
  };
  const { events } = await reader.readEvents(filter, MAX_EVENTS, null);
  const newest = new Map<string, Event>();
  for (const event of events) {
    const key = historyKey(String(event.detail.job), String(event.detail.target));
    if (!newest.has(key)) newest.set(key, event);
  }
  return newest;
};

/**
 * The scrape targets at a past time: every target with an `up` sample in the five minutes before, unless the series
 * has ended. The event log adds the URL and the error that started a failure. For targets without events, only the
 * labels are known.
 */
export const targetsAt = async (
  at: Ms,
  select: SelectSeries,
  reader: Pick<StateReader, 'readEvents'>,
): Promise<PastScrapeTarget[]> => {
  const inForce = async (name: string) =>
    (await select(name, () => true, at - LOOKBACK_MS, at)).flatMap(({ labels, samples: points }) => {
      const newest = points.at(-1);
      return newest === undefined || newest.stale
        ? []
        : [{ labels: targetOf(labels), newest, scrapes: points.filter(({ stale }) => !stale) }];
    });
  const valueOf = async (name: string): Promise<ReadonlyMap<string, number>> =>
    new Map((await inForce(name)).map(({ labels, newest }) => [labelsKey(labels), newest.value]));
  const tookSeconds = await valueOf('scrape_duration_seconds');
  const scraped = await valueOf('scrape_samples_scraped');
  const histories = await errorHistories(reader, at);
  return (await inForce('up')).flatMap(({ labels, newest, scrapes }) => {
    const key = labelsKey(labels);
    const seconds = tookSeconds.get(key);
    if (seconds === undefined) return []; // another metric that is also called `up`
    const job = labels.job ?? '';
    const history = histories.get(historyKey(job, labels.node ?? labels.instance ?? ''));
    const isUp = newest.value === 1;
    return [
      {
        labels,
        scrapePool: job,
        scrapeUrl: typeof history?.detail.url === 'string' ? history.detail.url : null,
        health: isUp ? 'up' : 'down',
        firstError: isUp || history?.kind !== 'scrape.failed' ? null : String(history.detail.error),
        lastScrapeAt: newest.at,
        lastScrapeDurationMs: seconds * 1000,
        samples: scraped.get(key) ?? null,
        scrapeIntervalMs: intervalOf(scrapes),
      } satisfies PastScrapeTarget,
    ];
  });
};
