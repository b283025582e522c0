import { execSync, spawn } from 'node:child_process';
import { readFileSync, readlinkSync } from 'node:fs';

import { eventually } from '#bench/harness/wait.ts';

/** Sites reach the hub by one link. The benchmark has another, which is neither cut nor counted. */
export const HUB_ADDRESSES = { wan: '10.78.1.2', admin: '10.78.2.2' } as const;
const MACS = { site: '02:00:00:00:00:01', hub: '02:00:00:00:00:02', nobody: '02:00:00:00:00:03' };

/** Creates a namespace for the hub, and connects it to that of this process. */
export const createLink = async () => {
  const { pid } = spawn('unshare', ['--net', 'sleep', 'infinity'], { stdio: 'ignore' });
  const namespace = `/proc/${pid}/ns/net`;
  await eventually('a namespace', () => readlinkSync(namespace) !== readlinkSync('/proc/self/ns/net'));
  const here = (line: string): void => void execSync(`ip ${line}`);
  const there = (line: string): void => void execSync(`nsenter --net=${namespace} ip ${line}`);
  here(`link add wan address ${MACS.site} type veth peer name wan address ${MACS.hub} netns ${pid}`);
  here(`link add name admin type veth peer name admin netns ${pid}`);
  for (const [i, ip] of [here, there].entries()) {
    ip(`addr add 10.78.1.${i + 1}/24 dev wan`);
    ip(`addr add 10.78.2.${i + 1}/24 dev admin`);
    for (const device of ['lo', 'wan', 'admin']) ip(`link set dev ${device} up`);
  }
  return {
    namespace,
    /** Frames for another Ethernet address are dropped, and their sender gets no error. */
    setCut: (isCut: boolean): void => {
      here(`neigh replace 10.78.1.2 dev wan lladdr ${isCut ? MACS.nobody : MACS.hub}`);
      there(`neigh replace 10.78.1.1 dev wan lladdr ${isCut ? MACS.nobody : MACS.site}`);
    },
    /** Of the sites so far, with all headers (proc_net(5)). */
    bytes: (): { received: number; sent: number } => {
      const fields = /wan:\s*(.*)/.exec(readFileSync('/proc/net/dev', 'utf8'))?.[1]?.split(/\s+/) ?? [];
      return { received: Number(fields[0]), sent: Number(fields[8]) };
    },
  };
};
export type Link = Awaited<ReturnType<typeof createLink>>;
