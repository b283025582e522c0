import { matcherTest } from '#lib/model/series/matcher.ts';
import type { Matcher } from '#lib/model/series/matcher.ts';

import { LEVEL_LABEL, LEVELS, levelPattern } from './level.ts';
import type { LabelFilter, LinesExpr, Stage } from './logql/ast.ts';

/** A part of a line: its text, the word for its level, a label of its stream, or a label of the stream or the line. */
export type Part =
  | { readonly of: 'text' | 'level' }
  | { readonly of: 'stream' | 'line'; readonly name: string };

/** Compares a part with a text. `regex` is RE2, and may match anywhere. */
export interface Comparison {
  readonly type: 'equals' | 'contains' | 'regex';
  readonly part: Part;
  readonly text: string;
}

/** What a server that doesn't understand LogQL is asked for. `and` of nothing is true, and `or` of nothing is false. */
export type Condition =
  | Comparison
  | { readonly type: 'not'; readonly inner: Condition }
  | { readonly type: 'and'; readonly all: readonly Condition[] }
  | { readonly type: 'or'; readonly all: readonly Condition[] };

const not = (inner: Condition): Condition => ({ type: 'not', inner });

const ofLabel = (of: 'stream' | 'line', { name, op, value }: Matcher): Condition => {
  const part = { of, name };
  const inner: Comparison = op.endsWith('~')
    ? { type: 'regex', part, text: `^(?s:${value})$` }
    : { type: 'equals', part, text: value };
  return op.startsWith('!') ? not(inner) : inner;
};

/** Servers have the words of the senders, such as `WARNING` for `warn`. */
const ofLevel = (matcher: Matcher): Condition => {
  const isWanted = matcherTest(matcher);
  const includesUnknown = isWanted('unknown');
  const levels = LEVELS.filter((level) => isWanted(level) !== includesUnknown);
  const named: Condition =
    levels.length === 0
      ? { type: 'or', all: [] }
      : { type: 'regex', part: { of: 'level' }, text: levelPattern(levels) };
  return includesUnknown ? not(named) : named;
};

const ofFilter = (filter: LabelFilter): Condition | null => {
  if (filter.type === 'compares') return null;
  if (filter.type === 'matches')
    return filter.matcher.name === LEVEL_LABEL ? ofLevel(filter.matcher) : ofLabel('line', filter.matcher);
  const [left, right] = [ofFilter(filter.left), ofFilter(filter.right)];
  return left === null || right === null ? null : { type: filter.type, all: [left, right] };
};

const ofStage = (stage: Stage): Condition | null => {
  if (stage.type === 'filter') return ofFilter(stage.filter);
  if (stage.type !== 'line' || stage.op.endsWith('>')) return null;
  const type = stage.op.endsWith('~') ? 'regex' : 'contains';
  const all = stage.texts.map((text): Comparison => ({ type, part: { of: 'text' }, text }));
  return stage.op.startsWith('!') ? not({ type: 'or', all }) : { type: 'or', all };
};

/** The conditions of a stream selector. */
export const streamConditions = (matchers: readonly Matcher[]): Condition[] =>
  matchers.map((matcher) => ofLabel('stream', matcher));

/**
 * Divides an expression into the conditions that it begins with, which a server can test, and the stages from the first
 * other one on, such as `| json`.
 */
export const splitStages = ({
  matchers,
  stages,
}: LinesExpr): { readonly conditions: readonly Condition[]; readonly rest: readonly Stage[] } => {
  const conditions = streamConditions(matchers);
  for (const [i, stage] of stages.entries()) {
    const condition = ofStage(stage);
    if (condition === null) return { conditions, rest: stages.slice(i) };
    conditions.push(condition);
  }
  return { conditions, rest: [] };
};
