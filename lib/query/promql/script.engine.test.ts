import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';

import { enableFeatures } from '#lib/model/series/features.ts';
import { formatValue } from '#lib/model/series/format-value.ts';
import type { SampleValue } from '#lib/model/series/histogram.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Point } from '#lib/model/series/points.ts';
import type { Sample, SeriesPoints } from '#lib/model/series/sample.ts';
import { parseDuration, type Ms } from '#lib/model/time.ts';

import { histogramText } from './histogram-buckets.ts';
import { readHistograms } from './histogram-notation.ts';
import { printLabels } from './label-set.ts';
import { parsePromql, PromqlError, PromqlEvalError } from './promql.ts';
import { arraySamples, evalInstant, evalRange } from './testdata/queries.ts';
import type { QueryResult } from './value.ts';

/*
 * Scripts in testdata/*.test:
 *   load 15s                     series and their values: `_` is no sample, `stale` is a stale marker,
 *     up{job="a"} 1 _ stale 0x5  `1+2x3` is 1 3 5 7, and `1x3` is 1 1 1 1
 *   starts 15s                   the start timestamps of the loaded samples in seconds, written like their values
 *   eval 5m <query>              the expected result: one line per series, or only a number for scalars; `ordered`
 *                                comes first if the order matters
 *   range 1m 5m 30s <query>      the same from … to … with step …; `_` means that there is no value
 *   A value `{{schema:0 count:3 sum:5 buckets:[1 2]}}` is a native histogram, and `{{…}}+{{…}}x3` adds another one three
 *   times. Results show it as a label would.
 *   fail 5m <query>              the expected error message
 *   features <name> …            enables optional parts of PromQL, and disables all others
 *   Lines with `warn:` and `info:` are the expected annotations.
 */

const msOf = (text: string): Ms => {
  const ms = parseDuration(text);
  if (ms === null) throw new Error(`no duration: ${text}`);
  return ms;
};

const numberOf = (text: string): number =>
  /inf$/i.test(text) ? (text.startsWith('-') ? -Infinity : Infinity) : Number(text);

const labelsOf = (text: string): Labels => {
  const [, name = '', inner = ''] = /^([^{]*)(?:\{(.*)\})?$/.exec(text) ?? [];
  const pairs = [...inner.matchAll(/([^=,\s]+)="((?:[^"\\]|\\.)*)"/g)].map(([, key = '', value = '']) => [
    key,
    value,
  ]);
  return Object.fromEntries([...(name === '' ? [] : [['__name__', name]]), ...pairs]);
};

const expand = (word: string): (SampleValue | null | 'stale')[] => {
  if (word === '_') return [null];
  if (word.startsWith('{{')) return readHistograms(word);
  if (word === 'stale') return ['stale'];
  const run = /^(_|-?[\d.e]+)(?:([+-][\d.]+))?x(\d+)$/.exec(word);
  if (run === null) return [numberOf(word)];
  const [, first = '', step = '0', count = '0'] = run;
  return Array.from({ length: Number(count) + 1 }, (_, i) =>
    first === '_' ? null : Number(first) + i * Number(step),
  );
};

/** The series up to its closing brace, and the tokens after it. */
const parts = (line: string): readonly [string, string[]] => {
  const end = /^[^{\s]*(?:\{(?:[^"}]|"(?:[^"\\]|\\.)*")*\})?/.exec(line)?.[0].length ?? 0;
  return [line.slice(0, end), line.slice(end).match(/(?:\{\{.*?\}\}|\S)+/g) ?? []];
};

const seriesOf = (line: string, stepMs: Ms): SeriesPoints => {
  const [name, tokens] = parts(line);
  const samples = tokens
    .flatMap(expand)
    .flatMap((value, i): Sample[] =>
      value === null
        ? []
        : typeof value === 'object'
          ? [{ at: i * stepMs, value: Number.NaN, histogram: value, stale: false }]
          : [{ at: i * stepMs, value: value === 'stale' ? Number.NaN : value, stale: value === 'stale' }],
    );
  return { labels: labelsOf(name), samples };
};

const withStarts = (all: readonly SeriesPoints[], starts: readonly SeriesPoints[]): SeriesPoints[] =>
  all.map(({ labels, samples }) => {
    const own = starts.find((each) => printLabels(each.labels) === printLabels(labels))?.samples ?? [];
    const startOf = (time: Ms): Ms => 1000 * (own.find(({ at }) => at === time)?.value ?? 0);
    return { labels, samples: samples.map((sample) => ({ ...sample, start: startOf(sample.at) })) };
  });

/** Formats a value like the scripts, with twelve digits. */
const shown = ({ value, histogram }: Pick<Point, 'value' | 'histogram'>): string =>
  histogram === undefined ? digits(value) : histogramText(histogram);
const digits = (value: number): string =>
  formatValue(Number.isFinite(value) ? Number(value.toPrecision(12)) || value : value);

const answerLines = (result: QueryResult, instants: readonly Ms[]): string[] => {
  const { value } = result;
  const notes = [
    ...result.warnings.map((text) => `warn: ${text}`),
    ...result.infos.map((text) => `info: ${text}`),
  ];
  if (value.type === 'scalar') return [digits(value.value), ...notes];
  if (value.type === 'string') return [value.value, ...notes];
  const lines =
    value.type === 'vector'
      ? value.samples.map((sample) => `${printLabels(sample.labels)} ${shown(sample)}`)
      : value.series.map(({ labels, points }) => {
          const at = new Map(Array.from(points, (point) => [point.at, shown(point)]));
          const columns =
            instants.length > 0
              ? instants.map((one) => at.get(one) ?? '_')
              : [...at.entries()].map(([t, v]) => `${v}@${t / 1000}`);
          return [printLabels(labels), ...columns].join(' ');
        });
  return [...lines, ...notes];
};

const expectedLine = (line: string): string => {
  if (/^(?:warn|info): /.test(line)) return line;
  const [series, tokens] = parts(line);
  return tokens.length === 0 ? line : [printLabels(labelsOf(series)), ...tokens].join(' ');
};

const compare = (got: string[], lines: readonly string[], where: string): void => {
  const ordered = lines[0] === 'ordered';
  const expected = lines.slice(ordered ? 1 : 0).map(expectedLine);
  assert.deepEqual(ordered ? got : got.toSorted(), ordered ? expected : expected.toSorted(), where);
};

const messageOf = (run: () => unknown): string => {
  try {
    run();
  } catch (error) {
    if (error instanceof PromqlError) return error.text;
    if (error instanceof PromqlEvalError) return error.message;
    throw error;
  }
  return 'no error';
};

const folder = new URL('testdata/', import.meta.url);
for (const file of readdirSync(folder).filter((name) => name.endsWith('.test'))) {
  test(`script ${file}`, (t) => {
    t.after(() => enableFeatures([]));
    const blocks = readFileSync(new URL(file, folder), 'utf8')
      .split('\n')
      .map((text, i) => ({ text, line: i + 1 }))
      .filter(({ text }) => text.trim() !== '' && !text.startsWith('#'));
    let series: SeriesPoints[] = [];
    for (let i = 0; i < blocks.length;) {
      const { text, line } = blocks[i] ?? { text: '', line: 0 };
      const body: string[] = [];
      for (i += 1; blocks[i]?.text.startsWith('  '); i += 1) body.push(blocks[i]?.text.trim() ?? '');
      const [command, first = '', ...rest] = text.split(' ');
      const where = `${file}:${line}`;
      const query = rest.join(' ');
      if (command === 'features') enableFeatures([first, ...rest]);
      else if (command === 'load') series = body.map((one) => seriesOf(one, msOf(first)));
      else if (command === 'starts')
        series = withStarts(
          series,
          body.map((one) => seriesOf(one, msOf(first))),
        );
      else if (command === 'fail')
        assert.equal(
          messageOf(() => evalInstant(parsePromql(query), arraySamples(series), msOf(first))),
          body.join('\n'),
          where,
        );
      else if (command === 'eval')
        compare(
          answerLines(evalInstant(parsePromql(query), arraySamples(series), msOf(first)), []),
          body,
          where,
        );
      else if (command === 'range') {
        const [to = '', step = '', ...tokens] = rest;
        const [fromMs, toMs, stepMs] = [msOf(first), msOf(to), msOf(step)];
        const instants = Array.from(
          { length: Math.floor((toMs - fromMs) / stepMs) + 1 },
          (_, n) => fromMs + n * stepMs,
        );
        const result = evalRange(parsePromql(tokens.join(' ')), arraySamples(series), fromMs, toMs, stepMs);
        compare(answerLines(result, instants), body, where);
      } else assert.fail(`${where}: no command ${command}`);
    }
  });
}
