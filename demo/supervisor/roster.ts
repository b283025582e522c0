import type { SAMPLE_CLUSTERS } from '#lib/model/sample-cluster.ts';

/**
 * A node of the sample cluster. Hosts run several nodes: if one refuses a probe, another shows that the host is up.
 * Two zones have two hosts, since the loss of a zone with one host looks like the loss of that host.
 */
export interface Seat {
  readonly node: string;
  readonly group: (typeof SAMPLE_CLUSTERS)[number];
  readonly zone: string;
  readonly host: string;
}

const seat = (node: string, group: Seat['group'], zone: string, host: string): Seat => ({
  node,
  group,
  zone,
  host,
});

export const ROSTER: readonly Seat[] = [
  seat('kv-1', 'kv', 'a', 'host-a'),
  seat('kv-2', 'kv', 'a', 'host-a2'),
  seat('kv-3', 'kv', 'b', 'host-b'),
  seat('kv-4', 'kv', 'b', 'host-b2'),
  seat('kv-5', 'kv', 'c', 'host-c'),
  seat('px-1', 'px', 'a', 'host-a'),
  seat('px-2', 'px', 'b', 'host-b'),
  seat('px-3', 'px', 'c', 'host-c'),
  seat('web-1', 'services', 'a', 'host-a2'),
  seat('web-2', 'services', 'b', 'host-b2'),
];

export const PROTOCOLS = { kv: 'raft', px: 'paxos' } as const;
/** What the services are called in traces and logs. The shop asks the stock for each order. */
export const SERVICES: Readonly<Record<string, string>> = { 'web-1': 'shop', 'web-2': 'stock' };
export const STOCK = 'web-2';
export const LISTEN_HOST = '127.0.0.1';
export const HEARTBEAT_MS = 150;
export const ELECTION_MS = { min: 1000, max: 2000 } as const;
export const WRITES_PER_SECOND = 1;

export const nodesOf = (group: Seat['group']): readonly Seat[] =>
  ROSTER.filter((member) => member.group === group);
