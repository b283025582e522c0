import { getHeapStatistics } from 'node:v8';

import { recordedAhead } from '#lib/alerting/rules/service/recorded-ahead.ts';
import { createSamples } from '#lib/metrics/service/samples.ts';
import type { Samples, SelectSeries } from '#lib/metrics/service/samples.ts';
import type { Appender } from '#lib/metrics/tsdb/appender.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import type { Config } from '#lib/settings/config.ts';

/** The samples of thread `data`, and the room that its writers have in them. */

/** A quarter of this thread's heap, at about 1 KB per series. */
const MAX_SERIES = Math.floor(getHeapStatistics().heap_size_limit / 4 / 1024);
const ALERT_SERIES = 5000;
/** A series counts for this long after a sample, unless it is ended. */
const LOOKBACK_MS: Ms = 300_000;
/** More than the time between two evaluations of the built-in rules. */
const EVALUATION_MS: Ms = 30_000;

export const createStore = ({ wall }: Clock, limits: () => Config['storage']): Samples =>
  createSamples(
    wall,
    () => limits().maxSeries ?? MAX_SERIES,
    () => limits().maxExemplars,
    () => limits().outOfOrderMs,
  );

/** For the series of nodes and clusters. Built-in alerts need them, so only the size of the heap limits them. */
export const nodeAppender = (samples: Samples): Appender => samples.appender(MAX_SERIES);

/** For a few series that alerts need, however full the store is. */
export const alertAppender = (samples: Samples): Appender => samples.appender(ALERT_SERIES);

/** After the clock was set back, keeps queries from mixing this run's samples with earlier ones for the same times. */
export const supersedeAhead = async (samples: Samples, select: SelectSeries, now: Ms): Promise<void> => {
  const ahead = await recordedAhead(select, now);
  // The ends of their series aren't read either, so rules must not see the last samples before.
  if (ahead !== null) samples.supersede(ahead - LOOKBACK_MS - EVALUATION_MS);
};
