import { z } from 'zod';

import { thresholdText } from '#lib/messages/unit-text.ts';
import { RuleOverrideSchema } from '#lib/model/alerts/rule-override.ts';
import { quantityOf } from '#lib/model/rules/quantity.ts';
import { parseQuantity } from '#lib/model/units/parse-quantity.ts';
import { duration } from '#lib/model/yaml/duration-schema.ts';
import { numeric } from '#lib/model/yaml/scalar.ts';

import { BUILTIN_RULES } from '../rules/builtin-rules.ts';
import { overrideProblem } from '../rules/overrides/overrides.ts';
import type { FileOverride } from '../rules/overrides/overrides.ts';
import { thresholdOf } from '../rules/overrides/threshold.ts';

const { clusters, severity, receiver } = RuleOverrideSchema.shape;

const NO_RULE = { expr: '', annotations: {} };

/** NaN: the text is no quantity in the unit of that rule. */
const thresholdIn = (text: string, alert: string): number => {
  const value = parseQuantity(text, quantityOf(BUILTIN_RULES.get(alert) ?? NO_RULE).unit);
  return typeof value === 'number' ? value : Number.NaN;
};

const usualText = (alert: string): string => {
  const rule = BUILTIN_RULES.get(alert) ?? NO_RULE;
  return thresholdText(thresholdOf(rule.expr)?.value ?? 0, quantityOf(rule).unit, 'en', false).replace(
    '\u00a0',
    '',
  );
};

/** `rule_overrides` of the configuration file. */
export const overrideKeys = z.array(
  z
    .strictObject({
      alert: z.string().describe('The name of a [built-in alert](alerts.md).'),
      clusters: clusters.describe('The clusters or jobs that it applies to. By default, all.'),
      for: duration.optional().describe('How long the condition must hold.'),
      threshold: z
        .union([numeric(z.number()), z.string()])
        .optional()
        .describe(
          'What its value is compared with, such as `70%` or `14d`. A number alone has the unit of its expression.',
        ),
      severity: severity.describe('Replaces the label `severity`.'),
      receiver: receiver.describe('The receiver that gets its alerts, whatever the routes say.'),
    })
    .transform(({ alert, for: forMs, threshold: written, ...others }, context): FileOverride => {
      const threshold = typeof written === 'string' ? thresholdIn(written, alert) : written;
      const override = { ...others, ...(threshold !== undefined && { threshold }), forMs };
      const message = overrideProblem(alert, override);
      if (message !== null) context.addIssue({ code: 'custom', message });
      else if (Number.isNaN(threshold))
        context.addIssue({
          code: 'custom',
          path: ['threshold'],
          message: `"${written}" is no threshold for ${alert}; write one like its own, ${usualText(alert)}`,
        });
      return { alert, ...override };
    }),
);
