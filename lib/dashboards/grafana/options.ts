import type { Panel } from '../dashboard.ts';
import { isReduced } from '../dashboard.ts';
import { literal } from '../pattern.ts';
import { isLast, REDUCERS } from '../reducers.ts';
import type { Reducer } from '../reducers.ts';
import { fieldConfigOf, unitOf } from './field-config.ts';
import { anything, flag, list, number, object, record, text, unlessEmpty } from './json.ts';
import type { Gaps } from './json.ts';

const OLD_REDUCERS: ReadonlyMap<string, Reducer> = new Map([
  ['avg', 'mean'],
  ['current', 'lastNotNull'],
  ['total', 'sum'],
]);

const findReducer = (name: string): Reducer | undefined =>
  OLD_REDUCERS.get(name) ?? REDUCERS.find((each) => each === name);

export const reducerOf = (name: string, gaps: Gaps): Reducer => {
  const reducer = findReducer(name);
  if (reducer === undefined) gaps.withhold('option', `calcs: ${name}`);
  return reducer ?? 'last';
};

/** The columns of a legend, which always has the last value. */
export const summariesOf = (names: readonly string[], gaps: Gaps): Panel['summaries'] => {
  for (const name of names) if (findReducer(name) === undefined) gaps.note('option', `legend.calcs: ${name}`);
  return unlessEmpty(names.flatMap((name) => findReducer(name) ?? []).filter((reducer) => !isLast(reducer)));
};

const ReduceSchema = object({ calcs: list(text), values: flag, fields: text, limit: number });
const PanelSchema = object({
  type: text,
  title: text,
  fieldConfig: anything,
  yAxis: object({ format: text }),
  dataFormat: text,
  options: object({
    reduceOptions: anything,
    /** Grafana 6 has both the calculation and the field config here. */
    fieldOptions: record,
    textMode: text,
    colorMode: text,
    showPercentChange: flag,
    stacking: text,
    calculate: flag,
    yAxis: object({ unit: text }),
    legend: object({ calcs: list(text) }),
    footer: object({ show: flag }),
    sortBy: list(object({ displayName: text, desc: flag })),
  }),
});

/** Converts the options of the panels that Grafana has today. */
export const optionsOf = (json: unknown, kind: Panel['kind'], gaps: Gaps): Partial<Panel> => {
  const { type, title, fieldConfig, options, yAxis, dataFormat } = PanelSchema.parse(json);
  if (kind === 'heat') {
    if (options.calculate || dataFormat === 'timeseries') gaps.note('option', 'calculate');
    const unit = options.yAxis.unit || yAxis.format;
    return unit === '' ? {} : { style: { unit: unitOf(unit, gaps) } };
  }
  const { style, overrides } = fieldConfigOf(fieldConfig ?? options.fieldOptions, kind, gaps);
  if (options.colorMode === 'none') style.isColoured = false;
  if (options.stacking === 'normal' || options.stacking === 'percent') style.stack = options.stacking;
  if (options.footer.show) gaps.note('option', 'footer');
  if (options.showPercentChange) gaps.note('option', 'showPercentChange');
  if (!isReduced(kind)) {
    const [sort] = options.sortBy;
    return {
      style,
      overrides,
      summaries: summariesOf(options.legend.calcs, gaps),
      sort: sort && { column: sort.displayName, isDescending: sort.desc },
    };
  }
  const {
    calcs: [calc = 'lastNotNull', ...others],
    values,
    fields,
    limit,
  } = ReduceSchema.parse(options.reduceOptions ?? options.fieldOptions);
  if (others.length > 0) gaps.note('option', `calcs: ${others.join(', ')}`);
  if (values && limit !== null) gaps.note('option', `limit: ${limit}`);
  const isNamed = (style.name ?? '') !== '' || (type === 'stat' && title === '');
  const hasBoth =
    options.textMode === 'value_and_name' || (isNamed && ['', 'auto'].includes(options.textMode));
  const pattern = fields.startsWith('/') ? fields : literal(fields);
  return {
    style,
    overrides,
    reducer: values || type === 'barchart' ? 'all' : reducerOf(calc, gaps),
    fields: pattern !== '' && gaps.accepts(pattern) ? pattern : undefined,
    shows: options.textMode === 'name' ? 'name' : hasBoth ? 'both' : undefined,
  };
};
