import { satisfies } from './alert-matching.ts';
import type { AlertContext } from './alert-matching.ts';
import type { Labels } from '../series/labels.ts';
import { compileRegex, regexSize } from '../strings/regex.ts';
import type { TextTest } from '../strings/regex.ts';
import { namesBy, NO_TITLES } from '../titles.ts';
import type { Titles } from '../titles.ts';

/** The fields of a current or past alert that a filter evaluates. */
export interface Filtered extends AlertContext {
  readonly rule: string;
  readonly labels: Labels;
}
export type AlertFilter = (alert: Filtered) => boolean;

const TERM =
  /(?<name>[A-Za-z_]\w*)\s*(?<sign>[=!]~|!?=)\s*(?:"(?<quoted>(?:[^"\\]|\\.)*)"|(?<bare>[^\s,{}"]+))|(?<word>[^\s,{}]+)/g;
const OPS = ['=', '!=', '=~', '!~'] as const;
/** A pattern is compiled at each keystroke, and tried on all alerts. */
const MAX_PATTERN_SIZE = 2000;

/** Each term reads all labels of all alerts. */
export const MAX_FILTER_TERMS = 10;

export const countTerms = (text: string): number => text.match(TERM)?.length ?? 0;

/** The escapes of Alertmanager's matchers. Other backslashes stay. */
const unescaped = (text: string): string =>
  text.replaceAll(/\\(["\\n])/g, (_all, char: string) => (char === 'n' ? '\n' : char));

/** An invalid pattern, such as one that is still being typed, fits nothing. */
const patternTest = (pattern: string): TextTest => {
  const compiled = regexSize(pattern) > MAX_PATTERN_SIZE ? null : compileRegex(pattern);
  return compiled !== null && 'test' in compiled ? compiled.test : () => false;
};

const wordFilter = (word: string, titles: Titles): AlertFilter => {
  const part = word.toLowerCase();
  const nameOf = namesBy(titles);
  const contains = (value: string): boolean =>
    [value, nameOf('subject', value)].some((text) => text.toLowerCase().includes(part));
  return ({ rule, labels, clusters = [] }) =>
    contains(rule) || clusters.some(contains) || Object.values(labels).some(contains);
};

/**
 * Parses a user's alert filter: words that the name, a label or its title must contain, and matchers as in a silence. All terms
 * must match; an empty filter matches every alert.
 * @param externalLabels what alerts have where they lack a label of their own
 */
export const alertFilter = (
  text: string,
  externalLabels: Labels = {},
  titles: Titles = NO_TITLES,
): AlertFilter => {
  const found = [...text.matchAll(TERM)].map(({ groups = {} }) => groups);
  const all = found.map(({ name = '' }) => ({ name }));
  const terms = found.map(({ name, sign, quoted, bare = '', word = '' }): AlertFilter => {
    const op = OPS.find((each) => each === sign);
    if (name === undefined || op === undefined) return wordFilter(word, titles);
    const matcher = { name, op, value: quoted === undefined ? bare : unescaped(quoted) };
    const fits: TextTest = op.endsWith('~') ? patternTest(matcher.value) : (value) => value === matcher.value;
    return (alert) => {
      const labels = name === 'alertname' ? { alertname: alert.rule } : alert.labels;
      return satisfies(matcher, fits, all, Object.hasOwn(labels, name) ? labels : externalLabels, alert);
    };
  });
  return (alert) => terms.every((term) => term(alert));
};
