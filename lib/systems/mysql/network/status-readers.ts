import type { Clock, Ms } from '#lib/model/time.ts';
import type { Session } from '#lib/probes/session-probe.ts';
import { hasReplicaSigns as hasGaleraSigns } from '#lib/systems/galera/network/replica-signs.ts';
import { createStatusReader, SETTINGS_QUERY, STATUS_QUERY } from '#lib/systems/galera/status.ts';
import type { Variables } from '#lib/systems/galera/status.ts';

import type { MysqlStatus } from '../endpoint.ts';
import { groupStatusOf, MEMBERS_QUERY, SERVER_QUERY } from '../group-status.ts';
import { COUNTERS_QUERY, LIMITS_QUERY, REFUSED } from '../usage.ts';
import { createChannelReader } from './channel-reader.ts';
import type { MysqlConnection } from './connection.ts';
import { createErrorReader } from './group-errors.ts';
import { hasReplicaSigns } from './replica-signs.ts';

const SETTINGS_MS: Ms = 3000;
const COUNTER_MS: Ms = 10_000;
const LIMITS_MS: Ms = 60_000;

/** Repeats the last result of a read until it is this old. */
const atMostEvery = <Result>(ms: Ms, clock: Clock, read: () => Promise<Result>): (() => Promise<Result>) => {
  let last: { readonly at: Ms; readonly result: Result } | null = null;
  return async () => {
    if (last === null || clock.mono() - last.at >= ms) last = { at: clock.mono(), result: await read() };
    return last.result;
  };
};

const variablesOf = async ({ rows }: MysqlConnection, query: string): Promise<Variables> =>
  new Map((await rows(query)).map(([name = '', value = '']) => [name, value]));

const createUsageReader = (connection: MysqlConnection, clock: Clock): (() => Promise<object>) => {
  const settings = atMostEvery(LIMITS_MS, clock, () => variablesOf(connection, LIMITS_QUERY));
  return atMostEvery(COUNTER_MS, clock, async () => {
    const usage = new Map([...(await settings()), ...(await variablesOf(connection, COUNTERS_QUERY))]);
    const refused = usage.get(REFUSED);
    return {
      usage: Object.fromEntries(usage),
      refusedClients: refused === undefined ? null : Number(refused),
    };
  });
};

/** How to read each kind of status over a new connection. */
export const READERS: Readonly<
  Record<MysqlStatus, (connection: MysqlConnection, clock: Clock) => Promise<Session['read']>>
> = {
  ping:
    async ({ rows }) =>
    async () =>
      rows('SELECT 1'),
  galera: async (connection, clock) => {
    const statusOf = createStatusReader();
    const readChannels = await createChannelReader(connection, clock);
    const settings = atMostEvery(SETTINGS_MS, clock, () => variablesOf(connection, SETTINGS_QUERY));
    const channels = atMostEvery(SETTINGS_MS, clock, () => readChannels(() => hasGaleraSigns(connection)));
    const readUsage = createUsageReader(connection, clock);
    return async () => {
      const variables = new Map([...(await settings()), ...(await variablesOf(connection, STATUS_QUERY))]);
      return {
        ...statusOf(variables, clock.mono()),
        channels: await channels(),
        ...(await readUsage()),
      };
    };
  },
  'group-replication': async (connection, clock) => {
    const readChannels = await createChannelReader(connection, clock);
    const readError = createErrorReader(connection, clock);
    const readUsage = createUsageReader(connection, clock);
    return async () => {
      const [server, members] = [await connection.rows(SERVER_QUERY), await connection.rows(MEMBERS_QUERY)];
      const channels = await readChannels(() => hasReplicaSigns(connection, server, members));
      const status = groupStatusOf(server, members, channels);
      const lastError = ['RECOVERING', 'ERROR'].includes(status.state) ? await readError() : null;
      return { ...status, lastError, ...(await readUsage()) };
    };
  },
};
