import { DEFAULT_EXPOSITION } from '#lib/metrics/exposition/settings.ts';
import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import type { ScrapeChanges } from '#lib/metrics/tsdb/appender.ts';
import type { ScrapeTarget } from '#lib/metrics/scrape/target.ts';

/** A target for tests that write its samples themselves. */
export const scrapeTarget: ScrapeTarget = {
  job: 'j',
  url: 'http://127.0.0.1:1/metrics',
  labels: {},
  discoveredLabels: {},
  intervalMs: 60_000,
  timeoutMs: 60_000,
  honorLabels: false,
  honorTimestamps: true,
  failureLog: null,
  compression: false,
  exposition: DEFAULT_EXPOSITION,
  limits: { bodyBytes: 0, samples: 0, labels: 0, labelName: 0, labelValue: 0 },
  access: OPEN_ACCESS,
  metricRelabel: [],
  refusal: null,
};

/** What a scrape without timestamps changed. */
export const changes = (refs: number[], values: number[], stale: number[] = []): ScrapeChanges => ({
  changed: { refs, values },
  stamped: [],
  exemplars: [],
  stale,
});
