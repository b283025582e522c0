import { createConnection } from 'mysql2/promise';
import type { ConnectionOptions } from 'mysql2/promise';

export type Rows = readonly (readonly string[])[];

/** Runs statements over a new connection to MySQL or MariaDB. @returns the rows of the last one, as texts */
export const runSql = async (
  place: ConnectionOptions,
  statements: readonly string[],
  signal: AbortSignal,
): Promise<Rows> => {
  const { promise: aborted, reject } = Promise.withResolvers<never>();
  signal.addEventListener('abort', () => reject(signal.reason));
  const run = async (): Promise<Rows> => {
    const connection = await createConnection({ ...place, rowsAsArray: true });
    connection.on('error', () => undefined); // the statement fails with it
    signal.addEventListener('abort', () => connection.destroy());
    try {
      signal.throwIfAborted();
      let rows: unknown;
      for (const sql of statements) [rows] = await connection.query(sql);
      return Array.isArray(rows) ? rows.map((row: unknown[]) => row.map(String)) : [];
    } finally {
      void connection.end().catch(() => undefined);
    }
  };
  return Promise.race([run(), aborted]);
};

/** The same as the administrator, at the socket in a server's folder. */
export const administer = (
  { folder }: { readonly folder: string },
  statements: readonly string[],
  signal = AbortSignal.timeout(120_000),
): Promise<Rows> => runSql({ socketPath: `${folder}/socket`, user: 'root' }, statements, signal);
