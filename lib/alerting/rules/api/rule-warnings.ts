import 'server-only';

import { LRUCache } from 'lru-cache';

import { live } from '#lib/alerting/api/services.ts';
import { nodeSnapshot } from '#lib/detection/api/snapshot.ts';
import type { State } from '#lib/detection/api/state.ts';
import { textDto } from '#lib/http/dto.ts';
import { promptOr } from '#lib/http/prompt.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { message } from '#lib/messages/message.ts';
import { listedHostsIn } from '#lib/model/rules/host-queries.ts';
import { contradictedUnit, quantityOf } from '#lib/model/rules/quantity.ts';
import { SIGNALS } from '#lib/model/rules/signals.ts';
import type { QuerySource } from '#lib/model/series/query-source.ts';
import type { Text } from '#lib/model/text.ts';
import { checkIn } from '#lib/model/titles.ts';
import { live as liveQueries } from '#lib/query/api/services.ts';
import { byJaroWinkler } from '#lib/query/service/search-scores.ts';

import { checkExpr } from '../expr.ts';
import { clustersNamedIn, missingSeries } from '../missing-series.ts';
import type { SeriesIndex } from '../missing-series.ts';
import { overridden } from '../overrides/overrides.ts';
import type { Rule } from '../rule.ts';
import { unreachable } from '../unreachable.ts';
import type { RuleWarningsDto } from './schema.ts';

const MIN_SIMILARITY = 0.85;
/** Other stores would have to read their whole history. */
const REMOTE_MS = 86_400_000;

const nearest: SeriesIndex['nearest'] = (text, among) => {
  const scoreOf = byJaroWinkler(text);
  let best: { text?: string; score: number } = { score: MIN_SIMILARITY };
  for (const other of among) {
    const score = scoreOf(other);
    if (score > best.score) best = { text: other, score };
  }
  return best.text;
};

/** Who chose a signal hasn't mistyped a metric, and wants to know what to set up. */
const inTermsOfSignal = (expr: string, missing: Text[]): Text[] => {
  const { subject } = quantityOf({ expr, annotations: {} });
  const code = missing[0]?.code;
  if (subject?.kind !== 'signal' || code === undefined) return missing;
  const { needs } = SIGNALS[subject.signal];
  if (needs !== undefined && (code !== 'rule.stopped' || needs === 'write-check'))
    return [message(`rule.needs.${needs}`)];
  return code === 'rule.unknown-metric' ? [message('rule.needs.other')] : missing;
};

/** The thresholds of a rule, and of its overrides, that can't be reached. */
export const unreachableIn = (rule: Rule, lang: Lang): Text[] =>
  [
    rule,
    ...[...(rule.givenOverrides ?? []), ...(rule.overrides ?? [])]
      .filter(({ clusters }) => clusters !== undefined)
      .map((each) => overridden(rule, each)),
  ]
    .flatMap((each) => unreachable(each, lang))
    .slice(0, 1);

/** Why an expression returns nothing, if series are missing. A store that can't be asked gives no reason. */
export const missingSeriesOf = (expr: string, source: QuerySource = 'local'): Promise<Text[]> =>
  missingSeries(expr, {
    nearest,
    values: (label, matchers, withinMs) => {
      const isAllTime = withinMs === null && source === 'local';
      return liveQueries().queries.labelValues(
        label,
        matchers.length === 0 ? [] : [matchers],
        isAllTime ? Number.MIN_SAFE_INTEGER : Date.now() - (withinMs ?? REMOTE_MS),
        isAllTime ? Number.MAX_SAFE_INTEGER : Date.now(),
        { source, isConfined: false },
      );
    },
  }).then(
    (missing) => inTermsOfSignal(expr, missing),
    () => [],
  ); // the evaluation of the rule reports that

/** All readers of the list share the work. */
const recent = new LRUCache<string, Promise<Text[]>>({ max: 20_000, ttl: 30_000 });

/** Parsing thousands of rules for each request would be slow. */
const checked = new LRUCache<string, Text[]>({
  maxSize: 10_000_000,
  sizeCalculation: (_, key) => key.length,
});

const knownUnreachableIn = (rule: Rule, lang: Lang): Text[] => {
  const key = JSON.stringify([
    lang,
    rule.id,
    rule.expr,
    rule.annotations,
    rule.overrides,
    rule.givenOverrides,
  ]);
  const known = checked.get(key) ?? (checkExpr(rule.expr) === null ? unreachableIn(rule, lang) : []);
  checked.set(key, known);
  return known;
};

/** @param monitored empty: it isn't known, as before the first plan or while thread `watch` is busy */
const unmonitoredIn = (expr: string, monitored: State['clusters']): Text[] =>
  clustersNamedIn(expr).flatMap((cluster) => {
    if (checkIn(live().naming(), cluster)?.node === null)
      return message('rule.unmonitored', { cluster, state: 'paused' });
    const isGone = cluster !== '' && monitored.size > 0 && !monitored.has(cluster);
    return isGone ? message('rule.unmonitored', { cluster, state: 'gone' }) : [];
  });

/** Where a rule from a chart doesn't do what its author meant. */
const misleadingIn = (rule: Rule): Text[] => {
  const { comparison, unit, title } = quantityOf(rule);
  const { cluster } = rule.labels;
  const returned = contradictedUnit(rule);
  return [
    ...(cluster !== undefined && title !== '' && listedHostsIn(comparison?.query ?? '') !== null
      ? [message('rule.listed-hosts', { cluster })]
      : []),
    ...(returned === null ? [] : [message('rule.other-unit', { unit, returned })]),
  ];
};

/** The rules of users that lack their series or mislead, thresholds out of reach, and overrides that can't act. */
export const readRuleWarnings = async (lang: Lang): Promise<RuleWarningsDto> => {
  const found = await live().rules.overrideWarnings();
  const state = await promptOr(nodeSnapshot(live(), null).state(), null);
  const clusters: State['clusters'] = state?.clusters ?? new Map();
  for (const { source, querySource, rules } of (await live().rules.list()).groups)
    for (const { rule, alerts } of rules) {
      const never = rule.enabled && rule.kind === 'alert' ? knownUnreachableIn(rule, lang) : [];
      if (never.length > 0) found.push({ id: rule.id, warnings: never });
      const misleading = rule.enabled && source === 'ui' ? misleadingIn(rule) : [];
      if (misleading.length > 0) found.push({ id: rule.id, warnings: misleading });
      if (!rule.enabled || alerts.length + never.length > 0 || (source !== 'ui' && source !== 'file'))
        continue;
      const key = `${querySource} ${rule.expr}`;
      if (!recent.has(key)) recent.set(key, missingSeriesOf(rule.expr, querySource));
      const gone = source === 'ui' && querySource !== 'remote' ? unmonitoredIn(rule.expr, clusters) : [];
      const missing = (await recent.get(key)) ?? [];
      // A cluster that never had series is probably mistyped, and gets a suggestion.
      const warnings =
        gone.length === 0 || missing.some(({ code }) => code === 'rule.no-series') ? missing : gone;
      if (warnings.length > 0) found.push({ id: rule.id, warnings });
    }
  return {
    rules: Array.from(
      Map.groupBy(found, ({ id }) => id),
      ([id, own]) => ({
        id,
        warnings: own.flatMap(({ warnings }) => warnings.map((each) => textDto(each, lang))),
      }),
    ),
  };
};
