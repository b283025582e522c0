import 'server-only';

import { LRUCache } from 'lru-cache';

import { live } from '#lib/alerting/api/services.ts';
import { nodeSnapshot } from '#lib/detection/api/snapshot.ts';
import type { State } from '#lib/detection/api/state.ts';
import { textDto } from '#lib/http/dto.ts';
import { promptOr } from '#lib/http/prompt.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { message } from '#lib/messages/message.ts';
import type { QuerySource } from '#lib/model/series/query-source.ts';
import type { Text } from '#lib/model/text.ts';
import { checkIn } from '#lib/model/titles.ts';
import { live as liveQueries } from '#lib/query/api/services.ts';
import { byJaroWinkler } from '#lib/query/service/search-scores.ts';

import { clustersNamedIn, missingSeries } from '../missing-series.ts';
import type { SeriesIndex } from '../missing-series.ts';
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
  }).catch(() => []); // the evaluation of the rule reports that

/** All readers of the list share the work. */
const recent = new LRUCache<string, Promise<Text[]>>({ max: 20_000, ttl: 30_000 });

/** @param monitored empty: it isn't known, as before the first plan or while thread `watch` is busy */
const unmonitoredIn = (expr: string, monitored: State['clusters']): Text[] =>
  clustersNamedIn(expr).flatMap((cluster) => {
    if (checkIn(live().naming(), cluster)?.node === null)
      return message('rule.unmonitored', { cluster, state: 'paused' });
    const isGone = cluster !== '' && monitored.size > 0 && !monitored.has(cluster);
    return isGone ? message('rule.unmonitored', { cluster, state: 'gone' }) : [];
  });

/** The rules of users that lack their series, and overrides that can't act. */
export const readRuleWarnings = async (lang: Lang): Promise<RuleWarningsDto> => {
  const found = await live().rules.overrideWarnings();
  const state = await promptOr(nodeSnapshot(live(), null).state(), null);
  const clusters: State['clusters'] = state?.clusters ?? new Map();
  for (const { source, querySource, rules } of (await live().rules.list()).groups)
    for (const { rule, alerts } of source === 'ui' || source === 'file' ? rules : []) {
      if (!rule.enabled || alerts.length > 0) continue;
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
    rules: found.map(({ id, warnings }) => ({ id, warnings: warnings.map((each) => textDto(each, lang)) })),
  };
};
