import type { z } from 'zod';

import { COLUMNS, LIMITS } from '../dashboard.ts';
import type { DashboardDraft, Gap, Panel } from '../dashboard.ts';
import { exportedIn } from '../exported.ts';
import { checkQueries } from './check.ts';
import { differencesOf } from './differences.ts';
import type { Difference } from './differences.ts';
import {
  anything,
  datasource,
  flag,
  Gaps,
  list,
  number,
  object,
  record,
  ROW_PX,
  text,
  unlessEmpty,
} from './json.ts';
import type { Json, TypeOfSource } from './json.ts';
import { panelOf } from './panel.ts';
import { classicOf } from './v2.ts';
import { isFiltering, variableOf, VariableSchema } from './variable.ts';

const GrafanaSchema = object({
  links: anything,
  time: anything,
  panels: list(record),
  /** Up to Grafana 4. */
  rows: list(
    object({
      title: text,
      showTitle: anything,
      collapse: flag,
      height: text,
      repeat: text,
      repeatRowId: number,
      panels: list(record),
    }),
  ),
  templating: object({ list: list(VariableSchema) }),
  annotations: object({ list: list(object({ name: text, expr: text, enable: flag })) }),
  __inputs: list(object({ name: text, type: text, pluginId: text, value: text })),
  /** Library panels by their ids. */
  __elements: record,
});
type Grafana = z.output<typeof GrafanaSchema>;

const FrameSchema = object({
  gridPos: object({ x: number, y: number, w: number, h: number }),
  span: number,
  height: text,
  panels: list(record),
  repeatPanelId: number,
  libraryPanel: object({ uid: text }),
  datasource,
  targets: list(object({ panelId: number, withTransforms: flag })),
});

interface Placed {
  readonly json: Json;
  readonly place: NonNullable<Panel['place']>;
}

/** In reading order, with the panels inside collapsed rows, and without the copies that Grafana saved of repeated ones. */
const placeAll = (panels: readonly Json[], rowHeight = '', isNested = false): Placed[] => {
  let end = 0;
  return panels
    .map((json) => ({ json, ...FrameSchema.parse(json) }))
    .filter(({ repeatPanelId }) => repeatPanelId === null)
    .sort((a, b) => (a.gridPos.y ?? 0) - (b.gridPos.y ?? 0) || (a.gridPos.x ?? 0) - (b.gridPos.x ?? 0))
    .flatMap(({ json, gridPos, span, height, panels: inner }) => {
      const w = gridPos.w ?? Math.floor(2 * (span || 12));
      const x = gridPos.x ?? (end + w > COLUMNS ? 0 : end);
      const h =
        gridPos.h ?? Math.max(3, Math.ceil((Number.parseInt(height || rowHeight, 10) || 250) / ROW_PX));
      end = x + w;
      return [{ json, place: { x, w, h } }, ...(isNested ? [] : placeAll(inner, '', true))];
    });
};

const placeRows = (rows: Grafana['rows']): Placed[] => {
  const hasHeads = rows.some(
    ({ title, showTitle, collapse, repeat }) =>
      (title !== '' && showTitle !== false) || collapse || repeat !== '',
  );
  return rows
    .filter(({ repeatRowId }) => repeatRowId === null)
    .flatMap(({ title, collapse, repeat, panels, height }) => [
      ...placeAll(hasHeads ? [{ type: 'row', title, repeat, collapsed: collapse }] : []),
      ...placeAll(panels, height),
    ]);
};

/** A panel with what it borrows: its definition from the library, or the queries of another panel. */
const completed = (json: Json, all: readonly Placed[], { __elements: library }: Grafana): Json => {
  const {
    libraryPanel,
    datasource: { uid },
    targets: [target],
  } = FrameSchema.parse(json);
  const lender =
    uid === '-- Dashboard --' && target?.withTransforms === false
      ? all.find((other) => other.json.id === target.panelId)?.json
      : undefined;
  if (lender === undefined)
    return { ...json, ...record.parse(record.parse(library[libraryPanel.uid]).model) };
  const borrowed = ['datasource', 'targets', 'interval', 'maxDataPoints', 'timeFrom', 'timeShift'];
  return { ...json, ...Object.fromEntries(borrowed.map((key) => [key, lender[key]])) };
};

const sourceTypes = ({ __inputs: inputs, templating }: Grafana): TypeOfSource => {
  const types = new Map([
    ...inputs.map(({ name, pluginId }) => [name, pluginId] as const),
    ...templating.list
      .filter(({ type }) => type === 'datasource')
      .map(({ name, query }) => [name, query] as const),
  ]);
  return ({ type, uid }) => {
    if (uid === '__expr__') return uid;
    const declared = types.get(uid.replace(/[${}]/g, ''));
    return (
      declared ||
      (type === 'datasource' || type.includes('$') ? '' : type) ||
      (/loki/i.test(uid) ? 'loki' : '')
    );
  };
};

/** An export has placeholders for its constants, and their values in `__inputs`. */
const withConstants = (json: unknown): unknown => {
  const constants = new Map(
    GrafanaSchema.parse(json)
      .__inputs.filter(({ type }) => type === 'constant')
      .map(({ name, value }) => [name, JSON.stringify(value).slice(1, -1)]),
  );
  return JSON.parse(
    JSON.stringify(json).replace(/\$\{(\w+)\}/g, (whole, name: string) => constants.get(name) ?? whole),
  );
};

export interface Imported {
  /** Each panel lists what it lacks. */
  readonly draft: DashboardDraft;
  /** What the dashboard lacks as a whole. */
  readonly gaps: readonly Gap[];
  readonly differences: readonly Difference[];
}

/** Converts a Grafana dashboard, as exported or as returned by Grafana's API. Null: this isn't one, or it has no panels. */
export const importGrafana = (file: unknown): Imported | null => {
  const gaps = new Gaps();
  const { format, name: title, json } = exportedIn(file);
  const grafana = GrafanaSchema.parse(withConstants(format === 'v2' ? classicOf(json, gaps) : json));
  if (grafana.panels.length === 0 && grafana.rows.length === 0) return null;
  const limited = <T>(items: readonly T[], name: 'panels' | 'variables'): T[] => {
    if (items.length > LIMITS[name]) gaps.note('limit', `${name} > ${LIMITS[name]}`);
    return items.slice(0, LIMITS[name]);
  };
  const typeOf = sourceTypes(grafana);
  const variables = limited(
    grafana.templating.list.flatMap((variable) => variableOf(variable, typeOf, gaps) ?? []),
    'variables',
  );
  for (const { name, expr, enable } of grafana.annotations.list)
    if (enable && expr !== '') gaps.note('option', `annotations: ${name}`);
  const filters = grafana.templating.list
    .filter(isFiltering)
    .map(({ name, type }): Gap => ({ what: 'variable', detail: `$${name} (${type})`, hidesData: true }));
  const all = limited([...placeAll(grafana.panels), ...placeRows(grafana.rows)], 'panels').map(
    (each, _, others) => ({
      ...each,
      json: completed(each.json, others, grafana),
    }),
  );
  const panels = all.map((each) => {
    const panel = panelOf(each.json, each.place, typeOf);
    return {
      ...panel,
      gaps: unlessEmpty([
        ...(panel.gaps ?? []),
        ...checkQueries(panel, variables),
        ...(panel.queries.length > 0 ? filters : []),
      ]),
    };
  });
  const draft: DashboardDraft = { name: title, panels, variables };
  return {
    draft: JSON.parse(
      JSON.stringify(draft),
    ) as DashboardDraft /* without undefined fields, as it is stored */,
    gaps: gaps.list(),
    differences: differencesOf(
      grafana,
      all.map((each) => each.json),
    ),
  };
};
