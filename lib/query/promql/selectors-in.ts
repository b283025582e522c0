import type { Matcher } from '#lib/model/series/matcher.ts';

import { chainOf, type Expr } from './ast.ts';

/** The matchers of each selector in an expression. */
export const selectorsIn = (expr: Expr): (readonly Matcher[])[] => {
  switch (expr.kind) {
    case 'number':
    case 'string':
      return [];
    case 'selector':
      return [expr.matchers];
    case 'matrix':
      return [expr.selector.matchers];
    case 'paren':
    case 'unary':
    case 'subquery':
      return selectorsIn(expr.expr);
    case 'binary': {
      const { first, operations } = chainOf(expr);
      return [first, ...operations.map(({ right }) => right)].flatMap(selectorsIn);
    }
    case 'call':
      return expr.args.flatMap(selectorsIn);
    case 'aggregate':
      return [...(expr.param === null ? [] : selectorsIn(expr.param)), ...selectorsIn(expr.expr)];
  }
};
