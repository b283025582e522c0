import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { engine } from '#lib/engine/testdata/engine.ts';
import { answer } from '#lib/engine/testdata/quorate.ts';
import { setEngine } from '#lib/engine/handle.ts';

after(() => setEngine(engine));

const entry = (metric: string, help: string) => ({ metric, type: 'gauge', help, unit: '' });

test('metadata is limited by metric and by entry, as Prometheus documents it', async () => {
  const entries = [entry('a', '1'), entry('b', '1'), entry('a', '2'), entry('c', '1'), entry('a', '3')];
  setEngine({
    ...engine,
    queries: {
      ...engine.queries,
      metadata: async (metric) => entries.filter((each) => metric === '' || each.metric === metric),
    },
  });
  const shown = async (query: string): Promise<string> => {
    const { body } = await answer(`GET /api/v1/metadata?${query}`);
    const { data } = body as { data: Record<string, { help: string }[]> }; // the documented shape
    return Object.entries(data)
      .map(([metric, each]) => `${metric}:${each.map(({ help }) => help).join('')}`)
      .join(' ');
  };
  for (const [query, found] of [
    ['', 'a:123 b:1 c:1'],
    ['limit=2', 'a:123 b:1'],
    ['limit=0', ''],
    ['limit=-1', 'a:123 b:1 c:1'],
    ['limit_per_metric=1', 'a:1 b:1 c:1'],
    ['limit_per_metric=0', 'a:123 b:1 c:1'],
    ['limit=1&limit_per_metric=2', 'a:12'],
    ['metric=c', 'c:1'],
    ['metric=nothing', ''],
  ])
    assert.equal(await shown(query ?? ''), found, query);
});
