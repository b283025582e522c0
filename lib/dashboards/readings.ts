import type { Reader } from '#lib/messages/unit-text.ts';
import { visible } from '#lib/messages/visible.ts';

import { isReduced } from './dashboard.ts';
import type { Panel } from './dashboard.ts';
import { boundsOf, show, thresholdsOf } from './display.ts';
import type { Shown, StyledField, Threshold } from './display.ts';
import { numberOf } from './frame.ts';
import type { PanelData } from './panel-data.ts';
import { isLast, reduce } from './reducers.ts';
import type { Cell } from './reducers.ts';

/** One number of a panel. */
export interface Reading extends Shown {
  readonly name: string;
  readonly value: Cell;
  /** How full its gauge is, from 0 to 1. */
  readonly share: number;
  /** On the same scale. */
  readonly thresholds: readonly Threshold[];
}

/** The number of each series, or of each row. */
export const readingsOf = (
  panel: Panel,
  { frames, fields, isInstant }: PanelData,
  reader: Reader,
): Reading[] => {
  const reducer = (isReduced(panel.kind) ? panel.reducer : undefined) ?? 'last';
  const isWanted = ({ type, title, name }: StyledField): boolean =>
    fields === null ? type === 'number' : [title, name].some((each) => each.search(fields) !== -1);
  const picked = frames.flatMap((frame) =>
    frame.filter(isWanted).flatMap((field, _, wanted) => {
      // Of several rows at one time, none is the last.
      const hasRows =
        isInstant && isLast(reducer) && new Set(field.values).size > 1 && panel.transformations === undefined;
      if (reducer !== 'all' && !hasRows)
        return { field, name: field.title, value: reduce(field.values, reducer) };
      const labels = frame.filter((other) => other.type === 'string' && other !== field);
      const own = wanted.length > 1 || frames.length > 1 || labels.length === 0 ? [field.title] : [];
      return field.values.map((value, row) => ({
        field,
        name: [...labels.map(({ values }) => values[row]), ...own].join(' '),
        value,
      }));
    }),
  );
  const numbers = picked.map(({ value }) => value).filter(Number.isFinite);
  const values = [reduce(numbers, 'min'), reduce(numbers, 'max')];
  return picked.map(({ field: { style }, name, value }) => {
    const [min, max] = boundsOf(style, values);
    const shareOf = (amount: number): number => Math.min(1, Math.max(0, (amount - min) / (max - min))) || 0;
    const { text, tone } = show(value, { style, values }, reader);
    return {
      name: visible(name),
      value,
      text: panel.shows === 'name' ? visible(name) : text,
      tone,
      share: shareOf(numberOf(value)),
      thresholds: thresholdsOf(style, values).map((threshold) => ({
        ...threshold,
        from: shareOf(threshold.from),
      })),
    };
  });
};

/** What the legend of a panel's only query calls its series, even if there is none. Empty: that depends on the data. */
export const fixedNameOf = ({ queries: [query, ...others] }: Panel): string =>
  query === undefined || others.length > 0 || /\{\{|\$/.test(query.legend) ? '' : visible(query.legend);

/** What a panel shows without data. @param usual the text, unless its style has one */
export const missingReadingOf = (panel: Panel, usual: string, reader: Reader): Reading => ({
  ...show(null, { style: { ...panel.style, noValue: panel.style?.noValue ?? usual }, values: [] }, reader),
  name: fixedNameOf(panel),
  value: null,
  share: 0,
  thresholds: [],
});
