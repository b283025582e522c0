import { z } from 'zod';

import { PanelSchema } from '#lib/dashboards/dashboard.ts';

/** What was chosen for each variable. */
const choices = z.record(
  z.string(),
  z.object({
    options: z.array(z.object({ value: z.string(), text: z.string() })).readonly(),
    isAll: z.boolean().optional(),
    allValue: z.string().optional(),
    isPattern: z.boolean().optional(),
  }),
);

export const DashboardSchema = z.object({
  panel: z.literal('dashboard'),
  name: z.string(),
  panels: z.array(PanelSchema),
  choices,
  /** The units that the metadata of its metrics declares, by metric family. */
  units: z.record(z.string(), z.string()),
  /** Which variables have no values, and why. */
  warnings: z.array(z.string()),
});

/** The panel `dashboard` with `tile`, unless that is one of Quorate's own panels. */
export const TileSchema = z.object({
  panel: z.literal('tile'),
  shown: PanelSchema,
  choices,
  /** What was evaluated for each of its queries. Times are in milliseconds. */
  questions: z.array(
    z.object({
      expr: z.string(),
      language: z.literal('logql').optional(),
      isInstant: z.boolean(),
      from: z.number(),
      to: z.number(),
      stepMs: z.number(),
      limit: z.number(),
    }),
  ),
  /** For each question, `data` as in a response of the query API, or why there is none. */
  results: z.array(
    z.union([
      z.object({ data: z.unknown(), warnings: z.array(z.string()) }),
      z.object({ error: z.string() }),
    ]),
  ),
});
