import { COUNTED_FILE_SYSTEMS } from '../risks/file-systems.ts';
import type { Matcher } from '../series/matcher.ts';
import { comparedPart, COMPARISONS } from './comparison.ts';
import type { ComparisonOp } from './comparison.ts';
import { SIGNAL_IDS, SIGNALS } from './signals.ts';
import type { SignalId } from './signals.ts';

export const MATCH_OPS = ['=', '!=', '=~', '!~'] as const;
export const AGGREGATIONS = ['sum', 'avg', 'max', 'min'] as const;

export interface SignalSubject {
  readonly kind: 'signal';
  readonly signal: SignalId;
  /** One cluster, host or service; empty: all. */
  readonly scope: string;
}
export interface Selection {
  readonly metric: string;
  readonly filters: readonly Matcher[];
}
export interface MetricSubject extends Selection {
  readonly kind: 'metric';
  /** The window of its rate, such as `5m`; empty: its own value. */
  readonly window: string;
  /** Empty: each series by itself. */
  readonly aggregation: (typeof AGGREGATIONS)[number] | '';
  /** The labels whose values are aggregated separately. */
  readonly by: readonly string[];
  /** For a share: what it is divided by, read and aggregated in the same way. */
  readonly whole: Selection | null;
}
export type Subject = SignalSubject | MetricSubject | { readonly kind: 'query'; readonly query: string };

/** What the builder edits. Only its expression is stored, so the two can't drift apart. */
export interface Condition {
  readonly subject: Subject;
  readonly op: ComparisonOp;
  /** A number, or empty until it is typed. */
  readonly threshold: string;
}

const STRING = String.raw`"(?:[^"\\\p{Cc}]|\\["\\bfnrt]|\\u[\da-f]{4})*"`;
const FILTER = new RegExp(String.raw`(\w+|${STRING})\s*(=~|!~|!=|=)\s*(${STRING})`, 'gu');
const SELECTOR = new RegExp(String.raw`^(?:([a-zA-Z_:][\w:]*)(?:\{(.*)\})?|\{(${STRING})(.*)\})$`, 'su');

const unquoted = (text: string): string => (text.startsWith('"') ? String(JSON.parse(text)) : text);
const filterText = ({ name, op, value }: Matcher): string =>
  `${/^[a-z_]\w*$/i.test(name) ? name : JSON.stringify(name)}${op}${JSON.stringify(value)}`;

/** The selector of a metric. Filters without a label are left out. */
export const selectorOf = (metric: string, filters: readonly Matcher[] = []): string => {
  const texts = filters.filter(({ name }) => name !== '').map(filterText);
  if (!/^[a-z_:][\w:]*$/i.test(metric)) return `{${[JSON.stringify(metric), ...texts].join(', ')}}`;
  return texts.length === 0 ? metric : `${metric}{${texts.join(', ')}}`;
};

const readingOf = ({ metric, filters }: Selection, { window, aggregation, by }: MetricSubject): string => {
  const selector = selectorOf(metric, filters);
  const each = window === '' ? selector : `rate(${selector}[${window}])`;
  return aggregation === ''
    ? each
    : `${aggregation}${by.length === 0 ? '' : ` by (${by.join(', ')}) `}(${each})`;
};

/** The PromQL of a subject; empty until it has its metrics. */
export const queryOf = (subject: Subject): string => {
  if (subject.kind === 'query') return subject.query;
  if (subject.kind === 'signal') {
    const { query, scope } = SIGNALS[subject.signal];
    return query(subject.scope === '' ? '' : filterText({ name: scope, op: '=', value: subject.scope }));
  }
  const parts = subject.whole === null ? [subject] : [subject, subject.whole];
  return parts.some(({ metric }) => metric === '')
    ? ''
    : parts.map((part) => readingOf(part, subject)).join(' / ');
};

/** The PromQL of a condition; empty until it has a metric. */
export const exprOf = ({ subject, op, threshold }: Condition): string =>
  queryOf(subject) === '' ? '' : `${queryOf(subject)} ${op} ${threshold}`;

const filtersIn = (text: string): Matcher[] =>
  [...text.matchAll(FILTER)].map(([, name = '', op, value = '']) => ({
    name: unquoted(name),
    op: MATCH_OPS.find((each) => each === op) ?? '=',
    value: unquoted(value),
  }));

const readingIn = (query: string): MetricSubject | null => {
  const [, written, by, each = query] =
    /^(sum|avg|max|min)(?: by \((\w+(?:, \w+)*)\) )?\((.*)\)$/s.exec(query) ?? [];
  const [, selector = each, window = ''] = /^rate\((.*)\[(\w+)\]\)$/s.exec(each) ?? [];
  const [, plain, inBraces = '', metric = plain, filters = inBraces] = SELECTOR.exec(selector) ?? [];
  return metric === undefined || /[^\s,]/.test(filters.replaceAll(FILTER, ''))
    ? null
    : {
        kind: 'metric',
        metric: unquoted(metric),
        filters: filtersIn(filters),
        window,
        aggregation: AGGREGATIONS.find((name) => name === written) ?? '',
        by: by?.split(', ') ?? [],
        whole: null,
      };
};

const metricSubjectOf = (query: string): MetricSubject | null => {
  const slash = query.replaceAll(new RegExp(STRING, 'gu'), (text) => '"'.repeat(text.length)).indexOf(' / ');
  if (slash === -1) return readingIn(query);
  const [part, whole] = [readingIn(query.slice(0, slash)), readingIn(query.slice(slash + 3))];
  if (part?.aggregation !== 'sum' || whole === null) return null;
  const share = { ...part, whole: { metric: whole.metric, filters: whole.filters } };
  return queryOf(share) === query ? share : null;
};

/** In the rules about disk use that releases up to 0.5.0 have stored. */
const FORMER_FILE_SYSTEMS = 'fstype!~"tmpfs|ramfs|devtmpfs|squashfs|iso9660|erofs"';

/** What the builder shows for a query. */
export const subjectOf = (query: string): Subject => {
  const filters = filtersIn(query);
  const signals = SIGNAL_IDS.map((signal): SignalSubject => ({
    kind: 'signal',
    signal,
    scope: filters.find(({ name }) => name === SIGNALS[signal].scope)?.value ?? '',
  }));
  const current = query.replace(FORMER_FILE_SYSTEMS, COUNTED_FILE_SYSTEMS);
  return (
    signals.find((each) => queryOf(each) === current) ?? metricSubjectOf(query) ?? { kind: 'query', query }
  );
};

const canBeCompared = (query: string): boolean => comparedPart(`${query} > 0`) === query;

/** The condition that an expression states; null: it isn't one comparison with a number. */
export const conditionOf = (expr: string): Condition | null => {
  const [, left = '', written, threshold = ''] =
    /^(.*?)([<>]=?|[=!]=)\s*(-?[\d.]+(?:e[-+]?\d+)?)?$/is.exec(expr.trim()) ?? [];
  const op = COMPARISONS.find((each) => each === written);
  return op !== undefined && canBeCompared(left.trim())
    ? { subject: subjectOf(left.trim()), op, threshold }
    : null;
};

/** The start of an alert on the query of a chart. Unless it compares already, its threshold is left to the user. */
export const alertExprFor = (query: string): string =>
  comparedPart(query) === query ? `${canBeCompared(query) ? query : `(${query})`} > ` : query;
