import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';

import {
  AclOperations,
  AclPermissionTypes,
  Admin,
  ResourcePatternTypes,
  ResourceTypes,
} from '@platformatic/kafka';

import { createKafka, hasKafka } from '#bench/harness/kafka.ts';
import { eventually } from '#bench/harness/wait.ts';

import { checkOnce, WRITE } from '#lib/systems/testdata/client-check.ts';

const JARS = process.env.KAFKA_JARS ?? '';
const skip = !hasKafka(JARS) && 'needs Java, and Kafka’s jars in KAFKA_JARS';

test(
  'the write needs Create and Write on its topic, and fails in part if one leader does',
  { skip },
  async (t) => {
    const folder = await mkdtemp(path.join(tmpdir(), 'quorate-kafka-'));
    const { nodes, stop } = await createKafka({
      jars: JARS,
      folder,
      roles: ['controller,broker', 'broker'],
      settings: [
        'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer',
        'allow.everyone.if.no.acl.found=true',
      ],
    });
    const [first = assert.fail(), second = assert.fail()] = nodes;
    const admin = new Admin({ clientId: 'test', bootstrapBrokers: [first.broker ?? ''], retries: 0 });
    t.after(async () => {
      await Promise.all([admin.close(), stop()]);
      await rm(folder, { recursive: true, force: true, maxRetries: 5 });
    });
    const write = (name: string, address = first.broker) =>
      checkOnce({ system: 'kafka', port: Number(address?.split(':')[1]), write: { ...WRITE, name } });
    const until = (name: string, outcome: string) =>
      eventually(`${name} is ${outcome}`, async () => {
        const result = await write(name);
        return result.outcome === outcome && result;
      });
    const allow = (operation: 'CREATE' | 'WRITE') =>
      admin.createAcls({
        creations: [
          {
            resourceType: ResourceTypes.TOPIC,
            resourceName: 'own',
            resourcePatternType: ResourcePatternTypes.LITERAL,
            principal: 'User:ANONYMOUS',
            host: '*',
            operation: AclOperations[operation],
            permissionType: AclPermissionTypes.ALLOW,
          },
        ],
      });
    for (const node of nodes) node.start();
    await eventually(
      'both brokers serve',
      async () => (await admin.metadata({ topics: [], forceUpdate: true })).brokers.size === 2,
    );

    await allow('CREATE');
    assert.match((await until('own', 'denied')).error ?? '', /TOPIC_AUTHORIZATION_FAILED/);
    await allow('WRITE');
    assert.equal((await until('own', 'ok')).isPartial, false);
    assert.equal((await write('own', first.controller)).outcome, 'denied');
    assert.equal((await write('not/valid')).outcome, 'denied');

    await admin.createTopics({ topics: ['single'], partitions: 2, replicas: 1 });
    await until('single', 'ok');
    await second.kill();
    assert.equal((await until('single', 'failed')).isPartial, true);
  },
);
