import { linesOf } from '#components/charts/lines-of.ts';
import { labelText } from '#components/marks/label-text.ts';
import { visible } from '#lib/messages/visible.ts';
import { valuesOn } from '#lib/model/time-grid.ts';
import type { TimeGrid } from '#lib/model/time-grid.ts';
import type { Unit } from '#lib/model/series/unit.ts';
import { unitOf } from '#lib/model/units/unit-of.ts';
import type { DeclaredUnits } from '#lib/model/units/unit-of.ts';

import type { Answered } from './use-answers.ts';

/** One series of a chart. */
export interface ChartLine {
  /** Identifies the line: the letter of its expression, and all labels. */
  readonly key: string;
  /** The letter of its expression, if there are several. */
  readonly letter: string;
  /** The values of the labels by which it differs from the others. */
  readonly name: string;
  /** All labels. */
  readonly labels: string;
  readonly colour: string;
  readonly isDashed: boolean;
  /** One value for each step of the grid. */
  readonly values: readonly (number | null)[];
  readonly unit: Unit | null;
}

/** The letter of an expression: A, B, C … */
export const letterOf = (index: number): string => String.fromCodePoint(65 + index);

type Labels = Readonly<Record<string, string>>;

/** The shortest label that tells all series apart, or else the values of all labels that differ. */
const shortNames = (all: readonly Labels[]): string[] => {
  const names = [...new Set(all.flatMap(Object.keys))].sort();
  const valuesOf = (name: string): string[] => all.map((labels) => labels[name] ?? '');
  const differing = names.filter((name) => new Set(valuesOf(name)).size > 1);
  const [shortest] = differing
    .map(valuesOf)
    .filter((values) => new Set(values).size === all.length && !values.includes(''))
    .toSorted((a, b) => a.join('').length - b.join('').length);
  if (shortest !== undefined) return shortest;
  return all.map((labels) => {
    const values = differing.flatMap((name) => labels[name] ?? []);
    return values.length === 0 ? (labels.__name__ ?? labelText(labels)) : values.join(' · ');
  });
};

/** The lines of all expressions, on one grid. */
export const chartLines = (
  answers: readonly Answered[],
  grid: TimeGrid,
  units: DeclaredUnits,
): ChartLine[] => {
  const series = answers.flatMap((answered, i) =>
    'error' in answered
      ? []
      : answered.answer.series.map(({ labels, points }) => ({
          letter: answers.length > 1 ? letterOf(i) : '',
          unit: unitOf(answered.expr, units),
          labels,
          values: valuesOn(grid, points),
        })),
  );
  const names = shortNames(series.map(({ labels }) => labels));
  return linesOf(series).map(({ colour, dashed, values }, i) => {
    const { letter = '', unit = null, labels = {} } = series[i] ?? {};
    const text = labelText(labels);
    return {
      key: `${letter}${text}`,
      letter,
      name: visible(names[i] ?? ''),
      labels: text,
      colour,
      isDashed: dashed,
      values,
      unit,
    };
  });
};
