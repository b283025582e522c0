import { z } from 'zod';

import { forMs } from '#lib/alerting/api/schema.ts';
import { instant, LineSchema, TextSchema } from '#lib/http/schema.ts';
import { PLACE_LABELS } from '#lib/model/clusters/failure-domain.ts';

const names = z.array(z.string()).readonly();
const answer = z.enum(['yes', 'no', 'unknown']);

const HinderedSchema = z.object({
  node: z.string(),
  obstacle: z.enum(['maintenance', 'down', 'suspect', 'behind', 'cut-off', 'late', 'unread']),
  why: TextSchema,
});
export type HinderedDto = z.infer<typeof HinderedSchema>;

const ClusterAnswerSchema = z.object({
  id: z.string(),
  answer,
  reason: TextSchema,
  /** What a `yes` takes for granted. */
  assumption: TextSchema.nullable(),
  /** Its members that would stop. */
  nodes: names,
  /** How many more failures it would survive; negative: how many members it would lack; null: unknown, or no quorum. */
  margin: z.number().nullable(),
  stopsLeader: z.boolean(),
  /** The partitions, queues or streams that would accept no writes, with the first 20 names; null: it has none, or unknown. */
  groups: z.object({ unit: z.string(), count: z.number(), names }).nullable(),
  /** The first 20 of its other members that don't count. */
  notCounted: z.array(HinderedSchema),
});
export type ClusterAnswerDto = z.infer<typeof ClusterAnswerSchema>;

export const StopAnswerSchema = z.object({
  answer,
  /** It is `unknown` only until newer readings have arrived: ask again with `askedAgoMs`. */
  isPending: z.boolean().optional(),
  nodes: names,
  clusters: z.array(ClusterAnswerSchema),
});
export type StopAnswerDto = z.infer<typeof StopAnswerSchema>;

export const RestartPlanSchema = z.object({
  /** Each member with what stopping it now would do. Empty if the order doesn't matter. */
  order: z.array(ClusterAnswerSchema.extend({ node: z.string() })),
  /** The places whose loss alone would stop the cluster now; null: it doesn't work, or that is unknown. */
  singlePoints: z
    .array(ClusterAnswerSchema.extend({ kind: z.enum(PLACE_LABELS), name: z.string() }))
    .nullable(),
});
export type RestartPlanDto = z.infer<typeof RestartPlanSchema>;

export const SelectorSchema = z.array(LineSchema.min(1, 'a name is empty').max(300)).max(1000);
const selector = SelectorSchema.default([]);

/** Strict, since a misspelled selector would leave nodes unchecked. */
export const MaintenanceDraftSchema = z.strictObject({
  /** With an id of the caller's, a request can be repeated. */
  id: z.uuid().optional(),
  node: selector,
  host: selector,
  rack: selector,
  zone: selector,
  /** One of the two; absent: 30 minutes. */
  endsAt: instant.optional(),
  forMs,
  /** Absent: what is selected. */
  title: LineSchema.trim().max(200).optional(),
  comment: z.string().trim().max(4000).default(''),
  /** Absent: the account or token. */
  createdBy: LineSchema.trim().max(1000).optional(),
  /** Begins it whatever the answer is. */
  force: z.boolean().default(false),
  /** Since `ok-to-stop` was first asked about this. Readings from then on count; absent: only new ones. */
  askedAgoMs: z.number().min(0).optional(),
  /** Keeps the nodes reserved past the end, until two minutes pass without a renewal. */
  hold: z.boolean().optional(),
});

export const MaintenanceSchema = z.object({
  /** Also that of its silence. */
  id: z.string(),
  state: z.enum(['planned', 'active', 'overdue', 'ended']),
  /** What was selected. All are empty for a planned silence. */
  node: names,
  host: names,
  rack: names,
  zone: names,
  nodes: names,
  startsAt: instant,
  endsAt: instant,
  title: z.string(),
  comment: z.string(),
  createdBy: z.string(),
  /** It began although the answer wasn't `yes`. */
  force: z.boolean(),
});
export type MaintenanceDto = z.infer<typeof MaintenanceSchema>;

export const MaintenancesSchema = z.object({ maintenances: z.array(MaintenanceSchema) });

export const ProgressSchema = z.object({
  /** The nodes that aren't back, or haven't caught up. */
  waiting: z.array(HinderedSchema),
  /** The age of the oldest response that shows one of the others to be back. One from before the restart proves nothing. */
  ageMs: z.number(),
});
