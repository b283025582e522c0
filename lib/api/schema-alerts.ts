import { z } from 'zod';

import { formShape } from '#lib/alerting/receivers/receiver-type.ts';
import type { ReceiverType, SettingField } from '#lib/alerting/receivers/receiver-type.ts';
import { RECEIVER_TYPES } from '#lib/alerting/receivers/registry.ts';
import { instant, LineSchema, NameSchema, TextSchema } from '#lib/http/schema.ts';
import { localTimestamp, timeZone } from '#lib/model/shift-schema.ts';

/** Schemas of `/api/alerts`, `/api/silences…` and `/api/receivers…`. */

/** A duration instead of an end. The server adds it to its own time, which a wrong clock of the client can't change. */
const forMs = z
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
  state: z.enum(['pending', 'firing', 'suppressed', 'resolved']),
  /** When its expression became true. */
  since: instant,
  firedAt: instant.nullable(),
  resolvedAt: instant.nullable(),
  value: z.number().nullable(),
  /** The threshold for the value, as in `> 3`. */
  limit: z.string().nullable(),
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
export const LinkedAlertsSchema = z.object({ alerts: z.array(AlertSchema) });
/** What the reader of a message does about its alerts. A silence needs an end. */
export const ResponseRequestSchema = z.object({
  action: z.enum(['acknowledge', 'silence']),
  by: LineSchema.trim().min(1).max(100),
  until: instant.nullish(),
  forMs,
});

/** Parsing them limits their size. */
const matchers = z.array(z.string()).max(100);

/**
 * What a silence mutes, and when. Matchers use Alertmanager's syntax, as in `severity="critical"`. An alert must
 * satisfy all of them. Whatever Alertmanager's API accepts is valid here, so that every silence can be edited.
 */
export const SilenceDraftSchema = z.object({
  matchers,
  /** Absent: now, or as before. */
  startsAt: instant.optional(),
  endsAt: instant.optional(),
  /** Counts from now, or from a later start. */
  forMs,
  createdBy: LineSchema.trim().max(1000),
  comment: z.string().trim().max(4000).default(''),
  /** Names a planned maintenance, which all pages announce. */
  title: LineSchema.trim().max(200).optional(),
});
export type SilenceDraftDto = z.input<typeof SilenceDraftSchema>;

export const SilenceSchema = z.object({
  id: z.string(),
  version: z.number(),
  state: z.enum(['active', 'pending', 'expired']),
  /** One matcher each. */
  matchers: z.array(z.string()),
  startsAt: instant,
  endsAt: instant,
  createdBy: z.string(),
  comment: z.string(),
  /** Empty: it isn't a planned maintenance. */
  title: z.string(),
});
export type SilenceDto = z.infer<typeof SilenceSchema>;

/** Active silences, the next to end first, then pending and expired ones. */
export const SilencesSchema = z.object({ at: instant, silences: z.array(SilenceSchema) });
export type SilencesDto = z.infer<typeof SilencesSchema>;

export const SilencePreviewRequestSchema = z.object({ matchers });
/** The alerts that matchers select now, and how many there are. */
export const SilencePreviewSchema = z.object({
  count: z.number(),
  alerts: z.array(AlertSchema.pick({ id: true, rule: true, labels: true, severity: true, state: true })),
});
export type SilencePreviewDto = z.infer<typeof SilencePreviewSchema>;

/** Webhooks were the first type, so clients may leave it out. */
const kindOf = (kind: string) =>
  kind === 'webhook' ? z.literal(kind).optional().default(kind) : z.literal(kind);

const draftOf = (type: ReceiverType) =>
  z.object({
    name: NameSchema,
    kind: kindOf(type.kind),
    ...formShape(type),
    matchers: z.array(z.string().max(2000)).max(100).default([]),
    groupBy: z.array(z.string().max(200)).max(100).default(['alertname']),
    /** Whether to send one message per incident. `groupBy` then applies only to alerts without an incident. */
    byIncident: z.boolean().default(false),
    groupWaitMs: z.number().int().min(0).default(30_000),
    groupIntervalMs: z.number().int().min(1000).default(300_000),
    repeatIntervalMs: z.number().int().min(1000).default(14_400_000),
    /** Only alerts that nobody acknowledged within this time are sent. */
    escalateAfterMs: z.number().int().min(0).default(0),
    sendResolved: z.boolean().default(true),
  });
const [firstType, ...otherTypes] = RECEIVER_TYPES;

/**
 * A notification receiver, with the settings of its type. Matchers use Alertmanager's syntax, as in
 * `severity="critical"`; without any, it receives all alerts. Responses contain `<secret>` instead of secrets, and
 * only the origin of a URL, as in `https://hooks.example/<secret>`. Sending this back keeps the stored value.
 */
export const ReceiverDraftSchema = z.discriminatedUnion('kind', [
  draftOf(firstType),
  ...otherTypes.map(draftOf),
]);
export type ReceiverDraftDto = z.infer<typeof ReceiverDraftSchema>;

export const ReceiverSchema = ReceiverDraftSchema.and(
  z.object({
    id: z.string(),
    source: z.enum(['ui', 'file']),
    version: z.number(),
    waiting: z.number(),
    last: z.object({ at: instant, ok: z.boolean(), error: z.string().nullable() }).nullable(),
  }),
);
export type ReceiverDto = z.infer<typeof ReceiverSchema> & { readonly [setting: string]: unknown };

export const ReceiversSchema = z.object({
  receivers: z.array(ReceiverSchema),
  /** Routes whose receiver sends nothing: on purpose, or because the lists `leftOut` can't be used. Absent for a past time. */
  silentRoutes: z
    .array(z.object({ receiver: z.string(), matchers: z.array(z.string()), leftOut: z.array(z.string()) }))
    .optional(),
  /** Whether `alerting.alertmanagers` is configured. Absent for a past time. */
  forwardsAlerts: z.boolean().optional(),
});
export type ReceiversDto = z.infer<typeof ReceiversSchema>;

/** Receivers that take turns, by id. Each is notified only during its shifts. */
export const RotationDraftSchema = z.object({
  name: NameSchema,
  receivers: z.array(z.string()).min(1).max(100),
  /** When the first shift started, in local time. */
  starts: localTimestamp,
  every: z.enum(['day', 'week']),
  timeZone,
  /** Times in which another of the receivers is on call. */
  overrides: z
    .array(z.object({ receiver: z.string(), from: instant, to: instant }))
    .max(1000)
    .default([]),
});
export type RotationDraftDto = z.input<typeof RotationDraftSchema>;

export const RotationSchema = RotationDraftSchema.extend({
  id: z.string(),
  source: z.enum(['ui', 'file']),
  version: z.number(),
  /** The names of the receiver that is on call and of the next one; null: all of them were deleted. */
  shift: z.object({ receiver: z.string(), until: instant, next: z.string() }).nullable(),
});
export type RotationDto = z.output<typeof RotationSchema>;
export const RotationsSchema = z.object({ rotations: z.array(RotationSchema) });

/** A receiver type in the form. */
export interface ReceiverFormDto {
  readonly kind: string;
  readonly name: string;
  readonly fields: readonly (SettingField & { readonly isRequired: boolean })[];
}

/** `POST /api/receivers/<id>/test`. Tests the draft if there is one, or else the saved receiver. */
export const ReceiverTestRequestSchema = z.object({ draft: ReceiverDraftSchema.optional() });

/** What a receiver would get, and where it would be sent. */
export const ReceiverPreviewSchema = z.object({ to: z.string(), content: z.string() });
export type ReceiverPreviewDto = z.infer<typeof ReceiverPreviewSchema>;

export const PushKeySchema = z.object({ publicKey: z.string() });

/** The outcome of a test message. */
export const ReceiverTestSchema = z.object({
  ok: z.boolean(),
  status: z.number().nullable(),
  error: z.string().nullable(),
  elapsedMs: z.number(),
});
export type ReceiverTestDto = z.infer<typeof ReceiverTestSchema>;
