import type { WireTarget } from '#lib/model/targets/probe-target.ts';
import type { Clock } from '#lib/model/time.ts';
import { classify, messageOf } from '#lib/probes/probe-result.ts';
import type { Prober, ProberOptions } from '#lib/probes/probe-result.ts';
import { createSessionProber } from '#lib/probes/session-probe.ts';
import type { Session, SessionKind } from '#lib/probes/session-probe.ts';
import { createStatusReader, SETTINGS_QUERY, STATUS_QUERY } from '#lib/systems/galera/status.ts';

import { groupStatusOf, MEMBERS_QUERY, SERVER_QUERY } from '../group-status.ts';
import { connectMysql } from './connection.ts';
import type { MysqlConnection } from './connection.ts';

/**
 * What to ask a database server for, over MySQL's protocol: its status in a cluster of this kind, as JSON. `ping`: nothing, so that
 * it only has to respond.
 */
export type MysqlStatus = 'ping' | 'galera' | 'group-replication';

/**
 * Codes by which a server, or the library on its behalf, refuses a login or a query. They show that it is alive, even if it
 * only has no connection to spare.
 */
const REFUSED = /^(ER_|AUTH_SWITCH|MYSQL_CLEAR|PUBLIC_KEY|HANDSHAKE_NO_SSL)/;
/** Without TLS, the library would have to trust a key that anyone on the network could replace. */
const NEEDS_TLS = 'PUBLIC_KEY_RETRIEVAL_NOT_ALLOWED';

const describe: SessionKind['describe'] = (error) => {
  const code = typeof error === 'object' && error !== null && 'code' in error ? String(error.code) : '';
  const isRejection = REFUSED.test(code);
  const isUnexpected = code === '' || code.startsWith('HANDSHAKE_');
  return {
    outcome: isRejection
      ? 'ok'
      : code === 'HANDSHAKE_SSL_ERROR'
        ? 'tls'
        : isUnexpected
          ? 'http-status'
          : classify(error),
    error:
      code === NEEDS_TLS ? 'it accepts this login only with TLS: set the scheme to https' : messageOf(error),
    status: null,
    isRejection,
  };
};

/** How to read each kind of status over a new connection. */
const READERS: Readonly<
  Record<MysqlStatus, (rows: MysqlConnection['rows'], clock: Clock) => Promise<Session['read']>>
> = {
  ping: async (rows) => async () => rows('SELECT 1'),
  galera: async (rows, clock) => {
    const pairs = async (query: string): Promise<ReadonlyMap<string, string>> =>
      new Map((await rows(query)).map(([name = '', value = '']) => [name, value]));
    const statusOf = createStatusReader(await pairs(SETTINGS_QUERY));
    return async () => statusOf(await pairs(STATUS_QUERY), clock.mono());
  },
  'group-replication': async (rows) => async () =>
    groupStatusOf(await rows(SERVER_QUERY), await rows(MEMBERS_QUERY)),
};

/** Queries a database server for its status in a cluster. */
export const createMysqlProber = (target: WireTarget<MysqlStatus>, options: ProberOptions): Prober =>
  createSessionProber(
    target,
    {
      open: async ({ signal }) => {
        const { rows, onClose } = await connectMysql(target, options.connector, signal);
        return { read: await READERS[target.request](rows, options.clock), onClose };
      },
      describe,
    },
    options,
  );
