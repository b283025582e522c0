import type { WaitSeen } from '#lib/model/clusters/wait.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import type { Activity } from '#lib/systems/activity.ts';

import { activityOf } from '../activity.ts';
import type { NamedRow } from '../channels.ts';
import {
  endingsAmong,
  GRANTS_QUERY,
  listedIn,
  seesSessions,
  mayWait,
  replicasIn,
  rowLocksQuery,
  SESSIONS_QUERY,
  sessionsIn,
  TABLE_LOCKS_QUERY,
  TRANSACTIONS_QUERY,
  waitsForRow,
  waitsForTable,
  waitsOf,
} from '../sessions.ts';
import { countersOf, COUNTERS_QUERY, endsOf, LIMITS_QUERY, usageOf } from '../usage.ts';
import type { MysqlConnection } from './connection.ts';
import { unlessRefused } from './gated.ts';
import { atMostEvery, optionalVariables } from './readings.ts';

/** Sessions tell for how long they have waited, so a queue is reported no later for this. */
const CALM_MS: Ms = 4900;
const LIMITS_MS: Ms = 60_000;

/** What `usageRules` and `trafficRules` read, and the hosts of the replicas. */
interface Clients {
  /** Null: it doesn't show its sessions. */
  readonly waiting: readonly WaitSeen[] | null;
  readonly replicas: readonly string[];
  readonly activity: Activity;
}

/** Reads what the clients of a server use and wait for: every few seconds, and each time while any of them waits. */
export const createClientReader = (connection: MysqlConnection, clock: Clock): (() => Promise<Clients>) => {
  const settings = atMostEvery(LIMITS_MS, clock, () => optionalVariables(connection, LIMITS_QUERY));
  const rowsOf = (query: string): Promise<readonly NamedRow[]> =>
    unlessRefused(connection.namedRows(query), []);
  const maySee = atMostEvery(LIMITS_MS, clock, async () => seesSessions(await rowsOf(GRANTS_QUERY)));
  const lookCloser = async (
    listed: readonly NamedRow[],
    transactions: readonly NamedRow[],
    version: string,
  ): Promise<WaitSeen[]> => {
    const sessions = sessionsIn(listed, transactions);
    const ofRows = rowLocksQuery(version);
    return waitsOf(
      {
        sessions,
        tableLocks: sessions.some(waitsForTable) ? await rowsOf(TABLE_LOCKS_QUERY) : [],
        rowLocks: sessions.some(waitsForRow) ? await rowsOf(ofRows) : [],
      },
      endingsAmong(listed),
    );
  };
  let last: Clients | null = null;
  let [readAt, waitedAt]: [Ms, Ms] = [-Infinity, -Infinity];
  return async () => {
    const now = clock.mono();
    if (last !== null && now - readAt < CALM_MS && now - waitedAt >= CALM_MS) return last;
    readAt = now;
    const variables = new Map([
      ...(await settings()),
      ...(await optionalVariables(connection, COUNTERS_QUERY)),
    ]);
    const sees = await maySee();
    const listed = sees ? listedIn(await rowsOf(SESSIONS_QUERY)) : [];
    const transactions = listed.some(mayWait) ? await rowsOf(TRANSACTIONS_QUERY) : null;
    const waiting =
      transactions === null ? [] : await lookCloser(listed, transactions, variables.get('version') ?? '');
    if (waiting.length > 0) waitedAt = now;
    last = {
      ...usageOf(variables),
      waiting: sees ? waiting : null,
      replicas: replicasIn(listed),
      activity: { ...(sees && activityOf(listed, transactions)), ...endsOf(variables) },
    };
    // A counter that was repeated would show a pause.
    return { ...last, ...countersOf(variables) };
  };
};
