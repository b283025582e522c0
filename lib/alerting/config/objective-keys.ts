import { z } from 'zod';

import { positive } from '#lib/model/yaml/duration-schema.ts';
import { isLabelName } from '#lib/model/series/labels.ts';
import { percentage } from '#lib/model/yaml/scalar.ts';

import { DEFAULT_WINDOW_MS, MAX_WINDOW_MS, MIN_WINDOW_MS } from '../objectives/objective.ts';
import type { Objective } from '../objectives/objective.ts';
import { checkVectorExpr } from '../rules/expr.ts';
import { checkTemplate } from '../rules/template/alert-template.ts';

const name = z.string().min(1).max(200);

/** A text that `check` finds no error in. */
const checked = (check: (text: string) => string | null) =>
  z.string().superRefine((text, context) => {
    const message = check(text);
    if (message !== null) context.addIssue({ code: 'custom', message });
  });
const expr = checked(checkVectorExpr);
const templates = z
  .record(
    z.string().refine(isLabelName, 'is not a valid label name'),
    checked((text) => checkTemplate(text, 'objective')),
  )
  .default({});

const indicator = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('nodes'), cluster: z.string().default('') }),
  z.strictObject({ kind: z.literal('cluster'), cluster: name }),
  z.strictObject({ kind: z.literal('targets'), job: name }),
  z.strictObject({ kind: z.literal('errors'), service: name }),
  z
    .strictObject({ kind: z.literal('latency'), service: name, threshold: positive })
    .transform(({ threshold, ...rest }) => ({ ...rest, thresholdMs: threshold })),
  z.strictObject({ kind: z.literal('custom'), good: expr, total: expr }),
]);

/** `objectives` of the configuration file. */
export const objectiveKeys = z
  .array(
    z
      .strictObject({
        name,
        indicator,
        target: percentage(z.number().gt(0).lt(100)),
        window: positive
          .refine((ms) => ms >= MIN_WINDOW_MS && ms <= MAX_WINDOW_MS, 'must be 7d to 90d')
          .default(DEFAULT_WINDOW_MS),
        labels: templates,
        annotations: templates,
      })
      .transform(({ target, window, ...rest }): Objective => ({
        ...rest,
        targetPercent: target,
        windowMs: window,
      })),
  )
  .refine(
    (all) => new Set(all.map((one) => one.name)).size === all.length,
    'two objectives have the same name',
  );
