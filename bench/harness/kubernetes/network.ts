import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';

export type Family = 'IPv4' | 'IPv6';

/** Why a test of IPv6 is skipped; false: it isn't. */
export const NO_IPV6: string | false = !existsSync('/proc/sys/net/ipv6') && 'the kernel has no IPv6';

/** The addresses of a test cluster. All its nodes share the network namespace of the test. */
export interface Network {
  readonly family: Family;
  /** Of the API server, the name server, and whatever the test itself serves to pods. */
  readonly host: string;
  readonly services: string;
  readonly anywhere: string;
  node(index: number): string;
  pods(index: number): string;
}

export const NETWORKS: Readonly<Record<Family, Network>> = {
  IPv4: {
    family: 'IPv4',
    host: '10.99.0.254',
    services: '10.96.0.0/24',
    anywhere: '0.0.0.0/0',
    node: (index) => `10.99.0.${index}`,
    pods: (index) => `10.98.${index}.0/24`,
  },
  IPv6: {
    family: 'IPv6',
    host: 'fd00:99::254',
    services: 'fd00:96::/112',
    anywhere: '::/0',
    node: (index) => `fd00:99::${index}`,
    pods: (index) => `fd00:98:${index}::/64`,
  },
};

/** An address as the host of a URL. */
export const inUrl = (address: string): string => (address.includes(':') ? `[${address}]` : address);

const run = (line: string): void => {
  const [program = '', ...args] = line.split(' ');
  execFileSync(program, args, { stdio: 'pipe' });
};

/** Gives this process's own network namespace the addresses of the nodes, and routes between their pods. */
export const createNetwork = ({ family, host, services, node }: Network, nodes: number): void => {
  run('ip link set lo up');
  spawnSync('ip', ['link', 'delete', family]); // that of an earlier cluster
  run(`ip link add ${family} type bridge`);
  run(`ip link set ${family} up`);
  for (const address of [host, ...Array.from({ length: nodes }, (_, i) => node(i + 1))])
    run(`ip addr add ${address} dev ${family}${family === 'IPv6' ? ' nodad' : ''}`);
  // Without a route, a connection to a service fails before kube-proxy's rules see it.
  run(`ip route add ${services} dev ${family}`);
  run(`sysctl -qw ${family === 'IPv6' ? 'net.ipv6.conf.all.forwarding' : 'net.ipv4.ip_forward'}=1`);
};
