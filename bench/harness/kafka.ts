import { existsSync, mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';

import { java } from './java.ts';
import { freePort } from './ports.ts';
import { startProgram } from './program.ts';
import type { Program } from './program.ts';

/** A node of a real Kafka cluster on loopback. */
export interface KafkaNode {
  readonly id: number;
  /** The listener of its controller; null: it is only a broker. */
  readonly controller: string | null;
  /** The listener of its broker; null: it is only a controller. */
  readonly broker: string | null;
  start(): void;
  /** @returns once the process has ended */
  kill(): Promise<void>;
  freeze(): void;
  thaw(): void;
}

export interface KafkaOptions {
  /** Contains the jars of `org.apache.kafka:kafka_2.13` and everything that it needs. */
  readonly jars: string;
  /** An empty folder for data. */
  readonly folder: string;
  /** The roles of each node, whose ids start at 1. */
  readonly roles: readonly ('controller' | 'broker' | 'controller,broker')[];
  /** More lines for `server.properties`. */
  readonly settings?: readonly string[];
}

const CLUSTER_ID = 'cXVvcmF0ZS10ZXN0LTAwMQ';

type Listeners = Pick<KafkaNode, 'id' | 'controller' | 'broker'>;

/** @param argument the file of its settings, or an option */
export const kafkaCommand = (jars: string, argument: string): string[] => [
  ...java(`${jars}/*`),
  'kafka.Kafka',
  argument,
];

/** Formats the folder of a node without TLS, and writes its settings. @returns their file */
export const prepareKafka = (
  folder: string,
  { id, controller, broker }: Listeners,
  all: readonly Listeners[],
  settings: readonly string[] = [],
): string => {
  const data = path.join(folder, 'data');
  mkdirSync(data, { recursive: true });
  const directory = Buffer.from(`quorate-node-${String(id).padStart(3, '0')}`).toString('base64url');
  writeFileSync(
    path.join(data, 'meta.properties'),
    `version=1\ncluster.id=${CLUSTER_ID}\nnode.id=${id}\ndirectory.id=${directory}\n`,
  );
  const listeners = {
    ...(controller === null ? {} : { controller: `CONTROLLER://${controller}` }),
    ...(broker === null ? {} : { broker: `PLAINTEXT://${broker}` }),
  };
  const voters = all.flatMap((node) => (node.controller === null ? [] : `${node.id}@${node.controller}`));
  const lines = [
    `process.roles=${Object.keys(listeners).join()}`,
    `node.id=${id}`,
    `log.dirs=${data}`,
    `listeners=${Object.values(listeners).join()}`,
    'controller.listener.names=CONTROLLER',
    'listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT',
    `controller.quorum.voters=${voters.join()}`,
    ...settings,
  ];
  const file = path.join(folder, 'server.properties');
  writeFileSync(file, lines.join('\n'));
  return file;
};

/** Whether a folder contains Kafka's server. */
export const hasKafka = (jars: string): boolean =>
  existsSync(jars) && readdirSync(jars).some((name) => /^kafka_2\.13-.*\.jar$/.test(name));

/** Prepares the nodes of a cluster, each a Java process with its own data. */
export const createKafka = async ({ jars, folder, roles, settings = [] }: KafkaOptions) => {
  const places = await Promise.all(
    roles.map(async (role, i) => ({
      id: i + 1,
      controller: role.includes('controller') ? `127.0.0.1:${await freePort()}` : null,
      broker: role.includes('broker') ? `127.0.0.1:${await freePort()}` : null,
    })),
  );
  const nodes = places.map((place): KafkaNode => {
    const file = prepareKafka(path.join(folder, String(place.id)), place, places, [
      'num.network.threads=1',
      'num.io.threads=2',
      'log.cleaner.enable=false',
      'offsets.topic.num.partitions=4',
      'offsets.topic.replication.factor=3',
      ...settings,
    ]);
    let program: Program | null = null;
    return {
      ...place,
      start: () => void (program = startProgram(kafkaCommand(jars, file))),
      kill: async () => program?.stop(),
      freeze: () => program?.signal('SIGSTOP'),
      thaw: () => program?.signal('SIGCONT'),
    };
  });
  return { nodes, stop: () => Promise.all(nodes.map((node) => node.kill())) };
};
