import type { TimeGrid } from '#lib/model/time-grid.ts';

import { merge } from './combine.ts';
import type { Panel } from './dashboard.ts';
import { isQueryKind } from './dashboard.ts';
import { styled } from './display.ts';
import type { StyledField } from './display.ts';
import { sortRows } from './frame.ts';
import type { Frame } from './frame.ts';
import { patternOf } from './pattern.ts';
import { hasTimeAxis, questionsOf } from './questions.ts';
import type { Scope } from './questions.ts';
import { framesOf } from './result-frames.ts';
import type { Answered } from './result-frames.ts';
import { seriesText } from './source.ts';
import type { Question, Result, Source } from './source.ts';
import { transform } from './transform.ts';
import { TransformationSchema } from './transformation.ts';
import type { Transformation } from './transformation.ts';
import { fillPattern, fillText } from './variables.ts';
import type { Choices } from './variables.ts';
import { Withheld } from './withheld.ts';

/** All that a panel draws. */
export interface PanelData<Answer extends Result = Result> {
  readonly frames: readonly (readonly StyledField[])[];
  /** Matches the fields whose values are shown; null: those with numbers. */
  readonly fields: RegExp | null;
  readonly grid: TimeGrid;
  readonly isInstant: boolean;
  readonly answers: readonly { readonly expr: string; readonly ref: string; readonly answer: Answer }[];
  /** Of queries that failed while the others can stand alone. */
  readonly errors: readonly unknown[];
  /** How many series or lines of a query are shown if it has more. */
  readonly cutAt: number | null;
}

/** The name of a query that has none of its own. */
export const refOf = (index: number): string =>
  index < 26 ? String.fromCodePoint(65 + index) : String(index + 1);

const filledStep = (step: Transformation, choices: Choices): Transformation => {
  const filtersByPattern =
    step.id === 'filterByValue' && step.options.filters?.some(({ config }) => config.id === 'regex');
  const patterns = filtersByPattern === true ? ['value'] : ['regex', 'pattern'];
  const fill = (key: string, value: unknown): unknown =>
    typeof value === 'string' ? (patterns.includes(key) ? fillPattern : fillText)(value, choices) : value;
  return TransformationSchema.parse(JSON.parse(JSON.stringify(step), fill));
};

/** Series without a legend are named by the labels in which they differ. */
const withShortTitles = (frames: PanelData['frames']): PanelData['frames'] => {
  const isUnnamed = ({ title, labels }: StyledField): boolean =>
    labels !== undefined && title === seriesText(labels);
  const all = frames
    .flat()
    .filter(isUnnamed)
    .map(({ labels = {} }) => labels);
  const differing = [...new Set(all.flatMap(Object.keys))]
    .sort()
    .filter((name) => all.some((labels) => labels[name] !== all[0]?.[name]));
  const titleOf = ({ labels = {} }: StyledField): string =>
    (differing.length === 0 ? Object.values(labels) : differing.flatMap((name) => labels[name] ?? [])).join(
      ' · ',
    );
  return frames.map((frame) =>
    frame.map((field) => (isUnnamed(field) ? { ...field, title: titleOf(field) || field.title } : field)),
  );
};

/** Whether a table lists the present value of each series, rather than columns. */
export const isList = ({ kind, transformations = [] }: Panel, frames: readonly Frame[]): boolean =>
  kind === 'table' &&
  transformations.length === 0 &&
  frames.every((frame) => frame.some(({ labels }) => labels !== undefined));

const shape = (panel: Panel, answers: readonly Answered[], choices: Choices): PanelData['frames'] => {
  let frames = transform(
    framesOf(answers),
    (panel.transformations ?? []).map((step) => filledStep(step, choices)),
  );
  if (panel.kind === 'logs' && frames.length > 0) frames = [sortRows(merge(frames), 'Time', true)];
  if (panel.kind === 'table' && frames.length > 1 && !isList(panel, frames)) frames = [merge(frames)];
  const isShown = ({ style, type }: StyledField): boolean =>
    style.isHidden !== true || (type === 'time' && hasTimeAxis(panel));
  return withShortTitles(
    frames.map((frame) => frame.map((field) => styled(field, panel, choices)).filter(isShown)),
  );
};

/** Whether a missing series would change what the others show. */
const needsAll = ({ kind, transformations = [], overrides = [] }: Panel): boolean =>
  ['stacked', 'pie', 'heat'].includes(kind) ||
  transformations.length > 0 ||
  overrides.some(({ style }) => (style.stack ?? 'none') !== 'none');

/** Whether a panel has queries whose results it may show. */
export const isQueried = ({ kind, gaps = [] }: Panel): boolean =>
  isQueryKind(kind) && !gaps.some(({ hidesData }) => hidesData);

/**
 * Gets the answers to the questions of a panel, and applies its transformations and styles.
 * @param unitOf the unit of an expression, for panels that name none
 * @throws Withheld, or the error of a query without which the others would mislead
 */
export const answerPanel = async <Answer extends Result>(
  panel: Panel,
  questions: readonly Question[],
  scope: Pick<Scope, 'at' | 'choices'>,
  ask: (question: Question, index: number) => Promise<Answer>,
  unitOf: (expr: string) => string,
): Promise<PanelData<Answer>> => {
  const errors: unknown[] = [];
  const results = await Promise.all(
    questions.map((question, i) =>
      ask({ ...question, limit: question.limit + 1 }, i).catch((cause: unknown) => void errors.push(cause)),
    ),
  );
  if (errors.length > 0 && (needsAll(panel) || errors.length === questions.length)) throw errors[0];
  const answers = questions.flatMap(({ expr, limit }, i) => {
    const [answer, query] = [results[i], panel.queries[i]];
    if (answer === undefined || query === undefined) return [];
    if (
      !['lines', 'stacked', 'heat'].includes(panel.kind) &&
      answer.series.some(({ histograms = [] }) => histograms.length > 0)
    )
      throw new Withheld('histogram', expr);
    // A chart would draw all series of a table as one line.
    const format =
      query.format === 'table' && hasTimeAxis(panel) && answer.series.length > 1 ? undefined : query.format;
    const result = {
      ...answer,
      series: answer.series.slice(0, limit),
      ...(answer.lines && { lines: answer.lines.slice(0, limit) }),
    };
    return {
      expr,
      limit,
      answer,
      result,
      format,
      ref: query.ref ?? refOf(i),
      legend: fillText(query.legend, scope.choices),
      unit: unitOf(expr),
    };
  });
  const cut = answers.find(({ answer, limit }) => (answer.lines ?? answer.series).length > limit);
  const isSummarized =
    panel.reducer !== undefined && (cut?.format === 'table' || cut?.answer.lines !== undefined);
  if (cut !== undefined && (needsAll(panel) || isSummarized))
    throw new Withheld('truncated', String(cut.limit));
  const { from, to, stepMs } = questions[0] ?? { from: scope.at, to: scope.at, stepMs: 1 };
  return {
    frames: shape(panel, answers, scope.choices),
    fields: panel.fields === undefined ? null : patternOf(fillPattern(panel.fields, scope.choices)),
    grid: { from, to, stepMs },
    isInstant: questions.every(({ isInstant }) => isInstant),
    answers: answers.map(({ expr, ref, answer }) => ({ expr, ref, answer })),
    errors,
    cutAt: cut?.limit ?? null,
  };
};

/** The same, with the questions of a scope and the answers of a source. */
export const loadPanel = async <Answer extends Result>(
  panel: Panel,
  scope: Scope,
  source: Source<Answer>,
  unitOf: (expr: string) => string = () => '',
): Promise<PanelData<Answer>> =>
  answerPanel(panel, questionsOf(panel, scope), scope, (question) => source.query(question), unitOf);
