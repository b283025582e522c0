import assert from 'node:assert/strict';
import { describe, test } from 'node:test';

import { startApi, TOKEN } from '#bench/harness/kubernetes/api-server.ts';
import { skipWithout } from '#bench/harness/program.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { Access } from '#lib/model/targets/access.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';

import { createDiscoveries } from '../discoveries.ts';
import type { DiscoveryConfig } from '../discovery.ts';

const access: Access = {
  authorization: `Bearer ${TOKEN}`,
  tls: {
    ca: null,
    cert: null,
    key: null,
    serverName: null,
    insecure: true,
    minVersion: null,
    maxVersion: null,
  },
};

describe('Kubernetes', { skip: skipWithout('kube-apiserver', 'etcd') }, () => {
  test('the targets of each role follow the objects in the API', { timeout: 180_000 }, async (t) => {
    const { CoreV1Api, KubeConfig } = await import('@kubernetes/client-node');
    const server = await startApi();
    const config = new KubeConfig();
    config.loadFromOptions({
      clusters: [{ name: 'a', server, skipTLSVerify: true }],
      users: [{ name: 'a', token: TOKEN }],
      contexts: [{ name: 'a', cluster: 'a', user: 'a' }],
      currentContext: 'a',
    });
    const api = config.makeApiClient(CoreV1Api);
    await eventually('the API responds', () =>
      api.readNamespace({ name: 'default' }).then(
        () => true,
        () => null,
      ),
    );

    const stopping = new AbortController();
    t.after(() => stopping.abort());
    const discoveries = createDiscoveries({
      connector: createConnector(),
      onChange: () => undefined,
      signal: stopping.signal,
    });
    const entry = (role: string, more: object = {}): DiscoveryConfig => ({
      key: 'kubernetes_sd_configs',
      settings: { role, api_server: server, ...more },
      access,
      folder: '/',
      areAddresses: false,
    });
    const nodes = entry('node');
    const services = entry('service');
    const pods = entry('pod', { namespaces: { names: ['default'] }, attach_metadata: { node: true } });
    const selected = entry('pod', { selectors: [{ role: 'pod', label: 'app=other' }] });
    await discoveries.configure([nodes, services, pods, selected]);
    const labelsOf = (which: DiscoveryConfig, target: string) =>
      eventually(
        target,
        () => discoveries.groupsOf(which).find(({ targets }) => targets.includes(target))?.labels ?? null,
      );

    const own = await labelsOf(services, 'kubernetes.default.svc:443');
    assert.equal(own.__meta_kubernetes_namespace, 'default');
    assert.equal(own.__meta_kubernetes_service_label_component, 'apiserver');

    const node = await api.createNode({
      body: { metadata: { name: 'n1', labels: { 'example.com/rack': 'r1' } } },
    });
    node.status = {
      addresses: [
        { type: 'Hostname', address: 'n1' },
        { type: 'InternalIP', address: '10.1.0.1' },
      ],
      daemonEndpoints: { kubeletEndpoint: { Port: 10_250 } },
    };
    await api.replaceNodeStatus({ name: 'n1', body: node });
    const ofNode = await labelsOf(nodes, '10.1.0.1:10250');
    assert.deepEqual(
      [ofNode.instance, ofNode.__meta_kubernetes_node_name, ofNode.__meta_kubernetes_node_address_Hostname],
      ['n1', 'n1', 'n1'],
    );
    assert.equal(ofNode.__meta_kubernetes_node_label_example_com_rack, 'r1');

    const ports = [{ name: 'web', containerPort: 8080 }];
    const pod = await api.createNamespacedPod({
      namespace: 'default',
      body: {
        metadata: { name: 'p1', labels: { app: 'web' } },
        spec: { nodeName: 'n1', containers: [{ name: 'main', image: 'web:1', ports }] },
      },
    });
    pod.status = {
      phase: 'Running',
      podIP: '10.2.0.1',
      podIPs: [{ ip: '10.2.0.1' }],
      conditions: [{ type: 'Ready', status: 'True' }],
    };
    await api.replaceNamespacedPodStatus({ name: 'p1', namespace: 'default', body: pod });
    const ofPod = await labelsOf(pods, '10.2.0.1:8080');
    assert.deepEqual(
      Object.fromEntries(
        ['pod_name', 'pod_ready', 'pod_phase', 'pod_container_port_name', 'node_label_example_com_rack'].map(
          (name) => [name, ofPod[`__meta_kubernetes_${name}`]],
        ),
      ),
      {
        pod_name: 'p1',
        pod_ready: 'true',
        pod_phase: 'Running',
        pod_container_port_name: 'web',
        node_label_example_com_rack: 'r1',
      },
    );
    assert.deepEqual(discoveries.groupsOf(selected), [], 'other pods aren’t selected');

    await api.deleteNamespacedPod({ name: 'p1', namespace: 'default', gracePeriodSeconds: 0 });
    await eventually('the pod is gone', () => (discoveries.groupsOf(pods).length === 0 ? true : null));
    assert.deepEqual([nodes, services, pods].flatMap(discoveries.errorsOf), []);
  });
});
