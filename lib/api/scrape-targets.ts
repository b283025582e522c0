import 'server-only';

import { Problem } from '#lib/http/problem.ts';
import { AT, text } from '#lib/http/query.ts';
import type { Parsed } from '#lib/http/query.ts';
import type { Labels } from '#lib/model/labels.ts';

import { live } from './live.ts';
import { scrapeTargetDto } from './monitor-dto.ts';
import type { RelabelStepsDto, TargetsDto } from './schema.ts';
import { snapshot } from './snapshot.ts';

export const TARGETS_QUERY = {
  ...AT,
  state: text('active, dropped or any; absent: any'),
  scrapePool: text('only of this scrape job'),
};

/** Scrape targets. An unknown state matches none, as in Prometheus. Dropped targets of the past aren't known. */
export const readTargets = async (query: Parsed<typeof TARGETS_QUERY>): Promise<TargetsDto> => {
  const { at, state, scrapePool } = query;
  const isShown = (kind: 'active' | 'dropped'): boolean =>
    ['', 'any', kind].includes((state ?? '').toLowerCase());
  const isOfPool = (target: { readonly scrapePool: string }): boolean =>
    !scrapePool || target.scrapePool === scrapePool;
  const shown = isShown('active') ? await snapshot(live(), at).scrapeTargets() : [];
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
