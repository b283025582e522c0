import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { test } from 'node:test';

import { AddressReportSchema } from '#lib/targets/api/schema.ts';
import { ClusterSchema, ClustersSchema } from '#lib/status/schema.ts';
import { eventually, read, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serve } from '#lib/engine/testdata/servers.ts';

const becomes = (id: string, level: string, members = 3): Promise<unknown> =>
  eventually(`${id} is ${level}`, async () => {
    const cluster = await read(ClusterSchema, `GET /api/clusters/${id}`);
    assert.deepEqual(
      [cluster.system, cluster.verdict.level, cluster.members.length],
      ['etcd', level, members],
    );
    return true;
  });

test('etcd is judged by its metrics, whether it is scraped or discovered', async (t) => {
  let [hasLeader, isFailing] = [true, false];
  const member = async (id: string): Promise<string> => {
    const server = await serve(({ url }, response) => {
      response.writeHead(url === '/metrics' && !isFailing ? 200 : 404, { 'content-type': 'text/plain' });
      response.end(
        `etcd_server_id{server_id="${id}"} 1\netcd_server_has_leader ${Number(hasLeader)}\netcd_server_is_leader ${Number(hasLeader && id.endsWith('1'))}\n`,
      );
    });
    t.after(server.stop);
    return server.address;
  };
  const groupsOf = async (...ids: string[]): Promise<string> =>
    JSON.stringify([{ targets: await Promise.all(ids.map(member)) }]);
  const [scraped, probed] = [await groupsOf('a1', 'a2', 'a3'), await groupsOf('b1', 'b2', 'b3')];
  const quorate = await startQuorate({
    files: { 'members.json': probed },
    config: `
global: { scrape_interval: 1s }
clusters: [{ name: probed, system: auto, file_sd_configs: [{ files: [members.json] }] }]
scrape_configs: [{ job_name: scraped, static_configs: ${scraped} }, { job_name: again, static_configs: ${probed} }]`,
  });
  t.after(quorate.stop);
  await Promise.all([becomes('scraped', 'healthy'), becomes('probed', 'healthy')]);
  await eventually('the job of a probed cluster is no second one', async () => {
    const { clusters } = await read(ClustersSchema, 'GET /api/clusters');
    assert.deepEqual(clusters.map(({ id }) => id).sort(), ['probed', 'scraped']);
    return true;
  });
  const { found } = await read(AddressReportSchema, 'POST /api/targets/probe', {
    body: { url: `${await member('c1')}/metrics` },
  });
  assert.equal(found[0]?.kind, 'etcd');

  await writeFile(path.join(quorate.folder, 'members.json'), await groupsOf('b4'));
  hasLeader = false;
  await Promise.all([becomes('scraped', 'lost'), becomes('probed', 'lost', 4)]);
  isFailing = true;
  await becomes('scraped', 'unknown');
});
