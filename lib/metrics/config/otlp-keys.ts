import { z } from 'zod';

import { flag } from '#lib/model/yaml/scalar.ts';

import { TRANSLATION_STRATEGIES } from '../otlp/names.ts';
import type { OtlpSettings } from '../otlp/series.ts';

const names = z.array(z.string().min(1)).default([]);

/** The `otlp` block (Prometheus documentation, `<otlp>`). */
export const otlpKeys = z
  .strictObject({
    promote_all_resource_attributes: flag.default(false),
    promote_resource_attributes: names,
    ignore_resource_attributes: names,
    translation_strategy: z.enum(TRANSLATION_STRATEGIES).default('UnderscoreEscapingWithSuffixes'),
    keep_identifying_resource_attributes: flag.default(false),
    promote_scope_metadata: flag.default(false),
    convert_histograms_to_nhcb: flag.default(false),
    label_name_underscore_sanitization: flag.default(true),
    label_name_preserve_multiple_underscores: flag.default(true),
  })
  .refine((keys) => !keys.promote_all_resource_attributes || keys.promote_resource_attributes.length === 0, {
    message:
      "'promote_all_resource_attributes' and 'promote_resource_attributes' cannot be configured simultaneously",
  })
  .refine((keys) => keys.promote_all_resource_attributes || keys.ignore_resource_attributes.length === 0, {
    message:
      "'ignore_resource_attributes' cannot be configured unless 'promote_all_resource_attributes' is true",
  });

export const otlpSettings = (keys: z.infer<typeof otlpKeys>): OtlpSettings => ({
  escapes: keys.translation_strategy.startsWith('Underscore'),
  addsSuffixes: keys.translation_strategy.endsWith('WithSuffixes'),
  marksUnderscore: keys.label_name_underscore_sanitization,
  keepsUnderscores: keys.label_name_preserve_multiple_underscores,
  promoted: keys.promote_resource_attributes,
  promotesAll: keys.promote_all_resource_attributes,
  ignored: keys.ignore_resource_attributes,
  keepsIdentifying: keys.keep_identifying_resource_attributes,
  promotesScope: keys.promote_scope_metadata,
  convertsHistograms: keys.convert_histograms_to_nhcb,
});
