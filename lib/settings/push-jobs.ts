import { isOpenToAll, isReachedByOthers } from '#lib/accounts/settings.ts';
import type { Start } from '#lib/accounts/settings.ts';
import type { PushJob } from '#lib/config/config-status.ts';

import type { Config } from './config.ts';

/** The jobs that take pushed heartbeats, with who may send them. */
export const pushJobsOf = (config: Config, start: Start): PushJob[] =>
  config.heartbeats.flatMap(({ name, push }) =>
    push === null
      ? []
      : {
          name,
          tokenHash: push.tokenHash,
          trusted: push.trustedNetworks ?? (isOpenToAll(config, start) ? 'everybody' : []),
        },
  );

/** Warnings about push jobs that refuse other machines, or accept anybody. A refused sender is rarely watched. */
export const pushWarnings = (config: Config, start: Start): string[] =>
  pushJobsOf(config, start).flatMap(({ name, tokenHash, trusted }) => {
    if (tokenHash !== null || !isReachedByOthers(config, start)) return [];
    const remedy = 'give its push a token_file or trusted_networks';
    if (trusted === 'everybody')
      return `heartbeat job ${name} takes pushes from anybody who reaches Quorate; ${remedy}`;
    return trusted.length > 0
      ? []
      : `heartbeat job ${name} takes pushes from other machines only with an API token; ${remedy}`;
  });
