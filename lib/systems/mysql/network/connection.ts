import { once } from 'node:events';
import { Socket } from 'node:net';

import type { Connection } from 'mysql2';

import { tlsOptions } from '#lib/model/targets/access.ts';
import type { Access } from '#lib/model/targets/access.ts';
import type { Ms } from '#lib/model/time.ts';
import { greeterOf } from '#lib/probes/greetings/greeter.ts';
import { limitResponses } from '#lib/probes/response-limit.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';

import type { NamedRow } from '../channels.ts';

export interface MysqlPlace {
  readonly host: string;
  readonly port: number;
  readonly isTls: boolean;
  readonly access: Access;
  /** A connection whose greeting is unread. Absent: a new one is opened. */
  readonly socket?: Socket;
  /** Without TLS, the password may be encrypted with a key that the server sends, and that can't be verified. */
  readonly acceptsPublicKey?: boolean;
}

const KEEP_ALIVE_MS: Ms = 5000;

type Row = readonly string[];

/** A connection to a MariaDB or MySQL server. */
export interface MysqlConnection {
  /** A query's rows, each as the texts in its columns; `NULL` is an empty text. */
  readonly rows: (query: string) => Promise<readonly Row[]>;
  readonly namedRows: (query: string) => Promise<readonly NamedRow[]>;
  readonly logInAgain: () => Promise<void>;
  readonly onClose: (closed: () => void) => void;
}

const loginOf = (authorization: string | null): { readonly user: string; readonly password: string } => {
  const [scheme = '', credentials = ''] = (authorization ?? '').split(' ');
  const text = scheme.toLowerCase() === 'basic' ? Buffer.from(credentials, 'base64').toString() : ':';
  const colon = text.indexOf(':');
  return { user: text.slice(0, colon), password: text.slice(colon + 1) };
};

interface Table {
  readonly names: readonly string[];
  readonly rows: readonly Row[];
}

const query = (connection: Connection, sql: string): Promise<Table> =>
  new Promise((resolve, reject) => {
    connection.query({ sql, rowsAsArray: true }, (error, rows, columns = []) => {
      if (error !== null) reject(error);
      else
        resolve({
          names: columns.map(({ name }) => name),
          rows: (Array.isArray(rows) ? rows : []).flatMap((row): Row[] =>
            Array.isArray(row) ? [row.map((value: unknown) => String(value ?? ''))] : [],
          ),
        });
    });
  });

/** The library replaces our socket by one with TLS before the login, and has no event for that. */
const onTls = (connection: Connection, listener: (socket: Socket) => void): void => {
  const startTls = Reflect.get(connection, 'startTLS');
  Reflect.set(connection, 'startTLS', (...args: unknown[]) => {
    Reflect.apply(startTls, connection, args);
    listener(Reflect.get(connection, 'stream'));
  });
};

/**
 * Logs in to a server. The library is loaded once something accepts connections.
 * @param signal ends the connection
 */
export const connectMysql = async (
  { host, port, isTls, access, socket, acceptsPublicKey = false }: MysqlPlace,
  connector: Connector,
  signal: AbortSignal,
  onSocket: (socket: Socket) => void,
): Promise<MysqlConnection> => {
  const greeter = greeterOf(connector, host, port);
  // Without packets, we would never learn that the host of an overdue query is gone.
  const stream = (socket ?? greeter.connect()).setKeepAlive(true, KEEP_ALIVE_MS);
  onSocket(stream);
  let close = (): void => void stream.destroy();
  signal.addEventListener('abort', () => close());
  if (socket === undefined) await once(stream, 'connect');
  limitResponses(stream);
  const { createConnection } = await import('./library.ts');
  const connection = createConnection({
    stream,
    host: access.tls?.serverName ?? host, // only checked against the certificate
    ...loginOf(access.authorization),
    // The caller has its own deadlines.
    connectTimeout: 0,
    disableEval: true,
    allowPublicKeyRetrieval: acceptsPublicKey,
    ...(isTls ? { ssl: { ...tlsOptions(access), verifyIdentity: access.tls?.insecure !== true } } : {}),
  });
  onTls(connection, limitResponses);
  connection.on('error', () => undefined); // queries in flight fail with it
  await new Promise<void>((resolve, reject) => {
    connection.once('connect', () => resolve());
    connection.once('error', reject);
  });
  greeter.protocol = 'mysql';
  // The library has replaced our socket by one with TLS.
  if ('stream' in connection && connection.stream instanceof Socket) {
    connector.certificates.note(host, port, access, connection.stream);
    onSocket(connection.stream);
  }
  let running = 0;
  // MariaDB logs a warning for each client that leaves without `COM_QUIT`.
  close = () => {
    if (running > 0 || stream.destroyed) return void stream.destroy();
    connection.end(() => setImmediate(() => stream.destroy()));
  };
  const counted = <T>(request: Promise<T>): Promise<T> => {
    running += 1;
    return request.finally(() => (running -= 1));
  };
  return {
    rows: async (sql) => (await counted(query(connection, sql))).rows,
    namedRows: async (sql) => {
      const { names, rows } = await counted(query(connection, sql));
      return rows.map((row) => Object.fromEntries(names.map((name, i) => [name, row[i] ?? ''])));
    },
    logInAgain: () => counted(connection.promise().changeUser({})),
    onClose: (closed) => void stream.once('close', closed),
  };
};
