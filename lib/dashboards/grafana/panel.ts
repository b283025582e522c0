import type { z } from 'zod';

import { COLUMNS, GapSchema, LIMITS } from '../dashboard.ts';
import type { Panel, Query } from '../dashboard.ts';
import { clamp, placed } from '../layout.ts';
import { TransformationSchema } from '../transformation.ts';
import type { Transformation } from '../transformation.ts';
import { basicUnitOf } from '../units.ts';
import { anything, datasource, flag, Gaps, list, number, object, record, text, unlessEmpty } from './json.ts';
import type { TypeOfSource } from './json.ts';
import { graphOf, oldTableOf, singleStatOf } from './old-options.ts';
import { optionsOf } from './options.ts';

const PanelSchema = object({
  type: text,
  title: text,
  subtitle: text,
  description: text,
  datasource,
  targets: list(
    object({
      refId: text,
      expr: text,
      legendFormat: text,
      hide: flag,
      instant: flag,
      range: flag,
      queryType: text,
      format: text,
      interval: text,
      step: text,
      datasource,
    }),
  ),
  transformations: list(object({ id: text, options: record, disabled: flag, topic: text, filter: anything })),
  interval: text,
  maxDataPoints: number,
  timeFrom: text,
  timeTo: text,
  timeShift: text,
  timeCompare: text,
  repeat: text,
  repeatDirection: text,
  maxPerRow: number,
  collapsed: flag,
  content: text,
  options: object({ content: text }),
  styles: anything,
  alert: anything,
  libraryPanel: object({ name: text }),
  /** What the conversion from the v2 format left out. */
  gaps: list(GapSchema),
});
type GrafanaPanel = z.output<typeof PanelSchema>;

const KINDS: ReadonlyMap<string, Panel['kind']> = new Map(
  Object.entries({
    timeseries: 'lines',
    graph: 'lines',
    barchart: 'lines',
    heatmap: 'heat',
    stat: 'value',
    singlestat: 'value',
    'grafana-singlestat-panel': 'value',
    gauge: 'gauge',
    bargauge: 'bars',
    piechart: 'pie',
    'grafana-piechart-panel': 'pie',
    table: 'table',
    'table-old': 'table',
    'state-timeline': 'states',
    'status-history': 'states',
    logs: 'logs',
    text: 'text',
    row: 'section',
  } as const),
);

/** A stream selector that a pipeline follows. */
const LOGQL = /["`]\s*\}\s*\|/;
const PROMQL_SOURCE = /^$|prometheus|victoriametrics-(?:metrics-)?datasource/;

const queriesOf = (panel: GrafanaPanel, typeOf: TypeOfSource, gaps: Gaps): Query[] => {
  const queries = panel.targets
    .filter(({ hide }) => !hide)
    .flatMap((target): Query | [] => {
      const { expr, legendFormat, format } = target;
      const source = typeOf(target.datasource) || typeOf(panel.datasource);
      if (source !== 'loki' && !PROMQL_SOURCE.test(source)) {
        gaps.withhold('source', source);
        return [];
      }
      if (expr.trim() === '') return [];
      const isLogql = source === 'loki' || panel.type === 'logs' || LOGQL.test(expr);
      const isInstant = (target.instant && !target.range) || target.queryType === 'instant';
      return {
        expr,
        legend: legendFormat === '__auto' ? '' : legendFormat.slice(0, 500),
        ref: target.refId || undefined,
        language: isLogql ? 'logql' : undefined,
        isInstant: isInstant || undefined,
        format:
          format === 'table' || format === 'heatmap'
            ? format
            : isLogql && isInstant && panel.type === 'table'
              ? 'table'
              : undefined,
        minStep: (isLogql && target.step) || target.interval.trim() || panel.interval.trim() || undefined,
      };
    });
  if (queries.length > LIMITS.queries) gaps.withhold('limit', `targets > ${LIMITS.queries}`);
  return queries.slice(0, LIMITS.queries);
};

const transformationsOf = (panel: GrafanaPanel, gaps: Gaps): Transformation[] =>
  panel.transformations
    .filter(({ disabled, topic }) => !disabled && ['', 'series'].includes(topic))
    .flatMap(({ id, options, filter }) => {
      const { data, error } = TransformationSchema.safeParse({
        id: id === 'seriesToColumns' ? 'joinByField' : id,
        options,
      });
      if (data !== undefined && filter == null) return data;
      const issue = error?.issues[0];
      const option =
        issue === undefined
          ? ['filter']
          : [...issue.path.slice(1), ...(issue.code === 'unrecognized_keys' ? issue.keys : [])];
      gaps.withhold('transformation', [id, ...option].join('.'));
      return [];
    });

const TAG =
  /<\/?(?:a|b|br|center|div|em|font|h\d|hr|i|iframe|img|li|ol|p|span|strong|table|tbody|td|th|tr|ul)(?:[\s/][^<>]*)?>/gi;

const textOf = ({ options, content }: GrafanaPanel, gaps: Gaps): string => {
  const whole = options.content || content;
  const plain = whole.replace(/<(script|style)\b[^]*?(?:<\/\1>|$)/gi, '').replace(TAG, ' ');
  if (plain !== whole) gaps.note('option', 'HTML');
  if (plain.length > LIMITS.text) gaps.note('limit', `content > ${LIMITS.text}`);
  return (plain === whole ? whole : plain.replace(/^[ \t]+/gm, '')).slice(0, LIMITS.text);
};

const displayOf = (
  json: unknown,
  { type, styles }: GrafanaPanel,
  kind: Panel['kind'],
  gaps: Gaps,
): Partial<Panel> => {
  if (type === 'graph') return graphOf(json, gaps);
  if (/singlestat|piechart-panel/.test(type)) return singleStatOf(json, gaps);
  if (type === 'table-old' || (type === 'table' && styles != null)) return oldTableOf(json, gaps);
  return optionsOf(json, kind, gaps);
};

const contentOf = (json: unknown, panel: GrafanaPanel, typeOf: TypeOfSource, gaps: Gaps): Partial<Panel> => {
  const known = KINDS.get(panel.type);
  if (known === 'section') return { kind: known, isCollapsed: panel.collapsed || undefined };
  if (known === 'text') return { kind: known, text: textOf(panel, gaps) };
  const queries = queriesOf(panel, typeOf, gaps);
  if (known === undefined || queries.length === 0) {
    if (known === undefined) gaps.withhold('type', panel.type || `libraryPanel ${panel.libraryPanel.name}`);
    else if (gaps.list().length === 0) gaps.withhold('source', panel.datasource.uid || '?');
    return { queries, text: panel.type };
  }
  const steps = transformationsOf(panel, gaps);
  const hasCategories =
    queries.every(({ isInstant }) => isInstant) ||
    steps.some(({ id }) => id === 'reduce' || id === 'groupBy');
  const usual = panel.type === 'barchart' && hasCategories ? 'bars' : known;
  const {
    kind = usual,
    style: { stack = 'none', ...style } = {},
    overrides = [],
    transformations = [],
    ...rest
  } = displayOf(json, panel, usual, gaps);
  const unit = basicUnitOf(style.unit);
  if (kind === 'heat' && unit === null && !['none', 'short'].includes(style.unit ?? 'none'))
    gaps.note('option', `yAxis.unit: ${style.unit}`);
  if (kind === 'heat') for (const { id } of steps) gaps.withhold('transformation', id);
  if (panel.alert != null) gaps.note('option', 'alert');
  if (panel.timeCompare !== '') gaps.note('option', 'timeCompare');
  if (!['', 'now'].includes(panel.timeTo)) gaps.withhold('option', 'timeTo');
  return {
    ...rest,
    kind: kind === 'lines' && stack !== 'none' ? 'stacked' : kind,
    queries,
    unit,
    // Guessed units would put the series of a chart on different axes.
    style: {
      ...style,
      unit: style.unit ?? (queries.length > 1 ? 'none' : undefined),
      stack: stack === 'percent' ? stack : undefined,
    },
    overrides: unlessEmpty(overrides),
    transformations: unlessEmpty([...steps, ...transformations]),
    range: panel.timeFrom || undefined,
    shift: panel.timeShift || undefined,
    maxPoints: panel.maxDataPoints !== null && panel.maxDataPoints >= 1 ? panel.maxDataPoints : undefined,
  };
};

/** Converts a panel or a row. One that can't be drawn is `unsupported`. */
export const panelOf = (json: unknown, place: NonNullable<Panel['place']>, typeOf: TypeOfSource): Panel => {
  const panel = PanelSchema.parse(json);
  const gaps = new Gaps();
  const perRow = panel.repeatDirection === 'v' ? 1 : clamp(panel.maxPerRow || 4, 1, COLUMNS);
  return {
    kind: 'unsupported',
    title: panel.title.slice(0, 500),
    description: [panel.subtitle, panel.description].filter(Boolean).join('\n') || undefined,
    ...placed(panel.type === 'row' ? { x: 0, w: COLUMNS, h: 1 } : place),
    queries: [],
    unit: null,
    text: '',
    repeat: panel.repeat === '' ? undefined : { variable: panel.repeat, perRow },
    ...contentOf(json, panel, typeOf, gaps),
    gaps: unlessEmpty([...gaps.list(), ...panel.gaps]),
  };
};
