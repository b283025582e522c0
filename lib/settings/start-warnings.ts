import { proxyWarning, unsignedWarnings } from '#lib/accounts/settings.ts';
import type { Start } from '#lib/accounts/settings.ts';
import { openPushWarnings } from '#lib/detection/config/open-pushes.ts';

import type { Config } from './config.ts';

/** The warnings about access that follow from the configuration together with the command line. */
export const startWarnings = (config: Config, start: Start): string[] =>
  [
    ...unsignedWarnings(config, start),
    ...openPushWarnings(config, start.listen),
    proxyWarning(config, start),
  ].filter((text) => text !== null);
