import 'server-only';

import { iso } from '#lib/http/dto.ts';
import { Problem } from '#lib/http/problem.ts';
import { AT, text } from '#lib/http/query.ts';
import type { Parsed } from '#lib/http/query.ts';
import { visible } from '#lib/messages/visible.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { formatDuration } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Unrecorded } from '#lib/model/unrecorded.ts';

import type { PastScrapeTarget } from '../service/past-targets.ts';
import type { ScrapeTargetStatus } from '../service/scraping.ts';
import type { RelabelStepsDto, TargetsDto } from './schema.ts';
import { live } from './services.ts';
import type { MetricServices } from './services.ts';

export const TARGETS_QUERY = {
  ...AT,
  state: text('active, dropped or any; absent: any'),
  scrapePool: text('only of this scrape job'),
};

export type ShownScrapeTarget = Unrecorded<ScrapeTargetStatus, 'scrapeIntervalMs' | 'scrapeTimeoutMs'> & {
  /** How many samples the last scrape had; null: unknown. Absent for the current time. */
  readonly samples?: number | null;
};

const scrapeTargetAt = ({ scrapeUrl, firstError, ...target }: PastScrapeTarget): ShownScrapeTarget => ({
  ...target,
  discoveredLabels: {},
  scrapeUrl: scrapeUrl ?? '',
  globalUrl: scrapeUrl ?? '',
  lastError: firstError ?? '',
  scrapeTimeoutMs: null,
});

/** The targets at a past time; null: now. */
export const scrapeTargetsAt = async (
  { scraping }: MetricServices,
  at: Ms | null,
): Promise<readonly ShownScrapeTarget[]> =>
  at === null ? scraping.targets() : (await scraping.targetsAt(at)).map(scrapeTargetAt);

/** Unknown values of a past time are empty. */
const scrapeTargetDto = (target: ShownScrapeTarget): TargetsDto['data']['activeTargets'][number] => ({
  discoveredLabels: { ...target.discoveredLabels },
  labels: { ...target.labels },
  scrapePool: target.scrapePool,
  scrapeUrl: target.scrapeUrl,
  globalUrl: target.globalUrl,
  lastError: visible(target.lastError),
  lastScrape: target.lastScrapeAt === null ? NEVER : iso(target.lastScrapeAt),
  lastScrapeDuration: target.lastScrapeDurationMs / 1000,
  lastScrapeSamples: target.samples,
  health: target.health,
  scrapeInterval: target.scrapeIntervalMs === null ? '' : formatDuration(target.scrapeIntervalMs),
  scrapeTimeout: target.scrapeTimeoutMs === null ? '' : formatDuration(target.scrapeTimeoutMs),
});

/** Scrape targets. An unknown state matches none, as in Prometheus. Dropped targets of the past aren't known. */
export const readTargets = async (query: Parsed<typeof TARGETS_QUERY>): Promise<TargetsDto> => {
  const { at, state, scrapePool } = query;
  const isShown = (kind: 'active' | 'dropped'): boolean =>
    ['', 'any', kind].includes((state ?? '').toLowerCase());
  const isOfPool = (target: { readonly scrapePool: string }): boolean =>
    !scrapePool || target.scrapePool === scrapePool;
  const shown = isShown('active') ? await scrapeTargetsAt(live(), at) : [];
  const dropped =
    isShown('dropped') && at === null ? await live().scraping.dropped() : { targets: [], counts: {} };
  return {
    status: 'success',
    data: {
      activeTargets: shown.filter(isOfPool).map(scrapeTargetDto),
      droppedTargets: dropped.targets
        .filter(isOfPool)
        .map(({ scrapePool: pool, discoveredLabels, error }) => ({
          discoveredLabels: { ...discoveredLabels },
          scrapePool: pool,
          ...(error === null ? {} : { error }),
        })),
      droppedTargetCounts: isShown('dropped') ? { ...dropped.counts } : null,
    },
  };
};

/** What each relabeling rule of a scrape job does to a target's labels. */
export const readRelabelSteps = async (pool: string, labels: Labels): Promise<RelabelStepsDto> => {
  const steps = await live().scraping.relabelSteps(pool, labels);
  if (steps === null) throw new Problem('not-found', `there is no scrape job ${pool}`, 'scrapePool');
  return {
    status: 'success',
    data: {
      steps: steps.map(({ rule, labels: output, isKept }) => ({
        rule: {
          ...(rule.sourceLabels.length === 0 ? {} : { source_labels: [...rule.sourceLabels] }),
          separator: rule.separator,
          regex: rule.regex,
          ...(rule.modulus === 0 ? {} : { modulus: rule.modulus }),
          ...(rule.targetLabel === '' ? {} : { target_label: rule.targetLabel }),
          replacement: rule.replacement,
          action: rule.action,
        },
        output: isKept ? { ...output } : {},
        keep: isKept,
      })),
    },
  };
};

const NEVER = '0001-01-01T00:00:00Z';
