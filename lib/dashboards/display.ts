import type { Reader } from '#lib/messages/unit-text.ts';
import { unitText } from '#lib/messages/unit-text.ts';
import { visible } from '#lib/messages/visible.ts';

import type { Panel } from './dashboard.ts';
import { isNamed, numberOf } from './frame.ts';
import type { Field } from './frame.ts';
import { patternOf } from './pattern.ts';
import type { Cell } from './reducers.ts';
import { seriesText } from './source.ts';
import type { Mapping, Override, Style, Tone } from './style.ts';
import { unitIdOf } from './units.ts';
import { fillPattern, fillText } from './variables.ts';
import type { Choices } from './variables.ts';

export interface StyledField extends Field {
  readonly style: Style;
}

const applies = ({ by, values }: Override, field: Field, choices: Choices): boolean => {
  if (by === 'type') return values.includes(field.type);
  if (by === 'query') return values.includes(field.ref ?? '');
  if (by === 'pattern')
    return values.some((pattern) => patternOf(fillPattern(pattern, choices)).test(field.title));
  // Without a legend, the name of a series depends on the version of Grafana.
  const aliases = field.labels === undefined ? [] : [seriesText(field.labels), field.labels.__name__];
  const isListed = values.some((name) => isNamed(field, fillText(name, choices)) || aliases.includes(name));
  return by === 'name' ? isListed : !isListed && field.type !== 'time';
};

const FIELD_VARIABLE = /\$\{__(?:field|series)\.(?:name|displayName|labels(?:\.(\w+)|\[["'](.+?)["']\])?)\}/g;

const titleOf = ({ title, labels }: Field, { name = '' }: Style, choices: Choices): string =>
  fillText(name, choices).replace(FIELD_VARIABLE, (_, dotted?: string, quoted?: string) => {
    const label = dotted ?? quoted;
    return label === undefined ? title : (labels?.[label] ?? '');
  }) || title;

/**
 * A field with the style of its panel and of the overrides that apply to it.
 * @throws SyntaxError if a pattern is invalid
 */
export const styled = (field: Field, panel: Panel, choices: Choices): StyledField => {
  let style: Style = field.type === 'time' ? {} : { ...panel.style, unit: unitIdOf(panel) || field.unit };
  // A label such as a port isn't measured in the unit of the values beside it.
  if (field.type === 'string' && panel.kind === 'table') style = { ...style, unit: '' };
  for (const override of panel.overrides ?? []) {
    const renamed = override.by === 'name' && override.values.includes(titleOf(field, style, choices));
    if (renamed || applies(override, field, choices)) style = { ...style, ...override.style };
  }
  for (const mapping of style.mappings ?? []) if (mapping.by === 'pattern') patternOf(mapping.pattern); // fails now, not while drawing
  return {
    ...field,
    title: titleOf(field, style, choices),
    style: field.type === 'time' ? { ...style, unit: 'dateTime' } : style,
  };
};

const WHOLES: ReadonlyMap<Style['unit'], number> = new Map([
  ['percent', 100],
  ['percentunit', 1],
]);

/** The ends of a gauge: those of the style, or of a percentage, or zero and the values. */
export const boundsOf = ({ min, max, unit }: Style, values: readonly Cell[]): readonly [number, number] => {
  const numbers = values.map((value) => numberOf(value)).filter(Number.isFinite);
  return [
    min ?? numbers.reduce((a, b) => Math.min(a, b), 0),
    max ?? WHOLES.get(unit) ?? numbers.reduce((a, b) => Math.max(a, b), 0),
  ];
};

export interface Threshold {
  readonly from: number;
  readonly tone: Tone;
}

/** The thresholds that show, in the unit of the values. */
export const thresholdsOf = (style: Style, values: readonly Cell[]): Threshold[] => {
  if (style.isColoured === false) return [];
  const { scale = [], thresholds = [] } = style;
  // Without a known maximum, the highest value would always be critical.
  if (scale.length > 1 && (style.max ?? WHOLES.get(style.unit)) === undefined) return [];
  const parts = scale.map((tone, i) => ({ from: i === 0 ? null : (100 * i) / scale.length, tone }));
  const bounds = style.isRelative === true || parts.length > 0 ? boundsOf(style, values) : null;
  return (parts.length > 0 ? parts : thresholds).map(({ from, tone }) => ({
    from:
      from === null ? -Infinity : bounds === null ? from : bounds[0] + (from * (bounds[1] - bounds[0])) / 100,
    tone,
  }));
};

const maps = (mapping: Mapping, cell: Cell): boolean => {
  if (mapping.by === 'value') return mapping.value === String(cell);
  if (mapping.by === 'pattern') return typeof cell === 'string' && patternOf(mapping.pattern).test(cell);
  return numberOf(cell) >= (mapping.from ?? -Infinity) && numberOf(cell) <= (mapping.to ?? Infinity);
};

/** The first mapping that applies to a value. */
export const mappingOf = (cell: Cell, { mappings }: Style): Mapping | undefined =>
  mappings?.find((mapping) => maps(mapping, cell));

/** What is no number has the tone of the lowest values, as in Grafana, but it never passes for good. */
const thresholdTone = (cell: Cell, thresholds: readonly Threshold[]): Tone => {
  const toneAt = (value: number): Tone => thresholds.findLast(({ from }) => value >= from)?.tone ?? 'neutral';
  if (!Number.isNaN(numberOf(cell))) return toneAt(numberOf(cell));
  return toneAt(-Infinity) === 'ok' ? 'neutral' : toneAt(-Infinity);
};

const plainText = (
  cell: Cell,
  { unit = '', decimals = null, prefix = '', suffix = '', noValue }: Style,
  reader: Reader,
): string => {
  if (cell === null || cell === '') return noValue ?? cell ?? '–';
  // A version such as 3.10 is no number.
  if (
    typeof cell === 'string' &&
    (['', 'none', 'short', 'string'].includes(unit) || Number.isNaN(numberOf(cell)))
  )
    return cell;
  return `${prefix}${unitText(Number(cell), unit, decimals, reader)}${suffix}`;
};

/** A value as users see it. */
export interface Shown {
  readonly text: string;
  readonly tone: Tone;
}

/** Applies mappings, the unit and thresholds to a value. Relative thresholds without bounds refer to `values`. */
export const show = (
  cell: Cell,
  { style, values }: Pick<StyledField, 'style' | 'values'>,
  reader: Reader,
): Shown => {
  const mapping = mappingOf(cell, style);
  const mapped =
    mapping?.by === 'pattern' && mapping.text !== ''
      ? String(cell).replace(patternOf(mapping.pattern), mapping.text)
      : mapping?.text;
  return {
    text: visible(mapped || plainText(cell, style, reader)),
    tone: mapping?.tone ?? thresholdTone(cell, thresholdsOf(style, values)),
  };
};
