import { ClientError } from '#lib/probes/client-attempt.ts';
import type { SystemClient } from '#lib/systems/service/driver.ts';

import { SERVER_QUERY } from '../group-status.ts';
import { assertNoChannels } from './channel-reader.ts';
import { hasReplicaSigns } from './replica-signs.ts';
import { inSession } from './session.ts';
import { COMMIT, READ, writeOf } from './statements.ts';

const MEMBERS =
  'SELECT MEMBER_ID, MEMBER_STATE, MEMBER_ROLE FROM performance_schema.replication_group_members';

const read = inSession(async ({ rows }) => {
  await rows(READ);
  return {};
});

/** For a source with replicas. */
export const replicationClient: SystemClient = {
  read,
  write: inSession(async (connection, attempt) => {
    const { rows } = connection;
    const statement = writeOf(attempt);
    // A write at a replica would be an errant transaction.
    await assertNoChannels(connection);
    const [[isReadOnly = '', serverId = ''] = []] = await rows('SELECT @@read_only, @@server_id');
    // That setting doesn't stop a user with enough privileges.
    if (!/^(?:0|OFF)$/.test(isReadOnly)) throw new ClientError('failed', 'it is read-only');
    await rows(statement(serverId));
    await rows(COMMIT);
    return {};
  }),
};

/** For Group Replication. */
export const client: SystemClient = {
  read,
  write: inSession(async (connection, attempt) => {
    const { rows } = connection;
    const statement = writeOf(attempt);
    const [server, members] = [await rows(SERVER_QUERY), await rows(MEMBERS)];
    const [[own, group = ''] = []] = server;
    const [, state, role] = members.find(([id]) => id === own) ?? [];
    // A server that has written by itself can't join its group again.
    if (state !== 'ONLINE' || role !== 'PRIMARY')
      throw new ClientError('failed', 'it isn’t a primary of its group');
    if (await hasReplicaSigns(connection, server, members)) await assertNoChannels(connection);
    await rows(statement(group));
    await rows(COMMIT);
    return {};
  }),
};
