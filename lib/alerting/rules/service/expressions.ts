import { linkTo } from '#lib/alerting/link.ts';
import type { Named } from '#lib/alerting/alert-titles.ts';
import type { Topology } from '#lib/alerting/node-clusters.ts';
import type { AlertContent, RuleExample } from '#lib/alerting/service/services.ts';
import { inEnglish } from '#lib/messages/english.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';
import { instantQuery, parsePromql } from '#lib/query/promql/promql.ts';
import type { Queryable } from '#lib/query/promql/value.ts';
import { createQueryMemory, samplesInHeap } from '#lib/query/service/query-memory.ts';
import type { MemoryBounds } from '#lib/query/service/query-memory.ts';

import type { Templates } from '../alerting.ts';
import { exampleAlert } from '../example.ts';
import { limitText } from '../expr.ts';
import { readable } from '../readable-templates.ts';
import { vectorOf } from '../series.ts';
import { createTemplates } from '../template/alert-template.ts';
import { createTerms } from '../terms.ts';

const MAX_PARSED = 2000;
/** Separate from the memory for user queries, so that those can't keep rules from being evaluated. */
const RULES_HEAP_SHARE = 0.2;

/** Caches parsed expressions, because rules are evaluated repeatedly. */
const createParsed = () => {
  const parsed = new Map<string, ReturnType<typeof parsePromql>>();
  return (text: string) => {
    const known = parsed.get(text);
    if (known !== undefined) return known;
    if (parsed.size >= MAX_PARSED) parsed.clear();
    const expr = parsePromql(text);
    parsed.set(text, expr);
    return expr;
  };
};

export interface ExpressionOptions {
  readonly queryable: Queryable;
  readonly named: () => Named & Topology;
  readonly externalLabels: () => Labels;
  readonly externalUrl: () => string;
}

/** Evaluates the expressions and the templates of rules. */
export const createExpressions = ({ queryable, named, externalLabels, externalUrl }: ExpressionOptions) => {
  const parsed = createParsed();
  const memory = createQueryMemory(samplesInHeap(RULES_HEAP_SHARE));
  const query = (expr: string, at: Ms) =>
    memory.bounded((bounds) => instantQuery(parsed(expr), queryable, at, { ...bounds, isValueOnly: true }));
  const plain = (evaluate = query): Templates =>
    createTemplates({
      externalLabels: externalLabels(),
      externalUrl: linkTo(externalUrl()),
      *query(expr, at) {
        return vectorOf(yield* evaluate(expr, at));
      },
    });
  let current = plain();
  const termsOf = createTerms((expr) => limitText(expr, parsed), named);
  const templates = (of = current): Templates => readable(of, { named: named(), termsOf, render: inEnglish });
  return {
    query,
    termsOf,
    templates: (): Templates => templates(),
    /** Call it when the external labels or the external URL have changed. */
    configure: (): void => void (current = plain()),
    /** @param bounds those of a user's query, since a draft must not take the memory of the rules */
    example: ({ series, ...draft }: RuleExample, at: Ms, bounds: MemoryBounds): Task<AlertContent> =>
      exampleAlert(draft, series, at, {
        templates: templates(plain((expr, when) => instantQuery(parsePromql(expr), queryable, when, bounds))),
        named: named(),
        externalLabels: externalLabels(),
      }),
  };
};
