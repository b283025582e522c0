import { QUANTITY, UNIT } from '../alerts/rule-annotations.ts';
import { LIMIT_METRICS } from '../risks/limit.ts';
import type { Labels } from '../series/labels.ts';
import { scaleOf, UNIT_IDS } from '../units/scales.ts';
import { outlineOf, unitOf } from '../units/unit-of.ts';
import { comparisonIn, measuredPart } from './comparison.ts';
import type { Comparison } from './comparison.ts';
import { subjectOf } from './condition.ts';
import type { Subject } from './condition.ts';
import { SIGNALS } from './signals.ts';

/** What a rule measures. */
export interface Quantity {
  /** Null: the rule compares nothing, and has no subject. */
  readonly comparison: Comparison | null;
  readonly subject: Subject | null;
  /** What its author calls it; empty: nothing. */
  readonly title: string;
  /** Empty: it isn't known. */
  readonly unit: string;
}

/** `bytes` is left to mean binary multiples, as in dashboards. */
const SPELLINGS: ReadonlyMap<string, string> = new Map([
  ['seconds', 's'],
  ['milliseconds', 'ms'],
  ['ratio', 'percentunit'],
]);
const HUMANIZED = /\$value\s*\|\s*humanize(Percentage|Duration)|humanize(Percentage|Duration)\s+\$value\b/;
/** What is used of a limit, or what is free. */
const LIMIT_SHARE = new RegExp(
  `^(?:1 - )?(?:max *)?\\((?:${LIMIT_METRICS.settledShare} or )?${LIMIT_METRICS.usedShare}\\)$`,
);
const TIME_SPAN = /^(?=[^*/%^]*$).*(?:-\s*time\(\)|time\(\)\s*-)/s;

const unitOfQuery = (query: string, subject: Subject): string => {
  if (subject.kind === 'signal') return SIGNALS[subject.signal].unit ?? '';
  const unit = unitOf(subject.kind === 'query' ? measuredPart(query) : query);
  if (unit !== null) return UNIT_IDS[unit];
  if (LIMIT_SHARE.test(outlineOf(query))) return 'percentunit';
  if (subject.kind === 'query') return TIME_SPAN.test(outlineOf(query)) ? 's' : '';
  if (subject.whole !== null) return '';
  if (subject.window !== '') return subject.metric.endsWith('_bytes_total') ? 'Bps' : '';
  return /^quorate_\w+_ratio$/.test(subject.metric) ? 'percentunit' : '';
};

/** The same rules are described at each evaluation, and in each refresh of their list. */
const known = new Map<string, Omit<Quantity, 'title'>>();
let knownCharacters = 0;
const MAX_CHARACTERS = 4_000_000;

const read = (expr: string): Omit<Quantity, 'title'> => {
  const comparison = comparisonIn(expr);
  if (comparison === null) return { comparison, subject: null, unit: '' };
  const subject = subjectOf(comparison.query);
  return { comparison, subject, unit: unitOfQuery(comparison.query, subject) };
};

const remember = (expr: string): Omit<Quantity, 'title'> => {
  if (knownCharacters > MAX_CHARACTERS) known.clear();
  knownCharacters = (known.size === 0 ? 0 : knownCharacters) + Math.max(expr.length, 200);
  const found = read(expr);
  known.set(expr, found);
  return found;
};

/** The unit is that of the rule's annotation, or else follows from its query, or from how its templates write the value. */
export const quantityOf = ({
  expr,
  annotations,
}: {
  readonly expr: string;
  readonly annotations: Labels;
}): Quantity => {
  const found = known.get(expr) ?? remember(expr);
  const { [UNIT]: unit = '', [QUANTITY]: title = '', summary = '', description = '' } = annotations;
  const [, piped, called = piped] = HUMANIZED.exec(`${summary} ${description}`) ?? [];
  const humanized = called === undefined ? '' : called === 'Duration' ? 's' : 'percentunit';
  return { ...found, title, unit: (SPELLINGS.get(unit) ?? unit) || found.unit || humanized };
};

/** Whether two units measure the same in different sizes, as `s` and `ms` do. Naming a value in the other one doesn't convert it. */
export const isOtherSize = (unit: string, other: string): boolean => {
  const [a, b] = [scaleOf(unit), scaleOf(other)];
  const [symbol = '', otherSymbol = ''] = [a.multiples[0]?.[1], b.multiples[0]?.[1]];
  return (
    symbol.toLowerCase() === otherSymbol.toLowerCase() && (a.factor !== b.factor || symbol !== otherSymbol)
  );
};

/** The unit that a rule's query returns, if the rule names another size of it; otherwise null. */
export const contradictedUnit = (rule: Parameters<typeof quantityOf>[0]): string | null => {
  const { unit } = quantityOf({ expr: rule.expr, annotations: {} });
  return unit !== '' && isOtherSize(unit, quantityOf(rule).unit) ? unit : null;
};
