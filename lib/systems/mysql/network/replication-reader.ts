import { codeOf } from '#lib/model/code-of.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import type { Session } from '#lib/probes/session-probe.ts';

import { dialectOf } from '../channels.ts';
import type { NamedRow } from '../channels.ts';
import {
  otherSystemOf,
  renamed,
  REPLICAS_QUERY,
  SEMI_SYNC_QUERY,
  SERVER_QUERIES,
  SETTINGS_QUERY,
  statusOf,
} from '../replication/status.ts';
import type { MysqlConnection } from './connection.ts';
import { atMostEvery, COUNTER_MS, createUsageReader, SETTINGS_MS, variablesOf } from './readings.ts';

/** The server counts and may log each denied query. */
const DENIED_MS: Ms = 30_000;

/** Tells how long ago the position that a replica has received last moved. */
const createStopwatch = (clock: Clock): ((channels: readonly NamedRow[]) => Ms | null) => {
  let last: { readonly position: string; readonly seenAt: Ms; readonly movedAt: Ms | null } | null = null;
  return (channels) => {
    const position = channels.map((row) => row.Read_Source_Log_Pos ?? row.Read_Master_Log_Pos).join();
    // It may have moved right after our last look.
    const movedAt = last === null || last.position === position ? (last?.movedAt ?? null) : last.seenAt;
    last = { position, seenAt: clock.mono(), movedAt };
    return movedAt === null ? null : Math.round(clock.mono() - movedAt);
  };
};

/** Reads the status of a source or a replica. */
export const createReplicationReader = async (
  connection: MysqlConnection,
  clock: Clock,
): Promise<Session['read']> => {
  const { rows, namedRows, logInAgain } = connection;
  const [[version = '', user = ''] = []] = await rows('SELECT @@version, CURRENT_USER()');
  const { query, privilege } = dialectOf(version);
  const account = user.replace(/^(.*)@(.*)$/, "'$1'@'$2'");
  const denied = { denial: `Quorate’s user lacks a privilege; run GRANT ${privilege} ON *.* TO ${account}` };
  const readSettings = atMostEvery(SETTINGS_MS, clock, async () =>
    renamed(await variablesOf(connection, SETTINGS_QUERY)),
  );
  const readReplicas = atMostEvery(COUNTER_MS, clock, async () => (await rows(REPLICAS_QUERY)).flat());
  const readUsage = createUsageReader(connection, clock);
  const sinceReceived = createStopwatch(clock);
  let deniedAt: Ms | null = null;

  /** Null: they are hidden from our user. */
  const readChannels = async (): Promise<readonly NamedRow[] | null> => {
    if (deniedAt !== null) {
      if (clock.mono() - deniedAt < DENIED_MS) return null;
      deniedAt = null;
      // A session keeps the global privileges that its user had at the login.
      await logInAgain();
    }
    try {
      return await namedRows(query);
    } catch (cause) {
      if (codeOf(cause) !== 'ER_SPECIFIC_ACCESS_DENIED_ERROR') throw cause;
      deniedAt = clock.mono();
      return null;
    }
  };

  return async () => {
    const settings = await readSettings();
    const denial = otherSystemOf(settings);
    if (denial !== null) return { denial };
    const channels = await readChannels();
    if (channels === null) return denied;
    const lastHeardMs = sinceReceived(channels);
    const [server = {}] = await namedRows(SERVER_QUERIES[version.includes('MariaDB') ? 'mariadb' : 'mysql']);
    const isSemiSync =
      settings.rpl_semi_sync_source_enabled === 'ON' || settings.rpl_semi_sync_replica_enabled === 'ON';
    const semiSync = isSemiSync ? renamed(await variablesOf(connection, SEMI_SYNC_QUERY)) : {};
    return {
      ...statusOf({ server, settings, semiSync, channels, replicas: await readReplicas(), lastHeardMs }),
      ...(await readUsage()),
    };
  };
};
