import { z } from 'zod';

import { instant, TextSchema } from '#lib/http/schema.ts';
import { EVENT_KINDS, SEVERITIES } from '#lib/model/event.ts';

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
