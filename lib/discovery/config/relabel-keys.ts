import { z } from 'zod';

import { numeric } from '#lib/model/yaml/scalar.ts';

import { DEFAULT_REGEX, RELABEL_ACTIONS, relabelProblem } from '../relabel/relabel.ts';
import type { RelabelRule } from '../relabel/relabel.ts';

/** An entry of `relabel_configs` or `metric_relabel_configs` (Prometheus documentation, `<relabel_config>`). */
const relabelKeys = z
  .strictObject({
    source_labels: z.array(z.string()).default([]),
    separator: z.string().default(';'),
    target_label: z.string().default(''),
    regex: z.string().default(DEFAULT_REGEX),
    modulus: numeric(z.int().min(0)).default(0),
    replacement: z.string().default('$1'),
    action: z
      .string()
      .default('replace')
      .transform((name) => name.toLowerCase())
      .pipe(z.enum(RELABEL_ACTIONS)),
  })
  .transform((keys, context): RelabelRule => {
    const { source_labels: sourceLabels, target_label: targetLabel, ...rest } = keys;
    const rule = { ...rest, sourceLabels, targetLabel };
    const problem = relabelProblem(rule);
    if (problem === null) return rule;
    context.addIssue({ code: 'custom', path: [problem.key], message: problem.message });
    return z.NEVER;
  });

export const relabelList = z.array(relabelKeys).default([]);
