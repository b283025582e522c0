import 'server-only';

import { principal } from '#lib/http/principal.ts';
import { invalidParameter } from '#lib/http/prometheus/envelope.ts';
import type { Matcher } from '#lib/model/series/matcher.ts';

import { parsePromql, printExpr, PromqlError, restrictExpr } from '../promql/promql.ts';

/** What series must have if the sender may read only one cluster; null: any. */
const matcherOf = (): Matcher | null => {
  const { cluster } = principal();
  return cluster === null ? null : { name: 'cluster', op: '=', value: cluster };
};

/** An expression that reads only what the sender may. */
export const visibleQuery = (text: string): string => {
  const matcher = matcherOf();
  if (matcher === null) return text;
  try {
    return printExpr(restrictExpr(parsePromql(text), matcher));
  } catch (cause) {
    throw cause instanceof PromqlError ? invalidParameter('query', cause.text) : cause;
  }
};

/** Selectors of series that the sender may read. Without any, all of these. */
export const visibleSelectors = (
  selectors: readonly (readonly Matcher[])[],
): readonly (readonly Matcher[])[] => {
  const matcher = matcherOf();
  if (matcher === null) return selectors;
  return selectors.length === 0 ? [[matcher]] : selectors.map((matchers) => [...matchers, matcher]);
};
