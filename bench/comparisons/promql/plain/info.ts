import { matcherTest } from '#lib/model/series/matcher.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Call } from '#lib/query/promql/ast.ts';
import { infoSelector } from '#lib/query/promql/info.ts';

import { instants } from './selection.ts';
import type { Query } from './selection.ts';
import { keyOf, nameless, only } from './vector.ts';
import type { Element, Vector } from './vector.ts';

const targetOf = ({ labels }: Element): string => keyOf(only(labels, ['instance', 'job']));

/** `info`, for targets that have at most one series of `target_info`. */
export const withInfo = (query: Query, call: Call, vector: Vector, at: Ms): Vector => {
  const selector = infoSelector(call);
  const found = instants(query, selector, at);
  const wanted = selector.matchers.filter(({ name }) => name !== '__name__');
  const names = wanted.map(({ name }) => name);
  return vector.flatMap((element) => {
    if (element.labels.__name__ === 'target_info') return [element];
    const info = found.find((each) => targetOf(each) === targetOf(element));
    if (info === undefined) return wanted.every((matcher) => matcherTest(matcher)('')) ? [element] : [];
    const added = names.length === 0 ? nameless(info.labels) : only(info.labels, names);
    return [{ labels: { ...added, ...element.labels }, value: element.value }];
  });
};
