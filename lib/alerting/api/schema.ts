import { z } from 'zod';

import { instant, LineSchema, TextSchema } from '#lib/http/schema.ts';

/** Schemas of `/api/alerts`, `/api/silences…` and `/api/receivers…`. */

/** A duration instead of an end. The server adds it to its own time, which a wrong clock of the client can't change. */
export const forMs = z
  .number()
  .int()
  .min(1)
  .max(3650 * 86_400_000)
  .optional();
const strings = z.record(z.string(), z.string());

export const AlertSchema = z.object({
  /** `<rule id>/<fingerprint of the labels>`. */
  id: z.string(),
  ruleId: z.string(),
  /** Whether another program evaluates the rule. */
  isExternal: z.boolean(),
  /** Where that program shows the rule; null: nowhere. */
  generatorUrl: z.url().nullable(),
  rule: z.string(),
  labels: strings,
  annotations: strings,
  severity: z.enum(['critical', 'warning', 'info']),
  cluster: z.string().nullable(),
  /** The clusters of its node, if it names none itself. A matcher of `cluster` selects it by them. */
  clusters: z.array(z.string()),
  node: z.string().nullable(),
  /** What it is about: its node, or else its instance, service, cluster or the like. */
  subject: z.string().nullable(),
  state: z.enum(['pending', 'firing', 'suppressed', 'resolved']),
  /** When its expression became true. */
  since: instant,
  firedAt: instant.nullable(),
  resolvedAt: instant.nullable(),
  value: z.number().nullable(),
  /** The threshold for the value, as in `> 3`. */
  limit: z.string().nullable(),
  /** Of both, such as `s` or `percentunit`; empty: none is known. */
  unit: z.string(),
  /** Its rule's expression; null: it isn't known. */
  expr: z.string().nullable(),
  forMs: z.number(),
  incident: z.string().nullable(),
  /** The ids of the silences that suppress it, and when the last of them ends. */
  silencedBy: z.array(z.string()),
  silencedUntil: instant.nullable(),
  /** The id of the firing alert that inhibits it. */
  inhibitedBy: z.string().nullable(),
  /** Who takes care of it, since when, and until when; null: nobody, or no longer. */
  acknowledgement: z.object({ by: z.string(), at: instant, until: instant.nullable() }).nullable(),
  explain: TextSchema,
  /** How often it started firing in the last 24 hours. */
  fired24h: z.number(),
  notification: z
    .object({
      state: z.enum(['sent', 'failed', 'waiting']),
      receiver: z.string(),
      at: instant.nullable(),
      error: z.string().nullable(),
    })
    .nullable(),
  /** When each receiver was told, or why it wasn't; failures first. Absent for a past time. */
  deliveries: z
    .array(
      z.object({
        receiver: z.string().nullable(),
        text: TextSchema,
        state: z.enum(['failing', 'unsent', 'sent']),
      }),
    )
    .optional(),
});
export type AlertDto = z.infer<typeof AlertSchema>;

export const AlertsSchema = z.object({
  at: instant,
  counts: z.object({
    critical: z.number(),
    warning: z.number(),
    pending: z.number(),
    suppressed: z.number(),
    /** In the last 24 hours. */
    resolved: z.number(),
  }),
  /** How many alerts each silence suppresses, by its id. */
  silenced: z.record(z.string(), z.number()),
  /** How many alerts match the request, on all pages. */
  total: z.number(),
  /** What matchers see where an alert lacks a label. */
  externalLabels: z.record(z.string(), z.string()),
  /** The same by name, for the 50 most urgent names. */
  names: z.array(AlertSchema.pick({ rule: true, state: true, severity: true }).extend({ count: z.number() })),
  /** Firing first, critical before warning, then newest first. */
  alerts: z.array(AlertSchema),
  next: z.string().nullable(),
});
export type AlertsDto = z.infer<typeof AlertsSchema>;

/** `by: null` withdraws the acknowledgement. Without `until` and `forMs`, it lasts as long as the alert. */
export const AcknowledgeRequestSchema = z.object({
  alerts: z.array(z.string().max(1000)).min(1).max(10_000),
  by: LineSchema.trim().min(1).max(100).nullable(),
  until: instant.nullish(),
  forMs,
});

/** What each receiver was sent about an alert, why it wasn't, and what happens next. */
export const AlertNotificationsSchema = z.object({
  notifications: z.array(z.object({ receiver: z.string(), isSent: z.boolean(), texts: z.array(TextSchema) })),
});
export type AlertNotificationsDto = z.infer<typeof AlertNotificationsSchema>;

/** The alerts of a message that still fire. */
export const LinkedAlertsSchema = z.object({
  /** `where` is what people call its subject. */
  alerts: z.array(AlertSchema.extend({ where: z.string() })),
  /** What a message would say of them now, the worst first. */
  topics: z.array(
    z.object({
      severity: z.enum(['critical', 'warning', 'info']),
      title: z.string(),
      details: z.array(z.string()),
      cause: z.string().nullable(),
      next: z.string().nullable(),
      /** The page of its incident or subject; empty: Quorate doesn't know its own address. */
      url: z.string(),
      isIncident: z.boolean(),
      runbook: z.string().nullable(),
    }),
  ),
});
export type LinkedAlertsDto = z.infer<typeof LinkedAlertsSchema>;
/** What the reader of a message does about its alerts. A silence needs an end. */
export const ResponseRequestSchema = z.object({
  action: z.enum(['acknowledge', 'silence']),
  by: LineSchema.trim().min(1).max(100),
  until: instant.nullish(),
  forMs,
});
