import type { SelectSeries } from '#lib/metrics/service/samples.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Ms } from '#lib/model/time.ts';

import { builtinRules } from '../builtin-rules.ts';
import { groupLabel, LAST_AT } from './group-evaluations.ts';

/** A thread that is started again may find its last evaluation slightly ahead of it. */
const TOLERANCE_MS: Ms = 1000;
const LATEST: Ms = Date.UTC(9999);

/** Copies that other instances send have more labels. */
const isOwn = (labels: Labels): boolean =>
  labels.rule_group === groupLabel(builtinRules) && Object.keys(labels).length === 2;

/**
 * The first time after now at which an earlier run evaluated rules, so that the clock must have been set back since.
 * @returns null if there is none
 */
export const recordedAhead = async (select: SelectSeries, now: Ms): Promise<Ms | null> => {
  const [series] = await select(LAST_AT, isOwn, now + TOLERANCE_MS, LATEST);
  return series?.samples[0]?.at ?? null;
};
