import assert from 'node:assert/strict';
import { test } from 'node:test';

import { jobWith, playJob, REFUSED } from '#lib/detection/testdata/job.ts';

import { withUnstableNodes } from './unstable.ts';

test('it takes three long outages to be called a crash loop', () => {
  const job = playJob(jobWith());
  job.run(60);
  const causes = [1, 2, 3].map(() => {
    job.run(12);
    const { since } = job.run(20, REFUSED);
    const { clusters, nodes } = job.state.projection();
    return withUnstableNodes(null, clusters.get('web') ?? assert.fail(), nodes, since)?.news[0]?.code;
  });
  assert.deepEqual(causes, [undefined, undefined, 'cause.unstable']);
});
