import type { SyntaxNode } from '@lezer/common';
import { parser } from '@prometheus-io/lezer-promql';

/** A part of a query. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

export interface WrittenMatcher extends Span {
  readonly name: string;
  readonly op: string;
  readonly value: string;
  readonly text: string;
}

/** A selector as a query writes it, so that it can be changed without reformatting the rest. */
export interface WrittenSelector extends Span {
  /** Empty: its name is among the matchers. */
  readonly metric: string;
  readonly matchers: readonly WrittenMatcher[];
  /** The smallest instant vector around it: itself with its offset, or the call that takes its range. */
  readonly vector: Span;
}

const MODIFIERS: ReadonlySet<string | undefined> = new Set([
  'MatrixSelector',
  'OffsetExpr',
  'StepInvariantExpr',
]);

const vectorOf = (selector: SyntaxNode): Span => {
  let [node, isRange] = [selector, false];
  for (; node.parent !== null && MODIFIERS.has(node.parent.name); node = node.parent)
    isRange ||= node.parent.name === 'MatrixSelector';
  const { from, to } = (isRange ? node.parent?.parent : null) ?? node;
  return { from, to };
};

const unquoted = (text: string): string =>
  text.startsWith('`') ? text.slice(1, -1) : text.slice(1, -1).replaceAll(/\\([\\"'])/g, '$1');

/** The selectors of a query, from left to right. */
export const selectorsIn = (query: string): WrittenSelector[] => {
  const textOf = (node: Span | null): string => (node === null ? '' : query.slice(node.from, node.to));
  const matcherOf = (node: SyntaxNode): WrittenMatcher => ({
    from: node.from,
    to: node.to,
    name: textOf(node.getChild('LabelName')),
    op: textOf(node.getChild('MatchOp')),
    value: unquoted(textOf(node.getChild('StringLiteral'))),
    text: textOf(node),
  });
  const found: WrittenSelector[] = [];
  parser.parse(query).iterate({
    enter: ({ name, node }) => {
      if (name !== 'VectorSelector') return;
      const matchers: WrittenMatcher[] = [];
      for (let each = node.getChild('LabelMatchers')?.firstChild; each != null; each = each.nextSibling)
        if (each.name !== 'LineComment') matchers.push(matcherOf(each));
      const metric = textOf(node.getChild('Identifier'));
      found.push({ from: node.from, to: node.to, metric, matchers, vector: vectorOf(node) });
    },
  });
  return found;
};

/** The text of a selector with these matchers. */
export const selectorText = (metric: string, matchers: readonly { readonly text: string }[]): string =>
  matchers.length === 0 ? metric : `${metric}{${matchers.map(({ text }) => text).join(', ')}}`;

/** A query in which parts that don't overlap are replaced. */
export const replaced = (query: string, edits: readonly (Span & { readonly text: string })[]): string =>
  edits
    .toSorted((a, b) => b.from - a.from)
    .reduce((result, { from, to, text }) => result.slice(0, from) + text + result.slice(to), query);
