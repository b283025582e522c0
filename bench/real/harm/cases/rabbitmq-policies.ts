import assert from 'node:assert/strict';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';

import { connect } from 'amqplib';

import { createSecrets } from '#bench/harness/cluster/secrets.ts';
import { createHosts } from '#bench/harness/hosts.ts';

import { call, manager, PROGRAM, secured } from '../../conformance/systems/rabbitmq.ts';
import type { HarmCase } from '../case.ts';
import { awaitText, basisOf, clusterText, firing, repeat } from '../observe.ts';

const QUEUE = 'quorate-write-check';
const DEAD = { 'dead-letter-exchange': 'amq.fanout' };
const REJECT = { overflow: 'reject-publish' };
/** A policy and an operator policy. The application's queue is spared the limits of the latter. */
const POLICIES: readonly (readonly [object, object | null])[] = [
  [DEAD, null],
  [REJECT, null],
  [DEAD, { 'max-length': 0 }],
  [
    { ...DEAD, ...REJECT, 'dead-letter-strategy': 'at-least-once' },
    { 'message-ttl': 0, 'max-length': 1 },
  ],
  [REJECT, { 'max-length-bytes': 1 }],
  [DEAD, { expires: 500 }],
];

/** Policies for all queues apply to that of the write check, which Quorate 0.4.0 has left in the application's virtual host. */
export const harm: HarmCase = {
  ...PROGRAM,
  run: async ({ cleanup, startQuorate, report }) => {
    const secrets = cleanup.adopt(createSecrets(), ({ folder }) =>
      rmSync(folder, { recursive: true, maxRetries: 5 }),
    );
    const [host] = cleanup.adopt(await createHosts(1), (hosts) => hosts.stop()).all;
    assert.ok(host !== undefined);
    const member = { name: 'rabbit', address: host.address, folder: secrets.folder };
    const all = [member];
    secrets.issue([host.address], 365 * 86_400_000);
    writeFileSync(secrets.passwordFile, 'secret');
    const system = secured(secrets);
    for (const command of await system.programs(member, all)) host.start(command, member.folder);
    await system.join?.(all);
    await system.setPassword?.('secret', all);
    const put = (path: string, body: object) => manager(secrets.ca)(all, 'PUT', path, body);
    const permit = (vhost: string, read: string) =>
      put(`permissions/${vhost}/quorate`, { configure: `^${QUEUE}$`, write: '^amq\\.default$', read });
    const client = await connect(`amqps://admin:admin@${host.address}`, { ca: [readFileSync(secrets.ca)] });
    cleanup.defer(() => client.close());
    const channel = await client.createChannel();
    await channel.assertQueue('dead');
    await channel.bindQueue('dead', 'amq.fanout', '');
    await channel.assertQueue(QUEUE, {
      arguments: { 'x-queue-type': 'quorum', 'x-max-length': 1, 'x-quorum-initial-group-size': 5 },
    });
    await put('vhosts/quorate', {});
    for (const vhost of ['%2F', 'quorate']) await permit(vhost, '^$');
    await put('policies/%2F/all', { pattern: '.*', definition: DEAD });
    const watch = (name: string) =>
      startQuorate({
        clusters: [
          { name: 'mq', system: system.id, ...system.cluster(all), write_check: { name, interval: '2s' } },
        ],
      });

    const [product, apart] = [await watch(QUEUE), await watch(`quorate/${QUEUE}`)];
    const WARNING = /^WriteCheckFailing \(warning\)$/;
    report('in its own virtual host', ...(await awaitText(() => basisOf(apart, 'mq'), /written/)));
    await put('policies/quorate/all', { pattern: '.*', definition: REJECT });
    report('there, with reject-publish', ...(await awaitText(() => firing(apart), WARNING)));
    report('in /, without permission to read', ...(await awaitText(() => firing(product), WARNING, 10_000)));
    report(
      'Quorate says',
      ...(await awaitText(() => clusterText(product, 'mq'), /configure and read/, 1000)),
    );
    await permit('%2F', `^${QUEUE}$`);
    report('alerts with that permission', ...(await awaitText(() => firing(product), /^none$/, 70_000)));

    for (const [definition, limits] of POLICIES) {
      await put('policies/%2F/all', { pattern: '.*', definition });
      if (limits !== null)
        await put('operator-policies/%2F/limits', {
          pattern: '^q',
          'apply-to': 'queues',
          definition: limits,
        });
      const [writes, isServed] = await repeat(20, 1, () => system.write(all));
      const { messageCount } = await channel.purgeQueue('dead');
      const [alerts, basis] = [await firing(product), await basisOf(product, 'mq')];
      report(
        JSON.stringify({ ...definition, ...limits }),
        `a client’s writes: ${writes}; dead letters: ${messageCount}; alerts: ${alerts}; basis: ${basis}`,
        isServed && messageCount === 0 && alerts === 'none' && basis === 'written',
      );
    }
    await call(member, 'vm_memory_monitor set_vm_memory_high_watermark [0.0001]');
    report('a memory alarm', ...(await awaitText(() => firing(product), /WritesFailing \(critical/)));
  },
};
