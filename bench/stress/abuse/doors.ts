import { createServer } from 'node:http';

import type { Product } from '#bench/harness/product.ts';

import { disguises } from './addresses.ts';
import type { Trap } from './trap.ts';

/** Every feature through which Quorate may connect to an address supplied from outside. */
export const DOORS = [
  'probe',
  'tcp target',
  'heartbeat target',
  'exporter target',
  'receiver test',
  'notification',
  'etcd member list',
  'Prometheus target list',
] as const;
type Door = (typeof DOORS)[number];

/**
 * An allowed address for each door. If nothing connects to it, the door was never exercised and an empty trap
 * proves nothing.
 */
const allowedHost = (door: Door): string => `127.0.1.${DOORS.indexOf(door) + 1}`;

/** Listens on the allowed addresses. Also poses as an etcd and a Prometheus that list every blocked address. */
export interface Decoy {
  readonly port: number;
  /** Doors whose allowed address hasn't been contacted yet. */
  unopened(): readonly Door[];
  close(): void;
}

const HOST = '127.0.0.1';

export const startDecoy = async (trap: Trap): Promise<Decoy> => {
  const unopened = new Set<Door>(DOORS);
  let port = 0;
  const urlsFor = (door: Door): string[] => [
    ...disguises.map((host) => `http://${host}:${trap.portOf(door)}`),
    `http://${allowedHost(door)}:${port}`,
  ];
  const answers: Readonly<Record<string, () => object>> = {
    '/v3/maintenance/status': () => ({
      header: { cluster_id: '1', member_id: '1' },
      leader: '1',
      raftTerm: '2',
      raftIndex: '3',
      raftAppliedIndex: '3',
    }),
    '/v3/cluster/member/list': () => ({
      members: urlsFor('etcd member list').map((url, i) => ({
        ID: String(i + 1),
        name: `m${i + 1}`,
        clientURLs: [url],
        peerURLs: [url],
      })),
    }),
    '/api/v1/status/buildinfo': () => ({ status: 'success', data: { version: '3.0.0' } }),
    '/api/v1/targets': () => ({
      status: 'success',
      data: {
        activeTargets: urlsFor('Prometheus target list').map((url, i) => ({
          labels: { job: 'decoy', instance: `i${i}` },
          scrapePool: 'decoy',
          scrapeUrl: `${url}/metrics`,
          scrapeInterval: '1s',
          scrapeTimeout: '1s',
        })),
      },
    }),
  };
  const server = createServer((request, response) => {
    const answer = answers[new URL(request.url ?? '/', 'http://decoy').pathname];
    response.setHeader('content-type', answer === undefined ? 'text/plain' : 'application/json');
    response.end(answer === undefined ? 'm 1\n' : JSON.stringify(answer()));
  });
  server.on('connection', (socket) => {
    const door = DOORS.find((each) => socket.localAddress === allowedHost(each));
    if (door !== undefined) unopened.delete(door);
  });
  await new Promise<void>((resolve) => server.listen(0, '0.0.0.0', resolve));
  const address = server.address();
  port = typeof address === 'object' && address !== null ? address.port : 0;
  return {
    port,
    unopened: () => [...unopened],
    close: () => {
      server.closeAllConnections();
      server.close();
    },
  };
};

const post = async (product: Product, path: string, body: object): Promise<void> => {
  const response = await fetch(`${product.url}${path}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json', connection: 'close' }, // keep-alive could race with a close
    body: JSON.stringify(body),
  });
  await response.text(); // accepted or rejected: only the trap matters
};

const target = (kind: string, host: string, port: number): object => ({
  kind,
  address: `${host}:${port}`,
  name: `doors-${kind}`,
});
const receiver = (host: string, port: number): object => ({
  name: `doors ${host}`,
  url: `http://${host}:${port}/`,
  groupWaitMs: 0,
});

/** The request that submits an address, for each door that accepts one directly. */
const ENTRIES: readonly (readonly [Door, path: string, body: (host: string, port: number) => object])[] = [
  ['probe', '/api/targets/probe', (host, port) => ({ url: `http://${host}:${port}/` })],
  ['tcp target', '/api/targets', (host, port) => target('tcp', host, port)],
  ['heartbeat target', '/api/targets', (host, port) => target('heartbeat', host, port)],
  ['exporter target', '/api/targets', (host, port) => target('exporter', host, port)],
  ['receiver test', '/api/receivers/test', receiver],
  ['notification', '/api/receivers', receiver],
];

/**
 * Submits every disguise and one allowed address through every door. Accepted ones stay configured, so Quorate
 * keeps contacting them.
 */
export const tryDoors = async (product: Product, decoyPort: number, trap: Trap): Promise<void> => {
  await post(product, '/api/rules', { group: 'doors', name: 'AlwaysFires', expr: 'vector(1)' });
  for (const [door, path, body] of ENTRIES) {
    const tries = [
      ...disguises.map((host) => body(host, trap.portOf(door))),
      body(allowedHost(door), decoyPort),
    ];
    for (let i = 0; i < tries.length; i += 8)
      await Promise.all(tries.slice(i, i + 8).map((each) => post(product, path, each)));
  }
  await post(product, '/api/targets', target('etcd', HOST, decoyPort));
  await post(product, '/api/targets', target('prometheus', HOST, decoyPort));
};
