import type { Matcher } from '#lib/model/series/matcher.ts';

import { chainOf } from './ast.ts';
import type { Expr, VectorSelector } from './ast.ts';
import { PromqlError } from './error.ts';

/**
 * Adds a matcher to each selector, so that an expression can only read the series that it selects.
 * @throws PromqlError if the expression reads series that it doesn't select
 */
export const restrictExpr = (expr: Expr, matcher: Matcher): Expr => {
  const restrict = (inner: Expr): Expr => restrictExpr(inner, matcher);
  const select = (selector: VectorSelector): VectorSelector => ({
    ...selector,
    matchers: [...selector.matchers, matcher],
  });
  switch (expr.kind) {
    case 'number':
    case 'string':
      return expr;
    case 'selector':
      return select(expr);
    case 'matrix':
      return { ...expr, selector: select(expr.selector) };
    case 'paren':
    case 'unary':
    case 'subquery':
      return { ...expr, expr: restrict(expr.expr) };
    case 'binary': {
      const { first, operations } = chainOf(expr);
      return operations.reduce<Expr>(
        (left, operation) => ({ ...operation, left, right: restrict(operation.right) }),
        restrict(first),
      );
    }
    case 'call':
      if (expr.name === 'info')
        throw new PromqlError('info() also reads other series, which this API token may not', expr.place);
      return { ...expr, args: expr.args.map(restrict) };
    case 'aggregate':
      return {
        ...expr,
        param: expr.param === null ? null : restrict(expr.param),
        expr: restrict(expr.expr),
      };
  }
};
