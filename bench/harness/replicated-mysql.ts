import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { chmod } from 'node:fs/promises';
import path from 'node:path';
import { promisify } from 'node:util';

import { WRITE_MS, WRITER } from './cluster/secured-system.ts';
import type { Secured } from './cluster/secured-system.ts';
import type { Member } from './cluster/system.ts';

import { administer } from './mysql.ts';
import { passwordOfQuorate, securedOptions, SHOP, sqlClients, WRITE_CHECK } from './sql-shop.ts';
import { eventually } from './wait.ts';

const COMMON = ['--no-defaults', ...(process.getuid?.() === 0 ? ['--user=root'] : [])];
const START_MS = 120_000;

/** What differs between MySQL and MariaDB. */
export interface Flavor {
  readonly program: string;
  readonly server: string;
  readonly needs: string;
  /** The command that creates a data directory. */
  readonly install: (folder: string) => readonly string[];
  /** GTIDs, and semi-synchronous replication with the default timeout. */
  readonly options: readonly string[];
  readonly follow: (host: string, port: number) => readonly string[];
  /** Lets a user see the channels. */
  readonly privilege: string;
  readonly reloadTls: string;
}

/** Debian's `mysqld` is MariaDB, so there is no default. */
const MYSQLD = process.env.MYSQLD ?? 'mysqld';

export const MYSQL: Flavor = {
  program: 'MySQL',
  server: MYSQLD,
  needs: 'the program mysqld of conda-forge’s package mysql-server in MYSQLD',
  install: (folder) => [MYSQLD, ...COMMON, `--datadir=${folder}/data`, '--initialize-insecure'],
  options: [
    '--mysqlx=OFF',
    '--gtid-mode=ON',
    '--enforce-gtid-consistency=ON',
    '--plugin-load-add=semisync_source.so;semisync_replica.so',
    '--rpl-semi-sync-source-enabled',
    '--rpl-semi-sync-replica-enabled',
  ],
  follow: (host, port) => [
    `CHANGE REPLICATION SOURCE TO SOURCE_HOST='${host}', SOURCE_PORT=${port}, SOURCE_USER='copier', SOURCE_PASSWORD='c',
      SOURCE_AUTO_POSITION=1, GET_SOURCE_PUBLIC_KEY=1, SOURCE_CONNECT_RETRY=2, SOURCE_RETRY_COUNT=86400`,
  ],
  privilege: 'REPLICATION CLIENT',
  reloadTls: 'ALTER INSTANCE RELOAD TLS',
};

export const MARIADB: Flavor = {
  program: 'MariaDB',
  server: '/usr/sbin/mariadbd',
  needs: 'mariadb-server',
  install: (folder) => [
    '/usr/bin/mariadb-install-db',
    ...COMMON,
    `--datadir=${folder}/data`,
    `--tmpdir=${folder}`,
    '--auth-root-authentication-method=normal',
    '--skip-test-db',
  ],
  options: ['--log-slave-updates', '--sync-binlog=1', '--rpl-semi-sync-slave-enabled'],
  follow: (host, port) => [
    'SET GLOBAL gtid_slave_pos = @@gtid_current_pos',
    `CHANGE MASTER TO MASTER_HOST='${host}', MASTER_PORT=${port}, MASTER_USER='copier', MASTER_PASSWORD='c',
      MASTER_USE_GTID=slave_pos, MASTER_CONNECT_RETRY=2`,
  ],
  privilege: 'SLAVE MONITOR',
  reloadTls: 'FLUSH LOCAL SSL',
};

/** Creates a data directory if there is none. @returns the command that starts the server */
export const commandOf = async (
  flavor: Flavor,
  { address, folder }: Omit<Member, 'name'>,
  serverId: number,
): Promise<string[]> => {
  const [program = '', ...args] = flavor.install(folder);
  if (!existsSync(`${folder}/data`)) await promisify(execFile)(program, args);
  return [
    flavor.server,
    ...COMMON,
    `--datadir=${folder}/data`,
    `--bind-address=${address}`,
    `--socket=${folder}/socket`,
    // A server that starts deletes the temporary tables of all others in this folder.
    `--tmpdir=${folder}`,
    `--pid-file=${folder}/pid`,
    '--innodb-buffer-pool-size=32M',
    `--server-id=${serverId}`,
    '--log-bin=binlog',
    '--relay-log=relay',
    ...flavor.options,
  ];
};

/** The users of replicas and of Quorate, as the manual gives the latter. */
export const usersOf = ({ privilege }: Flavor): string[] => [
  "CREATE USER IF NOT EXISTS copier IDENTIFIED BY 'c'",
  'GRANT REPLICATION SLAVE ON *.* TO copier',
  "CREATE USER IF NOT EXISTS quorate IDENTIFIED BY 'q'",
  `GRANT ${privilege}, PROCESS ON *.* TO quorate`,
];

export const awaitServer = (member: Pick<Member, 'folder'>): Promise<unknown> =>
  eventually('the server runs', () => administer(member, ['SELECT 1']), START_MS);

/** Makes a server a read-only replica. */
export const replicate = (
  flavor: Flavor,
  member: Pick<Member, 'folder'>,
  host: string,
  port = 3306,
): Promise<unknown> =>
  administer(member, [
    'SET GLOBAL read_only = ON',
    'STOP REPLICA',
    ...flavor.follow(host, port),
    'START REPLICA',
  ]);

/** A source and two replicas that nothing manages. */
export const replicatedMysql =
  (flavor: Flavor): Secured =>
  (secrets) => {
    const { insert, ...clients } = sqlClients(secrets);
    let source: Member | undefined;
    const atSource = async (statements: readonly string[]): Promise<unknown> =>
      source && administer(source, statements);
    const committedAt = async (member: Member): Promise<string> =>
      String(
        await administer(member, [
          `SELECT @@GLOBAL.${flavor === MYSQL ? 'gtid_executed' : 'gtid_binlog_pos'}`,
        ]),
      );
    return {
      ...clients,
      id: 'mysql',
      program: flavor.program,
      variant: flavor === MYSQL ? 'semi-synchronous' : 'asynchronous',
      needs: { [flavor.server]: flavor.needs },
      version: [flavor.server, '--version'],
      size: 3,
      // Until semi-synchronous replication falls back.
      failoverMs: 10_000,
      programs: async (member) => {
        const { address, folder } = member;
        const from = (source ??= member);
        const isNew = !existsSync(`${folder}/data`);
        await chmod(path.dirname(folder), 0o755);
        const command = await commandOf(flavor, member, Number(address.split('.').at(-1)));
        if (isNew && member !== from)
          awaitServer(member)
            .then(() => replicate(flavor, member, from.address))
            .catch(console.error);
        return [[...command, ...securedOptions(secrets), ...(member === from ? [] : ['--read-only'])]];
      },
      join: async () => {
        await atSource([...usersOf(flavor), ...SHOP]);
      },
      awaitStarted: (all) => Promise.all(all.map(awaitServer)),
      write: async (running) => {
        if (source === undefined || !running.includes(source)) throw new Error('the source doesn’t run');
        await insert(source, AbortSignal.timeout(WRITE_MS));
      },
      setPassword: (password) => atSource([passwordOfQuorate(password)]),
      reloadCertificate: (member) => administer(member, [flavor.reloadTls]),
      replicationPort: 3306,
      leads: async (member) => member === source,
      switchOver: async (from, to, all) => {
        await administer(from, [
          'SET GLOBAL read_only = ON',
          ...(flavor === MYSQL ? ['SET GLOBAL super_read_only = ON'] : []),
        ]);
        await eventually(
          'it has caught up',
          async () => (await committedAt(to)) === (await committedAt(from)),
        );
        await administer(to, ['STOP REPLICA', 'RESET REPLICA ALL', 'SET GLOBAL read_only = OFF']);
        source = to;
        for (const member of all) if (member !== to) await replicate(flavor, member, to.address);
      },
      writeCheck: async () => {
        await atSource([...WRITE_CHECK, `GRANT ${flavor.privilege} ON *.* TO ${WRITER.username}`]);
        return { basic_auth: WRITER };
      },
    };
  };
