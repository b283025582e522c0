import { z } from 'zod';

import { instant, TextSchema } from '#lib/http/schema.ts';
import { EVENT_KINDS, SEVERITIES } from '#lib/model/event.ts';

import { SubjectSchema } from '../projection.ts';

export const EventSchema = z.object({
  id: z.string(),
  key: z.string(),
  at: instant,
  kind: z.enum(EVENT_KINDS),
  severity: z.enum(SEVERITIES),
  monitor: z.string(),
  actor: z.string().nullable(),
  cluster: z.string().nullable(),
  node: z.string().nullable(),
  title: TextSchema,
  detail: z.record(z.string(), z.json()),
});
export type EventDto = z.infer<typeof EventSchema>;
export const EventsSchema = z.object({ events: z.array(EventSchema), next: z.string().nullable() });
export type EventsDto = z.infer<typeof EventsSchema>;

/** The number of events in each equal step of a time range. */
export const EventDensitySchema = z.object({
  from: instant,
  to: instant,
  buckets: z.array(z.object({ info: z.number(), warning: z.number(), critical: z.number() })),
});
export type EventDensityDto = z.infer<typeof EventDensitySchema>;

export const SummarySchema = z.object({
  /** The largest thing that is wrong, in one short sentence. */
  title: TextSchema,
  /** What it means for clients, besides the title. */
  impact: z.array(TextSchema),
  /** Empty: it isn't known. */
  cause: z.array(TextSchema),
  /** What to do. */
  next: TextSchema.nullable(),
  /** What it is about, the largest first. Of nodes, only the first hundred. */
  subjects: z.array(SubjectSchema),
});
export type SummaryDto = z.infer<typeof SummarySchema>;
