import type { SyntaxNode } from '@lezer/common';
import { parser } from '@prometheus-io/lezer-promql';

import type { Expr } from './ast.ts';
import { checkTypes } from './check.ts';
import { PromqlError } from './error.ts';
import { lex, type Token } from './lex.ts';
import { MAX_DEPTH, TOO_DEEP } from './node.ts';
import { createPlacer } from './place.ts';
import { plainText } from './plain-text.ts';
import { MAX_REGEX_SIZE, regexSize } from '#lib/model/strings/regex.ts';
import { syntaxError } from './syntax-error.ts';
import { readExpr } from './tree.ts';

const MAX_CHARACTERS = 2_000_000;
/** Parsing more takes longer than a second. */
const MAX_WORDS = 80_000;

/**
 * The first token nested too deeply in parentheses and signs. The grammar has its own limit, but reports a
 * misleading error.
 */
const tooDeep = (tokens: readonly Token[]): Token | undefined => {
  let parens = 0;
  let signs = 0;
  return tokens.find(({ kind, text }) => {
    if (kind === 'mark') parens += text === '(' ? 1 : text === ')' ? -1 : 0;
    signs = text === '-' || text === '+' ? signs + 1 : 0;
    return parens + signs > MAX_DEPTH;
  });
};

/**
 * The first token at which the query's regular expressions are too large in total. Counts every string, whether it
 * is a pattern or not, so that an oversized pattern is never compiled.
 */
const firstLargeRegex = (tokens: readonly Token[]): Token | undefined => {
  let size = 0;
  return tokens.find(({ kind, text }) => {
    if (kind === 'string') size += regexSize(text);
    return size > MAX_REGEX_SIZE;
  });
};

/** An editor's parser recovers from errors; this one stops at them. */
const strictParser = parser.configure({ strict: true });

const firstErrorNode = (top: SyntaxNode): number | null => {
  let first: number | null = null;
  top.cursor().iterate((node) => {
    if (node.type.isError && (first === null || node.from < first)) first = node.from;
  });
  return first;
};

/** The root expression, or the position at which the grammar fails. */
const readTree = (text: string): { readonly root: SyntaxNode | null } | { readonly stuckAt: number } => {
  try {
    const { topNode } = strictParser.parse(text);
    const stuckAt = firstErrorNode(topNode);
    return stuckAt === null ? { root: topNode.firstChild } : { stuckAt };
  } catch (error) {
    const stuck = error instanceof SyntaxError ? /^No parse at (\d+)$/.exec(error.message) : null;
    if (stuck === null) throw error;
    return { stuckAt: Number(stuck[1]) };
  }
};

/**
 * Parses a PromQL query and checks its types (Prometheus documentation, "Querying basics"; grammar: Prometheus's
 * own for editors).
 * @throws PromqlError for the first error, with Prometheus's message and position
 */
export const parsePromql = (text: string): Expr => {
  const placeOf = createPlacer(text);
  if (text === '') throw new PromqlError('no expression found in input', placeOf(0, 0), 'unknown position');
  if (text.length > MAX_CHARACTERS)
    throw new PromqlError(`the query has more than ${MAX_CHARACTERS} characters`, placeOf(0, 0));
  const { tokens, error } = lex(text);
  const large = firstLargeRegex(tokens);
  if (large !== undefined)
    throw new PromqlError('regular expressions of the query are too large', placeOf(large.from, large.to));
  const end = error?.offset ?? text.length;
  const deep = tooDeep(tokens);
  if (deep !== undefined) throw new PromqlError(TOO_DEEP, placeOf(deep.from, deep.to));
  const plain = plainText(text, tokens, end, placeOf);
  if (tokens.length > MAX_WORDS)
    throw new PromqlError(`the query has more than ${MAX_WORDS} words`, placeOf(0, 0));
  const tree = readTree(plain);
  if ('stuckAt' in tree) {
    const index = tokens.findIndex((token) => token.from >= tree.stuckAt);
    if (error !== null && index === -1) throw error;
    throw syntaxError(tokens, index === -1 ? tokens.length : index, end, placeOf);
  }
  if (error !== null) throw error;
  if (tree.root === null) throw new PromqlError('no expression found in input', placeOf(0, 0));
  const expr = readExpr(tree.root, { text, placeOf });
  checkTypes(expr);
  return expr;
};
