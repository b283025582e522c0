import { ClientError, requestHttp, statusError } from '#lib/probes/client-attempt.ts';
import type { SystemClient } from '#lib/systems/service/driver.ts';

/** Sends the user's own request. A member that doesn't lead may refuse or redirect it: the next one is tried then. */
export const client: SystemClient = {
  write: async (attempt) => {
    const request = attempt.target.write?.request;
    if (request == null) throw new ClientError('denied', 'the write check has no path');
    const { status, durationMs } = await requestHttp(attempt, request);
    if (status < 300) return { durationMs };
    const isToLeader = attempt.target.write?.address === null && [307, 308].includes(status);
    throw isToLeader ? new ClientError('failed', 'it redirects to another member') : statusError(status);
  },
};
