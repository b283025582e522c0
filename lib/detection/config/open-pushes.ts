import { isLoopbackListen } from '#lib/config/listen.ts';

import type { NodesConfig } from './config.ts';

/**
 * Warnings about push jobs without a token if other machines can reach us, one sentence each.
 * @param listen our listen address, `host:port`
 */
export const openPushWarnings = (config: NodesConfig, listen: string): string[] =>
  isLoopbackListen(listen)
    ? []
    : config.heartbeats
        .filter(({ push }) => push?.tokenHash === null)
        .map(
          ({ name }) =>
            `heartbeat job ${name} takes pushes from anybody who reaches ${listen}; give its push a token_file`,
        );
