import { execFileSync, spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { closeSync, existsSync, openSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';
import path from 'node:path';

import { eventually } from './wait.ts';
import { isInNamespace } from './namespace.ts';
import { freeSubnet } from './ports.ts';

/** A host for one member: a network namespace on a common bridge, or only an address of its own on loopback. */
export interface Host {
  readonly address: string;
  /** Starts a program, and again after a failure, as a service manager does. Its output goes to a file: see `OutputFolder`. */
  start(command: readonly string[], folder: string): void;
  /** Sends a signal to all processes on this host, or those with `folder` in their arguments, and waits until killed ones are gone. */
  signal(signal: 'SIGKILL' | 'SIGTERM' | 'SIGSTOP' | 'SIGCONT', folder?: string): Promise<void>;
  pids(): number[];
  /**
   * Drops the incoming packets that match an expression of nftables.
   * @returns a function that lets all packets in again
   * @throws Error if the host has no namespace of its own
   */
  drop(match: string): () => void;
}

export interface Hosts {
  readonly all: readonly Host[];
  /** Drops all packets between one host and the others. Null: that isn't possible here. */
  readonly isolate: ((host: Host) => void) | null;
  readonly reconnect: () => void;
  stop(): Promise<void>;
}

/** Where the output of a program goes, given the folder in which it runs. */
type OutputFolder = (folder: string) => string;

const MARK = 'QUORATE_HOST';
export const NFT = '/usr/sbin/nft';

const netOf = (pid: number | string): string | null => {
  try {
    return readlinkSync(`/proc/${pid}/ns/net`);
  } catch {
    return null; // it has exited
  }
};
/** Its arguments and environment. Redis overwrites both with its address. */
const startOf = (pid: string): string => {
  try {
    return ['cmdline', 'environ'].map((name) => readFileSync(`/proc/${pid}/${name}`, 'utf8')).join('');
  } catch {
    return '';
  }
};
const isZombie = (pid: string): boolean => {
  try {
    return /\) Z/.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));
  } catch {
    return true;
  }
};

/** Servers may detach from the process that started them, so all processes of the machine are searched. */
const pidsWhere = (belongs: (pid: string) => boolean): number[] =>
  readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name) && belongs(name) && !isZombie(name))
    .map(Number);

const RESTART_MS = 1000;
const JVM_TERMINATED = 143;

const createHost = (
  address: string,
  enter: readonly string[],
  belongs: (pid: string) => boolean,
  outputOf: OutputFolder,
): Host => {
  const restarts = new Set<NodeJS.Timeout>();
  /** Some programs exit with an error when they are told to stop. */
  let stops = 0;
  const start: Host['start'] = (command, folder) => {
    const [program = '', ...args] = [...enter, ...command];
    const stopsBefore = stops;
    const output = openSync(path.join(outputOf(folder), `${path.basename(command[0] ?? '')}.log`), 'a');
    const child = spawn(program, args, {
      cwd: folder,
      stdio: ['ignore', output, output],
      env: { ...process.env, [MARK]: address },
    });
    child.once('error', (error) => console.error(`${command.join(' ')}: ${error.message}`));
    child.once('exit', (code) => {
      if (code === 0 || code === null || code === JVM_TERMINATED || stops > stopsBefore) return; // null: it was killed
      console.error(`${path.basename(folder)} exited with ${code}, and is started again`);
      const timer = setTimeout(() => {
        restarts.delete(timer);
        start(command, folder);
      }, RESTART_MS);
      restarts.add(timer);
    });
    closeSync(output);
  };
  const nft = (rules: string): void => {
    const [program, ...args] = enter;
    if (program === undefined) throw new Error(`${address} has no network namespace for firewall rules`);
    execFileSync(program, [...args, NFT, rules], { stdio: 'pipe' });
  };
  return {
    address,
    start,
    pids: () => pidsWhere(belongs),
    drop: (match) => {
      nft(`table inet cut { chain in { type filter hook input priority 0; ${match} drop; }; }`);
      return () => nft('table inet cut; delete table inet cut');
    },
    signal: async (signal, folder = '') => {
      const pids = (): number[] => pidsWhere((pid) => belongs(pid) && startOf(pid).includes(folder));
      const ends = signal === 'SIGKILL' || signal === 'SIGTERM';
      if (ends) {
        if (folder === '') stops += 1;
        restarts.forEach(clearTimeout);
        restarts.clear();
      }
      for (const pid of pids())
        try {
          process.kill(pid, signal);
        } catch {
          // It has exited in the meantime.
        }
      if (ends) await eventually(`no process on ${address}`, () => pids().length === 0);
    },
  };
};

const onLoopback = async (count: number, outputOf: OutputFolder): Promise<Hosts> => {
  const net = await freeSubnet();
  const all = Array.from({ length: count }, (_, i) => {
    const address = `${net}.${i + 1}`;
    const marked = new RegExp(`(?:${MARK}=|redis-server )${address.replaceAll('.', '[.]')}\\D`);
    return createHost(address, [], (pid) => marked.test(startOf(pid)), outputOf);
  });
  return {
    all,
    isolate: null,
    reconnect: () => undefined,
    stop: async () => void (await Promise.all(all.map((host) => host.signal('SIGKILL')))),
  };
};

const run = (line: string): void => {
  const [program = '', ...args] = line.split(' ');
  execFileSync(program, args, { stdio: 'pipe' });
};

/** Each run uses the next subnet, so that no connection of an earlier cluster is left. */
let subnet = 0;

const inNamespaces = async (count: number, outputOf: OutputFolder): Promise<Hosts> => {
  subnet += 1;
  run('ip link set lo up');
  const bridge = `br${subnet}`;
  run(`ip link add ${bridge} type bridge`);
  run(`ip addr add 10.77.${subnet}.254/24 dev ${bridge}`);
  run(`ip link set ${bridge} up`);
  const own = netOf('self');
  const holders: ChildProcess[] = [];
  const all: Host[] = [];
  for (let i = 1; i <= count; i += 1) {
    const holder = spawn('unshare', ['--net', 'sleep', 'infinity'], { stdio: 'ignore' });
    holders.push(holder);
    const { pid = 0 } = holder;
    await eventually('a network namespace', () => ![own, null].includes(netOf(pid)));
    const net = netOf(pid);
    const address = `10.77.${subnet}.${i}`;
    const enter = ['nsenter', `--net=/proc/${pid}/ns/net`];
    run(`ip link add h${subnet}-${i} type veth peer name eth0 netns ${pid}`);
    run(`ip link set h${subnet}-${i} master ${bridge} up`);
    run([...enter, 'ip', 'addr', 'add', `${address}/24`, 'dev', 'eth0'].join(' '));
    for (const link of ['eth0', 'lo']) run([...enter, 'ip', 'link', 'set', link, 'up'].join(' '));
    all.push(createHost(address, enter, (other) => other !== String(pid) && netOf(other) === net, outputOf));
  }
  const repairs: (() => void)[] = [];
  /** Lets a host receive nothing from some others. */
  const block = (host: Host, from: readonly Host[]): void =>
    void repairs.push(host.drop(`ip saddr { ${from.map(({ address }) => address).join()} }`));
  const canCut = existsSync(NFT);
  return {
    all,
    isolate: canCut
      ? (host) => {
          const others = all.filter((other) => other !== host);
          block(host, others);
          for (const other of others) block(other, [host]);
        }
      : null,
    reconnect: () => {
      for (const repair of repairs.splice(0)) repair();
    },
    stop: async () => {
      await Promise.all(all.map((host) => host.signal('SIGKILL')));
      for (const holder of holders) holder.kill('SIGKILL');
      run(`ip link delete ${bridge}`);
    },
  };
};

/** Hosts in namespaces if this process has its own, else on loopback. */
export const createHosts = async (
  count: number,
  outputOf: OutputFolder = (folder) => folder,
): Promise<Hosts> => (isInNamespace() ? inNamespaces(count, outputOf) : onLoopback(count, outputOf));
