import type { Random } from '#bench/harness/random.ts';

import type { Agenda } from '../agenda.ts';
import { Server } from './server.ts';

/** A cluster or a checked web service. Its first member leads, and there are no elections. */
export interface Service {
  readonly name: string;
  readonly system: 'etcd' | 'raft' | 'redis-cluster' | 'check';
  readonly members: readonly Server[];
  /** Also its load balancer. */
  readonly servers: readonly Server[];
  /** Without these endpoints, nothing is known about a member. */
  readonly vital: readonly string[];
  /** Those that clients use. */
  readonly ofClients: readonly string[];
  readonly others: readonly string[];
  /** Its entry in the configuration. */
  readonly entry: Readonly<Record<string, unknown>>;
}

type Answer = (endpoint: string, index: number, members: readonly Server[]) => string | object | undefined;

const LOGIN = { basic_auth: { username: 'quorate', password: 'secret' } };

const asEtcd: Answer = (endpoint, index, members) => {
  const header = { cluster_id: '7', member_id: String(index + 1) };
  if (endpoint === '/v3/maintenance/status') return { header, leader: '1', raftTerm: '2' };
  const listed = members.map(({ name, address }, i) => ({
    ID: String(i + 1),
    name,
    clientURLs: [`http://${address}`],
  }));
  return {
    '/v3/cluster/member/list': { header, members: listed },
    '/v3/kv/range': { header },
    '/v3/kv/txn': { header, succeeded: true },
    '/health': { health: 'true' },
    '/metrics': 'etcd_server_has_leader 1\netcd_server_quota_backend_bytes 1000\n',
  }[endpoint];
};

const asRaft: Answer = (endpoint, index, members) => {
  const voters = members.map(({ name }) => name);
  const state = index === 0 ? 'leader' : 'follower';
  return { '/heartbeat': {}, '/status': { id: voters[index], state, term: 2, leader: voters[0], voters } }[
    endpoint
  ];
};

const SLOTS = ['0-5460', '5461-10922', '10923-16383'];
const bulk = (text: string): string => `$${text.length}\r\n${text}\r\n`;

const asRedis: Answer = (command, index, members) => {
  if (command === 'SET') return '+OK\r\n';
  if (command === 'DBSIZE') return ':0\r\n';
  if (command === 'CONFIG') return '*0\r\n';
  const range = ({ address }: Server, i: number): string =>
    `*3\r\n:${SLOTS[i]?.replace('-', '\r\n:')}\r\n*2\r\n${bulk(address.replace(':80', ''))}:80\r\n`;
  if (command === 'CLUSTER') return `*3\r\n${members.map(range).join('')}`;
  const line = ({ address, isRunning }: Server, i: number): string =>
    `${String(i).repeat(40)} ${address}@81 ${i === index ? 'myself,' : ''}master${isRunning ? '' : ',fail'} - 0 0 ${i + 1} ` +
    `${isRunning ? '' : 'dis'}connected ${SLOTS[i]}\n`;
  return (
    bulk('role:master\r\ncluster_state:ok\r\ncluster_slots_assigned:16384\r\n') +
    bulk(members.map(line).join(''))
  );
};

const listOf = (members: readonly Server[]) => ({
  members: members.map(({ name, address }) => ({ node: name, address })),
});

/** Draws one service, or two behind the same load balancer. @param domain makes their addresses unique in this thread */
export const drawServices = (random: Random, agenda: Agenda, domain: string): Service[] => {
  const start = (prefix: string, length: number, answer: Answer): Server[] => {
    const members: Server[] = Array.from({ length }, (_, i) => {
      const name = `${prefix}${i + 1}`;
      return new Server(name, `${name}.${domain}:80`, agenda, (endpoint) => {
        const body = answer(endpoint, i, members);
        return typeof body === 'object' ? JSON.stringify(body) : (body ?? null);
      });
    });
    return members;
  };
  const system = random.pick(['etcd', 'etcd', 'raft', 'redis-cluster', 'check'] as const);
  if (system === 'raft') {
    const balancer = start('balancer', 1, () => '');
    return ['a', 'b'].map((name) => {
      const members = start(name, name === 'a' ? 3 : 1, asRaft);
      const entry = {
        system,
        ...listOf(members),
        ...LOGIN,
        write_check: { address: balancer[0]?.address, path: `/${name}` },
      };
      const endpoints = { vital: ['/heartbeat', '/status'], ofClients: [`/${name}`], others: [] };
      return { name, system, members, servers: [...members, ...balancer], ...endpoints, entry };
    });
  }
  const members =
    system === 'check' ? start('a', 1, () => '') : start('a', 3, system === 'etcd' ? asEtcd : asRedis);
  const base = { name: 'a', system, members, servers: members };
  const addresses = members.map(({ address }) => address);
  if (system === 'check') {
    const entry = {
      interval: '1s',
      pull: { path: '/', ...LOGIN },
      static_configs: [{ targets: addresses, labels: { node: 'a1' } }],
    };
    return [{ ...base, vital: ['/'], ofClients: ['/'], others: [], entry }];
  }
  if (system === 'redis-cluster') {
    const entry = { system, ...listOf(members), ...LOGIN, write_check: {} };
    return [{ ...base, vital: ['INFO'], ofClients: ['DBSIZE', 'SET'], others: [], entry }];
  }
  const hasWrite = random.chance(0.5);
  return [
    {
      ...base,
      vital: ['/v3/maintenance/status'],
      ofClients: ['/v3/kv/range', ...(hasWrite ? ['/v3/kv/txn'] : [])],
      others: ['/metrics', '/health', '/v3/cluster/member/list'],
      entry: {
        system,
        ...(random.chance(0.3) ? { seeds: addresses } : listOf(members)),
        ...LOGIN,
        ...(hasWrite && { write_check: {} }),
      },
    },
  ];
};
