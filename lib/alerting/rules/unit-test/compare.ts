import { isSameHistogram } from '#lib/model/series/histogram.ts';
import { labelsKey } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { histogramNotation } from '#lib/query/promql/histogram-notation.ts';

import type { RuleSample } from '#lib/alerting/rules/series.ts';
import { formatFloat } from '#lib/alerting/rules/template/number-format.ts';
import { quoted } from '#lib/alerting/rules/template/printf.ts';
import type { ExpectedAlert } from './test-file.ts';

const alertKey = ({ labels, annotations }: ExpectedAlert): string =>
  `${labelsKey(labels)}\u0003${labelsKey(annotations)}`;

const sameTexts = (a: readonly string[], b: readonly string[]): boolean => {
  const [x, y] = [a.toSorted(), b.toSorted()];
  return x.length === y.length && x.every((text, index) => text === y[index]);
};

/** Whether two lists contain the same alerts, in any order. */
export const sameAlerts = (a: readonly ExpectedAlert[], b: readonly ExpectedAlert[]): boolean =>
  sameTexts(a.map(alertKey), b.map(alertKey));

const bits = new DataView(new ArrayBuffer(16));

/** Whether two numbers of the same sign are equal or adjacent float64 values. */
const areNeighbours = (a: number, b: number): boolean => {
  bits.setFloat64(0, a);
  bits.setFloat64(8, b);
  const distance = bits.getBigInt64(0) - bits.getBigInt64(8);
  return distance >= -1n && distance <= 1n;
};

const sameValue = (a: RuleSample, b: RuleSample, fuzzy: boolean): boolean => {
  if (a.histogram !== undefined || b.histogram !== undefined)
    return (
      a.histogram !== undefined && b.histogram !== undefined && isSameHistogram(a.histogram, b.histogram)
    );
  const [x, y] = [a.value, b.value];
  return x === y || (Number.isNaN(x) && Number.isNaN(y)) || (fuzzy && areNeighbours(x, y));
};

/** Whether two lists contain the same samples, in any order. */
export const sameSamples = (a: readonly RuleSample[], b: readonly RuleSample[], fuzzy: boolean): boolean => {
  const others = new Map(b.map((sample) => [labelsKey(sample.labels), sample]));
  return (
    a.length === b.length &&
    new Set(a.map(({ labels }) => labelsKey(labels))).size === a.length &&
    a.every((sample) => {
      const other = others.get(labelsKey(sample.labels));
      return other !== undefined && sameValue(sample, other, fuzzy);
    })
  );
};

const labelsText = (labels: Labels): string =>
  `{${Object.entries(labels)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, value]) => `${name}=${quoted(value)}`)
    .join(', ')}}`;

/** Formats alerts, one per line: labels, then annotations. */
export const alertLines = (alerts: readonly ExpectedAlert[]): string[] =>
  alerts.map(({ labels, annotations }) => `${labelsText(labels)} ${labelsText(annotations)}`).toSorted();

const linesOf = (samples: readonly RuleSample[], textOf: (value: number) => string): string[] =>
  samples
    .map(
      ({ labels, value, histogram }) =>
        `${labelsText(labels)} ${histogram === undefined ? textOf(value) : histogramNotation(histogram)}`,
    )
    .toSorted();

/** Formats samples, one per line. */
export const sampleLines = (samples: readonly RuleSample[]): string[] =>
  linesOf(samples, (value) => formatFloat(value, 'g', null));

/** `promtool` writes 1 as 1E+00. */
const exponential = (value: number): string =>
  Number.isFinite(value)
    ? value
        .toExponential()
        .replace(/e([+-])(\d+)$/, (_all, sign, power: string) => `E${sign}${power.padStart(2, '0')}`)
    : formatFloat(value, 'g', null);

/** Formats alerts like `promtool`. */
export const alertsText = (alerts: readonly ExpectedAlert[]): string => {
  if (alerts.length === 0) return '[]';
  const items = alerts
    .toSorted((a, b) => (alertKey(a) < alertKey(b) ? -1 : 1))
    .map(
      ({ labels, annotations }, index) =>
        `            ${index}:\n              Labels:${labelsText(labels)}\n              Annotations:${labelsText(annotations)}`,
    );
  return `[\n${items.join(',\n')}\n            ]`;
};

/** Formats samples like `promtool`. */
export const samplesText = (samples: readonly RuleSample[]): string =>
  samples.length === 0 ? 'nil' : linesOf(samples, exponential).join(', ');
