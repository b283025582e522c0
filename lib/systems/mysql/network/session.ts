import type { Socket } from 'node:net';

import { codeOf } from '#lib/model/code-of.ts';
import { ClientError, LoginRefused } from '#lib/probes/client-attempt.ts';
import type { Attempt, ClientRequest } from '#lib/probes/client-attempt.ts';

import { connectMysql } from './connection.ts';
import type { MysqlConnection } from './connection.ts';
import { describe, numberOf, refusalOfMysql, waitOf } from './probe.ts';

/** It has no connection or thread left, or takes only administrators. */
const TAKES_NO_CLIENTS = /^ER_(?:CON_COUNT_ERROR|CANT_CREATE_THREAD|SERVER_OFFLINE_MODE)/;
/** These are about our user or our table, and say nothing about other clients. */
const OF_THE_CHECK =
  /^ER_(?:\w*ACCESS_DENIED|NO_SUCH_TABLE|BAD_(?:DB|FIELD)|WRONG_(?:DB|TABLE)_NAME|NO_DEFAULT_FOR_FIELD|USER_LIMIT_REACHED|TOO_MANY_USER_CONNECTIONS|HOST_|MUST_CHANGE_PASSWORD|UNKNOWN_SYSTEM_VARIABLE)/;

export type Rows = MysqlConnection['rows'];

/** A request that logs in over a new connection, and leaves with `COM_QUIT`. */
export const inSession =
  (work: (connection: MysqlConnection, attempt: Attempt) => ReturnType<ClientRequest>): ClientRequest =>
  async (attempt) => {
    const { target, connector, clock, signal, keepOpen } = attempt;
    let socket: Socket | undefined;
    keepOpen?.(() =>
      socket === undefined || socket.connecting || socket.destroyed
        ? null
        : { isUnreached: socket.bytesRead === 0, progress: socket.bytesRead, wait: waitOf(socket) },
    );
    const aborted = Promise.withResolvers<never>();
    const giveUp = (): void => aborted.reject(new ClientError('unreachable', 'no connection in time'));
    signal.addEventListener('abort', giveUp);
    const run = async (): ReturnType<ClientRequest> => {
      const connection = await connectMysql(target, connector, signal, (each) => void (socket ??= each));
      const began = clock.mono();
      return { ...(await work(connection, attempt)), durationMs: clock.mono() - began };
    };
    try {
      return await Promise.race([run(), aborted.promise]);
    } catch (cause) {
      if (cause instanceof ClientError) throw cause;
      const code = String(codeOf(cause));
      const described = describe(cause);
      const error = String(described.error).slice(0, 200);
      const refusal = refusalOfMysql(described);
      if (refusal?.kind === 'login') throw new LoginRefused(error);
      if (refusal !== null || code.startsWith('HANDSHAKE_') || OF_THE_CHECK.test(code))
        throw new ClientError('denied', error, refusal?.kind);
      if (TAKES_NO_CLIENTS.test(code)) return { outcome: 'unreachable', isTurnedAway: true, error };
      // Errors of sockets have negative numbers.
      throw Number(numberOf(cause)) > 0 ? new ClientError('failed', error) : cause;
    } finally {
      signal.removeEventListener('abort', giveUp);
    }
  };
