import type { Socket } from 'node:net';

import { codeOf } from '#lib/model/code-of.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import type { Refusal } from '#lib/runtime/network/gate/refusals.ts';

import { connectMysql } from '../mysql/network/connection.ts';
import type { MysqlPlace } from '../mysql/network/connection.ts';
import { describe, refusalOfMysql } from '../mysql/network/probe.ts';

/** Another login wouldn't help, and the check must go on while the server is in trouble. */
const OF_ALL_CLIENTS = /^ER_(?:CON_COUNT_ERROR|CANT_CREATE_THREAD|SERVER_SHUTDOWN)/;

/**
 * The login of a TCP check: it runs no statement, and leaves with `COM_QUIT`.
 * @param socket its greeting is unread
 * @returns null if the server has nothing against the login
 * @throws if the connection is lost
 */
export const logInAndLeave = async (
  place: MysqlPlace,
  connector: Connector,
  socket: Socket,
): Promise<Refusal | null> => {
  const stop = new AbortController();
  // The library misses a close that comes while it is being loaded.
  const closed = new Promise<never>((_resolve, reject) => {
    const error = Object.assign(new Error('it closed the connection'), { code: 'ECONNRESET' });
    socket.once('close', () => setImmediate(reject, error));
  });
  try {
    const own = { ...place, socket, acceptsPublicKey: true };
    await Promise.race([connectMysql(own, connector, stop.signal, () => undefined), closed]);
    return null;
  } catch (cause) {
    if (OF_ALL_CLIENTS.test(String(codeOf(cause)))) return null;
    const described = describe(cause);
    const kind = refusalOfMysql(described)?.kind ?? (described.isRejection === true ? 'login' : null);
    if (kind === null) throw cause;
    return { kind, error: described.error.slice(0, 200).replace(/\.$/, '') };
  } finally {
    stop.abort();
  }
};
