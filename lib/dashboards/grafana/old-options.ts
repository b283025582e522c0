import { REDUCER_TITLES } from '../calculate.ts';
import type { Panel } from '../dashboard.ts';
import { literal } from '../pattern.ts';
import type { Override, Style } from '../style.ts';
import type { Transformation } from '../transformation.ts';
import { decimalsOf, fieldConfigOf, mappingsOf, unitOf } from './field-config.ts';
import { anything, flag, list, number, object, record, text } from './json.ts';
import type { Gaps } from './json.ts';
import { reducerOf, summariesOf } from './options.ts';
import { toneOf } from './tone.ts';

/** The options of the panels that Grafana had up to version 7. */

const AxisSchema = object({ format: text, min: number, max: number, logBase: number, label: text });
const GraphSchema = object({
  stack: flag,
  percentage: flag,
  decimals: number,
  yaxes: list(anything),
  y_formats: list(text),
  xaxis: object({ mode: text, values: list(text) }),
  legend: record,
  fieldConfig: anything,
  thresholds: list(object({ value: number, colorMode: text })),
  seriesOverrides: list(
    object({
      alias: text,
      yaxis: number,
      stack: anything,
      transform: text,
      dashes: flag,
      hiddenSeries: flag,
      lines: anything,
      bars: flag,
      points: flag,
    }),
  ),
});

export const graphOf = (json: unknown, gaps: Gaps): Partial<Panel> => {
  const graph = GraphSchema.parse(json);
  const config = fieldConfigOf(graph.fieldConfig, 'lines', gaps);
  const axis = (i: number): Style => {
    const { format, min, max, logBase, label } = AxisSchema.parse(graph.yaxes[i]);
    return {
      unit: unitOf(format || graph.y_formats[i] || config.style.unit || 'short', gaps),
      min,
      max,
      isLogarithmic: (logBase ?? 1) > 1,
      axisLabel: label,
      isOnRight: i === 1,
    };
  };
  const mode = graph.percentage ? 'percent' : 'normal';
  const overrides = graph.seriesOverrides.flatMap(({ alias, yaxis, stack, ...series }): Override | [] => {
    const style: Style = {
      ...(yaxis !== null && axis(yaxis === 2 ? 1 : 0)),
      ...(stack != null && {
        stack: stack === false ? 'none' : mode,
        stackGroup: typeof stack === 'string' ? `group ${stack}` : 'A',
      }),
      ...(series.transform === 'negative-Y' && { isMirrored: true }),
      ...(series.dashes && { isDashed: true }),
      ...(series.lines === false && !series.bars && !series.points && { stack: 'none' }), // only meant for the legend
      ...(series.hiddenSeries && { isHidden: true }),
    };
    const by = /^\/.*\/[gimy]*$/.test(alias) ? 'pattern' : 'name';
    return Object.keys(style).length > 0 && (by === 'name' || gaps.accepts(alias))
      ? { by, values: [alias], style }
      : [];
  });
  if (graph.xaxis.mode === 'histogram') gaps.withhold('option', 'xaxis.mode: histogram');
  const thresholds: Style['thresholds'] = graph.thresholds.map(({ value, colorMode }) => ({
    from: value,
    tone: colorMode === 'ok' || colorMode === 'warning' ? colorMode : 'critical',
  }));
  const style: Style = { ...axis(0), name: config.style.name, decimals: decimalsOf(graph.decimals) };
  if (graph.xaxis.mode === 'series')
    return { kind: 'bars', style, overrides, reducer: reducerOf(graph.xaxis.values[0] ?? 'total', gaps) };
  return {
    style: { ...style, thresholds, stack: graph.stack ? mode : 'none' },
    overrides: [...overrides, ...config.overrides],
    summaries: summariesOf(
      ['min', 'max', 'avg', 'total'].filter(
        (name) => graph.legend.values === true && graph.legend[name] === true,
      ),
      gaps,
    ),
  };
};

const ValueSchema = object({
  decimals: number,
  thresholds: anything,
  colors: list(text),
  mappingType: text,
  valueMaps: list(anything),
  rangeMaps: anything,
});

/** What a single stat and a column of a table have in common. */
const valueStyleOf = (json: unknown, gaps: Gaps): Style => {
  const { decimals, thresholds, colors, mappingType, valueMaps, rangeMaps } = ValueSchema.parse(json);
  const limits = (Array.isArray(thresholds) ? thresholds : text.parse(thresholds).split(',')).flatMap(
    (limit) => number.parse(limit) ?? [],
  );
  const isByRange = mappingType === '2' || (mappingType === '' && valueMaps.length === 0);
  return {
    decimals: decimalsOf(decimals),
    thresholds:
      limits.length === 0
        ? []
        : [null, ...limits].map((from, i) => ({ from, tone: toneOf(colors[i] ?? '') })),
    mappings: isByRange ? mappingsOf(rangeMaps, gaps, '2') : mappingsOf(valueMaps, gaps, '1'),
  };
};

const SingleSchema = object({
  type: text,
  format: text,
  valueName: text,
  prefix: text,
  postfix: text,
  tableColumn: text,
  colorValue: flag,
  colorBackground: flag,
  gauge: object({ show: flag, minValue: number, maxValue: number }),
  targets: list(object({ format: text })),
});

/** Also reads the pie chart plugin, which has the same options. */
export const singleStatOf = (json: unknown, gaps: Gaps): Partial<Panel> => {
  const { type, gauge, valueName, tableColumn, targets, ...stat } = SingleSchema.parse(json);
  const isOfTable = targets.some(({ format }) => format === 'table');
  const usual = type.includes('pie') ? 'current' : 'avg';
  return {
    ...(gauge.show && { kind: 'gauge' }),
    reducer: valueName === 'name' || isOfTable ? 'last' : reducerOf(valueName || usual, gaps),
    shows: valueName === 'name' && !isOfTable ? 'name' : undefined,
    fields: isOfTable && tableColumn !== '' ? literal(tableColumn) : undefined,
    style: {
      ...valueStyleOf(json, gaps),
      ...(gauge.show && { min: gauge.minValue, max: gauge.maxValue }),
      unit: unitOf(stat.format, gaps),
      prefix: stat.prefix,
      suffix: stat.postfix.replace(/^(?=\p{L})/u, ' '),
      isColoured: gauge.show || stat.colorValue || stat.colorBackground,
    },
  };
};

const ColumnSchema = object({ pattern: text, alias: text, type: text, unit: text, colorMode: text });
const TableSchema = object({
  transform: text,
  styles: list(anything),
  columns: list(object({ text, value: text })),
});

const columnOf = (json: unknown, gaps: Gaps): Override | [] => {
  const { pattern, alias, type, unit, colorMode } = ColumnSchema.parse(json);
  const style: Style = {
    ...valueStyleOf(json, gaps),
    ...(type === 'string' ? { decimals: null } : { mappings: [] }),
    name: /\$\d/.test(alias) ? '' : alias,
    unit: type === 'date' ? 'dateTimeAsIso' : unitOf(type === 'number' ? unit : '', gaps),
    isHidden: type === 'hidden',
    isColoured: colorMode !== '',
  };
  return gaps.accepts(pattern) ? { by: 'pattern', values: [pattern], style } : [];
};

export const oldTableOf = (json: unknown, gaps: Gaps): Partial<Panel> => {
  const { transform, styles, columns } = TableSchema.parse(json);
  const stepsOf = (): Transformation[] => {
    if (transform === 'table' || transform === '') return [{ id: 'merge', options: {} }];
    if (transform === 'timeseries_to_rows') return [{ id: 'seriesToRows', options: {} }];
    if (transform === 'timeseries_to_columns') return [{ id: 'joinByField', options: {} }];
    if (transform !== 'timeseries_aggregations') gaps.withhold('transformation', transform);
    const titles = columns.map((column) => [REDUCER_TITLES[reducerOf(column.value, gaps)], column.text]);
    return [
      { id: 'reduce', options: { reducers: columns.map(({ value }) => reducerOf(value, gaps)) } },
      { id: 'organize', options: { renameByName: { Field: 'Metric', ...Object.fromEntries(titles) } } },
    ];
  };
  // Here the first style that matches wins.
  return {
    transformations: stepsOf(),
    overrides: styles.flatMap((style) => columnOf(style, gaps)).reverse(),
  };
};
