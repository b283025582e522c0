import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { copyFileSync, existsSync, readFileSync } from 'node:fs';

import { redisCommand, REDIS } from '../redis.ts';
import type { Secrets } from './secrets.ts';
import { MAX_CONNECTIONS, run, WRITE_MS, WRITER } from './secured-system.ts';
import type { SecuredSystem } from './secured-system.ts';
import type { Member } from './system.ts';

/** What the secured Redis with Sentinel and Redis Cluster share. */

const CLI = REDIS.replace(/server$/, 'cli');
export const ADMIN_PASSWORD = 'admin';
const MAX_MEMORY = 32 * 2 ** 20;

/** Runs the system's own client as the administrator. @returns its output */
export const cli = (
  { ca }: Secrets,
  line: string | readonly string[],
  timeoutMs = WRITE_MS,
): Promise<string> =>
  run(
    [
      CLI,
      '--tls',
      '--cacert',
      ca,
      '--no-auth-warning',
      '-a',
      ADMIN_PASSWORD,
      ...(typeof line === 'string' ? line.split(' ') : line),
    ],
    timeoutMs,
  );

/** Sends a command that must be answered with OK. */
export const command = async (secrets: Secrets, host: string, port: number, line: string): Promise<void> =>
  assert.equal(await cli(secrets, `-c -h ${host} -p ${port} ${line}`), 'OK');

/** The command of a server or Sentinel that wants TLS and a password. */
export const configure = (
  { ca, cert, key }: Secrets,
  { address, folder }: Member,
  port: number,
  more: readonly string[],
): string[] => {
  const tls = [
    `tls-port ${port}`,
    `tls-cert-file ${cert}`,
    `tls-key-file ${key}`,
    `tls-ca-cert-file ${ca}`,
    'tls-auth-clients no',
    'tls-replication yes',
  ];
  return redisCommand(folder, address, port, ['port 0', `requirepass ${ADMIN_PASSWORD}`, ...tls, ...more]);
};

/** Quorate's user in the configuration of a member that joins later: Redis doesn't replicate users. */
export const userLines = ({ passwordFile }: Secrets, rights: string): string[] =>
  existsSync(passwordFile) ? [`user quorate on >${readFileSync(passwordFile, 'utf8')} -@all ${rights}`] : [];

/** Sets each server back to its own snapshot. */
export const restoring =
  (secrets: Secrets, port: number): NonNullable<SecuredSystem['restore']> =>
  async (all, whileStopped) => {
    for (const { address, folder } of all) {
      await command(secrets, address, port, 'SAVE');
      copyFileSync(`${folder}/dump.rdb`, `${folder}/backup.rdb`);
    }
    await whileStopped(async () => {
      for (const { folder } of all) copyFileSync(`${folder}/backup.rdb`, `${folder}/dump.rdb`);
    });
  };

/** How servers take clients. @param rights the commands of the write check */
export const serving = (
  secrets: Secrets,
  port: number,
  rights: string,
): Pick<SecuredSystem, 'clientPort' | 'replicationPort' | 'leads' | 'writeCheck' | 'limit'> => ({
  clientPort: port,
  replicationPort: port,
  leads: async ({ address }) => (await cli(secrets, `-h ${address} -p ${port} ROLE`)).startsWith('master'),
  limit: {
    resource: 'memory',
    on: 'leader',
    isReported: true,
    prepare: async (all) => {
      for (const { address } of all)
        await command(secrets, address, port, `CONFIG SET maxmemory ${MAX_MEMORY}`);
    },
    usage: async ({ address }) => {
      const info = await cli(secrets, `-h ${address} -p ${port} INFO memory`);
      const valueOf = (name: string): number => Number(new RegExp(`^${name}:(\\d+)`, 'm').exec(info)?.[1]);
      return { used: valueOf('used_memory') - valueOf('mem_not_counted_for_evict'), allowed: MAX_MEMORY };
    },
    // In a cluster, the first master has the slot of `b`.
    grow: ([master], bytes) =>
      cli(secrets, `-c -h ${master?.address} -p ${port} SETRANGE {b}${randomUUID()} ${bytes} x`),
  },
  writeCheck: async (all) => {
    const lines = [
      `ACL SETUSER ${WRITER.username} on >${WRITER.password} ~quorate:write-check* ${rights}`,
      // Otherwise no write would wait for the disk.
      'CONFIG SET appendonly yes appendfsync always',
      `CONFIG SET maxclients ${MAX_CONNECTIONS}`,
      'CONFIG REWRITE',
    ];
    for (const { address } of all) for (const line of lines) await command(secrets, address, port, line);
    return { basic_auth: WRITER };
  },
});

/** The cluster in Quorate's configuration. */
export const seededAt = ({ ca, passwordFile }: Secrets, seed: string): object => ({
  seeds: [seed],
  scheme: 'https',
  tls_config: { ca_file: ca },
  basic_auth: { username: 'quorate', password_file: passwordFile },
});
