import { isIP, Socket } from 'node:net';
import { checkServerIdentity } from 'node:tls';
import type { ConnectionOptions } from 'node:tls';

import { Client } from 'pg';

import { credentialsOf } from '#lib/consensus/readings/login.ts';
import { codeOf } from '#lib/model/code-of.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { hasPassword, tlsOptions } from '#lib/model/targets/access.ts';
import type { ClientTarget } from '#lib/model/targets/probe-target.ts';
import type { Ms } from '#lib/model/time.ts';
import { ClientError } from '#lib/probes/client-attempt.ts';
import type { Attempt } from '#lib/probes/client-attempt.ts';
import { limitResponses } from '#lib/probes/response-limit.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';

/** The server asks for a password, and there is none. It doesn't log a client that leaves at this point. */
export class NoPassword extends ClientError {
  constructor(key: string) {
    super('denied', `PostgreSQL asks for a password; set ${key}`);
  }
}

const KEEP_ALIVE_MS: Ms = 5000;

/** A server, and how to log in to it. */
export type Place = Pick<ClientTarget, 'host' | 'port' | 'isTls' | 'access' | 'database'> & {
  readonly system?: string;
};

/** The name of a setting in `quorate.yml`. Systems that manage PostgreSQL have it in a block. */
export const keyOf = ({ system = 'postgresql' }: Place, name: string): string =>
  system === 'postgresql' ? name : `postgresql.${name}`;

const isVerified = ({ isTls, access }: Place): boolean => isTls || access.tls !== null;

const sslOf = (place: Place): ConnectionOptions => {
  const { host, access } = place;
  const name = access.tls?.serverName ?? host;
  return {
    rejectUnauthorized: isVerified(place),
    ...tlsOptions(access),
    servername: isIP(name) === 0 ? name : undefined,
    checkServerIdentity: (_address, certificate) => checkServerIdentity(name, certificate),
  };
};

const clientOf = (place: Place, address: string, socket: Socket, isTls: boolean): Client => {
  const { username, password } = credentialsOf(
    (hasPassword(place.access) && place.access.authorization) || '',
  );
  return new Client({
    host: address,
    port: place.port,
    user: username || 'quorate',
    database: place.database ?? place.access.database ?? 'postgres',
    // As a function, it keeps the library from using PGPASSWORD and ~/.pgpass.
    password: () =>
      password === ''
        ? Promise.reject(new NoPassword(keyOf(place, 'basic_auth')))
        : Promise.resolve(password),
    ssl: isTls && sslOf(place),
    enableChannelBinding: true,
    application_name: 'quorate',
    keepAlive: true,
    keepAliveInitialDelayMillis: KEEP_ALIVE_MS,
    stream: () => socket,
  }).on('error', () => undefined);
};

/**
 * Logs in. With TLS settings or the scheme `https`, this is `sslmode=verify-full`; otherwise, `prefer`.
 * @param onSocket takes each socket before it connects. The caller must close the last one
 * @throws ClientError, DatabaseError, or any error of a socket
 */
export const logIn = async (
  place: Place,
  connector: Connector,
  signal: AbortSignal,
  onSocket: (socket: Socket) => void,
): Promise<Client> => {
  const connect = async (isTls: boolean): Promise<Client> => {
    const socket = new Socket().unref();
    onSocket(socket);
    const address = await connector.resolve(place.host, place.port, signal);
    signal.throwIfAborted();
    connector.watch(socket, address);
    const client = clientOf(place, address, socket, isTls);
    limitResponses(socket);
    client.connection.once('sslconnect', () => {
      if (client.connection.stream instanceof Socket) limitResponses(client.connection.stream);
    });
    await client.connect().catch((cause: unknown) => {
      // The server logs a client that leaves without ending TLS.
      client.connection.stream.end();
      setImmediate(() => socket.destroy());
      throw cause;
    });
    return client;
  };
  try {
    return await connect(true);
  } catch (cause) {
    const text = messageOf(cause);
    const lacksTls = text.includes('does not support SSL');
    if (isVerified(place)) throw lacksTls ? new ClientError('denied', text) : cause;
    if (!lacksTls && !(codeOf(cause) === '28000' && text.includes('pg_hba'))) throw cause;
    return connect(false);
  }
};

/** Does the work of a client check over a new connection. @throws as `logIn`, or what the work throws */
export const withSession = async <T>(
  { target, connector, signal, keepOpen }: Attempt,
  work: (client: Client) => Promise<T>,
): Promise<T> => {
  let socket: Socket | undefined;
  // A proxy accepts connections even where it has no route. A stalled backend outlasts its client and every timeout.
  keepOpen?.(() =>
    socket?.pending === false ? { isUnreached: socket.bytesRead === 0, wait: 'uncancellable' } : null,
  );
  const timeout = Promise.withResolvers<never>();
  const giveUp = (): void => timeout.reject(new ClientError('unreachable', 'no connection in time'));
  const run = async (): Promise<T> => {
    const client = await logIn(target, connector, signal, (opened) => (socket = opened));
    try {
      return await work(client);
    } finally {
      void client.end();
    }
  };
  signal.addEventListener('abort', giveUp);
  return Promise.race([run(), timeout.promise]).finally(() => {
    signal.removeEventListener('abort', giveUp);
    setImmediate(() => socket?.destroy());
  });
};
