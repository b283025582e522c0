import { z } from 'zod';

import { alertingKeys } from './alerting-keys.ts';
import { notifyKeys } from './notify-keys.ts';
import { objectiveKeys } from './objective-keys.ts';
import { overrideKeys } from './override-keys.ts';
import { watchdogKeys } from './watchdogs.ts';

/** The keys for alerting at the top of `quorate.yml`. */
export const alertKeys = z.strictObject({
  alerting: alertingKeys.nullish(),
  rule_files: z.array(z.string().min(1)).nullish(),
  rule_overrides: overrideKeys
    .nullish()
    .describe('[Changes to built-in alerts](../rules.md#tune-a-built-in-alert).'),
  objectives: objectiveKeys.nullish(),
  notify: notifyKeys.nullish(),
  alertmanager_config_file: z
    .string()
    .min(1)
    .optional()
    .describe('An alertmanager.yml to use in place of notify, relative to this file'),
  watchdogs: watchdogKeys.nullish(),
});
