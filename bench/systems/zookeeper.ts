import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';

import type { RealSystem } from '../real/system.ts';

const JAVA = '/usr/bin/java';
const JARS = ['zookeeper', 'servlet-api', 'slf4j-simple'].map((name) => `/usr/share/java/${name}.jar`);
const MAIN = 'org.apache.zookeeper.server.quorum.QuorumPeerMain';

export const system: RealSystem = {
  id: 'zookeeper',
  needs: {
    [JAVA]: 'default-jre-headless',
    ...Object.fromEntries(JARS.map((file) => [file, 'libzookeeper-java'])),
  },
  version: [JAVA, '-cp', JARS.join(':'), 'org.apache.zookeeper.version.VersionInfoMain'],
  members: ['zk1', 'zk2', 'zk3'],
  programs: async ({ name, address, folder }, all) => {
    const id = all.findIndex((member) => member.name === name) + 1;
    await writeFile(`${folder}/myid`, String(id));
    // Timeouts and allowed commands are the defaults.
    const lines = [
      `dataDir=${folder}`,
      'tickTime=2000',
      'initLimit=10',
      'syncLimit=5',
      `admin.serverAddress=${address}`,
      ...all.map((member, i) => `server.${i + 1}=${member.address}:2888:3888;${member.address}:2181`),
    ];
    await writeFile(`${folder}/zoo.cfg`, lines.join('\n'));
    return [
      [
        JAVA,
        '-Xmx128m',
        '-XX:+UseSerialGC',
        '-XX:TieredStopAtLevel=1',
        '-cp',
        JARS.join(':'),
        MAIN,
        `${folder}/zoo.cfg`,
      ],
    ];
  },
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
