import { z } from 'zod';

import { BuildInfoSchema } from '#lib/http/build-info.ts';
import { parseInstant } from '#lib/model/time.ts';

/** Alertmanager's API, version 2 (`api/v2/openapi.yaml` in its repository). Only what clients read or send. */

const instant = z.string().meta({ format: 'date-time' });
const labels = z.record(z.string(), z.string());
const receiver = z.object({ name: z.string() });

export const AlertmanagerReceiversSchema = z.array(receiver);

const matcher = z.object({
  name: z.string().min(1),
  value: z.string(),
  isRegex: z.boolean(),
  isEqual: z.boolean().default(true),
});
const silence = z.object({
  matchers: z.array(matcher).min(1).max(100),
  startsAt: instant,
  endsAt: instant,
  createdBy: z.string().max(1000),
  comment: z.string().max(4000),
});
/** `id` is absent or empty for a new silence. */
export const PostableSilenceSchema = silence.extend({ id: z.string().optional() });
export const GettableSilenceSchema = silence.extend({
  id: z.string(),
  status: z.object({ state: z.enum(['active', 'pending', 'expired']) }),
  updatedAt: instant,
});
export type GettableSilence = z.infer<typeof GettableSilenceSchema>;

const sentInstant = instant.refine((text) => parseInstant(text) !== null, 'isn’t a valid time').optional();

/** What Prometheus and other programs send. A zero time stands for an absent one. */
export const PostableAlertsSchema = z
  .array(
    z.object({
      labels,
      annotations: labels.default({}),
      startsAt: sentInstant,
      endsAt: sentInstant,
      generatorURL: z.string().max(4000).default(''),
    }),
  )
  .max(10_000);

export const GettableAlertSchema = z.object({
  labels,
  annotations: labels,
  generatorURL: z.string(),
  receivers: AlertmanagerReceiversSchema,
  fingerprint: z.string(),
  startsAt: instant,
  updatedAt: instant,
  endsAt: instant,
  status: z.object({
    state: z.enum(['unprocessed', 'active', 'suppressed']),
    silencedBy: z.array(z.string()),
    inhibitedBy: z.array(z.string()),
    mutedBy: z.array(z.string()),
  }),
});
export type GettableAlert = z.infer<typeof GettableAlertSchema>;

export const AlertGroupsSchema = z.array(
  z.object({ labels, receiver, alerts: z.array(GettableAlertSchema) }),
);
export type AlertGroups = z.infer<typeof AlertGroupsSchema>;

export const AlertmanagerStatusSchema = z.object({
  cluster: z.object({
    status: z.enum(['ready', 'settling', 'disabled']),
    peers: z.array(z.object({ name: z.string(), address: z.string() })),
  }),
  versionInfo: BuildInfoSchema,
  config: z.object({ original: z.string() }),
  uptime: instant,
});
