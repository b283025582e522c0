import { LRUCache } from 'lru-cache';

import { atMost } from '#lib/model/at-most.ts';

import { originsOf } from '../group-status.ts';
import type { MysqlConnection } from './connection.ts';

type Rows = Awaited<ReturnType<MysqlConnection['rows']>>;

const VIEW_UUID = "SHOW GLOBAL VARIABLES LIKE 'group_replication_view_change_uuid'";

/** By group. A member that fails leaves the list, but the transactions from before it founded the group stay. */
const ownUuids = new LRUCache<string, Set<string>>(atMost(2000));

/**
 * Whether a server has transactions from outside of its group, as a standby does. Needs no privileges.
 * @param server the result of `SERVER_QUERY`
 * @param members rows that begin with `MEMBER_ID`
 */
export const hasReplicaSigns = async (
  { rows }: MysqlConnection,
  server: Rows,
  members: Rows,
): Promise<boolean> => {
  const [[, group = '', , , gtids = ''] = []] = server;
  const own =
    ownUuids.get(group) ?? new Set((await rows(VIEW_UUID)).map(([, uuid = '']) => uuid.toLowerCase()));
  for (const [uuid = ''] of [[group], ...members]) own.add(uuid.toLowerCase());
  ownUuids.set(group, own);
  return originsOf(gtids).some((uuid) => !own.has(uuid));
};
