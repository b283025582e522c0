import { timeGrid } from '#lib/model/time-grid.ts';
import { parseDuration } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';

import { isReduced } from './dashboard.ts';
import type { Panel, Query } from './dashboard.ts';
import { isLast } from './reducers.ts';
import type { Labels, Question } from './source.ts';
import { builtIns, fillVariables, variablesIn } from './variables.ts';
import type { Choices } from './variables.ts';
import { Withheld } from './withheld.ts';

/** For series that Quorate doesn't scrape itself: the default of Prometheus. */
export const ASSUMED_SCRAPE_MS = 60_000;
export const REFRESH_MS = 10_000;
const MAX_SERIES = 500;
const MAX_INSTANT_SERIES = 5000;

/** What a panel is shown for. */
export interface Scope {
  readonly at: Ms;
  readonly spanMs: Ms;
  readonly choices: Choices;
  /** The scrape interval of each job. */
  readonly scrapeMs: Readonly<Record<string, Ms>>;
}

/** The longest scrape interval of each job. @param jobs also those that Quorate doesn't scrape itself */
export const scrapeIntervals = (
  targets: readonly { readonly labels: Labels; readonly scrapeInterval: string }[],
  jobs: readonly string[],
): Scope['scrapeMs'] => {
  const scraped = new Map<string, Ms>();
  for (const {
    labels: { job = '' },
    scrapeInterval,
  } of targets)
    scraped.set(job, Math.max(scraped.get(job) ?? 0, parseDuration(scrapeInterval) ?? ASSUMED_SCRAPE_MS));
  return Object.fromEntries([...jobs.map((job) => [job, ASSUMED_SCRAPE_MS] as const), ...scraped]);
};

/** The longest interval of the jobs that an expression names, or of all if one of its ranges names none. */
export const scrapeIntervalOf = (expr: string, scrapeMs: Scope['scrapeMs']): Ms => {
  const known = new Map(Object.entries(scrapeMs));
  const intervals = [...expr.matchAll(/(\{[^{}]*\}\s*)?\[\d+[a-z]/g)].flatMap(([, matchers = '']) => {
    const [, operator, names = ''] = /\bjob\s*(=~?)\s*["']\(?([^"'*+?[()]*)\)?["']/.exec(matchers) ?? [];
    if (operator === undefined) return [...known.values()];
    return names
      .replaceAll('\\', '')
      .split('|')
      .map((job) => known.get(job) ?? ASSUMED_SCRAPE_MS);
  });
  return Math.max(0, ...intervals) || ASSUMED_SCRAPE_MS;
};

/** A duration as Grafana allows it in options: `5m`, `>5m`, `now-5m`, or seconds. Null: anything else. */
export const optionMs = (text: string): Ms | null =>
  parseDuration(
    text
      .trim()
      .replace(/^(?:>|now-)/, '')
      .replace(/^\d+$/, '$&s'),
  );

/** @throws Withheld */
export const durationOf = (text: string | undefined, choices: Choices): Ms => {
  const ms = text === undefined ? 0 : optionMs(fillVariables(text, choices));
  if (ms === null) throw new Withheld('duration', text ?? '');
  return ms;
};

export const hasTimeAxis = ({ kind }: Panel): boolean =>
  ['lines', 'stacked', 'states', 'heat'].includes(kind);

/** A "last" value is read at the end of the range, so that a series that has ended doesn't pass for the present. */
const isInstant = (panel: Panel, query: Query): boolean => {
  const isOfLines = query.language === 'logql' && query.expr.trimStart().startsWith('{');
  if (hasTimeAxis(panel) || isOfLines) return false;
  if (query.isInstant === true) return true;
  if (panel.transformations?.some(({ id }) => id === 'reduce' || id === 'groupBy') === true) return false;
  if (isReduced(panel.kind)) return isLast(panel.reducer ?? 'last');
  return query.format !== 'table' && (panel.transformations ?? []).length === 0;
};

/**
 * What to evaluate for each query of a panel. Those of a chart share their steps.
 * @throws Withheld
 */
export const questionsOf = (panel: Panel, scope: Scope): Question[] => {
  const known = { ...builtIns(timeGrid(scope.at, scope.spanMs), ASSUMED_SCRAPE_MS), ...scope.choices };
  const at = scope.at - durationOf(panel.shift, known);
  const spanMs = durationOf(panel.range, known) || scope.spanMs;
  const grid = timeGrid(at, spanMs);
  const finestMs = Math.max(grid.stepMs, Math.ceil(spanMs / (panel.maxPoints ?? Infinity) / 1000) * 1000);
  const planned = panel.queries.map((query) => {
    const minStepMs = durationOf(query.minStep, known);
    const scrapeMs =
      query.language === 'logql' ? 0 : scrapeIntervalOf(fillVariables(query.expr, known), scope.scrapeMs);
    // A window of one step must hold the two samples that a rate needs.
    const windowMs = variablesIn(query.expr).includes('__interval') && minStepMs === 0 ? 2 * scrapeMs : 0;
    const stepMs = Math.max(finestMs, minStepMs, windowMs);
    const own = builtIns({ from: at - spanMs, to: at, stepMs }, Math.max(scrapeMs, minStepMs));
    const auto = query.isInstant === true && own.__range !== undefined ? { __auto: own.__range } : {};
    return { query, stepMs, expr: fillVariables(query.expr, { ...own, ...auto, ...scope.choices }) };
  });
  const sharedMs = Math.min(...planned.map(({ stepMs }) => stepMs));
  return planned.map(({ query, expr, stepMs: ownMs }) => {
    const { language } = query;
    const stepMs = hasTimeAxis(panel) ? sharedMs : ownMs;
    if (isInstant(panel, query))
      return { expr, language, from: at, to: at, stepMs, isInstant: true, limit: MAX_INSTANT_SERIES };
    // Short steps keep their places as time passes. With long ones, the last value would be old.
    const to = hasTimeAxis(panel) && grid.stepMs <= REFRESH_MS ? grid.to : at;
    // Each point stands for the step before it, so a sum must not have one at the start of the range.
    const steps =
      Math.max(1, Math.round(spanMs / stepMs)) - (panel.reducer === 'sum' && isReduced(panel.kind) ? 1 : 0);
    return { expr, language, from: to - steps * stepMs, to, stepMs, isInstant: false, limit: MAX_SERIES };
  });
};
