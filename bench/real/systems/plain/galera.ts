import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { chmod, mkdir } from 'node:fs/promises';
import path from 'node:path';

import type { Member, RealSystem, Said } from '#bench/harness/cluster/system.ts';
import { administer } from '#bench/harness/mysql.ts';
import { eventually } from '#bench/harness/wait.ts';

const [SERVER, INSTALL] = ['/usr/sbin/mariadbd', '/usr/bin/mariadb-install-db'];
const [PROVIDER, RSYNC] = ['/usr/lib/galera/libgalera_smm.so', '/usr/bin/rsync'];
/** MariaDB doesn't run as root. */
const AS_MYSQL = process.getuid?.() === 0 ? ['--user=mysql'] : [];
const START_MS = 120_000;

const [USER, PASSWORD] = ['quorate', 'q'];

export const statusOf = async (member: Member, signal: AbortSignal): Promise<ReadonlyMap<string, string>> => {
  const rows = await administer(member, ["SHOW STATUS LIKE 'wsrep_%'"], signal);
  return new Map(rows.map(([name = '', value = '']) => [name, value]));
};

export const awaitSynced = (member: Member, size: number): Promise<unknown> =>
  eventually(
    `${member.name} has joined`,
    async () => {
      const status = await statusOf(member, AbortSignal.timeout(1000)).catch(() => null); // not started yet
      return (
        status?.get('wsrep_local_state_comment') === 'Synced' &&
        Number(status.get('wsrep_cluster_size')) >= size
      );
    },
    START_MS,
  );

const commandOf = ({ name, address, folder }: Member, all: readonly Member[]): readonly string[] => [
  SERVER,
  '--no-defaults',
  ...AS_MYSQL,
  `--datadir=${folder}/db/data`,
  `--bind-address=${address}`,
  `--socket=${folder}/socket`,
  // A server that starts deletes the temporary tables of all others in this folder.
  `--tmpdir=${folder}`,
  `--pid-file=${folder}/pid`,
  '--innodb-buffer-pool-size=32M',
  '--wsrep-on=ON',
  `--wsrep-provider=${PROVIDER}`,
  '--wsrep-cluster-name=db',
  `--wsrep-cluster-address=gcomm://${all.map((member) => member.address).join()}`,
  `--wsrep-node-name=${name}`,
  `--wsrep-node-address=${address}`,
  '--wsrep-sst-method=rsync',
  '--wsrep-provider-options=gcache.size=16M',
  '--binlog-format=ROW',
  '--innodb-autoinc-lock-mode=2',
];

/** The addresses in the primary component, if more than half of them answer. */
const leaderOf = (said: ReadonlyMap<string, Said>): string | null => {
  const named = [...said.values()].flatMap(({ leader }) => leader ?? []);
  return (
    named.find((each) => named.filter((other) => other === each).length > each.split(',').length / 2) ?? null
  );
};

/** Timeouts are the defaults. */
export const system: RealSystem = {
  id: 'galera',
  needs: { [SERVER]: 'mariadb-server', [PROVIDER]: 'galera-4', [RSYNC]: 'rsync' },
  version: [SERVER, '--version'],
  members: ['g1', 'g2', 'g3'],
  programs: async (member, all) => {
    const { folder } = member;
    const command = commandOf(member, all);
    if (existsSync(`${folder}/db`)) return [command];
    await chmod(path.dirname(folder), 0o755);
    await mkdir(`${folder}/db`);
    await chmod(folder, 0o777);
    if (AS_MYSQL.length > 0) execFileSync('/bin/chown', ['mysql', `${folder}/db`]);
    const options = ['--auth-root-authentication-method=normal', '--skip-test-db', `--tmpdir=${folder}`];
    execFileSync(INSTALL, ['--no-defaults', ...AS_MYSQL, `--datadir=${folder}/db/data`, ...options], {
      stdio: 'pipe',
    });
    const before = all.slice(0, all.indexOf(member));
    const last = before.at(-1);
    if (last === undefined) return [[...command, '--wsrep-new-cluster']];
    // Only one server can join at a time.
    await awaitSynced(last, before.length);
    return [command];
  },
  join: async (all) => {
    const last = all.at(-1);
    if (last === undefined) return;
    await awaitSynced(last, all.length);
    await administer(last, [`CREATE USER IF NOT EXISTS ${USER} IDENTIFIED BY '${PASSWORD}'`]);
  },
  cluster: (all) => ({
    members: all.map(({ name, address }) => ({ node: name, address: `${address}:3306` })),
    basic_auth: { username: USER, password: PASSWORD },
  }),
  ask: async (member, _all, signal) => {
    const status = await statusOf(member, signal);
    const isPrimary = status.get('wsrep_cluster_status') === 'Primary';
    return { leader: isPrimary ? (status.get('wsrep_incoming_addresses') ?? null) : null };
  },
  leaderOf,
  isLeaderless: true,
  faults: 15,
};
