import assert from 'node:assert/strict';
import { test } from 'node:test';

import { loadConfig } from '#lib/settings/load.ts';

import { planOf } from '../plan.ts';
import { withScrapedNodes } from './scraped-nodes.ts';

const planned = (yaml: string) => {
  const loaded = loadConfig(yaml, 'prometheus.yml');
  assert.ok(loaded.ok);
  const { nodes, clusters, probes } = planOf(withScrapedNodes(loaded.config, []), {
    discovered: new Map(),
    pushed: new Map(),
    without: new Set(),
    found: () => null,
    leader: () => null,
  });
  return {
    clusters: [...clusters.values()].map(
      ({ id, members }) => `${id}: ${members.map(({ node }) => node).join(' ')}`,
    ),
    nodes,
    probes: probes.map(({ url, intervalMs }) => `${url} ${intervalMs}`),
  };
};

test('the targets of a prometheus.yml are nodes, grouped by job, with their labels', () => {
  const { clusters, nodes, probes } = planned(`
global: { scrape_interval: 30s }
scrape_configs:
  - job_name: node
    static_configs: [{ targets: ['10.0.0.1:9100', '10.0.0.2:9100'], labels: { zone: a } }]
  - job_name: web
    scheme: https
    static_configs: [{ targets: [shop.example] }]
    relabel_configs: [{ target_label: instance, replacement: shop }]
`);
  assert.deepEqual(clusters, ['node: 10.0.0.1:9100 10.0.0.2:9100', 'web: shop.example:443']);
  assert.deepEqual(probes, [
    'tcp://10.0.0.1:9100 30000',
    'tcp://10.0.0.2:9100 30000',
    'tcp://shop.example:443 30000',
  ]);
  assert.deepEqual(nodes.values().next().value?.labels, { instance: '10.0.0.1:9100', zone: 'a' });
});

test('a target that is monitored already isn’t a second node', () => {
  const { clusters } = planned(`
clusters: [{ name: kv, system: raft, members: [{ node: kv-1, address: '10.0.0.1:80' }] }]
heartbeats: [{ name: web, static_configs: [{ targets: ['10.0.0.2:80'] }] }]
scrape_configs:
  - { job_name: kv, static_configs: [{ targets: ['10.0.0.1:80'] }] }
  - { job_name: web, static_configs: [{ targets: ['10.0.0.2:80', '10.0.0.3:80'] }] }
  - { job_name: again, static_configs: [{ targets: ['10.0.0.3:80'] }] }
`);
  assert.deepEqual(clusters, ['kv: kv-1', 'web: 10.0.0.2:80', 'web-targets: 10.0.0.3:80']);
});

test('targets with the same node label are nodes of their own', () => {
  const { clusters } = planned(`
scrape_configs:
  - job_name: pods
    static_configs: [{ targets: ['10.0.0.1:80', '10.0.0.2:80'], labels: { node: worker-1 } }]
`);
  assert.deepEqual(clusters, ['pods: 10.0.0.1:80 10.0.0.2:80']);
});

test('what an exporter probes isn’t a node; neither are targets behind a proxy, or any if that is switched off', () => {
  const job = "job_name: a, static_configs: [{ targets: ['10.0.0.9:9115'] }]";
  const probing = `{ ${job}, metrics_path: /probe, params: { target: ['https://shop.example'] }, relabel_configs: [{ target_label: instance, replacement: 'https://shop.example' }] }`;
  assert.deepEqual(planned(`scrape_configs: [${probing}]`).clusters, ['a: 10.0.0.9:9115']);
  assert.deepEqual(planned(`scrape_configs: [{ ${job}, proxy_url: 'http://proxy:3128' }]`).clusters, []);
  assert.deepEqual(
    planned(`self: { scrape_targets_as_nodes: false }\nscrape_configs: [{ ${job} }]`).clusters,
    [],
  );
});
