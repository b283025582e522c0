import { RE2JS } from 're2js';

import { messageOf } from '../message-of.ts';

/** Tests a whole text. Compiled once per matcher. */
export type TextTest = (text: string) => boolean;

const META = /[\\.+*?()|[\]{}^$]/;
/** Alternatives without other meta characters: `a|b|c`. */
const LITERALS = /^[^\\.+*?()[\]{}^$]*$/;

/** A fast test for a literal with `.*` or `.+` before or after it; null for other patterns. */
const affix = (pattern: string): TextTest | null => {
  const wild = /^(\.[*+])?([^\\.+*?()|[\]{}^$]*)(\.[*+])?$/.exec(pattern);
  if (wild === null) return null;
  const [, before, literal = '', after] = wild;
  if (literal === '') return null;
  const least = (before === '.+' ? 1 : 0) + (after === '.+' ? 1 : 0) + literal.length;
  if (before !== undefined && after !== undefined && least === literal.length)
    return (text) => text.includes(literal);
  if (before !== undefined && after !== undefined) return null;
  return before === undefined
    ? (text) => text.startsWith(literal) && text.length >= least
    : (text) => text.endsWith(literal) && text.length >= least;
};

const quick = (pattern: string): TextTest | null => {
  if (!META.test(pattern)) return (text) => text === pattern;
  if (pattern === '.*') return () => true;
  if (pattern === '.+') return (text) => text !== '';
  if (LITERALS.test(pattern)) {
    const choices = new Set(pattern.split('|'));
    return (text) => choices.has(text);
  }
  return affix(pattern);
};

/** Larger patterns take more than a tenth of a second to compile. */
export const MAX_REGEX_SIZE = 100_000;

const ELEMENT = /\\.|\[(?:\\.|[^\]\\])*\]|\{(\d+)(?:,(\d*))?\}|[^]/g;

/**
 * The approximate number of instructions in a compiled pattern; 0 for plain text. Repetitions are expanded:
 * `a{100}` counts as 100 instructions.
 */
export const regexSize = (pattern: string): number => {
  if (!META.test(pattern)) return 0;
  const groups = [0]; // the sizes of the open groups, outermost first
  let last = 0;
  const grow = (size: number): void => void (groups[groups.length - 1] = (groups.at(-1) ?? 0) + size);
  for (const [element, least, most] of pattern.matchAll(ELEMENT)) {
    if (element === '(') groups.push(0);
    else if (element === ')') {
      last = groups.length > 1 ? (groups.pop() ?? 0) : 1;
      grow(last);
    } else if (least !== undefined) {
      const times = Math.max(1, Number(least), Number(most ?? 0));
      grow(last * (times - 1));
      last *= times;
    } else {
      last = 1;
      grow(1);
    }
  }
  return groups.reduce((sum, size) => sum + size, 0);
};

const TIDY = /^error parsing regexp: /;

/** What is wrong with a pattern by itself; null: nothing. */
const errorIn = (pattern: string): string | null => {
  try {
    RE2JS.compile(pattern);
    return null;
  } catch (error) {
    return messageOf(error);
  }
};

/**
 * Compiles an RE2 pattern that must match the whole text. The dot also matches newlines (Prometheus 3).
 * @returns the test, or an error in Go's wording
 */
export const compileRegex = (pattern: string): { readonly test: TextTest } | { readonly error: string } => {
  const fast = quick(pattern);
  if (fast !== null) return { test: fast };
  const refused = (reason: string) => ({ error: `error parsing regexp: ${reason.replace(TIDY, '')}` });
  // `a)|(b` would only be valid within our own parentheses.
  const unbalanced = pattern.includes(')') ? errorIn(pattern) : null;
  if (unbalanced !== null) return refused(unbalanced);
  try {
    const compiled = RE2JS.compile(`^(?s:${pattern})$`);
    return { test: (text) => compiled.testExact(text) };
  } catch (error) {
    return refused(errorIn(pattern) ?? messageOf(error));
  }
};
