import { LRUCache } from 'lru-cache';

import type { Expr } from '#lib/query/promql/ast.ts';
import { parsePromql } from '#lib/query/promql/promql.ts';

/** Of all queries that are kept. */
const MAX_CHARACTERS = 200_000;

/** Returns `parsePromql` with a cache: dashboards send the same queries again and again. */
export const createParsing = (): typeof parsePromql => {
  const parsed = new LRUCache<string, Expr>({
    maxSize: MAX_CHARACTERS,
    sizeCalculation: (_expr, text) => text.length,
  });
  return (text) => {
    let expr = parsed.get(text);
    if (expr === undefined) parsed.set(text, (expr = parsePromql(text)));
    return expr;
  };
};
