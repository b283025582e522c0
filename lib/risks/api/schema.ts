import { z } from 'zod';

import { instant, LineSchema, TextSchema } from '#lib/http/schema.ts';

const LimitSchema = z.object({
  id: z.string(),
  /** Such as `disk`. Later releases may add more. */
  resource: z.string(),
  /** Tells several of one subject apart, such as a mount point. May be empty. */
  part: z.string(),
  /** The resource with its part, in words. */
  name: TextSchema,
  /** `expiry`: it is used up by time alone, and its amounts are seconds. */
  unit: z.enum(['bytes', 'count', 'seconds', 'expiry']),
  used: z.number(),
  /** If its source only says what is left: the most that was left in the last eight days. */
  allowed: z.number(),
  usedShare: z.number(),
  /** Null: it doesn't grow, or what it gains is regularly reclaimed. */
  forecast: z
    .object({
      fullAt: instant,
      /** False: the growth may still be a burst, such as an import, so it raises no alert. */
      isConfirmed: z.boolean(),
    })
    .nullable(),
  /** Its highest use in equal steps, oldest first, over a span that suits its trend. Times are in ms since 1970. */
  history: z.array(z.tuple([z.number(), z.number()])),
  /** The monitored nodes that depend on it. */
  nodes: z.array(z.string()),
});
export type LimitDto = z.infer<typeof LimitSchema>;

export const LimitsSchema = z.object({
  at: instant,
  /** The fullest first. */
  limits: z.array(LimitSchema),
  /** The nodes that were asked for and about whose disk no source tells. */
  withoutDisk: z.array(z.string()),
});

export const RiskSchema = z.object({
  id: z.string(),
  /** `limit`, or the kind of a standing risk, such as `one-zone`. */
  kind: z.string(),
  /** That of its worst firing alert; `info` if none fires. */
  severity: z.enum(['critical', 'warning', 'info']),
  clusters: z.array(z.string()),
  nodes: z.array(z.string()),
  /** The clusters whose editors may accept it together; null: only editors of everything may. */
  scope: z.array(z.string()).nullable(),
  /** One sentence, with the time that is left. */
  title: TextSchema,
  /** What holds the resource, or what could happen; null: not known. */
  why: TextSchema.nullable(),
  next: TextSchema,
  /** Null for a standing risk. */
  limit: LimitSchema.nullable(),
  /** Null: it is open. A critical one always is. */
  acceptance: z.object({ reason: z.string(), by: z.string(), until: instant }).nullable(),
});
export type RiskDto = z.infer<typeof RiskSchema>;

export const RisksSchema = z.object({
  at: instant,
  /** Including those beyond `limit`. */
  counts: z.object({ open: z.number(), accepted: z.number() }),
  /** The open ones first, each by the time that is left. */
  risks: z.array(RiskSchema),
});
export type RisksDto = z.infer<typeof RisksSchema>;

export const AcceptanceSchema = z.strictObject({
  reason: LineSchema.trim().min(1).max(1000),
  until: z.string().describe('when the risk is open again (RFC 3339)'),
});
