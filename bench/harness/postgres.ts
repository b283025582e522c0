import { execFile, execFileSync } from 'node:child_process';
import { appendFileSync, chownSync, globSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';

import { Client } from 'pg';

import type { PostgresSettings } from '#lib/storage/postgres/settings.ts';

import { freePort } from './ports.ts';

const BIN = globSync('/usr/lib/postgresql/*/bin/initdb')
  .map((file) => path.dirname(file))
  .sort()
  .at(-1);
/** For the `skip` of a test. */
export const NO_POSTGRES: string | false = BIN === undefined && 'PostgreSQL isn’t installed';
export const PASSWORD = 'pg-s3cret';

/** A real server, with the unprivileged role `quorate`. */
export interface PostgresServer {
  readonly port: number;
  /** A new database that the role owns. @param options as in `CREATE DATABASE` */
  createDatabase(options?: string): Promise<{ url: string; settings: PostgresSettings }>;
  /** Runs SQL as the superuser. */
  query(text: string, database?: string): Promise<Record<string, unknown>[]>;
  /** A database as SQL, without its owner. */
  dump(url: string): Buffer;
  /** Runs what `dump` returned. */
  load(url: string, sql: Buffer): void;
  /** Writes a file into its data directory. */
  put(name: string, content: string): void;
  start(): Promise<void>;
  /** @param mode `immediate` is like a crash */
  stop(mode?: 'smart' | 'fast' | 'immediate'): Promise<void>;
  restart(): Promise<void>;
  promote(): Promise<void>;
  /** Stops it and deletes its files. The end of the process does so, too. */
  remove(): void;
}

export interface ServerOptions {
  readonly port?: number;
  /** An address to listen on besides loopback. */
  readonly host?: string;
  /** Makes it a streaming standby. */
  readonly standbyOf?: PostgresServer;
}

/** PostgreSQL refuses to run as root. */
export const NOBODY = process.getuid?.() === 0 ? { uid: 65_534, gid: 65_534 } : null;

export const startPostgres = async ({
  port: wanted,
  host,
  standbyOf,
}: ServerOptions = {}): Promise<PostgresServer> => {
  const port = wanted ?? (await freePort());
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-postgres-'));
  const own = (file: string): void => void (NOBODY && chownSync(file, NOBODY.uid, NOBODY.gid));
  own(folder);
  const options = { ...NOBODY, cwd: folder, env: { ...process.env, PGDATA: folder, LC_ALL: 'C' } };
  const run = async (program: string, ...args: string[]): Promise<void> => {
    await promisify(execFile)(`${BIN}/${program}`, args, options);
  };
  let databases = 0;
  const server: PostgresServer = {
    port,
    createDatabase: async (more = '') => {
      const database = `db${(databases += 1)}`;
      await server.query(`create database ${database} owner quorate ${more}`);
      return {
        url: `postgres://quorate:${PASSWORD}@127.0.0.1:${port}/${database}`,
        settings: {
          hosts: [{ host: '127.0.0.1', port }],
          database,
          user: 'quorate',
          password: PASSWORD,
          passwordFile: null,
          sslMode: 'prefer',
          tls: null,
          applicationName: 'quorate',
          unblockedAddresses: [],
        },
      };
    },
    query: async (text, database = 'postgres') => {
      const client = new Client({ host: folder, port, user: 'postgres', database });
      await client.on('error', () => undefined).connect();
      return (await client.query(text).finally(() => client.end())).rows;
    },
    dump: (url) => execFileSync(`${BIN}/pg_dump`, ['--no-owner', url], { maxBuffer: Infinity }),
    load: (url, input) =>
      void execFileSync(`${BIN}/psql`, ['--no-psqlrc', '--set=ON_ERROR_STOP=1', url], { input }),
    put: (name, content) => {
      writeFileSync(path.join(folder, name), content, { mode: 0o600 });
      own(path.join(folder, name));
    },
    start: () => run('pg_ctl', 'start', '--log=server.log'),
    stop: (mode = 'fast') => run('pg_ctl', 'stop', `--mode=${mode}`),
    restart: () => server.stop().then(server.start),
    promote: () => run('pg_ctl', 'promote'),
    remove: () => {
      process.off('exit', server.remove);
      try {
        execFileSync(`${BIN}/pg_ctl`, ['stop', '--mode=immediate'], { ...options, stdio: 'ignore' });
      } catch {
        // It was stopped.
      }
      rmSync(folder, { recursive: true, force: true });
    },
  };
  process.on('exit', server.remove);
  if (standbyOf === undefined) await run('initdb', '--username=postgres', '--encoding=UTF8', '--no-sync');
  else {
    const source = `host=127.0.0.1 port=${standbyOf.port} user=postgres`;
    await run(
      'pg_basebackup',
      '-d',
      source,
      '-D',
      folder,
      '--write-recovery-conf',
      '--checkpoint=fast',
      '--no-sync',
    );
  }
  for (const copied of globSync(`${folder}/.s.PGSQL.*`)) rmSync(copied); // locks of other servers' sockets
  server.put(
    'pg_hba.conf',
    'local all all trust\nhost replication postgres 127.0.0.1/32 trust\nhost all all all scram-sha-256\n',
  );
  appendFileSync(
    path.join(folder, 'postgresql.conf'),
    `port = ${port}\nlisten_addresses = '127.0.0.1${host === undefined ? '' : `,${host}`}'
unix_socket_directories = '${folder}'\nfsync = off\nshared_buffers = 16MB\nwal_keep_size = 64MB\n`,
  );
  await server.start();
  if (standbyOf === undefined) await server.query(`create role quorate login password '${PASSWORD}'`);
  return server;
};
