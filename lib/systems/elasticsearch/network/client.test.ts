import assert from 'node:assert/strict';
import { test } from 'node:test';

import { serve } from '#lib/engine/testdata/servers.ts';
import { portOf, toHostPort } from '#lib/model/targets/host-port.ts';
import { checkOnce, WRITE } from '#lib/systems/testdata/client-check.ts';
import { outcomeOf, scriptedServer } from '#lib/systems/testdata/scripted-server.ts';

const system = 'elasticsearch';
const error = (type: string, reason = ''): object => ({ error: { root_cause: [{ type, reason }] } });

test('a read is confirmed only if the node reaches the master, but clients may do without that', async (t) => {
  for (const [successful, did] of [
    [1, 'read'],
    [0, 'connect'],
  ] as const) {
    const { port } = await scriptedServer(t, () => [200, { _nodes: { total: 1, successful } }]);
    const result = await checkOnce({ system, port });
    assert.deepEqual([result.outcome, result.did], ['ok', did]);
  }
  for (const [status, body, expected] of [
    [403, error('security_exception'), 'denied: security_exception'],
    [429, error('circuit_breaking_exception'), 'failed: circuit_breaking_exception'],
  ] as const) {
    const { port } = await scriptedServer(t, () => [status, body]);
    assert.equal(outcomeOf(await checkOnce({ system, port })), expected);
  }
});

test('the write creates its index once, with no more replicas than there are nodes for', async (t) => {
  let exists = false;
  const { port, requests } = await scriptedServer(t, (line) => {
    if (line.startsWith('GET')) return [404, exists ? { found: false } : error('index_not_found_exception')];
    exists = true;
    return [200, { result: 'updated' }];
  });
  for (let i = 0; i < 2; i += 1) {
    const { outcome, isPartial } = await checkOnce({ system, port, write: WRITE });
    assert.deepEqual([outcome, isPartial], ['ok', true]);
  }
  const puts = requests.filter(({ line }) => line.startsWith('PUT'));
  const document = 'PUT /quorate-write-check/_doc/quorate-write-check';
  assert.deepEqual(
    puts.map(({ line }) => line),
    ['PUT /quorate-write-check', document, document],
  );
  assert.match(puts[0]?.body ?? '', /"auto_expand_replicas":"0-2".*"hidden":true/);
});

test('a refused write is an outage only if clients are refused, too', async (t) => {
  const block = (text: string): object =>
    error('cluster_block_exception', `index [x] blocked by: [${text}];`);
  for (const [status, body, expected] of [
    [
      429,
      block('TOO_MANY_REQUESTS/12/disk usage exceeded'),
      'denied: the index of the check is read-only, as when a disk has passed the flood stage',
    ],
    [403, block('FORBIDDEN/6/cluster read-only (api)'), 'failed: the cluster is read-only'],
    [
      403,
      block('FORBIDDEN/8/index write (api)'),
      'denied: the index of the check is blocked, or may not be created',
    ],
    [
      400,
      error('validation_exception', '[9]/[9] maximum shards open;'),
      'denied: the cluster has reached its limit of shards',
    ],
    [500, error('i_o_exception', 'No space left on device'), 'failed: no space left on device'],
    [503, error('unavailable_shards_exception'), 'failed: unavailable_shards_exception'],
  ] as const) {
    const { port } = await scriptedServer(t, (line) =>
      line.startsWith('GET') ? [404, { found: false }] : [status, body],
    );
    assert.equal(outcomeOf(await checkOnce({ system, port, write: WRITE })), expected);
  }
});

test('a write that hangs speaks only for its own shard', async (t) => {
  const server = await serve(() => undefined);
  t.after(() => server.stop());
  const port = portOf(toHostPort(server.address), 0);
  const { outcome, isPartial } = await checkOnce({ system, port, write: { ...WRITE, timeoutMs: 1000 } });
  assert.deepEqual([outcome, isPartial], ['failed', true]);
});

test('no index is created where nodes have a limit of shards', async (t) => {
  for (const [limit, expected] of [
    ['20', 'denied 0'],
    ['-1', 'ok 2'],
  ]) {
    const settings = { defaults: { cluster: { routing: { allocation: { total_shards_per_node: limit } } } } };
    const { port, requests } = await scriptedServer(t, (line) =>
      line.endsWith('/none')
        ? [404, error('index_not_found_exception')]
        : [200, line.includes('settings') ? settings : { result: 'created' }],
    );
    const { outcome } = await checkOnce({ system, port, write: WRITE });
    assert.equal(`${outcome} ${requests.filter(({ line }) => line.startsWith('PUT')).length}`, expected);
  }
});

test('a version without hidden indices gets a visible one', async (t) => {
  let puts = 0;
  const { port, requests } = await scriptedServer(t, (line) => {
    if (line.startsWith('GET')) return [404, error('index_not_found_exception')];
    puts += 1;
    return puts === 1
      ? [400, error('illegal_argument_exception', 'unknown setting [index.hidden]')]
      : [200, { result: 'created' }];
  });
  assert.equal((await checkOnce({ system, port, write: WRITE })).outcome, 'ok');
  assert.doesNotMatch(requests.at(-2)?.body ?? 'hidden', /hidden/);
});
