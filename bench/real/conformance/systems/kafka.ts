import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';

import { MAX_CONNECTIONS, VALUE, WRITE_MS } from '#bench/harness/cluster/secured-system.ts';
import type { Secured } from '#bench/harness/cluster/secured-system.ts';
import type { Member } from '#bench/harness/cluster/system.ts';
import { kafkaCommand } from '#bench/harness/kafka.ts';

import { restoreFolders } from '../../java/folder-backup.ts';
import { createJavaClient, LOGGING, NEEDS_JAVA, writeKeyStore } from '../../java/java.ts';

const JARS = process.env.KAFKA_JARS ?? '/no/kafka/jars';
const CLASSES = `${JARS}/*`;
/** Those of `docs/systems/kafka.md` that aren't optional. */
const RIGHTS = [
  'DESCRIBE CLUSTER kafka-cluster',
  'DESCRIBE TOPIC *',
  'DESCRIBE_CONFIGS TOPIC *',
  'DESCRIBE_CONFIGS CLUSTER kafka-cluster',
];
const CHECK_TOPIC = 'quorate-write-check';
const LOGINS = {
  plain: 'plain.PlainLoginModule required username=admin password=admin user_admin=admin;',
  'scram-sha-512': 'scram.ScramLoginModule required;',
};

const idOf = ({ name }: Member): string => name.slice(1);
const brokerOf = ({ address }: Member): string => `${address}:9092`;
const controllerOf = ({ address }: Member): string => `${address}:9093`;
const uuidOf = (text: string): string => Buffer.from(text.padEnd(16)).toString('base64url');
const directoryOf = async ({ folder }: Member): Promise<string> =>
  /directory\.id=(.+)/.exec(await readFile(`${folder}/data/meta.properties`, 'utf8'))?.[1] ?? '';

/** Timeouts are the defaults. Nodes log in by PLAIN, because SCRAM needs the quorum that they have yet to form. */
const settingsOf = (member: Member, all: readonly Member[], keyStore: string, ca: string): string[] => [
  'process.roles=controller,broker',
  `node.id=${idOf(member)}`,
  `log.dirs=${member.folder}/data`,
  `listeners=CONTROLLER://${controllerOf(member)},BROKER://${brokerOf(member)}`,
  'controller.listener.names=CONTROLLER',
  'inter.broker.listener.name=BROKER',
  'listener.security.protocol.map=CONTROLLER:SASL_SSL,BROKER:SASL_SSL',
  `controller.quorum.bootstrap.servers=${all.map(controllerOf).join()}`,
  'min.insync.replicas=2',
  `max.connections.per.ip=${MAX_CONNECTIONS}`,
  'log.cleaner.dedupe.buffer.size=2097152',
  'log.index.size.max.bytes=65536',
  'ssl.keystore.type=PEM',
  `ssl.keystore.location=${keyStore}`,
  'ssl.truststore.type=PEM',
  `ssl.truststore.location=${ca}`,
  'sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-512',
  'sasl.mechanism.controller.protocol=PLAIN',
  'sasl.mechanism.inter.broker.protocol=PLAIN',
  ...['controller', 'broker'].flatMap((listener) =>
    Object.entries(LOGINS).map(
      ([mechanism, login]) =>
        `listener.name.${listener}.${mechanism}.sasl.jaas.config=org.apache.kafka.common.security.${login}`,
    ),
  ),
  'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer',
  'super.users=User:admin',
];

export const secured: Secured = (secrets) => {
  const client = createJavaClient('KafkaClient', CLASSES, secrets);
  const ask = (command: string, at: readonly Member[], ...args: string[]): Promise<void> =>
    client(command, at.map(brokerOf).join(), ...args);
  // Of several addresses, a new producer picks any, and waits for one that is frozen.
  const write = (running: readonly Member[]): Promise<void> =>
    ask('write', running.slice(0, 1), String(WRITE_MS), VALUE);
  /** An attempt that timed out may have taken effect. */
  const unlessDone = (error: unknown): void => {
    if (!/DuplicateVoter|VoterNotFound|BrokerIdNotRegistered/.test(String(error))) throw error;
  };
  let isFormed = false;
  return {
    id: 'kafka',
    needs: { ...NEEDS_JAVA, [JARS]: 'the dependencies of bench/real/java/kafka.xml in KAFKA_JARS' },
    version: kafkaCommand(JARS, '--version'),
    size: 3,
    programs: async (member, all) => {
      const file = `${member.folder}/server.properties`;
      const keyStore = await writeKeyStore(secrets, member.folder);
      await writeFile(file, settingsOf(member, all, keyStore, secrets.ca).join('\n'));
      const voters = all.map((each) => `${idOf(each)}@${controllerOf(each)}:${uuidOf(each.name)}`);
      const quorum = isFormed ? '--no-initial-controllers' : `--initial-controllers=${voters.join()}`;
      if (!existsSync(`${member.folder}/data`))
        await client('storage', 'format', `--config=${file}`, `--cluster-id=${uuidOf('proof')}`, quorum);
      return [['env', `LOG4J_CONFIGURATION_FILE=${LOGGING}/log4j2.properties`, ...kafkaCommand(JARS, file)]];
    },
    join: async (all) => {
      for (const right of RIGHTS) await ask('allow', all, ...right.split(' '));
      await ask('topic', all);
      isFormed = true;
    },
    cluster: (all) => ({
      seeds: all.slice(0, 1).map(brokerOf),
      scheme: 'https',
      tls_config: { ca_file: secrets.ca },
      basic_auth: { username: 'quorate', password_file: secrets.passwordFile },
    }),
    write,
    setPassword: (password, all) => ask('password', all, password),
    clientPort: 9092,
    replicationPort: 9092,
    limit: {
      resource: 'disk',
      on: 'follower',
      isReported: true,
      holders: ['topic'],
      // The client writes to three partitions.
      grow: (at, bytes) => ask('write', at, String(3 * WRITE_MS), 'x'.repeat(Math.ceil(bytes / 3))),
    },
    // The active controller. Each broker leads one of the client's partitions.
    leads: async (member) =>
      (await readFile(`${member.folder}/data/__cluster_metadata-0/quorum-state`, 'utf8')).includes(
        `"leaderId":${idOf(member)},`,
      ),
    writeCheck: async (all) => {
      await ask('topic', all, CHECK_TOPIC);
      await ask('allow', all, 'WRITE', 'TOPIC', CHECK_TOPIC);
      return { name: CHECK_TOPIC };
    },
    membership: {
      add: async () => undefined, // it begins as an observer
      admit: async (member, others) =>
        ask('add', others, idOf(member), await directoryOf(member), member.address).catch(unlessDone),
      remove: async (member, others) => {
        await ask('remove', others, idOf(member), await directoryOf(member)).catch(unlessDone);
        await ask('unregister', others, idOf(member)).catch(unlessDone);
      },
    },
    restore: restoreFolders(write),
  };
};
