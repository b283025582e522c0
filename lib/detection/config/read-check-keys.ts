import { z } from 'zod';

import type { AccessReader, Path } from '#lib/config/access.ts';
import { READ_INTERVAL } from '#lib/model/targets/client-check.ts';
import { duration } from '#lib/model/yaml/duration-schema.ts';
import { flag } from '#lib/model/yaml/scalar.ts';
import { systemOf } from '#lib/systems/registry.ts';

import type { ClusterConfig } from '../monitor-config.ts';
import { hasReadCheck } from '../plan-clients.ts';

const settings = z.strictObject(
  {
    interval: duration
      .refine(
        (ms) => ms >= READ_INTERVAL.minMs && ms <= READ_INTERVAL.maxMs,
        'must be from 10s to 1d; to turn the read off, write read_check: false',
      )
      .optional()
      .describe(
        'The time between reads at each member, from 10s to 1d. By default 10s, or 5s at the fast pace.',
      ),
  },
  {
    error: ({ code }) =>
      code === 'invalid_type' ? 'must be false, or settings such as { interval: 5m }' : undefined,
  },
);

/** `false` becomes null. `true` and an empty value stand for the defaults. */
export const readCheckKeys = z
  .preprocess((value) => {
    const isOn = value === null || flag.safeParse(value).data;
    if (isOn === undefined) return value;
    return isOn ? {} : null;
  }, settings.nullable())
  .optional()
  .describe(
    '[Slows the read](../load.md#slow-the-read-or-turn-it-off) that each member gets. `false` turns it off.',
  );

/** Reports to `reader` if it couldn't act. */
export const readIntervalOf = (
  keys: z.infer<typeof readCheckKeys>,
  system: string,
  at: Path,
  reader: AccessReader,
): Pick<ClusterConfig, 'readIntervalMs'> => {
  const readIntervalMs = keys === null ? 0 : keys?.interval;
  if (readIntervalMs === undefined) return {};
  if (system !== 'auto' && !hasReadCheck(systemOf(system)))
    reader.report(at, `${system} gets no read besides its status; remove read_check`);
  return { readIntervalMs };
};
