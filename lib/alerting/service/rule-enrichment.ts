import type { Enrich } from '#lib/alerting/rules/alerting.ts';
import { createEnrich } from '#lib/alerting/rules/enrich.ts';
import type { EnrichOptions } from '#lib/alerting/rules/enrich.ts';
import en from '#lib/messages/en.json' with { type: 'json' };
import { createTranslator } from '#lib/messages/translator.ts';

/** Enriches alerts in English, the language of the built-in rules. */
export const enrichInEnglish = (options: Omit<EnrichOptions, 'render'>): Enrich =>
  createEnrich({ ...options, render: createTranslator('en', en) });
