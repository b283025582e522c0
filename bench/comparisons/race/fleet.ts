import { execFileSync, spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import path from 'node:path';

import type { Behavior } from './node.ts';

/** The monitored nodes have a network namespace of their own, so that the sender of a dropped packet gets no error. */

const GATEWAY = '10.79.0.2';
const PORT = '8080';

export interface FleetNode {
  readonly address: string;
  start(): Promise<void>;
  signal(name: NodeJS.Signals): void;
  /** Replaces earlier changes of its usual behavior. */
  behave(changes: Behavior): void;
  /** Drops the incoming packets that match an nftables expression; null: none. */
  drop(match: string | null): void;
}

/** Call it inside a network, mount and process namespace. @returns a function that adds a node */
export const createFleet = async (folder: string): Promise<(usual: Behavior, seed: number) => FleetNode> => {
  const holder = spawn('unshare', ['--net', 'sh', '-c', 'echo; exec cat']);
  await once(holder.stdout, 'data');
  const namespace = `--net=/proc/${holder.pid}/ns/net`;
  const here = (line: string): void => void execFileSync('ip', line.split(' '));
  const there = (line: string): void => void execFileSync('nsenter', [namespace, ...line.split(/ +/)]);
  here(`link add wan type veth peer name wan netns ${holder.pid}`);
  here('addr add 10.79.0.1/24 dev wan');
  there(`ip addr add ${GATEWAY}/24 dev wan`);
  for (const device of ['lo', 'wan']) {
    here(`link set ${device} up`);
    there(`ip link set ${device} up`);
  }
  // Quorate's default canaries are the gateway and the DNS servers.
  here(`route add default via ${GATEWAY}`);
  writeFileSync(path.join(folder, 'resolv.conf'), `nameserver ${GATEWAY}\n`);
  execFileSync('mount', ['--bind', path.join(folder, 'resolv.conf'), '/etc/resolv.conf']);
  there('nft add table ip race');

  let count = 0;
  return (usual, seed) => {
    count += 1;
    const host = `10.79.1.${count}`;
    const chain = `ip race node${count}`;
    there(`ip addr add ${host}/32 dev lo`);
    there(`nft add chain ${chain} { type filter hook input priority 0 ; }`);
    let child: ChildProcess | undefined;
    return {
      address: `${host}:${PORT}`,
      start: async () => {
        const program = [
          process.execPath,
          path.join(import.meta.dirname, 'node.ts'),
          host,
          PORT,
          String(seed),
        ];
        child = spawn('nsenter', [namespace, ...program], { stdio: ['ignore', 'ignore', 'inherit', 'ipc'] });
        child.send(usual);
        await once(child, 'message');
      },
      signal: (name) => void child?.kill(name),
      behave: (changes) => void child?.send({ ...usual, ...changes }),
      drop: (match) =>
        there(
          match === null
            ? `nft flush chain ${chain}`
            : `nft add rule ${chain} ip daddr ${host} ${match} drop`,
        ),
    };
  };
};
