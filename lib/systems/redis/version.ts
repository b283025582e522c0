import type { Rules } from '#lib/consensus/readings/rules.ts';

export const VERSION = {
  send: 'INFO server\r\n',
  isLast: true,
  parse: 'text',
  intervalMs: 60_000,
  timeoutMs: 1000,
  optional: true,
} as const;

/** Valkey also gives the version of Redis that it is compatible with. */
export const version: Rules = {
  version: [{ text: '^valkey_version:(.+)$' }, { text: '^redis_version:(.+)$' }],
};
