import type { SyntaxNode } from '@lezer/common';
import { parser } from '@prometheus-io/lezer-promql';

/** What returns series. Numbers, texts and parentheses explain themselves. */
const PARTS: ReadonlySet<string> = new Set([
  'AggregateExpr',
  'BinaryExpr',
  'FunctionCall',
  'VectorSelector',
  'MatrixSelector',
  'SubqueryExpr',
  'OffsetExpr',
  'StepInvariantExpr',
]);
const RANGES: ReadonlySet<string> = new Set(['MatrixSelector', 'SubqueryExpr']);
const MAX_PARTS = 30;

/** A part of an expression that returns series. */
export interface Part {
  readonly text: string;
  readonly depth: number;
  readonly isRange: boolean;
}

/** The parts of an expression that return series, each before those that it consists of. */
export const partsOf = (expr: string): Part[] => {
  const parts: Part[] = [];
  const visit = (node: SyntaxNode, depth: number): void => {
    const isPart = PARTS.has(node.name);
    // An offset or a range belongs to the selector that it follows.
    const isWhole =
      node.parent !== null && /^(?:MatrixSelector|OffsetExpr|StepInvariantExpr)$/.test(node.parent.name);
    if (isPart && !isWhole)
      parts.push({
        text: expr.slice(node.from, node.to).replace(/\s+/g, ' '),
        depth,
        isRange: RANGES.has(node.name) || RANGES.has(node.firstChild?.name ?? ''),
      });
    for (let child = node.firstChild; child !== null; child = child.nextSibling)
      visit(child, isPart && !isWhole ? depth + 1 : depth);
  };
  visit(parser.parse(expr).topNode, 0);
  return parts.slice(0, MAX_PARTS);
};

/** Suggests a name for an alert about an expression: that of its first metric, as `Node load1`. */
export const alertNameFor = (expr: string): string => {
  let metric = '';
  parser
    .parse(expr)
    .cursor()
    .iterate((node) => {
      if (metric === '' && node.name === 'Identifier') metric = expr.slice(node.from, node.to);
    });
  return metric
    .replaceAll(/[_:]+/g, ' ')
    .trim()
    .replace(/^./, (first) => first.toUpperCase());
};
