import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { connect } from 'node:net';
import path from 'node:path';

import type { Member, RealSystem } from '#bench/harness/cluster/system.ts';
import { JAVA } from '#bench/harness/java.ts';
import { kafkaCommand, prepareKafka } from '#bench/harness/kafka.ts';

const JARS = process.env.KAFKA_JARS ?? '/no/kafka/jars';
/** An ApiVersions request without a client id. */
const PING = Buffer.from([0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 1, 0xff, 0xff]);

const nodeOf = ({ address }: Member, i: number) => ({
  id: i + 1,
  controller: `${address}:9093`,
  broker: `${address}:9092`,
});

/** Throws if a node doesn't respond. */
const ping = async (host: string, signal: AbortSignal): Promise<void> => {
  const socket = connect({ host, port: 9093 });
  try {
    socket.write(PING);
    await once(socket, 'data', { signal });
  } finally {
    socket.destroy();
  }
};

export const system: RealSystem = {
  id: 'kafka',
  needs: {
    [JAVA]: 'default-jre-headless',
    [JARS]: 'org.apache.kafka:kafka_2.13 with its dependencies in KAFKA_JARS',
  },
  version: kafkaCommand(JARS, '--version'),
  members: ['kafka-1', 'kafka-2', 'kafka-3'],
  programs: (member, all) => [
    kafkaCommand(JARS, prepareKafka(member.folder, nodeOf(member, all.indexOf(member)), all.map(nodeOf))),
  ],
  cluster: (all) => ({
    members: all.map(({ name, address }) => ({ node: name, address: `${address}:9093` })),
  }),
  // Each controller stores its view of the quorum in a file.
  ask: async ({ address, folder }, all, signal) => {
    await ping(address, signal);
    const file = path.join(folder, 'data/__cluster_metadata-0/quorum-state');
    const { leaderId, leaderEpoch } = JSON.parse(await readFile(file, 'utf8')) as {
      leaderId: number;
      leaderEpoch: number;
    }; // Kafka's own format
    return { leader: all[leaderId - 1]?.name ?? null, term: String(leaderEpoch) };
  },
};
