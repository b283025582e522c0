import { z } from 'zod';

import type { Unit } from '#lib/model/series/unit.ts';

import { COLUMNS } from './dashboard.ts';
import type { DashboardDraft, Panel, Variable } from './dashboard.ts';

/** The fields of Grafana's dashboard JSON that we use. Anything else, and anything malformed, is ignored. */
const text = z.string().catch('');
const TargetSchema = z.object({ expr: text, legendFormat: text, hide: z.boolean().catch(false) });
const panelFields = {
  type: text,
  title: text,
  gridPos: z.object({ x: z.number(), y: z.number(), w: z.number() }).nullable().catch(null),
  /** Up to Grafana 4: the width in twelfths. */
  span: z.number().catch(COLUMNS),
  targets: z.array(TargetSchema).catch([]),
  stack: z.boolean().catch(false),
  fieldConfig: z
    .object({
      defaults: z.object({
        unit: text,
        custom: z
          .object({ stacking: z.object({ mode: text }).catch({ mode: '' }) })
          .catch({ stacking: { mode: '' } }),
      }),
    })
    .nullable()
    .catch(null),
  yaxes: z.array(z.object({ format: text })).catch([]),
  format: text,
  content: text,
  /** Of heat maps up to Grafana 8. */
  yAxis: z.object({ format: text }).catch({ format: '' }),
  options: z
    .object({ content: text, yAxis: z.object({ unit: text }).catch({ unit: '' }) })
    .catch({ content: '', yAxis: { unit: '' } }),
};
const GrafanaPanelSchema = z.object(panelFields);
const RowPanelSchema = z.object({ ...panelFields, panels: z.array(GrafanaPanelSchema).catch([]) });
type GrafanaPanel = z.output<typeof GrafanaPanelSchema>;

const VariableSchema = z.object({
  name: text,
  label: text,
  type: text,
  query: z.union([z.string(), z.object({ query: text }).transform(({ query }) => query)]).catch(''),
  includeAll: z.boolean().catch(false),
  current: z
    .object({ value: z.union([z.string(), z.array(z.string())]) })
    .nullable()
    .catch(null),
});

const GrafanaSchema = z.object({
  title: text,
  panels: z.array(RowPanelSchema).catch([]),
  rows: z.array(z.object({ title: text, panels: z.array(GrafanaPanelSchema).catch([]) })).catch([]),
  templating: z.object({ list: z.array(VariableSchema).catch([]) }).catch({ list: [] }),
});

const KINDS: Readonly<Record<string, Panel['kind']>> = {
  timeseries: 'lines',
  graph: 'lines',
  barchart: 'lines',
  heatmap: 'heat',
  stat: 'value',
  singlestat: 'value',
  gauge: 'value',
  bargauge: 'value',
  table: 'table',
  'table-old': 'table',
  text: 'text',
  row: 'section',
};
const UNIT_NAMES: Readonly<Record<string, Unit>> = {
  s: 'seconds',
  ms: 'milliseconds',
  dtdurations: 'seconds',
  bytes: 'bytes',
  decbytes: 'bytes',
  percentunit: 'ratio',
  percent: 'percent',
};

const widthOf = ({ gridPos, span }: GrafanaPanel): number =>
  Math.min(COLUMNS, Math.max(1, Math.round(gridPos === null ? span : gridPos.w / 2)));

const unitNameOf = ({ type, options, yAxis, fieldConfig, yaxes, format }: GrafanaPanel): string =>
  type === 'heatmap'
    ? options.yAxis.unit || yAxis.format
    : fieldConfig?.defaults.unit || yaxes[0]?.format || format;

const panelOf = (panel: GrafanaPanel): Panel => {
  const { type, title, targets, stack, fieldConfig } = panel;
  const queries = targets
    .filter(({ expr, hide }) => expr !== '' && !hide)
    .map(({ expr, legendFormat }) => ({ expr, legend: legendFormat === '__auto' ? '' : legendFormat }));
  const mode = fieldConfig?.defaults.custom.stacking.mode ?? '';
  const isStacked = stack || (mode !== '' && mode !== 'none');
  const known = KINDS[type];
  const isWithout = known !== undefined && known !== 'text' && known !== 'section' && queries.length === 0;
  const kind =
    known === undefined || isWithout ? 'unsupported' : known === 'lines' && isStacked ? 'stacked' : known;
  return {
    kind,
    title: title.slice(0, 500),
    width: kind === 'section' ? COLUMNS : widthOf(panel),
    queries: queries.slice(0, 26),
    unit: UNIT_NAMES[unitNameOf(panel)] ?? null,
    text: kind === 'unsupported' ? type : panel.options.content || panel.content,
  };
};

const inOrder = <Type extends GrafanaPanel>(panels: readonly Type[]): readonly Type[] =>
  panels.toSorted(
    (a, b) => (a.gridPos?.y ?? 0) - (b.gridPos?.y ?? 0) || (a.gridPos?.x ?? 0) - (b.gridPos?.x ?? 0),
  );

/** `label_values(selector, label)` or `label_values(label)`. */
const LABEL_VALUES = /^\s*label_values\(\s*(?:(.*),)?\s*(\w+)\s*\)\s*$/s;
const CHOSEN_ALL = '$__all';

const variableOf = (variable: z.output<typeof VariableSchema>): Variable | null => {
  const { name, label, type, query, includeAll, current } = variable;
  if (!/^\w+$/.test(name) || type === 'datasource' || type === 'adhoc') return null;
  const [, selector = '', of] = LABEL_VALUES.exec(query) ?? [];
  const chosen = Array.isArray(current?.value) ? (current.value[0] ?? '') : (current?.value ?? '');
  return {
    name,
    label,
    from: of === undefined ? null : { label: of, selector: selector.trim() },
    options: type === 'query' || query === '' ? [] : query.split(',').map((option) => option.trim()),
    hasAll: includeAll,
    // What was chosen when it was exported may not exist here.
    value: of === undefined && chosen !== CHOSEN_ALL ? chosen : '',
  };
};

/**
 * Converts a Grafana dashboard, as exported or as returned by Grafana's API. Panels that can't be drawn stay in their
 * place as `unsupported`. Their order and widths stay, their heights don't.
 * @returns null if this isn't a dashboard
 */
export const importGrafana = (json: unknown): DashboardDraft | null => {
  const inner = z.object({ dashboard: z.looseObject({}) }).safeParse(json);
  const parsed = GrafanaSchema.safeParse(inner.success ? inner.data.dashboard : json);
  if (!parsed.success) return null;
  const { title, panels, rows, templating } = parsed.data;
  if (panels.length === 0 && rows.length === 0) return null;
  const section = (name: string): Panel => ({
    kind: 'section',
    title: name,
    width: COLUMNS,
    queries: [],
    unit: null,
    text: '',
  });
  return {
    name: title.trim().slice(0, 200) || 'Grafana',
    panels: [
      ...inOrder(panels).flatMap((panel) => [
        panelOf(panel),
        // The panels of a collapsed row are inside it.
        ...inOrder(panel.panels).map(panelOf),
      ]),
      ...rows.flatMap((row) => [
        ...(row.title === '' ? [] : [section(row.title)]),
        ...row.panels.map(panelOf),
      ]),
    ].slice(0, 500),
    variables: templating.list.flatMap((variable) => variableOf(variable) ?? []).slice(0, 50),
  };
};
