import { forNotifications } from '#lib/messages/for-notifications.ts';

import type { Enrich } from '../alerting.ts';
import { createEnrich } from '../enrich.ts';
import type { EnrichOptions } from '../enrich.ts';

/** Enriches alerts in English, the language of the built-in rules. */
export const enrichInEnglish = (options: Omit<EnrichOptions, 'render'>): Enrich =>
  createEnrich({ ...options, render: forNotifications('en') });
