import assert from 'node:assert/strict';
import { test } from 'node:test';

import { ClusterSchema } from '#lib/status/schema.ts';
import { eventually, read, send, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serve } from '#lib/engine/testdata/servers.ts';
import type { Served } from '#lib/engine/testdata/servers.ts';

void test('accepting the smaller Patroni drops a member that is no longer listed, but not one that is only down', async (t) => {
  let listed = [0, 1, 2];
  const servers: Served[] = await Promise.all(
    listed.map((own) =>
      serve(({ url }, response) => {
        const members = listed.map((i) => ({ name: `pg${i}`, api_url: `http://${servers[i]?.address}` }));
        const role = own === 0 ? 'primary' : 'replica';
        const status = { patroni: { name: `pg${own}` }, role, state: 'running', timeline: 1 };
        response.writeHead(url === '/leader' && own > 0 ? 503 : 200);
        response.end(JSON.stringify(url === '/cluster' ? { members } : status));
      }),
    ),
  );
  const quorate = await startQuorate({
    config: JSON.stringify({ clusters: [{ name: 'db', system: 'patroni', seeds: [servers[0]?.address] }] }),
  });
  t.after(() => Promise.all([quorate, ...servers].map((each) => each.stop())));
  const shows = (members: number, dropped: readonly string[]): Promise<boolean> =>
    eventually('the members', async () => {
      const cluster = await read(ClusterSchema, 'GET /api/clusters/db');
      assert.deepEqual([cluster.members.length, cluster.droppedMembers], [members, dropped]);
      return true;
    });
  await shows(3, []);

  listed = [0, 1];
  await Promise.all(servers.slice(1).map((server) => server.stop()));
  await shows(3, ['pg2']);

  assert.ok((await send('POST /api/clusters/db/accept-size')).ok);
  await shows(2, []);
});
