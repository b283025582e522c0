import { readFileSync } from 'node:fs';

import type { RealSystem } from '#bench/harness/cluster/system.ts';
import { JAVA } from '#bench/harness/java.ts';
import { zookeeperCommand } from '#bench/harness/zookeeper.ts';

const JARS = ['zookeeper', 'servlet-api', 'slf4j-simple'].map((name) => `/usr/share/java/${name}.jar`);

export const system: RealSystem = {
  id: 'zookeeper',
  needs: {
    [JAVA]: 'default-jre-headless',
    ...Object.fromEntries(JARS.map((file) => [file, 'libzookeeper-java'])),
  },
  version: [JAVA, '-cp', JARS.join(':'), 'org.apache.zookeeper.version.VersionInfoMain'],
  members: ['zk1', 'zk2', 'zk3'],
  // The allowed commands are the defaults.
  programs: (member, all) => [
    zookeeperCommand(JARS.join(':'), `${member.folder}/data`, String(all.indexOf(member) + 1), [
      `admin.serverAddress=${member.address}`,
      ...all.map(({ address }, i) => `server.${i + 1}=${address}:2888:3888;${address}:2181`),
    ]),
  ],
  cluster: ([first]) => ({ seeds: first === undefined ? [] : [`${first.address}:2181`] }),
  ask: async ({ address }, all, signal) => {
    const response = await fetch(`http://${address}:8080/commands/leader`, {
      signal,
      headers: { connection: 'close' },
    });
    const { leader_id: id, error } = (await response.json()) as { leader_id?: number; error: string | null }; // AdminServer
    return { leader: error === null && id !== undefined ? (all[id - 1]?.name ?? null) : null };
  },
  // The upper half of a zxid is the epoch.
  termsWon: ({ folder }) =>
    Array.from(
      readFileSync(`${folder}/java.log`, 'utf8').matchAll(/Have quorum of supporters.* zxid: (0x\w+)0{8}\b/g),
      ([, epoch]) => Number(epoch),
    ),
  faults: 54,
};
