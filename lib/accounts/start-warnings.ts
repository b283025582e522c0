import type { Config } from '#lib/config/config.ts';
import { openPushWarnings } from '#lib/config/open-pushes.ts';

import { proxyWarning, unsignedWarnings } from './settings.ts';
import type { Start } from './settings.ts';

/** The warnings about access that follow from the configuration together with the command line. */
export const startWarnings = (config: Config, start: Start): string[] =>
  [
    ...unsignedWarnings(config, start),
    ...openPushWarnings(config, start.listen),
    proxyWarning(config, start),
  ].filter((text) => text !== null);
