import assert from 'node:assert/strict';
import { test } from 'node:test';

import { responding } from '../testdata/responses.ts';
import { simulate } from '../testdata/simulate.ts';

import { elasticsearch } from './elasticsearch.ts';
import { leftWith, searchCluster, unassigned } from './testdata/cluster.ts';
import type { SearchCluster } from './testdata/cluster.ts';

/** The level and the findings, with the reason of a refusal. @param later changes, 15 s apart */
const verdictOf = (cluster: SearchCluster, ...later: SearchCluster[]): string => {
  const moments = simulate(elasticsearch, {
    port: 9200,
    members: Math.min(3, cluster.nodes ?? 3),
    endMs: later.length * 30_000,
    respond: responding(
      searchCluster((tMs) =>
        later.filter((_, i) => tMs >= i * 15_000).reduce((all, each) => ({ ...all, ...each }), cluster),
      ),
    ),
  });
  const { level, findings = [], sentence } = moments.at(-1)?.cluster.status ?? assert.fail();
  const kinds = findings.flatMap(({ kind, effect, subjects }) =>
    effect === 'none' ? [] : [kind, ...subjects],
  );
  return [level, ...kinds, sentence.params.reason ?? []].flat().join(' ');
};

const indices = { a: [1, 2], b: [2, 3] };

test('missing replicas degrade the cluster, and name the node that had them', () => {
  assert.equal(verdictOf({ indices }), 'healthy');
  assert.equal(verdictOf({ indices: { a: [1, 2, leftWith(3)] } }), 'degraded groups-behind n3');
  assert.equal(verdictOf({ indices: { a: [1, 2, unassigned()] } }), 'degraded groups-behind');
});

test('a shard that has lost its last replica leaves no margin, unlike one that never had any', () => {
  assert.equal(verdictOf({ indices: { a: [1, leftWith(3)] } }), 'at-risk no-spare groups-behind n3');
  assert.equal(verdictOf({ indices: { a: [1] } }), 'healthy');
});

test('a single node has no place for replicas, so it lacks none', () => {
  assert.equal(
    verdictOf({ nodes: 1, indices: { a: [1, unassigned()] } }),
    verdictOf({ nodes: 1, indices: { a: [1] } }),
  );
  assert.match(verdictOf({ nodes: 1, indices: { a: [1, leftWith(2)] } }), /groups-behind/);
});

test('a new index is no fault, unless its primary finds no node', () => {
  const primary = (status: string) => ({
    state: 'UNASSIGNED',
    recovery_source: { type: 'EMPTY_STORE' },
    unassigned_info: { allocation_status: status },
  });
  const replica = { state: 'INITIALIZING', node: 'id2', unassigned_info: { reason: 'INDEX_CREATED' } };
  const moving = { state: 'RELOCATING', node: 'id3' };
  assert.equal(
    verdictOf({ indices: { a: [primary('no_attempt'), unassigned()], b: [1, replica], c: [1, moving] } }),
    'healthy',
  );
  assert.match(
    verdictOf({ indices: { ...indices, c: [primary('deciders_no')] } }),
    /^at-risk groups-leaderless/,
  );
});

test('the flood stage refuses the writes to some indices or to all, until it is lifted', () => {
  assert.equal(verdictOf({ indices, blocked: { a: 12 } }), 'at-risk refuses-some-writes flood');
  assert.equal(verdictOf({ indices, blocked: { a: 12, b: 12 } }), 'lost refuses-writes flooded');
  assert.equal(verdictOf({ indices, blocksCreation: true }), 'at-risk refuses-some-writes creation');
  assert.equal(verdictOf({ indices, blocked: { a: 12, b: 12 } }, { blocked: {} }), 'healthy');
});

test('the limit of shards is reached when a new index with a replica has no room', () => {
  const full = { indices: { ...indices, c: [3] }, shardsPerNode: 2 };
  assert.equal(verdictOf(full), 'at-risk refuses-some-writes maxshards');
  assert.equal(verdictOf({ indices, shardsPerNode: 2 }), 'healthy');
  assert.equal(verdictOf({ ...full, blocked: { c: 4 } }), 'healthy', 'a closed index');
  assert.equal(
    verdictOf(full, { master: 2 }, { shardsPerNode: 3 }),
    'healthy',
    'raised under another master',
  );
});

test('the frozen tier and a node that restarts don’t reach the limit of shards', () => {
  const limited = { shardsPerNode: 2, nodes: 4, frozenNode: 4 };
  assert.equal(verdictOf({ ...limited, indices: { ...indices, c: [4], d: [4], e: [4] } }), 'healthy');
  assert.match(verdictOf({ ...limited, indices: { ...indices, c: [3] } }), /maxshards/);
  assert.doesNotMatch(
    verdictOf({ shardsPerNode: 2, indices: { ...indices, c: [3, leftWith(4)] } }),
    /maxshards/,
  );
});

test('a cluster whose shards can’t be read stays healthy', () => {
  const respond = responding(searchCluster(() => ({ indices })));
  const moments = simulate(elasticsearch, {
    port: 9200,
    endMs: 30_000,
    respond: (member, target, tMs) =>
      tMs > 0 && 'url' in target && /routing_table|settings/.test(target.url)
        ? { outcome: 'http-status', status: 403 }
        : respond(member, target, tMs),
  });
  assert.deepEqual(new Set(moments.map(({ cluster }) => cluster.status.level)), new Set(['healthy']));
});

test('status red counts only from the master: a node that is cut off finds all shards missing', () => {
  const levelWith = (red: number): string | undefined => {
    const usual = searchCluster(() => ({ indices }));
    const respond = responding((i, path, tMs) =>
      i === red && path === '/_cluster/health' ? { status: 'red' } : usual(i, path, tMs),
    );
    return simulate(elasticsearch, { port: 9200, endMs: 0, respond }).at(-1)?.cluster.status.level;
  };
  assert.deepEqual([levelWith(1), levelWith(3)], ['at-risk', 'healthy']);
});

test('without most nodes, nothing shows that the shards still work', () => {
  const respond = responding(searchCluster(() => ({ indices })));
  const moments = simulate(elasticsearch, { port: 9200, endMs: 5000, killed: { n1: 0, n2: 0 }, respond });
  const { code, params } = moments.at(-1)?.cluster.status.sentence ?? assert.fail();
  assert.deepEqual([code, params.lack], ['verdict.quorum-lost', 'metadata']);
});

test('a block of the write check’s index alone refuses no client', () => {
  const [own, blocked] = [{ 'quorate-write-check': [1, 2, 3] }, { 'quorate-write-check': 12 }];
  assert.equal(verdictOf({ indices: { ...indices, ...own }, blocked }), 'healthy');
  assert.equal(
    verdictOf({ indices: { ...indices, ...own }, blocked: { ...blocked, a: 12 } }),
    'at-risk refuses-some-writes flood',
  );
  assert.equal(verdictOf({ indices: own, blocked }), 'lost refuses-writes flooded');
});
