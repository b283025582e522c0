import { z } from 'zod';

import { visible } from '#lib/messages/visible.ts';
import { LEVELS } from '#lib/model/clusters/node.ts';
import { STATUSES } from '#lib/model/status.ts';
import type { Ms } from '#lib/model/time.ts';

/**
 * What a site sends to its hub. Their versions and clocks may differ, so texts come translated, times are ages, unknown
 * fields are dropped, and an unknown level is `unknown`. Fields may be added, but must be optional.
 */

export const REPORT_MS: Ms = 3000;
/** A summary lists the worst ones, and counts all. */
export const LISTED = { clusters: 100, alerts: 50, incidents: 20 } as const;
const MAX_TEXT = 300;

/** Cuts a text to the length that a hub keeps. */
export const shortened = (text: string): string =>
  text.length <= MAX_TEXT ? text : `${text.slice(0, MAX_TEXT - 1).toWellFormed()}…`;

/** An address that pages may link to, without credentials and the last slash; null: it isn't one. */
export const baseUrlOf = (text: string | null): string | null => {
  const url = text === null || text.length > MAX_TEXT ? null : URL.parse(text);
  return url !== null && /^https?:$/.test(url.protocol)
    ? url.origin + url.pathname.replace(/\/+$/, '')
    : null;
};

const line = z.string().transform((text) => shortened(visible(text)));
const count = z.int().min(0).max(1e9).default(0);
const item = z.object({
  id: line,
  name: line,
  text: z.object({ en: line, zh: line.optional() }),
  ageMs: z.number().min(0).max(1e13),
});
const problem = item.extend({ severity: z.enum(['critical', 'warning', 'info']).catch('warning') });
const first = <Item extends z.ZodType>(most: number, each: Item) =>
  z.array(each).transform((all) => all.slice(0, most));

const clusters = z.object({ lost: count, 'at-risk': count, degraded: count, unknown: count, healthy: count });
const nodes = z.object({ down: count, suspect: count, recovering: count, unknown: count, up: count });

export const CountsSchema = z.object({
  clusters,
  nodes,
  /** Those of the nodes that are in maintenance, and of the clusters that lack nothing else. Absent: none. */
  maintenance: z.object({ clusters, nodes }).optional(),
  alerts: z.object({ critical: count, warning: count, pending: count, suppressed: count }),
  incidents: count,
});
export type Counts = z.output<typeof CountsSchema>;

export const sumOf = (counts: Readonly<Record<string, number>>): number =>
  Object.values(counts).reduce((sum, each) => sum + each, 0);

const byLevel = z.record(z.string(), count).transform((all) => {
  const known = CountsSchema.shape.clusters.parse(all);
  return { ...known, unknown: known.unknown + sumOf(all) - sumOf(known) };
});

const summary = z.object({
  version: line,
  url: z.string().nullable().transform(baseUrlOf),
  counts: CountsSchema.extend({ clusters: byLevel }),
  clusters: first(
    LISTED.clusters,
    item.extend({
      level: z.enum(LEVELS).catch('unknown'),
      isPlanned: z.boolean().optional(),
      status: z.enum(STATUSES).optional().catch(undefined),
    }),
  ),
  /** Those that fire. */
  alerts: first(LISTED.alerts, problem),
  /** Those that are open. */
  incidents: first(LISTED.incidents, problem),
});
export type Summary = z.output<typeof summary>;
export type Item = z.output<typeof item>;

export const ReportSchema = z.object({
  /** Another one after each start. */
  instance: z.string().min(1).max(64),
  /** Rises with each report of an instance. */
  sequence: z.int().min(0),
  /** Identifies the summary that is true now. Null: the site doesn't know its state. */
  digest: z.string().max(64).nullable(),
  /** Left out while the hub has it. */
  summary: summary.optional(),
});
export type Report = z.output<typeof ReportSchema>;

export const ReceiptSchema = z.object({ site: z.string().max(MAX_TEXT), needsSummary: z.boolean() });
export type Receipt = z.output<typeof ReceiptSchema>;
