import assert from 'node:assert/strict';
import { test } from 'node:test';

import { answered, playCluster } from '#lib/detection/testdata/cluster.ts';
import { REFUSED } from '#lib/detection/testdata/job.ts';
import { ask } from '#lib/maintenance/testdata/stops.ts';
import { inEnglish } from '#lib/messages/english.ts';

import { crashed, ending, nodeObject, podObject, setObject } from './testdata/objects.ts';
import { playWorld } from './testdata/world.ts';

/* The cluster `kv` is in the file, and its members `n1` to `n3` are pods. */

const listing = (...numbers: number[]) =>
  answered({
    header: { cluster_id: '9' },
    members: numbers.map((i) => ({
      ID: `${i}`,
      name: `n${i}`,
      peerURLs: [],
      clientURLs: [`http://127.0.0.1:${i}`],
    })),
  });

const start = () => {
  const podOf = (i: number) =>
    podObject(`db-${i - 1}`, {
      ip: '127.0.0.1',
      host: `worker-${i}`,
      ports: { client: i },
      spec: { hostNetwork: true },
    });
  const pods = [podOf(1), podOf(2), podOf(3)] as const;
  const world = playWorld([setObject('db'), ...pods, ...[1, 2, 3, 4].map((i) => nodeObject(`worker-${i}`))]);
  const cluster = playCluster();
  const run = (seconds: number, results = {}): string => {
    cluster.step({ kind: 'platform', platform: world.look().platform });
    return cluster.run(seconds, { members: listing(1, 2, 3), ...results });
  };
  assert.equal(run(30), 'healthy');
  return { pods, world, cluster, run };
};

test('a pod’s trouble is the cause only while its member is away', () => {
  const { pods, world, cluster, run } = start();
  world.put(crashed(pods[2], 'Error', 2));
  assert.equal(run(5), 'healthy');
  run(10, { n3: REFUSED });
  assert.match(
    inEnglish(cluster.status().why ?? assert.fail()),
    /of n3 is in a crash loop, with the exit code 2/,
  );
});

test('ok-to-stop takes a Kubernetes node, also one without members', () => {
  const { cluster } = start();
  const answerFor = (names: object) => {
    const { answer, nodes } = ask(cluster.state, cluster.now().mono, names);
    return [answer, ...nodes].join(' ');
  };
  assert.equal(answerFor({ node: ['worker-2'] }), 'yes n2');
  assert.equal(answerFor({ host: ['worker-2', 'worker-3'] }), 'no n2 n3');
  assert.equal(answerFor({ host: ['worker-4'] }), 'yes');
  assert.throws(() => answerFor({ host: ['worker-5'] }), /worker-5/);
});

test('a voter that is removed long after it stopped is missing, unless it was scaled away', () => {
  const missingAfter = (replicas: number) => {
    const { pods, world, cluster, run } = start();
    world.put(setObject('db', { replicas }), ending(pods[2]));
    run(60, { n3: REFUSED });
    run(30, { n3: REFUSED, members: listing(1, 2) });
    return cluster.status().size?.missing;
  };
  assert.deepEqual([missingAfter(3), missingAfter(2)], [['n3'], []]);
});

test('a member that only its cluster lists isn’t waited for', () => {
  const { cluster, run } = start();
  cluster.configure({}, [1, 2]);
  run(30);
  assert.equal(
    inEnglish(cluster.status().why ?? assert.fail()),
    'The cluster lists n3, which Quorate doesn’t monitor.',
  );
});
