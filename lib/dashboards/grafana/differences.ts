import { isLast } from '../reducers.ts';
import { anything, list, object, record, text } from './json.ts';
import type { Json } from './json.ts';

/** Ways in which Quorate draws an imported dashboard differently. None of them makes a number wrong. */
export const DIFFERENCES = [
  'tabs',
  'tables',
  'last',
  'gradients',
  'colours',
  'lines',
  'gaps',
  'sparklines',
  'links',
  'time',
  'style',
] as const;
export type Difference = (typeof DIFFERENCES)[number];

const PanelSchema = object({
  type: text,
  options: record,
  targets: list(anything),
  transformations: list(object({ id: text })),
  fieldConfig: object({
    defaults: record,
    overrides: list(object({ properties: list(object({ id: text, value: anything })) })),
  }),
});

const CHART = /^(?:timeseries|graph|heatmap)$|piechart/;
const COMBINING = /^(?:merge|joinByField|seriesTo|reduce)/;
const STYLE =
  /^(?:legend|fill|fillOpacity|lineWidth|axisSoft\w+|width|cellOptions|displayMode|orientation|colorBackground)$/;

const isSet = (value: unknown): boolean =>
  typeof value === 'object' && value !== null ? Object.keys(value).length > 0 : Boolean(value);

const differenceOf = (name: string, value: unknown, type: string): Difference | null => {
  if (!isSet(value)) return null;
  const { mode, show, calcs } = record.parse(value);
  switch (name) {
    case 'isTab':
      return 'tabs';
    case 'reduceOptions':
    case 'valueName':
      return value === 'current' || list(text).parse(calcs).some(isLast) ? 'last' : null;
    case 'links':
    case 'actions':
      return 'links';
    case 'graphMode':
    case 'sparkline':
      return value === 'none' || show === false ? null : 'sparklines';
    case 'color':
    case 'aliasColors':
      if (CHART.test(type)) return text.parse(mode).startsWith('palette') ? null : 'colours';
      return text.parse(mode).startsWith('continuous') ? 'gradients' : null;
    case 'drawStyle':
    case 'bars':
    case 'points':
      return value === 'line' ? null : 'lines';
    case 'spanNulls':
    case 'nullPointMode':
    case 'nullValueMode':
      return value !== 'null' && CHART.test(type) ? 'gaps' : null;
    default:
      return STYLE.test(name) ? 'style' : null;
  }
};

const differencesIn = (json: Json): (Difference | null)[] => {
  const { type, options, targets, transformations, fieldConfig } = PanelSchema.parse(json);
  const settings = [
    ...[json, options, fieldConfig.defaults, record.parse(fieldConfig.defaults.custom)].flatMap((each) =>
      Object.entries(each),
    ),
    ...fieldConfig.overrides.flatMap(({ properties }) =>
      properties.map(({ id, value }) => [id.replace(/^custom\./, ''), value] as const),
    ),
  ];
  const hasSeveralTables =
    type === 'table' && targets.length > 1 && !transformations.some(({ id }) => COMBINING.test(id));
  return [
    hasSeveralTables ? 'tables' : null,
    ...settings.map(([name, value]) => differenceOf(name, value, type)),
  ];
};

/** The differences that concern a classic dashboard with these panels, each once. */
export const differencesOf = (
  { links, time }: { readonly links?: unknown; readonly time?: unknown },
  panels: readonly Json[],
): Difference[] => {
  const found = new Set([isSet(links) && 'links', isSet(time) && 'time', ...panels.flatMap(differencesIn)]);
  return DIFFERENCES.filter((difference) => found.has(difference));
};
