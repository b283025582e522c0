import assert from 'node:assert/strict';
import { connect } from 'node:net';
import { test } from 'node:test';

import { eventually } from '#bench/harness/wait.ts';
import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import { serveTcp } from '#lib/probes/testdata/greeting-servers.ts';
import { systemClock as clock } from '#lib/runtime/clock.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';

import { QUORUM_API } from '../requests.ts';
import { startKafkaNode } from '../testdata/kafka-node.ts';
import { createKafkaProber } from './probe.ts';

test('a broker that waits for its controller gets no third such request, but is still asked for its partitions', async (t) => {
  const voters = [{ id: 1, endOffset: 1, fetchedAt: 1 }];
  const broker = await startKafkaNode({
    role: 'broker',
    quorum: { leader: 1, epoch: 7, highWatermark: 1, voters, observers: [] },
  });
  let isAway = true;
  const held: (() => void)[] = [];
  const { port } = await serveTcp(t, (client) => {
    const server = connect(broker.port, '127.0.0.1').on('error', () => undefined);
    server.pipe(client).on('close', () => server.destroy());
    client.on('data', (bytes: Buffer) => {
      if (isAway && bytes.readInt16BE(4) === QUORUM_API) held.push(() => server.write(bytes));
      else server.write(bytes);
    });
  });
  const options = { clock, connector: createConnector(), onReset: () => undefined };
  const send = (request: 'members' | 'partitions') => {
    const place = { host: '127.0.0.1', port, isTls: false, others: [], access: OPEN_ACCESS };
    const prober = createKafkaProber({ kind: 'wire', protocol: 'kafka', request, ...place }, options);
    t.after(() => prober.close());
    const { promise, resolve } = Promise.withResolvers<ProbeAnswer>();
    return { flight: prober.probe(false, resolve), outcome: promise.then(({ outcome }) => outcome) };
  };

  for (const count of [1, 2]) {
    const { flight } = send('members');
    await eventually('it is held', () => held.length === count);
    flight.expire();
  }
  assert.deepEqual([await send('members').outcome, await send('partitions').outcome], ['timeout', 'ok']);
  assert.equal(held.length, 2);
  isAway = false;
  for (const answer of held) answer();
  await eventually('it is asked again', async () => (await send('members').outcome) === 'ok');
});
