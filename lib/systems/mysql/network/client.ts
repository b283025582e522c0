import { ClientError } from '#lib/probes/client-attempt.ts';
import type { SystemClient } from '#lib/systems/service/clients.ts';

import { inSession } from './session.ts';
import { COMMIT, READ, writeOf } from './statements.ts';

const OWN_STATE = `SELECT MEMBER_STATE, MEMBER_ROLE FROM performance_schema.replication_group_members
  WHERE MEMBER_ID = @@server_uuid`;

export const client: SystemClient = {
  read: inSession(async (rows) => {
    await rows(READ);
    return {};
  }),
  write: inSession(async (rows, attempt) => {
    const statement = writeOf(attempt);
    const [[state, role] = []] = await rows(OWN_STATE);
    // A server that has written by itself can't join its group again.
    if (state !== 'ONLINE' || role !== 'PRIMARY')
      throw new ClientError('failed', 'it isn’t a primary of its group');
    await rows(statement);
    await rows(COMMIT);
    return {};
  }),
};
