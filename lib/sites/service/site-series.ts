import type { Samples, SelectSeries } from '#lib/metrics/service/samples.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { repeat } from '#lib/runtime/clock.ts';

export interface SiteFlags {
  readonly name: string;
  readonly isCurrent: boolean;
  readonly isOverdue: boolean;
  readonly isDuplicated: boolean;
}

const METRICS = [
  ['quorate_site_up', 'isCurrent'],
  ['quorate_site_silent', 'isOverdue'],
  ['quorate_site_duplicated', 'isDuplicated'],
] as const;
const TURN_MS: Ms = 2000;
/** As far as rules look back. */
const LOOKBACK_MS: Ms = 300_000;
const REPEAT_MS: Ms = 60_000;
/** Sites alert even if the store is full. */
const RESERVED_SERIES = 30_000;

interface SiteSeriesOptions {
  readonly clock: Clock;
  readonly select: SelectSeries;
  readonly sites: () => Promise<readonly SiteFlags[]>;
}

/** Writes the series that the built-in rules for sites read, when they change and once a minute, until the signal aborts. */
export const runSiteSeries = (
  { clock, select, sites }: SiteSeriesOptions,
  samples: Pick<Samples, 'appender'>,
  signal: AbortSignal,
): {
  /** Rules wait for it, or they would resolve what fired before a long stop. */
  readonly first: Promise<void>;
  readonly ended: Promise<void>;
} => {
  const appender = samples.appender(RESERVED_SERIES);
  let written: ReadonlyMap<string, SiteFlags | null> | null = null;
  let repeatedAt: Ms = 0;
  const beforeRestart = async (): Promise<Map<string, null>> => {
    const found = await select('quorate_site_silent', () => true, clock.wall() - LOOKBACK_MS, clock.wall());
    return new Map(found.map(({ labels }) => [labels.site ?? '', null]));
  };
  const write = async (): Promise<void> => {
    const before = (written ??= await beforeRestart());
    const current = new Map((await sites()).map((site) => [site.name, site]));
    const at = clock.wall();
    const isRepeated = Math.abs(at - repeatedAt) >= REPEAT_MS;
    const values = [...current].flatMap(([site, flags]) =>
      METRICS.filter(([, flag]) => isRepeated || before.get(site)?.[flag] !== flags[flag]).map(
        ([name, flag]) => ({
          labels: { __name__: name, site },
          value: Number(flags[flag]),
        }),
      ),
    );
    const stale = [...before.keys()]
      .filter((site) => !current.has(site))
      .flatMap((site) => METRICS.map(([name]) => ({ __name__: name, site })));
    if (values.length + stale.length > 0) appender.append({ at, values, stale });
    written = current;
    if (isRepeated) repeatedAt = at;
  };
  const first = Promise.withResolvers<void>();
  // It fails while the main thread is busy; the series last for minutes.
  const ended = repeat(TURN_MS, signal, () => write().then(first.resolve, () => first.resolve()));
  return { first: Promise.race([first.promise, ended]), ended };
};
