import { z } from 'zod';

import { READ_INTERVAL } from '#lib/model/targets/client-check.ts';

/** The read and the write check of a cluster that was added in the UI. */
export const clientCheckSettings = z.object({
  /** The time between reads at each member. 0: none are sent. Null: the default. */
  readIntervalMs: z
    .int()
    .refine(
      (ms) => ms === 0 || (ms >= READ_INTERVAL.minMs && ms <= READ_INTERVAL.maxMs),
      `must be from ${READ_INTERVAL.minMs} to ${READ_INTERVAL.maxMs}, 0 for no reads, or null for the default`,
    )
    .nullish(),
  writeCheck: z.boolean().optional(),
  /** The request that writes to one's own service. An empty body means none. */
  writeRequest: z
    .strictObject({
      method: z.enum(['PUT', 'POST', 'PATCH', 'DELETE']),
      path: z.string().startsWith('/').max(2000),
      body: z.string().max(8000),
    })
    .optional(),
});
type ClientCheckSettings = z.infer<typeof clientCheckSettings>;

/** What an edit leaves of the stored settings. */
export const mergedClientChecks = (
  stored: ClientCheckSettings,
  edit: ClientCheckSettings,
): ClientCheckSettings => {
  const { writeCheck = stored.writeCheck, writeRequest = stored.writeRequest } = edit;
  const { readIntervalMs = stored.readIntervalMs } = edit;
  return {
    ...(readIntervalMs === undefined ? {} : { readIntervalMs }),
    ...(writeCheck === undefined ? {} : { writeCheck }),
    ...(writeRequest === undefined ? {} : { writeRequest }),
  };
};

/** The value of `write_check` in `quorate.yml`; undefined: it is off. */
export const writeCheckOf = ({ writeCheck, writeRequest }: ClientCheckSettings): object | undefined =>
  writeCheck === true ? { ...writeRequest, body: writeRequest?.body || undefined } : undefined;

/** The value of `read_check` in `quorate.yml`; undefined: the default. */
export const readCheckOf = ({ readIntervalMs }: ClientCheckSettings): object | false | undefined =>
  readIntervalMs == null ? undefined : readIntervalMs > 0 && { interval: `${readIntervalMs}ms` };
