import { execFileSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { chmod, mkdir, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';

import { ETCD } from './etcd-command.ts';
import { MAX_CONNECTIONS } from './cluster/secured-system.ts';
import type { Member } from './cluster/system.ts';

export const PATRONI = process.env.PATRONI ?? '/usr/bin/patroni';
const POSTGRESQL = '/usr/lib/postgresql';
export const NEEDS = { [ETCD]: 'etcd-server', [PATRONI]: 'patroni', [POSTGRESQL]: 'postgresql' };

export const binFolder = (): string =>
  path.join(POSTGRESQL, readdirSync(POSTGRESQL).toSorted().at(-1) ?? '', 'bin');

/** PostgreSQL doesn't run as root. */
export const AS_POSTGRES =
  process.getuid?.() === 0
    ? ['setpriv', '--reuid=postgres', '--regid=postgres', '--init-groups', 'env', 'HOME=/tmp']
    : [];

/**
 * Runs a program among processes of its own, whose first one collects those that have ended. Otherwise Patroni would wait
 * for a PostgreSQL that it has stopped.
 */
const WITH_INIT = [
  'unshare',
  '--pid',
  '--fork',
  '--kill-child',
  '--mount-proc',
  'sh',
  '-c',
  '"$@" & wait $!',
  'sh',
];

/** Runs the newest installed PostgreSQL. All values are defaults, except for faster failovers. */
export const settingsOf = ({ name, address, folder }: Member, stores: readonly string[]) => ({
  scope: 'db',
  name,
  restapi: { listen: `${address}:8008`, connect_address: `${address}:8008` },
  etcd3: { hosts: stores },
  bootstrap: {
    dcs: {
      ttl: 20,
      loop_wait: 5,
      retry_timeout: 5,
      postgresql: {
        use_pg_rewind: true,
        // A replica that can't follow the new primary copies it again.
        remove_data_directory_on_diverged_timelines: true,
        remove_data_directory_on_rewind_failure: true,
        parameters: { max_connections: MAX_CONNECTIONS, shared_buffers: '16MB', wal_log_hints: 'on' },
      },
    },
    initdb: [{ encoding: 'UTF8' }, 'data-checksums'],
    pg_hba: ['local all all trust', 'host replication all 0.0.0.0/0 trust', 'host all all 0.0.0.0/0 trust'],
  },
  postgresql: {
    listen: `${address}:5432`,
    connect_address: `${address}:5432`,
    data_dir: `${folder}/db/data`,
    bin_dir: binFolder(),
    pgpass: `${folder}/db/pgpass`,
    authentication: {
      replication: { username: 'replicator', password: 'r' },
      superuser: { username: 'postgres', password: 's' },
      rewind: { username: 'rewinder', password: 'w' },
    },
    parameters: { unix_socket_directories: `${folder}/db` },
  },
});

/** Prepares a member's folder. @returns the command that starts Patroni */
export const prepare = async ({ folder }: Member, settings: object): Promise<string[]> => {
  await chmod(path.dirname(folder), 0o755);
  await writeFile(`${folder}/patroni.json`, JSON.stringify(settings), { mode: 0o644 });
  await mkdir(`${folder}/db`, { recursive: true });
  if (AS_POSTGRES.length > 0) execFileSync('/bin/chown', ['-R', 'postgres', `${folder}/db`]);
  // They contain the id of a killed process, which another one may have now.
  for (const lock of ['data/postmaster.pid', '.s.PGSQL.5432.lock'])
    await rm(`${folder}/db/${lock}`, { force: true });
  return [...WITH_INIT, ...AS_POSTGRES, PATRONI, `${folder}/patroni.json`];
};
