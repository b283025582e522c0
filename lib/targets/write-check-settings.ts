import { z } from 'zod';

/** The write check of a cluster that was added in the UI. */
export const writeCheckSettings = z.object({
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
type WriteCheckSettings = z.infer<typeof writeCheckSettings>;

/** What an edit leaves of the stored settings. */
export const mergedWriteCheck = (
  stored: WriteCheckSettings,
  edit: WriteCheckSettings,
): WriteCheckSettings => {
  const { writeCheck = stored.writeCheck, writeRequest = stored.writeRequest } = edit;
  return {
    ...(writeCheck === undefined ? {} : { writeCheck }),
    ...(writeRequest === undefined ? {} : { writeRequest }),
  };
};

/** The value of `write_check` in `quorate.yml`; undefined: it is off. */
export const writeCheckOf = ({ writeCheck, writeRequest }: WriteCheckSettings): object | undefined =>
  writeCheck === true ? { ...writeRequest, body: writeRequest?.body || undefined } : undefined;
