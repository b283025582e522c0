import { z } from 'zod';

import { UNITS } from '#lib/model/series/unit.ts';

/** `unsupported` stands for an imported panel that can't be drawn. Its text says what it was. */
const PANEL_KINDS = ['lines', 'stacked', 'heat', 'value', 'table', 'text', 'section', 'unsupported'] as const;

/** Columns of a dashboard. A panel is at most that wide. */
export const COLUMNS = 12;

const PanelSchema = z.strictObject({
  kind: z.enum(PANEL_KINDS),
  title: z.string().max(500),
  /** In columns. */
  width: z.int().min(1).max(COLUMNS),
  queries: z
    .array(
      z.strictObject({
        expr: z.string().max(20_000),
        /** Names a series by its labels: `{{instance}} {{code}}`. Empty: by those that differ. */
        legend: z.string().max(500).default(''),
      }),
    )
    .max(26)
    .default([]),
  /** Of the values, or in a heat map of the bounds of its buckets. Null: that of the metrics. */
  unit: z.enum(UNITS).nullable().default(null),
  text: z.string().max(20_000).default(''),
});
export type Panel = z.output<typeof PanelSchema>;

const VariableSchema = z.strictObject({
  /** Expressions contain it as `$name`. */
  name: z.string().regex(/^\w{1,100}$/, 'a name is letters, digits and _'),
  label: z.string().max(200).default(''),
  /** The label whose values can be chosen, of the series that a selector finds; null: only `options`. */
  from: z
    .strictObject({ label: z.string().max(500), selector: z.string().max(5000) })
    .nullable()
    .default(null),
  options: z.array(z.string().max(500)).max(500).default([]),
  /** Whether all values can be chosen at once. */
  hasAll: z.boolean().default(false),
  /** What is chosen at first; empty: everything, or the first value. */
  value: z.string().max(500).default(''),
});
export type Variable = z.output<typeof VariableSchema>;

/** A dashboard as users edit it. */
export const DashboardDraftSchema = z.strictObject({
  name: z.string().trim().min(1).max(200),
  panels: z.array(PanelSchema).max(500).default([]),
  variables: z.array(VariableSchema).max(50).default([]),
});
export type DashboardDraft = z.output<typeof DashboardDraftSchema>;
