import { matcherTest } from '#lib/model/series/matcher.ts';

import type { CompareOp, LabelFilter, LineFilter, Stage } from './ast.ts';
import { compileParser } from './extract.ts';
import type { Line } from './line.ts';
import { compileLinePattern } from './line-pattern.ts';
import { compileLineRegex } from './line-regex.ts';
import type { TextSearch } from './line-regex.ts';
import { bytesOf, secondsOf } from './units.ts';

/** A line filter, compiled. */
export interface LineSearch {
  readonly searches: readonly TextSearch[];
  /** Whether lines must match one of the searches, or none. */
  readonly isWanted: boolean;
}

const compileSearch = ({ op, texts }: LineFilter): LineSearch => ({
  isWanted: op.startsWith('|'),
  searches: texts.map((text) =>
    op.endsWith('~')
      ? compileLineRegex(text)
      : op.endsWith('>')
        ? compileLinePattern(text)
        : { test: (line) => line.includes(text), literal: text, isLiteral: true, ignoresCase: false },
  ),
});

export const passes = ({ searches, isWanted }: LineSearch, text: string): boolean => {
  for (const search of searches) if (search.test(text)) return isWanted;
  return !isWanted;
};

const COMPARE: Readonly<Record<CompareOp, (a: number, b: number) => boolean>> = {
  '=': (a, b) => a === b,
  '==': (a, b) => a === b,
  '!=': (a, b) => a !== b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
};

/** Reads a label's value as a number; null if it is none. */
export const convert = (text: string, unit: 'number' | 'duration' | 'bytes'): number | null => {
  const plain = text === '' ? Number.NaN : Number(text);
  if (!Number.isNaN(plain)) return plain;
  if (unit === 'number') return null;
  return unit === 'duration' ? secondsOf(text) : bytesOf(text);
};

export const compileLabelFilter = (filter: LabelFilter): ((line: Line) => boolean) => {
  if (filter.type === 'and' || filter.type === 'or') {
    const [left, right] = [compileLabelFilter(filter.left), compileLabelFilter(filter.right)];
    return filter.type === 'and' ? (line) => left(line) && right(line) : (line) => left(line) || right(line);
  }
  if (filter.type === 'matches') {
    const test = matcherTest(filter.matcher);
    return (line) => test(line.label(filter.matcher.name));
  }
  const compare = COMPARE[filter.op];
  return (line) => {
    const text = line.label(filter.name);
    if (text === '') return false;
    const value = convert(text, filter.unit);
    if (value !== null) return compare(value, filter.value);
    line.fail('LabelFilterErr', `${filter.name} is no ${filter.unit}: ${text}`);
    return true; // so that the error is seen
  };
};

const REFERENCE = /\{\{\s*(?:\.([A-Za-z_][A-Za-z0-9_]*)|(__line__))\s*\}\}/g;
const fill = (template: string, line: Line): string =>
  template.replaceAll(REFERENCE, (_, name: string | undefined) =>
    name === undefined ? line.text : line.label(name),
  );

// oxlint-disable-next-line no-control-regex
const COLORS = /\u001b\[[0-9;]*m/g;

type Step = (line: Line) => boolean;

const compileStage = (stage: Stage): Step => {
  switch (stage.type) {
    case 'line': {
      const search = compileSearch(stage);
      return (line) => passes(search, line.text);
    }
    case 'filter':
      return compileLabelFilter(stage.filter);
    case 'decolorize':
      return (line) => {
        line.text = line.text.replaceAll(COLORS, '');
        return true;
      };
    case 'line_format':
      return (line) => {
        line.text = fill(stage.template, line);
        return true;
      };
    case 'label_format':
      return (line) => {
        for (const { name, source, isTemplate } of stage.labels) {
          line.set(name, isTemplate ? fill(source, line) : line.label(source));
          if (!isTemplate) line.set(source, null);
        }
        return true;
      };
    case 'drop': {
      const labels = stage.labels.map(({ name, matcher }) => ({
        name,
        test: matcher === null ? () => true : matcherTest(matcher),
      }));
      return (line) => {
        for (const { name, test } of labels) if (test(line.label(name))) line.set(name, null);
        return true;
      };
    }
    case 'keep': {
      const kept = new Map(
        stage.labels.map(({ name, matcher }) => [name, matcher === null ? () => true : matcherTest(matcher)]),
      );
      return (line) => {
        for (const [name, value] of Object.entries(line.labels))
          if (kept.get(name)?.(value) !== true) line.set(name, null);
        return true;
      };
    }
    default: {
      const read = compileParser(stage);
      return (line) => {
        read(line);
        return true;
      };
    }
  }
};

/** The stages of an expression, compiled. */
export interface Pipeline {
  /** The line filters at the start, which need nothing but the text. */
  readonly searches: readonly LineSearch[];
  /** The stages after them. @returns whether the line is kept */
  readonly run: (line: Line) => boolean;
  /** Whether there are any. */
  readonly hasMore: boolean;
}

export const compilePipeline = (all: readonly Stage[]): Pipeline => {
  // Grafana drops errors, which there can't be before a label was read.
  const stages = all.filter((stage, i) => {
    const isFirst = all.slice(0, i).every(({ type }) => type === 'line' || type === 'drop');
    return !(
      isFirst &&
      stage.type === 'drop' &&
      stage.labels.every(({ name }) => name.startsWith('__error'))
    );
  });
  const first = stages.findIndex(({ type }) => type !== 'line');
  const searches = (first < 0 ? stages : stages.slice(0, first)).filter((stage) => stage.type === 'line');
  const steps = stages.slice(searches.length).map(compileStage);
  return {
    searches: searches.map(compileSearch),
    run: (line) => steps.every((step) => step(line)),
    hasMore: steps.length > 0,
  };
};
