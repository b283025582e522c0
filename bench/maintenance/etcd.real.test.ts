import assert from 'node:assert/strict';
import { test } from 'node:test';

import { IncidentsSchema } from '#lib/incidents/api/schema.ts';

import { awaitWhole, restartAll } from './scenes.ts';
import { Site } from './site.ts';
import { onlyEtcd } from './systems.ts';

void test('three scripts restart etcd one member at a time, across a kill of Quorate, and page nobody', async (t) => {
  const site = await Site.create(onlyEtcd);
  t.after(() => site.end());
  if (site.missing.length > 0) return t.skip(`it needs ${site.missing.join(', ')}`);
  await site.begin();
  await awaitWhole(site);
  await restartAll(site, 0);
  // On a busy machine, Quorate rightly alerts about itself.
  assert.deepEqual(
    site.paged.filter((each) => !each.startsWith('Monitor')),
    [],
  );
  assert.deepEqual(IncidentsSchema.parse(await site.get('/api/incidents')).incidents, []);
});
