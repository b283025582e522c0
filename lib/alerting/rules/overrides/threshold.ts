import type { Place } from '#lib/query/promql/ast.ts';
import { parsePromql } from '#lib/query/promql/promql.ts';

import { filteredPart, numberOf, withoutForecast } from '../expr.ts';

/** The number that a built-in rule compares with; null: it has none that can be changed. */
export const thresholdOf = (text: string): { readonly value: number; readonly place: Place } | null => {
  const expr = filteredPart(withoutForecast(parsePromql(text), text));
  // With another margin, an alert about the quorum would be untrue.
  if (expr.kind !== 'binary' || !/^[<>]=?$/.test(expr.op) || text.includes('quorum_margin')) return null;
  const { right } = expr;
  const limit = right.kind === 'binary' && right.op === '+' ? right.left : right;
  const value = numberOf(limit);
  return value === null ? null : { value, place: limit.place };
};

/** An expression with another threshold. One that has none stays as it is. */
export const withThreshold = (expr: string, threshold: number): string => {
  const place = thresholdOf(expr)?.place;
  return place === undefined ? expr : `${expr.slice(0, place.from)}${threshold}${expr.slice(place.to)}`;
};

/** A system's warning about a limit ends with the time left at which it fires by its forecast. Undefined: it stays. */
export const withTimeLeft = (expr: string, seconds: number | undefined): string =>
  seconds === undefined ? expr : expr.replace(/\S+$/, String(seconds));
