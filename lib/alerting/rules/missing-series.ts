import { message } from '#lib/messages/message.ts';
import type { Matcher } from '#lib/model/series/matcher.ts';
import type { Text } from '#lib/model/text.ts';
import type { Ms } from '#lib/model/time.ts';

import { allNeedsOf } from './missing-samples.ts';
import type { Need } from './missing-samples.ts';

/** What series there are. */
export interface SeriesIndex {
  /** The values of a label among the series that match. @param withinMs null: ever */
  readonly values: (
    label: string,
    matchers: readonly Matcher[],
    withinMs: Ms | null,
  ) => Promise<readonly string[]>;
  /** The text among some that was probably meant. */
  readonly nearest: (text: string, among: readonly string[]) => string | undefined;
}

const LOOKBACK_MS: Ms = 300_000;
const MAX_SELECTORS = 20;
/** These have series only while something is wrong. */
const OCCASIONAL =
  /^(?:ALERTS(?:_FOR_STATE)?|quorate_(?:node_(?:degraded|unstable|flapping|crash_looping|clock_skew_seconds|unobserved)|cluster_(?:finding|writes_refused|unobserved|restarted_leaders)|member_(?:alarm|finding|partly_unread)|monitor_trouble|redis_data_lost|maintenance_overdue_nodes))$/;

const matcherText = ({ name, op, value }: Matcher): string => `${name}${op}${JSON.stringify(value)}`;

const suggestion = (nearest: string | undefined): Text[] =>
  nearest === undefined ? [] : [message('rule.nearest', { nearest })];

const explain = async ({ selector, backMs }: Need, { values, nearest }: SeriesIndex): Promise<Text[]> => {
  const { name, matchers } = selector;
  const has = async (some: readonly Matcher[], withinMs: Ms | null): Promise<boolean> =>
    (await values('__name__', some, withinMs)).length > 0;
  const spanMs = backMs + LOOKBACK_MS;
  if (OCCASIONAL.test(name) || (await has(matchers, spanMs))) return [];
  const { named = [], filters = [] } = Object.groupBy(matchers, (each) =>
    name !== '' && each.name === '__name__' ? 'named' : 'filters',
  );
  const series = filters.length === 0 ? name : `${name}{${filters.map(matcherText).join(', ')}}`;
  if (await has(matchers, null)) return [message('rule.stopped', { series, spanMs })];
  if (name === '') return [message('rule.no-series', { series })];
  if (!(await has(named, null)))
    return [
      message('rule.unknown-metric', { metric: name }),
      ...suggestion(nearest(name, await values('__name__', [], null))),
    ];
  for (const filter of filters)
    if (!(await has([...named, filter], null)))
      return [
        message('rule.no-series', { series: `${name}{${matcherText(filter)}}` }),
        ...suggestion(
          filter.op === '=' ? nearest(filter.value, await values(filter.name, named, null)) : undefined,
        ),
      ];
  return [message('rule.no-series', { series })];
};

/**
 * Says why an expression can't return anything at present: series that it needs don't exist. Empty: they do.
 * @throws PromqlError
 */
export const missingSeries = async (expr: string, index: SeriesIndex): Promise<Text[]> => {
  const needs = allNeedsOf(expr, () => []);
  const reasons: Text[][] = [];
  for (const need of needs.slice(0, MAX_SELECTORS)) {
    const reason = await explain(need, index);
    if (reason.length > 0 && !need.isOptional) return reason;
    if (need.isOptional) reasons.push(reason);
  }
  // One side of `or` is enough, and these functions need no series.
  const hasOtherWay = needs.length > MAX_SELECTORS || /\b(?:vector|absent\w*)\s*\(/.test(expr);
  return hasOtherWay || reasons.some(({ length }) => length === 0) ? [] : (reasons[0] ?? []);
};

/**
 * The ids of the clusters and checks that an expression asks Quorate's own series for. Their series outlast them by minutes.
 * @throws PromqlError
 */
export const clustersNamedIn = (expr: string): string[] => [
  ...new Set(
    allNeedsOf(expr, () => []).flatMap(({ selector: { name, matchers } }) =>
      matchers.flatMap((each) =>
        name.startsWith('quorate_') && each.name === 'cluster' && each.op === '=' ? each.value : [],
      ),
    ),
  ),
];
