import { rm } from 'node:fs/promises';

import {
  LONGEST_ARGUMENT,
  MAX_CONNECTIONS,
  run,
  VALUE,
  WRITE_MS,
  WRITER,
} from '#bench/harness/cluster/secured-system.ts';
import type { Secured } from '#bench/harness/cluster/secured-system.ts';
import type { Member } from '#bench/harness/cluster/system.ts';
import { etcdOn, etcdIdentity, etcdCommand } from '#bench/harness/etcd-command.ts';

const ETCD = process.env.ETCD ?? '/usr/bin/etcd';
const ETCDCTL = '/usr/bin/etcdctl';
/** etcd accepts as many clients as it may open files beyond these. */
const RESERVED_FILES = 150;
const SMALL_QUOTA = 16 * 2 ** 20;
const client = ({ address }: Member): string => `https://${address}:2379`;
const peer = (member: Member): string => etcdOn(member).peer;

export const secured: Secured = ({ folder, ca, cert, key, passwordFile }) => {
  let isFormed = false;
  let quota = 0; // the default
  const etcdctl = (at: readonly Member[], line: string, timeoutMs?: number): Promise<string> =>
    run(
      [
        ETCDCTL,
        `--endpoints=${at.map(client).join()}`,
        `--cacert=${ca}`,
        ...(isFormed ? ['--user=root:root'] : []),
        ...line.split(' '),
      ],
      timeoutMs,
    );
  return {
    id: 'etcd',
    needs: { [ETCD]: 'etcd-server, or a newer etcd in ETCD', [ETCDCTL]: 'etcd-client' },
    version: [ETCD, '--version'],
    size: 3,
    programs: (member, all) => [
      [
        'prlimit',
        `--nofile=${RESERVED_FILES + MAX_CONNECTIONS}`,
        ...etcdCommand({ ...etcdOn(member), client: client(member) }, all.map(etcdOn), ETCD),
        `--initial-cluster-state=${isFormed ? 'existing' : 'new'}`,
        `--cert-file=${cert}`,
        `--key-file=${key}`,
        `--quota-backend-bytes=${quota}`,
        '--bcrypt-cost=4', // the client logs in for every write
      ],
    ],
    join: async (all) => {
      await etcdctl(all, 'put ready yes');
      for (const line of [
        'user add root:root',
        'role add root',
        'user grant-role root root',
        'role add quorate',
        'role grant-permission quorate read /quorate/read-check',
        'user add quorate:first',
        'auth enable',
      ])
        await etcdctl(all, line);
      isFormed = true;
    },
    cluster: ([seed]) => ({
      seeds: [`${seed?.address}:2379`],
      scheme: 'https',
      tls_config: { ca_file: ca },
      basic_auth: { username: 'quorate', password_file: passwordFile },
    }),
    // Given several endpoints, it would send the login and the put to any of them.
    write: (running) => etcdctl(running.slice(0, 1), `put now ${VALUE}`, WRITE_MS),
    setPassword: async (password, all) => {
      await etcdctl(all, 'user delete quorate');
      await etcdctl(all, `user add quorate:${password}`);
      await etcdctl(all, 'user grant-role quorate quorate');
    },
    reloadCertificate: async () => undefined, // it reads the file for every connection
    clientPort: 2379,
    replicationPort: 2380,
    limit: {
      resource: 'quota',
      isReported: true,
      holders: ['old-revisions'],
      prepare: (_all, restart) => ((quota = SMALL_QUOTA), restart()),
      usage: async (member) => ({
        used: Number(/"dbSize":(\d+)/.exec(await etcdctl([member], 'endpoint status -w json'))?.[1]),
        allowed: quota,
      }),
      grow: (at, bytes) =>
        etcdctl(at.slice(0, 1), `put history ${'x'.repeat(Math.min(bytes, LONGEST_ARGUMENT))}`),
    },
    leads: async (member) => (await etcdctl([member], 'endpoint status')).includes(', true, false,'),
    writeCheck: async (all) => {
      for (const line of [
        `user add ${WRITER.username}:${WRITER.password}`,
        'role add check',
        'role grant-permission check write /quorate/write-check',
        `user grant-role ${WRITER.username} check`,
      ])
        await etcdctl(all, line);
      return { basic_auth: WRITER };
    },
    membership: {
      add: (member, others) => etcdctl(others, `member add ${member.name} --peer-urls=${peer(member)}`),
      remove: async (member, others) => {
        const row = (await etcdctl(others, 'member list'))
          .split('\n')
          .find((line) => line.includes(peer(member)));
        if (row !== undefined) await etcdctl(others, `member remove ${row.split(',')[0]}`);
      },
    },
    restore: async (all, whileStopped) => {
      const backup = `${folder}/backup.db`;
      await etcdctl(all.slice(0, 1), `snapshot save ${backup}`);
      await whileStopped(async () => {
        for (const member of all) {
          await rm(`${member.folder}/data`, { recursive: true });
          await run([
            process.env.ETCDUTL ?? ETCDCTL,
            'snapshot',
            'restore',
            backup,
            '--initial-cluster-token=restored',
            ...etcdIdentity(etcdOn(member), all.map(etcdOn)),
          ]);
        }
      });
    },
  };
};
