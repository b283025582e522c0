import { labelOf } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { matcherTest } from '#lib/model/series/matcher.ts';
import type { Matcher } from '#lib/model/series/matcher.ts';

import type { Lines } from './lines.ts';
import type { LinesExpr } from './logql/ast.ts';
import { Line } from './logql/line.ts';
import { compilePipeline, passes } from './logql/pipeline.ts';
import { createShapeSearch } from './shape-search.ts';
import { hashesOf } from './token-filter.ts';

/** Tests the labels of streams. */
export const compileSelector = (matchers: readonly Matcher[]): ((labels: Labels) => boolean) => {
  const tests = matchers.map((matcher) => ({ name: matcher.name, test: matcherTest(matcher) }));
  return (labels) => tests.every(({ name, test }) => test(labelOf(labels, name)));
};

/** Gets each line that matches. `line` is null if no stage needed it. */
export type Visit = (index: number, line: Line | null) => void;

/** An expression for lines, compiled. */
export interface Selection {
  readonly matchesStream: (labels: Labels) => boolean;
  /** The words that a matching line of these streams must have in its text or metadata, to find its chunk. */
  readonly wordsFor: (streams: readonly Labels[]) => ReadonlySet<number>;
  /**
   * Visits the matching lines from one time to another, in microseconds.
   * @param first the index of the first line to look at
   */
  readonly find: (lines: Lines, from: number, to: number, visit: Visit, first?: number) => void;
}

/** What the words of a matching line must include. */
const requiredWords = ({ stages }: LinesExpr): Selection['wordsFor'] => {
  const inLine = new Set<number>();
  const inMetadata: { readonly name: string; readonly words: ReadonlySet<number> }[] = [];
  for (const stage of stages) {
    if (stage.type === 'line') {
      const [text = ''] = stage.texts;
      if (stage.op === '|=' && stage.texts.length === 1)
        for (const hash of hashesOf(text, false)) inLine.add(hash);
    } else if (stage.type === 'filter') {
      const { filter } = stage;
      if (filter.type === 'matches' && filter.matcher.op === '=')
        inMetadata.push({ name: filter.matcher.name, words: hashesOf(filter.matcher.value, true) });
    } else break; // later stages may see another text, or other labels
  }
  return (streams) => {
    const words = new Set(inLine);
    for (const { name, words: own } of inMetadata)
      if (!streams.some((labels) => Object.hasOwn(labels, name))) for (const hash of own) words.add(hash);
    return words;
  };
};

export const compileLines = (expr: LinesExpr): Selection => {
  const matchesStream = compileSelector(expr.matchers);
  const pipeline = compilePipeline(expr.stages);
  const judge = createShapeSearch(pipeline.searches);
  const required = pipeline.searches
    .flatMap(({ searches, isWanted }) => (isWanted && searches.length === 1 ? searches : []))
    .reduce(
      (longest, { literal, ignoresCase }) =>
        !ignoresCase && literal.length > longest.length ? literal : longest,
      '',
    );
  return {
    matchesStream,
    wordsFor: requiredWords(expr),
    find: (lines, from, to, visit, first = 0) => {
      const { us, stream, shape, shapes, streams, count } = lines;
      const isWanted = streams.map(matchesStream);
      const verdicts: ReturnType<typeof judge>[] = [];
      const hasVariable = lines.hasVariable.bind(lines);
      for (let i = first; i < count; i += 1) {
        const at = us[i] ?? 0;
        if (at < from || at >= to || isWanted[stream[i] ?? 0] !== true) continue;
        const id = shape[i] ?? 0;
        const own = shapes[id];
        if (own === undefined) continue;
        const verdict = (verdicts[id] ??= judge(own, hasVariable));
        if (verdict === 'none' || (required !== '' && !lines.mayContain(i, required))) continue;
        const text = verdict === 'some' || pipeline.hasMore ? lines.text(i) : '';
        if (verdict === 'some' && !pipeline.searches.every((search) => passes(search, text))) continue;
        if (!pipeline.hasMore) {
          visit(i, null);
          continue;
        }
        const line = new Line(text, streams[stream[i] ?? 0] ?? {}, own.level, () => lines.metadata(i));
        if (pipeline.run(line)) visit(i, line);
      }
    },
  };
};
