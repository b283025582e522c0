import assert from 'node:assert/strict';
import { test } from 'node:test';

import { playJob } from '../testdata/job.ts';
import { seriesOfRemovedNodes } from './removed-nodes.ts';

test('only this monitor’s series of nodes that are gone are ended', async () => {
  const written: Record<string, string>[] = [
    { node: 'h:1', monitor: 'm' },
    { node: 'gone', zone: 'east', monitor: 'm' },
    { node: 'elsewhere', monitor: 'other' },
  ];
  const ended = await seriesOfRemovedNodes(
    async (_name, matching) => written.filter(matching).map((labels) => ({ labels, samples: [] })),
    playJob().state.projection(),
    'm',
    0,
  );
  assert.deepEqual(
    ended.filter(({ state }) => state === 'down'),
    [{ __name__: 'quorate_node_state', node: 'gone', zone: 'east', state: 'down' }],
  );
});
