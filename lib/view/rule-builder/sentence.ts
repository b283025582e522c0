import type { RuleDraftDto, RuleDto } from '#lib/alerting/rules/api/schema.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { message } from '#lib/messages/message.ts';
import type { Translate } from '#lib/messages/translator.ts';
import { thresholdText } from '#lib/messages/unit-text.ts';
import {
  CRITICAL_HOURS,
  CRITICAL_THRESHOLD,
  HOURS,
  RESOLVE_WHEN,
} from '#lib/model/alerts/rule-annotations.ts';
import { OP_WORDS } from '#lib/model/rules/comparison.ts';
import type { ComparisonOp } from '#lib/model/rules/comparison.ts';
import { selectorOf } from '#lib/model/rules/condition.ts';
import type { MetricSubject } from '#lib/model/rules/condition.ts';
import { dayRanges, parseHours } from '#lib/model/rules/hours.ts';
import { recoveryOf } from '#lib/model/rules/levels.ts';
import { quantityOf } from '#lib/model/rules/quantity.ts';
import type { Quantity } from '#lib/model/rules/quantity.ts';
import { listIn, scopeIn } from '#lib/model/rules/scope.ts';
import { SIGNALS } from '#lib/model/rules/signals.ts';

export type Described = Pick<RuleDraftDto, 'kind' | 'name' | 'expr' | 'forMs' | 'labels' | 'annotations'> &
  Partial<Pick<RuleDto, 'source' | 'builtin' | 'overrides'>>;

const MAX_QUERY = 70;
/** A parameter may be Latin or Chinese, and only the first needs spaces around it. */
const BETWEEN_CHINESE = /(?<=[\u3400-\u9fff\uff09]) (?=[\u3400-\u9fff])/g;

/** The short name of a day of the week. Sunday is 0. */
export const dayName = (day: number, lang: Lang): string =>
  new Date(Date.UTC(2023, 0, 1 + day)).toLocaleDateString(lang, { weekday: 'short', timeZone: 'UTC' });

const metricText = (subject: MetricSubject, unit: string, write: Translate): string | null => {
  const { metric, filters, window, aggregation, by, whole } = subject;
  let what = selectorOf(metric, filters);
  if (whole !== null && unit !== 'percentunit') return null;
  if (whole !== null)
    what = write(message('sentence.share', { what, whole: selectorOf(whole.metric, whole.filters) }));
  else if (window !== '') what = write(message('sentence.rate', { what }));
  if (whole === null && aggregation !== '')
    what = write(message('sentence.aggregated', { what, aggregation }));
  return by.length === 0 ? what : write(message('sentence.by', { what, labels: by.join(', ') }));
};

/** What the query of a chart selects. A list is named as such, whichever cluster it came from. */
const scopeOf = (
  query: string,
  write: Translate,
): { readonly kind: string; readonly name: string } | null => {
  const { values: [name, ...others] = [] } = listIn(query) ?? {};
  return name === undefined
    ? scopeIn(query)
    : { kind: 'list', name: write(message('sentence.list', { name, count: others.length })) };
};

/** What a user's rule measures, and of what. */
const subjectText = ({ subject, title, unit }: Quantity, query: string, write: Translate): string => {
  const of = (what: string, scope: ReturnType<typeof scopeOf>): string =>
    scope === null ? what : write(message('sentence.of', { what, kind: scope.kind, name: scope.name }));
  if (subject?.kind === 'signal') {
    const what = title || write(message(`builder.signal.${subject.signal}`));
    const { scope: kind } = SIGNALS[subject.signal];
    return of(
      what,
      subject.scope === ''
        ? { kind: 'any', name: write(message('builder.any', { label: kind })) }
        : { kind, name: subject.scope },
    );
  }
  if (title !== '') return of(title, scopeOf(query, write));
  const text = subject?.kind === 'metric' ? metricText(subject, unit, write) : null;
  return text ?? (query.length > MAX_QUERY ? `${query.slice(0, MAX_QUERY)}…` : query);
};

const hoursText = ({ annotations }: Described, write: Translate, lang: Lang): string[] => {
  const hours = parseHours(annotations[HOURS] ?? '');
  if (hours === null) return [];
  const days = dayRanges(hours.days, (day) => dayName(day, lang)).map((range) => range.join('–'));
  const params = { hours: `${days.join(', ')} ${hours.from}–${hours.to} (${hours.timeZone})` };
  return [
    write(message(CRITICAL_HOURS in annotations ? 'sentence.warning-hours' : 'sentence.hours', params)),
  ];
};

/** What a rule that comes with Quorate watches; null: it is a user's. */
const watchedBy = ({ source, name }: Described, write: Translate): string | null => {
  const code = `builtin.${name}`;
  const text = source === 'builtin' || source === 'objective' ? write({ code, params: {} }) : code;
  return text === code ? null : text;
};

/** The threshold of a built-in rule for all clusters. */
const tunedThreshold = ({ builtin, overrides = [] }: Described): number | null =>
  [...(builtin?.given ?? []), ...overrides].findLast(
    ({ clusters, threshold }) => clusters === undefined && threshold !== undefined,
  )?.threshold ??
  builtin?.threshold ??
  null;

/**
 * An alerting rule in words: `Disk use of any host above 80% for 2 min; critical above 90%`.
 * Null: only its PromQL says what it does.
 */
export const sentenceOf = (rule: Described, translate: Translate, lang: Lang): string | null => {
  const write: Translate = (text) => translate(text).replace(BETWEEN_CHINESE, '');
  const quantity = quantityOf(rule);
  const { comparison, subject, title, unit } = quantity;
  const past = (op: ComparisonOp, threshold: number): string =>
    `${write(message('builder.op', { op: OP_WORDS[op] }))} ${thresholdText(threshold, unit, lang)}`;
  const stated = (what: string, limit: string | null): string => {
    const condition = limit === null ? what : write(message('sentence.limit', { what, limit }));
    return rule.forMs === 0 ? condition : write(message('sentence.for', { condition, forMs: rule.forMs }));
  };
  if (rule.kind === 'record') return null;
  const watched = watchedBy(rule, write);
  const tuned = tunedThreshold(rule);
  if (watched !== null)
    return stated(watched, comparison === null || tuned === null ? null : past(comparison.op, tuned));
  if (comparison === null || !Number.isFinite(comparison.threshold) || !comparison.isWhole) return null;
  const what = subjectText(quantity, comparison.query, write);
  // The name of a metric keeps its case, and so does that of a subject, which comes first in Chinese.
  const isWord = subject?.kind === 'signal' || title !== '' || /^[a-z]+ (?:of|per) /.test(what);
  const critical = rule.annotations[CRITICAL_THRESHOLD];
  const recovery = recoveryOf(rule);
  return [
    stated(
      isWord && lang === 'en' ? what.replace(/^./, (first) => first.toUpperCase()) : what,
      past(comparison.op, comparison.threshold),
    ),
    ...(critical === undefined
      ? []
      : [write(message('sentence.critical', { limit: past(comparison.op, Number(critical)) }))]),
    ...(recovery === null
      ? []
      : [write(message('sentence.recovery', { threshold: thresholdText(recovery.threshold, unit, lang) }))]),
    ...(recovery === null && RESOLVE_WHEN in rule.annotations
      ? [write(message('sentence.resolve-condition'))]
      : []),
    ...hoursText(rule, write, lang),
  ].join(lang === 'zh' ? '；' : '; ');
};
