import { proxyWarning, unsignedWarnings } from '#lib/accounts/settings.ts';
import type { Start } from '#lib/accounts/settings.ts';

import type { Config } from './config.ts';
import { pushWarnings } from './push-jobs.ts';

/** The warnings about access that follow from the configuration together with the command line. */
export const startWarnings = (config: Config, start: Start): string[] =>
  [...unsignedWarnings(config, start), ...pushWarnings(config, start), proxyWarning(config, start)].filter(
    (text) => text !== null,
  );
