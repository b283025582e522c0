import { z } from 'zod';

import { RuleOverrideSchema } from '#lib/model/alerts/rule-override.ts';
import { duration } from '#lib/model/yaml/duration-schema.ts';
import { numeric } from '#lib/model/yaml/scalar.ts';

import { overrideProblem } from '../rules/overrides/overrides.ts';
import type { FileOverride } from '../rules/overrides/overrides.ts';

const { clusters, severity, receiver } = RuleOverrideSchema.shape;

/** `rule_overrides` of the configuration file. */
export const overrideKeys = z.array(
  z
    .strictObject({
      alert: z.string().describe('The name of a [built-in alert](alerts.md).'),
      clusters: clusters.describe('The clusters or jobs that it applies to. By default, all.'),
      for: duration.optional().describe('How long the condition must hold.'),
      threshold: numeric(z.number()).optional().describe('The number that its expression compares with.'),
      severity: severity.describe('Replaces the label `severity`.'),
      receiver: receiver.describe('The receiver that gets its alerts, whatever the routes say.'),
    })
    .superRefine(({ alert, for: forMs, ...others }, context) => {
      const message = overrideProblem(alert, { ...others, forMs });
      if (message !== null) context.addIssue({ code: 'custom', message });
    })
    .transform(({ for: forMs, ...others }): FileOverride => ({ ...others, forMs })),
);
