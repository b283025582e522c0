import { existsSync, mkdirSync, writeFileSync } from 'node:fs';

import { java } from './java.ts';

/** Prepares a data folder with the default timeouts once: ZooKeeper keeps its configuration itself. @returns its command */
export const zookeeperCommand = (
  classPath: string,
  data: string,
  id: string,
  settings: readonly string[],
): string[] => {
  if (!existsSync(data)) {
    mkdirSync(data);
    writeFileSync(`${data}/myid`, id);
    writeFileSync(
      `${data}/zoo.cfg`,
      [`dataDir=${data}`, 'tickTime=2000', 'initLimit=10', 'syncLimit=5', ...settings].join('\n'),
    );
  }
  return [...java(classPath), 'org.apache.zookeeper.server.quorum.QuorumPeerMain', `${data}/zoo.cfg`];
};
