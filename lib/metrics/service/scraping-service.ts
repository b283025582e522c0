import type { StateReader } from '#lib/storage/state/state-store.ts';

import type { MetricsConfig } from '../config/config.ts';
import { targetsAt } from './past-targets.ts';
import type { SelectSeries } from './samples.ts';
import type { ScrapingService } from './scraping.ts';
import { stepsOfPool } from './targets.ts';

/** @param history reads the event log */
export const createScrapingService = (
  { targets, dropped, preview }: Pick<ScrapingService, 'targets' | 'dropped' | 'preview'>,
  config: () => MetricsConfig,
  select: SelectSeries,
  history: () => Pick<StateReader, 'readEvents'>,
): ScrapingService => ({
  targets,
  dropped,
  preview,
  relabelSteps: (pool, labels) => stepsOfPool(config(), pool, labels),
  targetsAt: (at) => targetsAt(at, select, history()),
});
