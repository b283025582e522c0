import assert from 'node:assert/strict';
import { test } from 'node:test';

import { differingParts } from '#lib/replicas/digests.ts';
import type { Digests } from '#lib/replicas/digests.ts';
import { loadConfig } from '#lib/settings/load.ts';

import { configDigests } from './loaded-digests.ts';

const digestsOf = (name: string, edit = (text: string): string => text): Digests => {
  const text = `self: { name: ${name}, replica_url: 'http://${name}:9320' }
global: { external_labels: { replica: ${name} } }
storage: { path: /${name}, postgres: { url: 'postgres://${name}@db/quorate' } }
scrape_configs: [{ job_name: app, basic_auth: { username: ${name}, password: ${name} }, static_configs: [{ targets: ['app:80'] }], metric_relabel_configs: [{ action: labeldrop, regex: pod }] }]
heartbeats: [{ name: web, static_configs: [{ targets: ['web:80'] }] }]
clusters: [{ name: kv, system: etcd, seeds: ['kv:2379'] }]
remote_write: [{ url: 'http://store/write', basic_auth: { username: ${name}, password: ${name} } }]
notify: { route: { receiver: hook }, receivers: [{ name: hook, webhook_configs: [{ url: 'http://hook/s3cret' }] }] }`;
  const loaded = loadConfig(edit(text), `/${name}/quorate.yml`);
  assert.ok(loaded.ok, JSON.stringify(loaded));
  return configDigests(loaded.config, { heartbeats: [], scrapes: [] });
};

test('what is each replica’s own makes no difference', () => {
  assert.deepEqual(
    digestsOf('a'),
    digestsOf('b', (text) => `# A comment\n${text}`),
  );
});

test('a difference names its part', () => {
  for (const [from, part] of Object.entries({
    'app:80': 'scrape_configs',
    pod: 'scrape_configs',
    'web:80': 'heartbeats',
    s3cret: 'notify',
  }))
    assert.deepEqual(
      differingParts(
        digestsOf('a'),
        digestsOf('b', (text) => text.replace(from, `${from}1`)),
      ),
      [part],
    );
  assert.deepEqual(differingParts(digestsOf('a'), { version: 'other' }), ['version']);
});
