import { isKnownUnit } from '#lib/messages/unit-text.ts';
import type { Panel } from '../dashboard.ts';
import { clamp } from '../layout.ts';
import type { Mapping, Override, Style } from '../style.ts';
import { anything, flag, list, number, object, record, text } from './json.ts';
import type { Gaps } from './json.ts';
import { scaleOf, toneOf } from './tone.ts';

/** Properties that only decorate. Any that is neither here nor converted is reported. */
const DECORATION = new Set(
  `links actions description filterable unitScale nullValueMode fieldMinMax align width minWidth inspect wrapText wrapHeaderText tooltip
  drawStyle lineWidth lineInterpolation fillOpacity fillColor fillBelowTo gradientMode showPoints showValues pointSize spanNulls insertNulls
  barAlignment barWidthFactor axisBorderShow axisCenteredZero axisColorMode axisGridShow axisWidth axisSoftMin axisSoftMax neutral`.split(
    /\s+/,
  ),
);
/** Tells Grafana's ids from units that authors typed, such as "cores". */
const UNIT_ID = /^(?:hex|flow|force|mass|length|pressure|rad|rot|velocity|[a-z]+[A-Z\d:])/;

export const unitOf = (id: string, gaps: Gaps): string => {
  if (!isKnownUnit(id) && UNIT_ID.test(id)) gaps.note('unit', id);
  return id || 'none';
};

export const decimalsOf = (count: number | null): number | null =>
  count === null || count < 0 ? null : clamp(count, 0, 20);

const ResultSchema = object({ text, color: text }).transform((result) => ({
  text: result.text,
  tone: result.color === '' ? undefined : toneOf(result.color),
}));
const MappingsSchema = list(object({ type: text, options: record, value: text, from: text, to: text, text }));
const SPECIAL: ReadonlyMap<unknown, readonly string[]> = new Map([
  ['null', ['null']],
  ['nan', ['NaN']],
  ['null+nan', ['null', 'NaN']],
  ['empty', ['']],
  ['true', ['true']],
  ['false', ['false']],
]);

/** Up to Grafana 7, the types are 1 for a value and 2 for a range, or the list has only one type. */
export const mappingsOf = (json: unknown, gaps: Gaps, onlyType = ''): Mapping[] =>
  MappingsSchema.parse(json).flatMap(({ type, options, ...old }): Mapping | Mapping[] => {
    const result = ResultSchema.parse(options.result);
    switch (onlyType || type) {
      case 'value':
        return Object.entries(options).map(([value, own]) => ({
          by: 'value',
          value,
          ...ResultSchema.parse(own),
        }));
      case 'range':
        return { by: 'range', from: number.parse(options.from), to: number.parse(options.to), ...result };
      case 'special':
        return (SPECIAL.get(options.match) ?? []).map((value) => ({ by: 'value', value, ...result }));
      case 'regex': {
        const pattern = text.parse(options.pattern);
        return gaps.accepts(pattern) ? { by: 'pattern', pattern, ...result } : [];
      }
      case '1':
        return { by: 'value', value: old.value, text: old.text };
      case '2':
        if (old.from === 'null' || old.to === 'null') return { by: 'value', value: 'null', text: old.text };
        return old.from + old.to === ''
          ? []
          : { by: 'range', from: number.parse(old.from), to: number.parse(old.to), text: old.text };
      default:
        gaps.note('option', `mappings ${type}`.trim());
        return [];
    }
  });

const PartsSchema = object({
  mode: text,
  type: text,
  fill: text,
  fixedColor: text,
  group: anything,
  viz: flag,
  graph: flag,
  reducers: list(text),
  steps: list(object({ value: number, valueExpr: text, color: text })),
});

const propertyOf = (id: string, value: unknown, kind: Panel['kind'], gaps: Gaps): Style => {
  const parts = PartsSchema.parse(Array.isArray(value) ? { steps: value } : value);
  const name = id.replace(/^custom\./, '');
  switch (name) {
    case 'unit':
      return { unit: unitOf(text.parse(value), gaps) };
    case 'decimals':
      return { decimals: decimalsOf(number.parse(value)) };
    case 'min':
    case 'max':
      return { [name]: number.parse(value) };
    case 'title':
    case 'displayName':
      if (!/\$\{?__(?:cell|data|value|calc|series_)/.test(text.parse(value)))
        return { name: text.parse(value) };
      gaps.note('option', `${id}: ${text.parse(value)}`);
      return {};
    case 'noValue':
    case 'axisLabel':
      return { [name]: text.parse(value) || undefined };
    case 'mappings':
      return { mappings: mappingsOf(value, gaps) };
    // In a chart, colours tell the series apart.
    case 'color':
      return kind === 'lines' || kind === 'pie' ? {} : { scale: scaleOf(parts.mode, parts.fixedColor) };
    case 'thresholds':
      for (const { valueExpr } of parts.steps)
        if (valueExpr !== '') gaps.note('option', `${id}: ${valueExpr}`);
      return {
        thresholds: parts.steps.map((step, i) => ({
          from: i === 0 ? null : step.value,
          tone: toneOf(step.color),
        })),
        isRelative: parts.mode === 'percentage',
      };
    case 'thresholdsStyle':
      return kind === 'lines' ? { isColoured: !['', 'off'].includes(parts.mode) } : {};
    case 'displayMode':
    case 'cellOptions':
      return kind === 'table'
        ? { isColoured: /color|gauge|basic/.test(parts.type || text.parse(value)) }
        : {};
    // Grafana migrates "don't stack this one" to a group named `false`.
    case 'stacking':
      return {
        stack:
          parts.group !== false && (parts.mode === 'normal' || parts.mode === 'percent')
            ? parts.mode
            : 'none',
        stackGroup: text.parse(parts.group) || 'A',
      };
    case 'transform':
      if (value === 'constant') gaps.note('option', `${id}: constant`);
      return { isMirrored: value === 'negative-Y' };
    case 'axisPlacement':
      return { isOnRight: value === 'right' };
    case 'scaleDistribution':
      return { isLogarithmic: parts.type.endsWith('log') };
    case 'lineStyle':
      return { isDashed: parts.fill === 'dash' || parts.fill === 'dot' };
    case 'hidden':
    case 'hideFrom.viz':
      return { isHidden: value === true };
    case 'hideFrom':
      return { isHidden: parts.viz || parts.graph };
    case 'footer':
      if (parts.reducers.length > 0) gaps.note('option', id);
      return {};
    default:
      if (DECORATION.has(name) || value == null) return {};
      // Grafana's own properties apply to the values, a panel's custom ones to their looks.
      if (name === id) gaps.withhold('option', id);
      else gaps.note('option', id);
      return {};
  }
};

const NamesSchema = object({ mode: text, names: list(text) });

/** Null: there is no such matcher. */
const matcherOf = (id: string, options: unknown): Omit<Override, 'style'> | null => {
  const values = [text.parse(options)];
  if (id === 'byName') return { by: 'name', values };
  if (id === 'byRegexp') return { by: 'pattern', values };
  if (id === 'byFrameRefID') return { by: 'query', values };
  if (id === 'byType') return { by: 'type', values };
  const { mode, names } = NamesSchema.parse(options);
  return id === 'byNames' ? { by: mode === 'exclude' ? 'otherName' : 'name', values: names } : null;
};

const ConfigSchema = object({
  defaults: record,
  overrides: list(
    object({
      matcher: object({ id: text, options: anything, scope: text }),
      properties: list(object({ id: text, value: anything })),
    }),
  ),
});

/** Converts the `fieldConfig` of a panel. */
export const fieldConfigOf = (
  json: unknown,
  kind: Panel['kind'],
  gaps: Gaps,
): { style: Style; overrides: Override[] } => {
  const {
    defaults: { custom, ...standard },
    overrides,
  } = ConfigSchema.parse(json);
  const styleOf = (properties: readonly { id: string; value?: unknown }[]): Style =>
    Object.assign({}, ...properties.map(({ id, value }) => propertyOf(id, value, kind, gaps)));
  const defaults: Style = {
    isColoured: !['lines', 'table', 'pie'].includes(kind),
    ...styleOf(Object.entries(standard).map(([id, value]) => ({ id, value }))),
    ...styleOf(Object.entries(record.parse(custom)).map(([id, value]) => ({ id: `custom.${id}`, value }))),
  };
  return {
    style: defaults,
    overrides: overrides.flatMap(({ matcher: { id, options, scope }, properties }) => {
      if (scope !== '' && scope !== 'series') return [];
      const style = styleOf(properties);
      // Grafana tries the mappings of an override first, and then the panel's.
      style.mappings?.push(...(defaults.mappings ?? []));
      const matcher = matcherOf(id, options);
      if (Object.keys(style).length === 0) return [];
      if (matcher !== null)
        return matcher.by !== 'pattern' || gaps.accepts(text.parse(options)) ? { ...matcher, style } : [];
      // It only takes a series out of the legend, as Grafana's migration of old graphs does for those that are all zero.
      if (style.isHidden === false && Object.keys(style).length === 1) return [];
      if (['unit', 'stack', 'mappings', 'name'].some((key) => key in style))
        gaps.withhold('option', `overrides ${id}`);
      else gaps.note('option', `overrides ${id}`);
      return [];
    }),
  };
};
