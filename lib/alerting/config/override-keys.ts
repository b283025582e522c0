import { z } from 'zod';

import type { Reading } from '#lib/config/reading.ts';
import { inEnglish } from '#lib/messages/english.ts';
import { RuleOverrideSchema } from '#lib/model/alerts/rule-override.ts';
import { wait } from '#lib/model/alerts/wait.ts';

import { BUILTIN_RULES } from '../rules/builtin-rules.ts';
import { overridden, overrideProblem } from '../rules/overrides/overrides.ts';
import type { FileOverride } from '../rules/overrides/overrides.ts';
import { readThreshold } from '../rules/overrides/typed-threshold.ts';
import { unreachable } from '../rules/unreachable.ts';

const { clusters, severity, receiver } = RuleOverrideSchema.shape;

/** `rule_overrides` of the configuration file. */
export const overrideKeys = z.array(
  z
    .strictObject({
      alert: z.string().describe('The name of a [built-in alert](alerts.md).'),
      clusters: clusters.describe('The clusters or jobs that it applies to. By default, all.'),
      for: wait.optional().describe('How long the condition must hold.'),
      threshold: z
        .union([z.string(), z.number()])
        .optional()
        .describe(
          'What its value is compared with, such as `70%` or `14d`. For a share, `70` and `0.7` mean the same. Another number has the unit of the expression.',
        ),
      severity: severity.describe('Replaces the label `severity`.'),
      receiver: receiver.describe('The receiver that gets its alerts, whatever the routes say.'),
    })
    .transform(({ alert, for: forMs, threshold: written, ...others }, context): FileOverride => {
      const override = { ...others, forMs };
      const rule = BUILTIN_RULES.get(alert);
      const message = overrideProblem(
        alert,
        written === undefined ? override : { ...override, threshold: 0 },
      );
      if (message !== null) context.addIssue({ code: 'custom', message });
      if (message !== null || rule === undefined || written === undefined) return { alert, ...override };
      const threshold = readThreshold(rule, written);
      if (typeof threshold === 'number') return { alert, ...override, threshold };
      context.addIssue({ code: 'custom', path: ['threshold'], message: threshold.problem });
      return z.NEVER;
    }),
);

/** Returns the overrides, and warns of thresholds that no value can pass. */
export const checkedOverrides = (
  overrides: readonly FileOverride[],
  { warnings, places }: Reading,
): readonly FileOverride[] => {
  for (const [index, override] of overrides.entries()) {
    const rule = BUILTIN_RULES.get(override.alert);
    if (rule === undefined || override.threshold === undefined) continue;
    for (const reason of unreachable(overridden(rule, override), 'en'))
      warnings.push({
        ...places(
          ['rule_overrides', index, 'threshold'],
          `this threshold turns ${rule.name} off. ${inEnglish(reason)}`,
        ),
        failsCheck: true,
      });
  }
  return overrides;
};
