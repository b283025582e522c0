import { ClientError } from '#lib/probes/client-attempt.ts';
import { assertNoChannels } from '#lib/systems/mysql/network/channel-reader.ts';
import { inSession } from '#lib/systems/mysql/network/session.ts';
import type { Rows } from '#lib/systems/mysql/network/session.ts';
import { COMMIT, READ, writeOf } from '#lib/systems/mysql/network/statements.ts';
import type { SystemClient } from '#lib/systems/service/driver.ts';

import { STATUS_QUERY } from '../status.ts';
import type { Variables } from '../status.ts';
import { hasReplicaSigns } from './replica-signs.ts';

const statusOf = async (rows: Rows): Promise<Variables> =>
  new Map((await rows(STATUS_QUERY)).map(([name = '', value = '']) => [name, value]));

export const client: SystemClient = {
  read: inSession(async ({ rows }) => {
    // That setting spares queries without a real table, and our user may read no other.
    const [[rejected] = []] = await rows('SELECT @@wsrep_reject_queries');
    if (rejected?.startsWith('ALL') === true) throw new ClientError('failed', 'wsrep_reject_queries is set');
    // Then the read waits for the cluster. A donor, or a server under a backup, is behind on purpose.
    if ((await statusOf(rows)).get('wsrep_local_state_comment') === 'Synced')
      await rows('SET SESSION wsrep_sync_wait = 1');
    await rows(READ);
    return {};
  }),
  write: inSession(async (connection, attempt) => {
    const { rows } = connection;
    const statement = writeOf(attempt);
    const status = await statusOf(rows);
    const isPrimary = status.get('wsrep_cluster_status') === 'Primary';
    if (!isPrimary) throw new ClientError('failed', 'it isn’t in the primary component');
    // A write that isn't replicated would leave this server with other data than the rest.
    const [[isReplicated] = []] = await rows('SELECT @@wsrep_on');
    if (isReplicated !== '1') throw new ClientError('failed', 'wsrep_on is off');
    if (await hasReplicaSigns(connection)) await assertNoChannels(connection);
    await rows(statement(status.get('wsrep_cluster_state_uuid') ?? ''));
    await rows(COMMIT);
    return {};
  }),
};
