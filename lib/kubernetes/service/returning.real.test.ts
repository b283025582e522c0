import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { test } from 'node:test';

import { startEtcd } from '#bench/harness/etcd.ts';
import { startApi } from '#bench/harness/kubernetes/api-server.ts';
import { administer } from '#bench/harness/kubernetes/objects.ts';
import { startProduct } from '#bench/harness/product.ts';
import { skipWithout } from '#bench/harness/program.ts';
import { startReceiver } from '#bench/harness/receiver.ts';
import { eventually } from '#bench/harness/wait.ts';
import { notifyAtOnce } from '#bench/real/conformance/notices.ts';
import type { AlertsDto } from '#lib/alerting/api/schema.ts';
import { serve } from '#lib/engine/testdata/servers.ts';

import type { KubernetesDto } from '../api/schema.ts';
import { crashed, nodeObject, podObject, setObject } from '../testdata/objects.ts';

const skip = skipWithout('kube-apiserver', 'etcd');
const WAIT_MS = 150_000;

const podAt = (name: string, address: string) =>
  podObject(name, {
    ip: '127.0.0.1',
    ports: { client: Number(address.split(':').at(-1)) },
    spec: { hostNetwork: true },
  });

test(
  'clusters that have lost their pods page, until they are deleted',
  { skip, timeout: 600_000 },
  async (t) => {
    const api = await administer(await startApi());
    const dataDir = mkdtempSync(`${tmpdir()}/quorate-discovery-`);
    const [etcd, receiver, locked] = await Promise.all([
      startEtcd({ names: ['db-0', 'db-1', 'db-2'] }),
      startReceiver(),
      serve((_request, response) => response.writeHead(401).end()),
    ]);
    const pods = etcd.members.map(({ name, address }) => podAt(name, address));
    const lockedPod = podAt('locked-0', locked.address);
    const sets = [setObject('db'), setObject('locked', { replicas: 1 })];
    await api.create(
      { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } },
      ...[0, 1, 2].map((i) => nodeObject(`worker-${i}`)),
      ...sets,
      ...pods,
      lockedPod,
    );
    const config = JSON.stringify({
      kubernetes: { kubeconfig_file: api.kubeconfig(dataDir), return_within: '40s' },
      notify: notifyAtOnce(receiver.url),
    });
    let product = await startProduct({ config, dataDir });
    t.after(async () => {
      await Promise.all([product.stop(), etcd.stop(), receiver.stop(), locked.stop()]);
      rmSync(dataDir, { recursive: true });
    });
    const shows = (expected: string) =>
      eventually(
        expected,
        async () =>
          (await product.get<KubernetesDto>('/api/kubernetes')).clusters.map(({ state }) => state).join() ===
          expected,
        WAIT_MS,
      );
    const scale = (replicas: number) =>
      api.send('PATCH', '/apis/apps/v1/namespaces/shop/statefulsets/db', { spec: { replicas } });
    const sent = () => receiver.received.flatMap(({ body }) => body.alerts);
    const pageOf = (cluster: string) =>
      eventually(
        `a page about ${cluster}`,
        () => sent().find(({ labels }) => labels['cluster'] === cluster && labels['severity'] === 'critical'),
        WAIT_MS,
      );

    await shows('monitored,needs-login');
    await scale(0);
    await shows('stopped,needs-login');
    for (const pod of pods) await api.remove(pod);
    for (const { name } of etcd.members) etcd.kill(name);
    await product.stop();
    product = await startProduct({ config, dataDir });
    await shows('stopped,needs-login');
    assert.deepEqual(sent(), []);

    await scale(3);
    await api.create(...pods.map((pod) => crashed(pod, 'Error', 1)));
    await locked.stop();
    await api.remove(lockedPod);
    assert.match(JSON.stringify((await pageOf('shop.db')).annotations), /crash loop/);
    await pageOf('shop.locked');

    for (const object of [...sets, ...pods]) await api.remove(object);
    await shows('');
    await eventually(
      'all alerts have ended',
      async () =>
        (await product.get<AlertsDto>('/api/alerts')).alerts.every(
          ({ labels }) => !('cluster' in labels || 'node' in labels),
        ),
      WAIT_MS,
    );
    await eventually('the end is sent', () => sent().some(({ status }) => status === 'resolved'));
  },
);
