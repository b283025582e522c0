import { z } from 'zod';

import type { Frozen } from '../frozen.ts';
import { waitMs } from './wait.ts';

export const MAX_OVERRIDES = 100;

/** Where an override that isn't a rule's own comes from: the configuration file, or a rule that it follows. */
export const OVERRIDE_SOURCES = [
  'file',
  'NodeDown',
  'LimitNearlyReached',
  'LimitApproaching',
  'DataLost',
] as const;

/** Changes to a built-in rule. What is absent follows the rule, also when an upgrade changes that. */
export const RuleOverrideSchema = z.strictObject({
  /** The clusters or jobs that it applies to. Absent: all. */
  clusters: z
    .array(z.string().min(1).max(200))
    .min(1, 'name a cluster, or leave this out')
    .max(1000)
    .optional(),
  forMs: waitMs.optional(),
  /** In the unit of the rule's expression. */
  threshold: z.number().optional(),
  severity: z.enum(['critical', 'warning', 'info']).optional(),
  receiver: z.string().min(1).max(200).optional(),
});
export type RuleOverrideDto = z.infer<typeof RuleOverrideSchema>;
/** An override as a request has it. */
export const WrittenOverrideSchema = RuleOverrideSchema.extend({
  threshold: z
    .union([z.number(), z.string().max(100)])
    .optional()
    .describe(
      'As in `rule_overrides`, such as `70%` or `14d`. Responses have it in the unit of the expression.',
    ),
});
export type WrittenOverride = z.infer<typeof WrittenOverrideSchema>;
export type RuleOverride = Frozen<RuleOverrideDto>;
