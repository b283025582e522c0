import { Socket } from 'node:net';

import { DatabaseError } from 'pg';
import type { Client } from 'pg';

import { ClientError } from '#lib/probes/client-attempt.ts';
import type { Session } from '#lib/probes/session-probe.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';

import { FILE_QUERIES, STATUS_QUERY, statusOf } from '../status.ts';
import { StatusRefused } from './describe.ts';
import { translated } from './errors.ts';
import { logIn } from './session.ts';
import type { Place } from './session.ts';

/** A message has a result for each of its statements. */
const valueOf = async (client: Client, query: string): Promise<unknown> =>
  [await client.query<{ value: unknown }>(query)].flat().at(-1)?.rows[0]?.value ?? null;

/** The server is there, but takes no new client at the moment, or rejects a query. */
const isAlive = ({ code = '' }: DatabaseError): boolean => !/^(?:08|57P0[12])/.test(code);

/** PgBouncer answers in the place of a server that it can't reach, so such an error is no sign of life. */
const explained = (cause: unknown): unknown => {
  if (!(cause instanceof DatabaseError)) return cause;
  const error = translated(cause);
  const isOurs = error instanceof ClientError && error.outcome === 'denied';
  if (cause.code === '08P01' && cause.routine === undefined)
    return new ClientError(isOurs ? 'denied' : 'unreachable', `PgBouncer says: ${cause.message}`);
  if (/^(?:28|3D)/.test(cause.code ?? '')) return error;
  return isAlive(cause) ? new StatusRefused(cause.message) : new ClientError('unreachable', cause.message);
};

const rethrow = (cause: unknown): never => {
  throw explained(cause);
};

/** What it can't read is null. Only an error of the connection ends the session. */
const readFiles = async (client: Client, isPrimary: boolean): Promise<object> => {
  const read = (query: string): Promise<unknown> =>
    valueOf(client, query).catch((cause: unknown) =>
      cause instanceof DatabaseError && isAlive(cause) ? null : rethrow(cause),
    );
  return { control: await read(FILE_QUERIES.control), wal: isPrimary ? await read(FILE_QUERIES.wal) : null };
};

/** Logs in to a server, to read its status again and again. @param signal ends the session */
export const openStatusSession = async (
  place: Place,
  connector: Connector,
  signal: AbortSignal,
  onSocket: (socket: Socket) => void,
): Promise<Session> => {
  let close = (): void => undefined;
  signal.addEventListener('abort', () => close());
  const client = await logIn(place, connector, signal, (socket) => {
    close = () => void socket.destroy();
    onSocket(socket);
  }).catch(rethrow);
  const { stream } = client.connection;
  if (stream instanceof Socket) connector.certificates.note(place.host, place.port, place.access, stream);
  // PostgreSQL logs a client that leaves without saying so.
  const destroy = close;
  close = () => {
    void client.end();
    setImmediate(destroy);
  };
  let files: object | undefined;
  return {
    read: async () => {
      const value = await valueOf(client, STATUS_QUERY).catch(rethrow);
      if (value === null)
        throw new StatusRefused(
          `the role ${client.user} lacks privileges; run GRANT pg_monitor TO ${client.user}`,
        );
      files ??= await readFiles(
        client,
        typeof value === 'object' && 'primary' in value && value.primary !== null,
      );
      return statusOf(value, files);
    },
    onClose: (closed) => void client.once('end', closed),
  };
};
