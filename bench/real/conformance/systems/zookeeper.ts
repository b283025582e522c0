import { createHash } from 'node:crypto';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';

import { MAX_CONNECTIONS, VALUE, WRITE_MS, WRITER } from '#bench/harness/cluster/secured-system.ts';
import type { Secured } from '#bench/harness/cluster/secured-system.ts';
import type { Member } from '#bench/harness/cluster/system.ts';
import { java } from '#bench/harness/java.ts';
import { zookeeperCommand } from '#bench/harness/zookeeper.ts';

import { restoreFolders } from '../../java/folder-backup.ts';
import { createJavaClient, LOGGING, NEEDS_JAVA, writeKeyStore } from '../../java/java.ts';

const JARS = process.env.ZOOKEEPER_JARS ?? '/no/zookeeper/jars';
const CLASSES = `${JARS}/*:${LOGGING}`;
const SUPERUSER = `super:${createHash('sha1').update('super:super').digest('base64')}`;
const LARGEST_NODE = 1_000_000;
const idOf = ({ name }: Member): string => name.slice(1);
const clientOf = ({ address }: Member): string => `${address}:2281`;
/** `reconfig` requires a plain client port, too. */
const serverOf = (member: Member): string =>
  `server.${idOf(member)}=${member.address}:2888:3888;${member.address}:2181`;

export const secured: Secured = (secrets) => {
  const client = createJavaClient('ZooKeeperClient', CLASSES, secrets);
  const ask = (command: string, at: readonly Member[], ...args: string[]): Promise<void> =>
    client(command, at.map(clientOf).join(), String(WRITE_MS), ...args);
  // Given several servers, the client would draw one, and wait for it longer than a write may take.
  const write = (running: readonly Member[]): Promise<void> => ask('write', running.slice(0, 1), VALUE);
  return {
    id: 'zookeeper',
    needs: { ...NEEDS_JAVA, [JARS]: 'the dependencies of bench/real/java/zookeeper.xml in ZOOKEEPER_JARS' },
    version: [...java(CLASSES), 'org.apache.zookeeper.version.VersionInfoMain'],
    size: 3,
    programs: async (member, all) => {
      const lines = [
        `maxClientCnxns=${MAX_CONNECTIONS}`,
        'reconfigEnabled=true',
        'admin.enableServer=false',
        '4lw.commands.whitelist=srvr,conf,mntr',
        'secureClientPort=2281',
        `secureClientPortAddress=${member.address}`,
        'serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory',
        `ssl.keyStore.location=${await writeKeyStore(secrets, member.folder)}`,
        'ssl.clientAuth=none',
        `DigestAuthenticationProvider.superDigest=${SUPERUSER}`,
        ...all.map(serverOf),
      ];
      return [zookeeperCommand(CLASSES, `${member.folder}/data`, idOf(member), lines)];
    },
    join: write,
    cluster: (all) => ({
      seeds: all.slice(0, 1).map(clientOf),
      scheme: 'https',
      tls_config: { ca_file: secrets.ca },
    }),
    write,
    clientPort: 2281,
    replicationPort: 2888,
    limit: {
      resource: 'disk',
      holders: ['snapshots'],
      grow: (at, bytes) => ask('write', at.slice(0, 1), 'x'.repeat(Math.min(bytes, LARGEST_NODE))),
    },
    leads: async ({ address }) => {
      const socket = connect({ host: address, port: 2181, signal: AbortSignal.timeout(WRITE_MS) });
      socket.write('srvr');
      return (await text(socket)).includes('Mode: leader');
    },
    writeCheck: async () => ({ basic_auth: WRITER }),
    membership: {
      add: (member, others) => ask('add', others, serverOf(member)),
      remove: (member, others) => ask('remove', others, idOf(member)),
    },
    restore: restoreFolders(write),
  };
};
