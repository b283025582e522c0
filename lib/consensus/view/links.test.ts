import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createLinkMemory } from './links.ts';

test('a broken link holds until the next scrape is due', () => {
  const links = createLinkMemory(false, { metrics: 60_000 });
  const peers = [{ id: 'b', up: false, lastHeardMs: null, rttMs: null, rtts: null }];
  for (const at of [0, 30_000])
    links.read(
      {
        node: 'a',
        endpoint: 'metrics',
        sentAt: at,
        observedAt: at,
        error: null,
        isDenied: false,
        fields: { peers },
      },
      (id) => id,
    );
  assert.deepEqual(
    [31_000, 65_000, 91_000].map((now) => links.at(now, () => true).broken.length),
    [1, 1, 0],
  );
});
