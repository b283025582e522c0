import { RE2JS } from 're2js';

import { messageOf } from '#lib/model/message-of.ts';
import { MAX_REGEX_SIZE, regexSize } from '#lib/model/strings/regex.ts';

/** What a line filter compares. */
export interface TextSearch {
  readonly test: (text: string) => boolean;
  /** A text that each match contains, which finds lines faster; '' if there is none. */
  readonly literal: string;
  /** Whether the search is for `literal` and nothing else. */
  readonly isLiteral: boolean;
  /** Whether upper and lower case are the same. `literal` is in lower case then. */
  readonly ignoresCase: boolean;
}

/** What is wrong with a pattern in RE2's syntax; null: nothing. */
export const checkRegex = (pattern: string): string | null => {
  if (regexSize(pattern) > MAX_REGEX_SIZE) return 'the regular expression is too large';
  try {
    RE2JS.compile(pattern);
    return null;
  } catch (cause) {
    return messageOf(cause);
  }
};

const FLAGS = /^\(\?([ims]+)\)/;
/** What JavaScript doesn't have, or means differently. */
const FOREIGN = /\\[QEAzCpPax]|\[\[:|\[[^\]]*\[:|\(\?(?!:|P?<[A-Za-z_])/;

const ELEMENT = /\\(.)|\[(?:\\.|[^\]\\])*\]|\{\d+(?:,\d*)?\}|[^]/g;

const MAX_REPETITIONS = 32;
/** A character, an escape or a class that is repeated a fixed number of times. */
const REPEATED = /(\\.|\[(?:\\.|[^\]\\])*\]|[^\\()[\]{}*+?|^$])\{(\d+)(?:(,)(\d*))?\}/g;

/** Writes `\d{2,3}` as `\d\d\d?`, because the linear algorithm has no counters. */
const withoutCounts = (pattern: string): string =>
  pattern.replaceAll(REPEATED, (all, element: string, least: string, comma?: string, most?: string) => {
    const [from, to] = [Number(least), Number(most ?? '')];
    if (from > MAX_REPETITIONS || to > MAX_REPETITIONS) return all;
    const rest =
      comma === undefined ? '' : most === '' ? `${element}*` : `${element}?`.repeat(Math.max(0, to - from));
    return element.repeat(from) + rest;
  });

const CASED_RANGE = /([a-z])-([a-z])|([A-Z])-([A-Z])|\\.|([A-Za-z])/g;
const bothCases = (text: string): string => text.toLowerCase() + text.toUpperCase();

/** Writes `ab` as `[aA][bB]`, because the linear algorithm has no flag for it. */
const withoutCase = (pattern: string): string =>
  pattern.replaceAll(ELEMENT, (element) => {
    if (/^[A-Za-z]$/.test(element)) return `[${bothCases(element)}]`;
    if (!element.startsWith('[')) return element;
    return element.replaceAll(CASED_RANGE, (part) => (/^[A-Za-z]/.test(part) ? bothCases(part) : part));
  });

/** V8's own flag for the linear algorithm. */
const LINEAR: string = 'l';
/** Whether Node.js was started with `REGEXP_FLAGS`, as the server is. */
const hasLinear = (): boolean => {
  try {
    return new RegExp('', LINEAR).flags !== '';
  } catch {
    return false;
  }
};

/**
 * The same pattern for JavaScript's engine, which is much faster; null if it has none, or none that is always linear.
 * @returns the usual algorithm, and the linear one, which takes longer for most lines
 */
export const jsRegex = (pattern: string): { readonly fast: RegExp; readonly linear: RegExp } | null => {
  const given = new Set(FLAGS.exec(pattern)?.[1] ?? '');
  const ignoresCase = given.delete('i');
  const flags = [...given].join('');
  const body = withoutCounts(pattern.replace(FLAGS, ''));
  if (FOREIGN.test(body) || (ignoresCase && body.includes('(?'))) return null;
  const source = ignoresCase ? withoutCase(body) : body.replaceAll('(?P<', '(?<');
  try {
    return {
      fast: new RegExp(source, flags),
      linear: new RegExp(source, hasLinear() ? flags + LINEAR : flags),
    };
  } catch {
    return null;
  }
};

/** In longer lines, the usual algorithm may take seconds before it gives up. */
const LONG_LINE = 4096;

/** The longest text that all matches of a pattern without flags contain; '' if that isn't clear. */
const literalIn = (pattern: string): string => {
  let longest = '';
  let run = '';
  let depth = 0;
  const end = (): void => {
    if (run.length > longest.length) longest = run;
    run = '';
  };
  for (const [element, escaped] of pattern.matchAll(ELEMENT)) {
    if (element === '|' && depth === 0) return '';
    if (element === '(') depth += 1;
    if (element === ')') depth -= 1;
    const character = escaped === undefined ? element : /\W/.test(escaped) ? escaped : null;
    if (/^(?:[*?]|\{)/.test(element) && element !== '{') run = run.slice(0, -1); // the character before may be missing
    if (depth > 0 || character === null || (escaped === undefined && !/^[^\\.+*?()|[\]{}^$]$/.test(element)))
      end();
    else run += character;
  }
  end();
  return longest;
};

/** Compiles a regular expression that may match anywhere in a line. It must have been checked. */
export const compileLineRegex = (pattern: string): TextSearch => {
  const ignoresCase = FLAGS.exec(pattern)?.[1]?.includes('i') === true;
  const body = pattern.replace(FLAGS, '');
  const literal = ignoresCase ? literalIn(body).toLowerCase() : literalIn(body);
  const isLiteral = literal !== '' && literal.length === body.replaceAll(/\\(?=\W)/g, '').length;
  const regex = jsRegex(pattern);
  if (regex !== null) {
    const { fast, linear } = regex;
    const test = (text: string): boolean => (text.length > LONG_LINE ? linear : fast).test(text);
    return { test, literal, isLiteral, ignoresCase };
  }
  const compiled = RE2JS.compile(pattern);
  return { test: (text) => compiled.matcher(text).find(), literal, isLiteral, ignoresCase };
};
