import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { availableParallelism } from 'node:os';

import { FROM_SOURCE } from '#bench/harness/cluster/quorate.ts';
import { startProduct } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { ClusterDto } from '#lib/status/schema.ts';
import { startKafkaNode } from '#lib/systems/kafka/testdata/kafka-node.ts';
import type { KafkaState } from '#lib/systems/kafka/testdata/kafka-node.ts';

/**
 * Measures the CPU time of Quorate while it monitors 10,000 partitions or queues at the usual interval: if nothing changes, and
 * if some replica is lost or comes back before each poll. A cluster with ten of them shows what Quorate needs anyway. The
 * simulated nodes run in this process, which isn't measured.
 */
const SECONDS = Number(process.argv[2] ?? 60);
const MANY = 10_000;
const LIMIT_PERCENT = 5;
const SETTLE_MS = 20_000;
/** Both systems are polled every ten seconds. */
const CHANGE_MS = 9000;
const TICKS_PER_SECOND = 100;

/** A cluster for `quorate.yml`, and a function that takes a replica from one of its groups. */
interface Cluster {
  readonly config: object;
  readonly change: (group: number) => void;
}

/** User and system time that a process has used so far, in seconds (proc(5)). */
const cpuOf = (pid: number): number => {
  const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return (Number(fields[11]) + Number(fields[12])) / TICKS_PER_SECOND;
};

/** One controller and one broker. */
const startKafka = async (partitions: number): Promise<Cluster> => {
  const controllers = [{ id: 1, host: '127.0.0.1', port: 0 }];
  const replica = { endOffset: 100, fetchedAt: 1 };
  const quorum = {
    leader: 1,
    epoch: 1,
    highWatermark: 100,
    voters: [{ id: 1, ...replica }],
    observers: [{ id: 2, ...replica }],
  };
  // The simulated broker returns one topic at a time, and real ones 2,000 partitions.
  const size = Math.min(partitions, 2000);
  const topicsWithout = (lost: number) =>
    Object.fromEntries(
      Array.from({ length: partitions / size }, (_, topic) => [
        `topic-${topic}`,
        Array.from({ length: size }, (_each, i) => ({
          leader: 2,
          replicas: [2, 3, 4],
          inSync: topic * size + i === lost ? [2, 3] : [2, 3, 4],
        })),
      ]),
    );
  const topics = topicsWithout(0);
  const minInSync = Object.fromEntries(Object.keys(topics).map((topic) => [topic, '2']));
  const controller = await startKafkaNode({ role: 'controller', controllers, quorum });
  const state: KafkaState = {
    role: 'broker',
    controllers,
    quorum,
    topics,
    minInSync,
    appliedOffset: 100,
    brokers: [{ id: 2, host: '127.0.0.1', port: 0 }],
  };
  const broker = await startKafkaNode(state);
  const members = [controller, broker].map(({ port }, i) => ({
    node: `kafka-${i + 1}`,
    address: `127.0.0.1:${port}`,
  }));
  return {
    config: { system: 'kafka', members },
    change: (lost) => broker.become({ ...state, topics: topicsWithout(lost) }),
  };
};

const API_PORT = 15_672;
const METRICS_PORT = 15_692;

let networks = 0;

/** Three nodes, each of which lists all queues. */
const startRabbitmq = async (queues: number): Promise<Cluster> => {
  networks += 1;
  const hosts = [1, 2, 3].map((i) => `127.0.${networks}.${i}`);
  const nodes = hosts.map((host) => `rabbit@${host}`);
  const listWithout = (lost: number): string =>
    JSON.stringify(
      Array.from({ length: queues }, (_, i) => ({
        vhost: '/',
        name: `queue-${i}`,
        type: 'quorum',
        leader: nodes[i % 3],
        members: nodes,
        online: i === lost ? nodes.filter((_node, n) => n !== (i + 1) % 3) : nodes,
      })),
    );
  let list = listWithout(0);
  const metricsOf = (self: string): string =>
    [
      `rabbitmq_identity_info{rabbitmq_node="${self}",rabbitmq_cluster_permanent_id="c"} 1`,
      ...nodes.flatMap((node) => (node === self ? [] : `erlang_vm_dist_node_state{peer="${node}"} 3`)),
      '',
    ].join('\n');
  for (const [i, host] of hosts.entries())
    for (const port of [API_PORT, METRICS_PORT]) {
      const server = createServer(({ url = '' }, response) => {
        if (url.startsWith('/api/queues')) response.end(list);
        else if (url.startsWith('/api/nodes')) response.end('[]');
        else response.end(url.startsWith('/metrics') ? metricsOf(nodes[i] ?? '') : '');
      });
      server.listen(port, host).unref();
      await once(server, 'listening');
    }
  const config = {
    system: 'rabbitmq',
    basic_auth: { username: 'quorate', password: 'quorate' },
    members: hosts.map((host, i) => ({ node: `rabbit-${i + 1}`, address: `${host}:${METRICS_PORT}` })),
  };
  return { config, change: (lost) => void (list = listWithout(lost)) };
};

/** @returns the CPU time of Quorate, in percent of one core */
const measure = async ({ config, change }: Cluster, groups: number, changes: boolean): Promise<number> => {
  const product = await startProduct({
    config: JSON.stringify({ clusters: [{ name: 'events', ...config }] }),
    command: FROM_SOURCE,
  });
  let lost = 0;
  const timer = setInterval(() => change((lost += 1) % groups), changes ? CHANGE_MS : 2 ** 30);
  try {
    await eventually('all groups are known', async () => {
      const { groups: shown } = await product.get<ClusterDto>('/api/clusters/events');
      return shown?.total === groups;
    });
    await new Promise((resolve) => setTimeout(resolve, SETTLE_MS));
    const pid = product.process.pid ?? 0;
    const [before, began] = [cpuOf(pid), performance.now()];
    await new Promise((resolve) => setTimeout(resolve, SECONDS * 1000));
    return ((cpuOf(pid) - before) / (performance.now() - began)) * 100_000;
  } finally {
    clearInterval(timer);
    await product.stop();
  }
};

console.log(`${availableParallelism()} cores, ${SECONDS} s each, CPU time in % of one core`);
for (const [what, start] of Object.entries({
  'Kafka partitions': startKafka,
  'RabbitMQ queues': startRabbitmq,
})) {
  const few = await measure(await start(10), 10, false);
  const still = await measure(await start(MANY), MANY, false);
  const changing = await measure(await start(MANY), MANY, true);
  console.log(
    `${what}: 10: ${few.toFixed(1)} %, ${MANY}: ${still.toFixed(1)} %, ${MANY} that change: ${changing.toFixed(1)} %`,
  );
  if (Math.max(still, changing) - few > LIMIT_PERCENT) process.exitCode = 1;
}
process.exit();
