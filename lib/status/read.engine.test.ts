import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { engine as idle } from '#lib/engine/testdata/engine.ts';
import type { LiveChanges, LiveNode } from '#lib/detection/live.ts';
import { setEngine } from '#lib/engine/handle.ts';
import type { Engine } from '#lib/engine/handle.ts';
import type { NodeStatus } from '#lib/events/projection.ts';
import { LEVELS } from '#lib/model/clusters/node.ts';
import type { Level } from '#lib/model/clusters/node.ts';

import { readClusters, readNodes, readReplicationGroups, readStatus } from './read.ts';

after(() => setEngine(idle));

const live = await idle.detection.changesSince(0);
const [someNode, someCluster] = [live.nodes[0], live.clusters[0]];
assert.ok(someNode !== undefined && someCluster !== undefined);

let boots = 0;
const serve = (changes: Partial<LiveChanges>, parts: Partial<Engine['detection']> = {}): void => {
  boots += 1;
  const all = { ...live, ...changes, boot: `read-${boots}` };
  setEngine({ ...idle, detection: { ...idle.detection, changesSince: async () => all, ...parts } });
};
const node = (name: string, state: NodeStatus['state'], phi: number | null, zone = 'a'): LiveNode => ({
  ...someNode,
  phi,
  status: { ...someNode.status, id: `id-${name}`, name, state, labels: { zone } },
});

test('nodes are sorted by what needs attention, and names as people count', async () => {
  serve({
    nodes: [
      node('n-10', 'up', 0.9, 'b'),
      node('n-9', 'up', 0.1, 'c'),
      node('quiet', 'up', 1.5),
      node('lost', 'unknown', null),
      node('back', 'recovering', 0.2),
      node('dead', 'down', 3),
      node('dead too', 'down', 12),
      node('late', 'suspect', 4, ''),
    ],
  });
  const names = async (query: Parameters<typeof readNodes>[0]): Promise<string> =>
    (await readNodes(query)).nodes.map(({ name }) => name).join(', ');
  const lang = 'en';
  assert.equal(await names({ lang }), 'dead too, dead, late, back, lost, quiet, n-9, n-10');
  assert.equal(await names({ lang, sort: 'name' }), 'back, dead, dead too, late, lost, n-9, n-10, quiet');
  assert.equal(await names({ lang, sort: 'zone' }), 'late, back, dead, dead too, lost, quiet, n-10, n-9');
  assert.equal(
    await names({ lang, sort: 'suspicion' }),
    'dead too, late, dead, quiet, n-10, back, n-9, lost',
  );
  assert.equal(await names({ lang, q: 'ID-N' }), 'n-9, n-10', 'by id, in any case');
  assert.equal(await names({ lang, q: 'dead', state: 'down', zone: 'a', limit: 1, cursor: 1 }), 'dead');
});

test('clusters are sorted by how much they need attention, then by name', async () => {
  const clusters = LEVELS.flatMap((level) =>
    ['b', 'a'].map((letter) => {
      const id = `${level}-${letter}`;
      return { ...someCluster, status: { ...someCluster.status, id, name: id, level } };
    }),
  );
  serve({ clusters });
  assert.deepEqual(
    (await readClusters({ lang: 'en' })).clusters.map(({ id }) => id),
    ['lost', 'at-risk', 'degraded', 'unknown', 'healthy'].flatMap((level) => [`${level}-a`, `${level}-b`]),
  );
});

test('partitions are read in pages, and a cluster that has none yet has an empty one', async () => {
  const group = { leader: null, replicas: 3, inSync: 3, minInSync: null, state: 'healthy' as const };
  const all = Array.from({ length: 5 }, (_, i) => ({ ...group, id: `topic/${i}` }));
  const asked: unknown[] = [];
  serve(
    {},
    {
      groups: async (query) => {
        asked.push(query);
        const { from, limit } = query;
        return { observedAt: live.at, found: all.length, groups: all.slice(from, from + limit) };
      },
    },
  );
  const query = { filter: null, q: 'topic', sort: null, limit: 3, cursor: null };
  const first = await readReplicationGroups('x', query);
  const second = await readReplicationGroups('x', { ...query, cursor: Number(first.next) });
  assert.deepEqual(
    [first.groups.length, second.groups.map(({ id }) => id), second.next],
    [3, ['topic/3', 'topic/4'], null],
  );
  assert.deepEqual(asked[0], { cluster: 'x', state: null, name: 'topic', sort: 'worst', from: 0, limit: 3 });
  await assert.rejects(readReplicationGroups('y', query), { code: 'not-found' });
  serve({}, { groups: async () => null });
  assert.deepEqual(await readReplicationGroups('x', query), {
    at: new Date(live.at).toISOString(),
    found: 0,
    groups: [],
    next: null,
  });
});

test('while a thread doesn’t answer, the status says so instead of failing', async () => {
  const silent = () => Promise.reject(new Error('the thread has ended'));
  setEngine({ ...idle, data: { ...idle.data, status: silent } });
  const withoutData = await readStatus({ lang: 'en' });
  assert.deepEqual([withoutData.ready, withoutData.waitingFor?.what], [false, 'store']);
  serve({}, { changesSince: silent });
  const withoutWatch = await readStatus({ lang: 'en' });
  assert.deepEqual(
    [withoutWatch.ready, withoutWatch.monitor.degraded, withoutWatch.monitor.reasons[0]?.text],
    [false, true, 'The monitoring thread isn’t responding. This data is out of date.'],
  );
});

test('strips grow without the event log, until the level changes and the log has that', async () => {
  let [at, since, reads] = [1000, 0, 0];
  let [level, logged]: [Level, Level] = ['healthy', 'healthy'];
  setEngine({
    ...idle,
    detection: {
      ...idle.detection,
      changesSince: async () => {
        const clusters = [{ ...someCluster, status: { ...someCluster.status, level, since } }];
        return { ...live, at, clusters, boot: 'strips' };
      },
    },
    history: {
      ...idle.history,
      recentLevels: async (_from, to) => {
        reads += 1;
        const segments = [{ from: 0, to, value: logged, detail: {} }];
        return [{ kind: 'level', subject: someCluster.status.id, segments }];
      },
    },
  });
  const next = async (): Promise<string> => {
    at += 1000;
    const end = (await readClusters({ lang: 'en' })).clusters[0]?.summary.strip.at(-1);
    assert.equal(end?.to, new Date(at).toISOString());
    return `${end.level} ${reads}`;
  };
  assert.deepEqual([await next(), await next()], ['healthy 1', 'healthy 1']);
  since = at + 1; // lost and healthy again
  assert.equal(await next(), 'healthy 2');
  [level, since] = ['lost', at + 1];
  assert.equal(await next(), 'healthy 3');
  logged = 'lost';
  assert.deepEqual([await next(), await next()], ['lost 4', 'lost 4']);
});
