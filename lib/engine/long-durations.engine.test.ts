import assert from 'node:assert/strict';
import { test } from 'node:test';

import { startProduct } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';

import { serve, startRaft } from './testdata/servers.ts';

/** A timer of Node.js fires at once beyond 25 days, and some throw beyond 50. */
const LONG = '1y';

test('no duration of the configuration overflows a timer', async (t) => {
  const asked: unknown[] = [];
  const server = await serve((request, response) => {
    asked.push(request.url?.split('/')[1]);
    request.resume();
    response
      .writeHead(request.url === '/write' ? 503 : 200, { 'content-type': 'application/json' })
      .end('[]');
  });
  const kv = await startRaft('kv', ['kv-1', 'kv-2', 'kv-3'], '42');
  t.after(() => Promise.all([server.stop(), kv.stop()]));
  const url = `http://${server.address}`;
  const targets = `static_configs: [{ targets: ['${server.address}'] }]`;
  const writes = `write_check: { path: /kv/a, interval: ${LONG}, timeout: ${LONG} }`;
  const product = await startProduct({
    env: { NODE_OPTIONS: '--trace-warnings' },
    config: `
global: { scrape_interval: ${LONG}, scrape_timeout: ${LONG}, evaluation_interval: ${LONG} }
clusters: [${kv.config.replace(/ }$/, `, ${writes} }`)}]
scrape_configs:
  - job_name: found
    http_sd_configs: [{ url: '${url}/discovery', refresh_interval: ${LONG} }]
    file_sd_configs: [{ files: [none.json], refresh_interval: ${LONG} }]
heartbeats:
  - { name: web, pull: { path: /check }, timeout: ${LONG}, detection: { max_silence: ${LONG} }, ${targets} }
  - { name: port, tcp: {}, interval: ${LONG}, timeout: ${LONG}, ${targets} }
  - { name: closed, tcp: {}, static_configs: [{ targets: ['127.0.0.1:1'] }] }
remote_write:
  - url: '${url}/write'
    remote_timeout: ${LONG}
    queue_config: { batch_send_deadline: 1s, min_backoff: ${LONG}, max_backoff: ${LONG} }
alerting: { alertmanagers: [{ timeout: ${LONG}, path_prefix: /alertmanager, ${targets} }] }
notify:
  route: { receiver: ops, group_wait: 0s, group_interval: ${LONG}, repeat_interval: ${LONG} }
  receivers: [{ name: ops, webhook_configs: [{ url: '${url}/hook', timeout: ${LONG} }] }]
`,
  });
  t.after(() => product.stop());
  const overflow = /TimeoutOverflow|out of range/;
  const paths = ['discovery', 'check', 'write', 'alertmanager', 'hook'];
  await eventually(
    'all were asked',
    async () => overflow.test(product.output()) || paths.every((path) => asked.includes(path)),
  );
  assert.doesNotMatch(product.output().slice(0, 10_000), overflow);
  assert.equal(asked.filter((path) => path === 'discovery').length, 1);
});
