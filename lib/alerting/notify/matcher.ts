import { RE2JS } from 're2js';

import { satisfies } from '#lib/model/alerts/alert-matching.ts';
import type { AlertContext } from '#lib/model/alerts/alert-matching.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { Labels } from '#lib/model/series/labels.ts';

/** A condition on one label of an alert. A missing label counts as empty. */
export interface LabelMatcher {
  readonly name: string;
  readonly op: '=' | '!=' | '=~' | '!~';
  readonly value: string;
}

/** An invalid matcher. For a syntax error, the message contains the position. */
export class MatcherError extends Error {}

const OPERATORS = ['=~', '!~', '!=', '='] as const;
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', '"': '"', '\\': '\\' };
const CLASSIC_NAME = /^[a-zA-Z_][a-zA-Z0-9_]*$/;
const RESERVED = /[\s{}!=~,"'`\\]/;

/** Scans a list of matchers from left to right. Positions in errors count characters from 1. */
const createScanner = (text: string) => {
  let at = 0;
  const fail = (message: string): never => {
    throw new MatcherError(`${message} at character ${at + 1} of ${text}`);
  };
  const skipSpace = (): void => {
    while (/\s/.test(text.charAt(at))) at += 1;
  };
  const take = (token: string): boolean => {
    skipSpace();
    if (!text.startsWith(token, at)) return false;
    at += token.length;
    return true;
  };
  const quoted = (): string => {
    let value = '';
    at += 1;
    for (;;) {
      const char = text.charAt(at);
      if (char === '') return fail('the quotation mark is not closed');
      at += 1;
      if (char === '"') return value;
      if (char !== '\\') value += char;
      else {
        const next = text.charAt(at);
        at += 1;
        // Unknown escapes stay as they are, as in Alertmanager, so that patterns can contain \.
        value += ESCAPES[next] ?? `\\${next}`;
      }
    }
  };
  const bare = (isEnd: (char: string) => boolean): string => {
    const start = at;
    while (at < text.length && !isEnd(text.charAt(at))) at += 1;
    return text.slice(start, at);
  };
  return {
    fail,
    skipSpace,
    take,
    quoted,
    bare,
    isAtEnd: () => at >= text.length,
    char: () => text.charAt(at),
  };
};
type Scanner = ReturnType<typeof createScanner>;

const readMatcher = (scanner: Scanner): LabelMatcher => {
  scanner.skipSpace();
  const name = scanner.char() === '"' ? scanner.quoted() : scanner.bare((char) => RESERVED.test(char));
  if (name === '') return scanner.fail('a label name is missing');
  const op = OPERATORS.find((operator) => scanner.take(operator));
  if (op === undefined) return scanner.fail('one of = != =~ !~ is missing');
  scanner.skipSpace();
  const value =
    scanner.char() === '"'
      ? scanner.quoted()
      : scanner.bare((char) => char === ',' || char === '}' || char === '"').trimEnd();
  const matcher = { name, op, value };
  patternOf(matcher);
  return matcher;
};

/**
 * Parses Alertmanager's matchers: `severity="critical"`, `a=~"b|c"`, `{a="b", c!~"d"}`. Label names with special
 * characters are quoted (Alertmanager documentation, "Configuration", `<matcher>`).
 * @throws MatcherError
 */
export const parseMatchers = (text: string): LabelMatcher[] => {
  const scanner = createScanner(text);
  const isBraced = scanner.take('{');
  const matchers: LabelMatcher[] = [];
  for (;;) {
    scanner.skipSpace();
    if (isBraced && scanner.take('}')) break;
    if (scanner.isAtEnd()) {
      if (isBraced) scanner.fail('the brace is not closed');
      break;
    }
    if (matchers.length > 0 && !scanner.take(',')) scanner.fail('a comma is missing');
    scanner.skipSpace();
    // A trailing comma is allowed.
    if (matchers.length > 0 && ((isBraced && scanner.char() === '}') || scanner.isAtEnd())) continue;
    matchers.push(readMatcher(scanner));
  }
  scanner.skipSpace();
  if (!scanner.isAtEnd()) scanner.fail('nothing may follow the closing brace');
  return matchers;
};

const patterns = new WeakMap<LabelMatcher, RE2JS | null>();
const patternOf = (matcher: LabelMatcher): RE2JS | null => {
  const known = patterns.get(matcher);
  if (known !== undefined) return known;
  let pattern: RE2JS | null = null;
  if (matcher.op === '=~' || matcher.op === '!~')
    try {
      pattern = RE2JS.compile(`^(?:${matcher.value})$`);
    } catch (cause) {
      throw new MatcherError(
        `${matcher.name}${matcher.op}"${matcher.value}" is no regular expression of RE2: ${messageOf(cause)}`,
      );
    }
  patterns.set(matcher, pattern);
  return pattern;
};

/** Whether an alert satisfies every matcher. */
export const matchesAll = (
  matchers: readonly LabelMatcher[],
  labels: Labels,
  context: AlertContext = {},
): boolean =>
  matchers.every((matcher) => {
    const pattern = patternOf(matcher);
    const fits = (value: string): boolean =>
      pattern === null ? value === matcher.value : pattern.matches(value);
    return satisfies(matcher, fits, matchers, labels, context);
  });

/** Formats matchers as in Alertmanager's group keys: `{a="b",c!~"d"}`. */
export const matchersText = (matchers: readonly LabelMatcher[]): string =>
  `{${matchers
    .map(
      ({ name, op, value }) =>
        `${CLASSIC_NAME.test(name) ? name : JSON.stringify(name)}${op}${JSON.stringify(value)}`,
    )
    .join(',')}}`;
