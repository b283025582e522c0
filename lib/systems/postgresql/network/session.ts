import { isIP, Socket } from 'node:net';
import { checkServerIdentity } from 'node:tls';
import type { ConnectionOptions } from 'node:tls';

import { Client } from 'pg';

import { credentialsOf } from '#lib/consensus/readings/login.ts';
import { codeOf } from '#lib/model/code-of.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { tlsOptions } from '#lib/model/targets/access.ts';
import type { ClientTarget } from '#lib/model/targets/probe-target.ts';
import type { Ms } from '#lib/model/time.ts';
import { ClientError } from '#lib/probes/client-attempt.ts';
import type { Attempt } from '#lib/probes/client-attempt.ts';

/** The server asks for a password, and there is none. It doesn't log a client that leaves at this point. */
export class NoPassword extends ClientError {
  constructor() {
    super('denied', 'PostgreSQL asks for a password; set postgresql.basic_auth');
  }
}

const KEEP_ALIVE_MS: Ms = 5000;

const sslOf = ({ host, access }: ClientTarget): ConnectionOptions => {
  const name = access.tls?.serverName ?? host;
  return {
    rejectUnauthorized: false,
    ...tlsOptions(access),
    servername: isIP(name) === 0 ? name : undefined,
    checkServerIdentity: (_address, certificate) => checkServerIdentity(name, certificate),
  };
};

const clientOf = (target: ClientTarget, address: string, socket: Socket, isTls: boolean): Client => {
  const { username, password } = credentialsOf(target.access.authorization ?? '');
  return new Client({
    host: address,
    port: target.port,
    user: username || 'quorate',
    database: target.database ?? 'postgres',
    // As a function, it keeps the library from using PGPASSWORD and ~/.pgpass.
    password: () => (password === '' ? Promise.reject(new NoPassword()) : Promise.resolve(password)),
    ssl: isTls && sslOf(target),
    enableChannelBinding: true,
    application_name: 'quorate',
    keepAlive: true,
    keepAliveInitialDelayMillis: KEEP_ALIVE_MS,
    stream: () => socket,
  }).on('error', () => undefined);
};

type Work<T> = (client: Client) => Promise<T>;

const runSession = async <T>(attempt: Attempt, isTls: boolean, work: Work<T>): Promise<T> => {
  const { target, connector, signal, keepOpen } = attempt;
  const socket = new Socket().unref();
  // A proxy accepts connections even where it has no route. A stalled backend outlasts its client and every timeout.
  keepOpen?.(() => (socket.pending ? null : { isUnreached: socket.bytesRead === 0, wait: 'uncancellable' }));
  const timeout = Promise.withResolvers<never>();
  const giveUp = (): void => timeout.reject(new ClientError('unreachable', 'no connection in time'));
  const run = async (): Promise<T> => {
    const address = await connector.resolve(target.host, target.port, signal);
    signal.throwIfAborted();
    connector.watch(socket, address);
    const client = clientOf(target, address, socket, isTls);
    await client.connect();
    try {
      return await work(client);
    } finally {
      void client.end();
    }
  };
  signal.addEventListener('abort', giveUp);
  return Promise.race([run(), timeout.promise]).finally(() => {
    signal.removeEventListener('abort', giveUp);
    setImmediate(() => socket.destroy());
  });
};

/**
 * Logs in over a new connection. With TLS settings, this is `sslmode=verify-full`; without them, `prefer`.
 * @throws ClientError, DatabaseError, or any error of a socket
 */
export const withSession = async <T>(attempt: Attempt, work: Work<T>): Promise<T> => {
  try {
    return await runSession(attempt, true, work);
  } catch (cause) {
    const text = messageOf(cause);
    const lacksTls = text.includes('does not support SSL');
    if (attempt.target.access.tls !== null) throw lacksTls ? new ClientError('denied', text) : cause;
    if (!lacksTls && !(codeOf(cause) === '28000' && text.includes('pg_hba'))) throw cause;
    return runSession(attempt, false, work);
  }
};
