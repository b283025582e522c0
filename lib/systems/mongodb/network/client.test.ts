import assert from 'node:assert/strict';
import { test } from 'node:test';

import { checkOnce, WRITE } from '#lib/systems/testdata/client-check.ts';

import { serveMongodb } from '../testdata/server.ts';

void test('no database is created on a shard or a config server', async () => {
  for (const [hello, expected] of [
    [{ isImplicitDefaultMajorityWC: false }, 'denied 0'],
    [{ configsvr: 2 }, 'denied 0'],
    [{}, 'ok 1'],
  ] as const) {
    let updates = 0;
    const { port } = await serveMongodb(({ update }) => {
      if (update !== undefined) updates += 1;
      return { ok: 1, ...hello };
    });
    const { outcome } = await checkOnce({ system: 'mongodb', port, write: WRITE });
    assert.equal(`${outcome} ${updates}`, expected);
  }
});
