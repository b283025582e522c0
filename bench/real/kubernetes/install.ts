import assert from 'node:assert/strict';
import type { TestContext } from 'node:test';

import { installChart, NAMESPACE } from '#bench/harness/kubernetes/chart.ts';
import { startKubernetes } from '#bench/harness/kubernetes/cluster.ts';
import { QUORATE, SERVERS } from '#bench/harness/kubernetes/images.ts';
import { inUrl } from '#bench/harness/kubernetes/network.ts';
import type { Family } from '#bench/harness/kubernetes/network.ts';
import { stateDatabase } from '#bench/harness/kubernetes/workloads.ts';
import { startReceiver } from '#bench/harness/receiver.ts';
import { eventually } from '#bench/harness/wait.ts';

interface Replicas {
  replicas: { name: string; role: string; state: string }[];
}

/** Installs the chart, upgrades it, makes a pair of it, and deletes its leader. */
export const installStory = async (t: TestContext, family: Family): Promise<void> => {
  const cluster = await startKubernetes(2, [QUORATE, SERVERS], family);
  t.after(cluster.stop);
  const receiver = await startReceiver(cluster.network.host);
  t.after(receiver.stop);
  const kubectl = (...args: string[]) => cluster.kubectl(`--namespace=${NAMESPACE}`, ...args);
  const podId = () => kubectl('get', 'pod/quorate-0', '--output=jsonpath={.metadata.uid}');
  await cluster.apply(...stateDatabase('secret'));
  const quorate = await installChart(cluster);
  const first = await podId();
  const page = await fetch(quorate.url, { headers: { cookie: quorate.cookie } });
  assert.match(await page.text(), /<h1/, 'pages render on the read-only file system');

  await quorate.upgrade({
    config: {
      heartbeats: [
        { name: 'closed', tcp: {}, static_configs: [{ targets: [`${inUrl(cluster.network.host)}:1`] }] },
      ],
      notify: {
        receivers: [{ name: 'ops', webhook_configs: [{ url: receiver.url }] }],
        route: { receiver: 'ops', group_wait: '1s' },
      },
    },
  });
  const { body } = await eventually('a message', () => receiver.received[0]);
  assert.equal(await podId(), first, 'a new configuration needs no restart');
  assert.equal(body.alerts[0]?.labels['cluster'], 'closed');
  assert.doesNotMatch(JSON.stringify(body), /https?:/, 'without an ingress, no link would work');

  const time = Date.now() / 1000;
  const read = async () => ({
    samples: await quorate.send<{ data: { result: unknown[] } }>(
      `GET /api/v1/query?query=quorate_node_state{state="down"}&time=${time}`,
    ),
    // Only the account from before may ask.
    alerts: (await quorate.send<{ startsAt: string }[]>('GET /api/v2/alerts?filter=cluster="closed"')).map(
      ({ startsAt }) => startsAt,
    ),
  });
  // The Service follows its pods a moment later.
  const stored = () => eventually('a pod answers', read);
  const before = await stored();
  assert.equal(before.samples.data.result.length, 1);
  assert.equal(before.alerts.length, 1);
  await quorate.upgrade({ podAnnotations: { changed: 'once' } });
  assert.notEqual(await podId(), first);
  assert.deepEqual(await stored(), before);

  await kubectl('create', 'secret', 'generic', 'quorate-postgres', '--from-literal=postgres.password=secret');
  const postgres = {
    url: 'postgres://quorate@db.default/quorate',
    password_file: '/etc/quorate/secrets/postgres.password',
  };
  await quorate.upgrade({ existingSecrets: ['quorate-postgres'], config: { storage: { postgres } } });
  await quorate.upgrade({ replicas: 2 });
  const roles = (expected: string) =>
    eventually(expected, async () => {
      const { replicas } = await quorate.send<Replicas>('GET /api/replicas');
      const found = replicas.map(({ name, role, state }) => `${name} ${role} ${state}`);
      assert.equal(found.sort().join(', '), expected);
      return true;
    });
  await roles('quorate-0 leader ok, quorate-1 standby ok');
  assert.deepEqual(await stored(), before);

  await kubectl('delete', 'pod/quorate-0');
  await roles('quorate-0 standby ok, quorate-1 leader ok');
  assert.deepEqual((await stored()).alerts, before.alerts);
  assert.deepEqual(
    receiver.received.flatMap((message) => message.body.alerts.map(({ labels }) => labels['alertname'])),
    [body.alerts[0]?.labels['alertname']],
    'the upgrades and the takeover notify nobody',
  );
};
