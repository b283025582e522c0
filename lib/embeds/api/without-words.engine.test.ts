import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { eventually, read, send, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serve } from '#lib/engine/testdata/servers.ts';

import { EMBED_PANELS, NewSnippetSchema } from './schema.ts';

const WORDS = 'duplicate entry card-4711';
const member = await serve((request, response) => {
  const status = { header: { member_id: '1', cluster_id: '9' }, leader: '1', raftTerm: '2', errors: [WORDS] };
  if (request.url === '/v3/maintenance/status') response.end(JSON.stringify(status));
  else response.writeHead(404).end();
});
const quorate = await startQuorate({
  config: `
clusters: [{ name: kv, system: etcd, read_check: false, members: [{ node: kv-1, address: "${member.address}" }] }]
embed: { allowed_origins: ["https://wiki.example"] }
`,
});
after(async () => {
  await quorate.stop();
  await member.stop();
});
const quotes = async (path: string) => {
  const response = await send(`GET ${path}`);
  return response.ok ? (await response.text()).includes(WORDS) : null;
};

test('the words of a member reach its cluster and its incident, but no panel', async () => {
  for (const path of ['/api/clusters/kv', '/api/incidents'])
    await eventually(`${path} quotes the member`, async () => (await quotes(path)) === true);
  for (const panel of EMBED_PANELS.filter((each) => each !== 'chart' && each !== 'dashboard')) {
    const body = {
      panel,
      ...(panel === 'suspicion' && { node: 'kv-1' }),
      ...(['cluster', 'topology', 'leader'].includes(panel) && { cluster: 'kv' }),
    };
    const { path } = await read(NewSnippetSchema, 'POST /api/embeds', { body });
    assert.equal(await quotes(path.replace('?', '/data?')), false, panel);
  }
});
