import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { connect } from 'node:net';

import type { Member, RealSystem } from '#bench/harness/cluster/system.ts';
import { eventually } from '#bench/harness/wait.ts';

const SERVER = '/usr/lib/rabbitmq/bin/rabbitmq-server';
const [USER, PASSWORD] = ['quorate', 'q'];
const START_MS = 300_000;
/** The protocol header of AMQP 0-9-1. A node that serves clients answers with its capabilities. */
const GREETING = Buffer.from([...Buffer.from('AMQP'), 0, 0, 9, 1]);

const nameOf = ({ address }: Member): string => `rabbit@${address}`;

/** Requests something from a node's management API. */
const manage = async ({ address }: Member, path: string, body?: object): Promise<unknown> => {
  const response = await fetch(`http://${address}:15672/api/${path}`, {
    ...(body === undefined ? {} : { method: 'PUT', body: JSON.stringify(body) }),
    headers: { authorization: `Basic ${btoa(`${USER}:${PASSWORD}`)}`, connection: 'close' },
    signal: AbortSignal.timeout(5000),
  });
  if (!response.ok) throw new Error(`${path}: ${response.status}`);
  return body === undefined ? response.json() : null;
};

/** Three nodes with one quorum queue, which needs two of them. */
export const system: RealSystem = {
  id: 'rabbitmq',
  needs: { [SERVER]: 'rabbitmq-server' },
  version: ['/usr/bin/dpkg-query', '--show', 'rabbitmq-server'],
  members: ['q1', 'q2', 'q3'],
  programs: async (member, all) => {
    const { address, folder } = member;
    const lines = [
      'loopback_users = none',
      `default_user = ${USER}`,
      `default_pass = ${PASSWORD}`,
      `listeners.tcp.1 = ${address}:5672`,
      // Nodes notice a silent one sooner than after a minute, and those without a majority wait for the others.
      'net_ticktime = 20',
      'cluster_partition_handling = pause_minority',
      'cluster_formation.peer_discovery_backend = classic_config',
      'cluster_formation.randomized_startup_delay_range.max = 1',
      ...all.map((each, i) => `cluster_formation.classic_config.nodes.${i + 1} = ${nameOf(each)}`),
    ];
    await writeFile(`${folder}/rabbitmq.conf`, `${lines.join('\n')}\n`);
    await writeFile(`${folder}/enabled_plugins`, '[rabbitmq_management,rabbitmq_prometheus].');
    await writeFile(`${folder}/.erlang.cookie`, 'quorate', { mode: 0o600 });
    const environment = {
      HOME: folder,
      ERL_EPMD_ADDRESS: address,
      RABBITMQ_USE_LONGNAME: 'true',
      RABBITMQ_NODENAME: nameOf(member),
      RABBITMQ_MNESIA_BASE: `${folder}/data`,
      RABBITMQ_LOG_BASE: folder,
      RABBITMQ_CONFIG_FILE: `${folder}/rabbitmq`,
      RABBITMQ_ENABLED_PLUGINS_FILE: `${folder}/enabled_plugins`,
      RABBITMQ_PID_FILE: `${folder}/pid`,
      ERL_MAX_PORTS: '4096',
    };
    return [['/usr/bin/env', ...Object.entries(environment).map((pair) => pair.join('=')), 'sh', SERVER]];
  },
  join: async (all) => {
    const [first] = all;
    if (first === undefined) return;
    const isComplete = async (): Promise<boolean> => {
      const nodes = await manage(first, 'nodes').catch(() => []);
      return Array.isArray(nodes) && nodes.length === all.length;
    };
    await eventually('all nodes have joined', isComplete, START_MS);
    await manage(first, 'queues/%2F/orders', { durable: true, arguments: { 'x-queue-type': 'quorum' } });
  },
  cluster: (all) => ({
    members: all.map(({ name, address }) => ({ node: name, address: `${address}:15692` })),
    basic_auth: { username: USER, password: PASSWORD },
  }),
  ask: async ({ address }, _all, signal) => {
    const socket = connect({ host: address, port: 5672, signal });
    try {
      socket.write(GREETING);
      await once(socket, 'data', { signal });
      return { leader: 'the queue' };
    } finally {
      socket.destroy();
    }
  },
  leaderOf: (said) => (said.size >= 2 ? 'the queue' : null),
  isLeaderless: true,
  faults: 10,
};
