import assert from 'node:assert/strict';
import { test } from 'node:test';

import { eventually, read, send, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serve } from '#lib/engine/testdata/servers.ts';
import { startObserver } from '#lib/observers/testdata/observer.ts';
import { NodeSchema } from '#lib/status/schema.ts';

void test('Check now ends a wait, also at an observer, and is audited', async (t) => {
  let status = 401;
  const start = () => serve((_request, response) => response.writeHead(status).end());
  const [near, far] = [await start(), await start()];
  t.after(() => Promise.all([near.stop(), far.stop()]));
  const common = { interval: '250ms', pull: { basic_auth: { username: 'a', password: 'b' } } };
  const heartbeats = [
    { ...common, name: 'near', static_configs: [{ targets: [near.address] }] },
    { ...common, name: 'far', via: 'oslo', static_configs: [{ targets: [far.address] }] },
  ];
  const quorate = await startQuorate({ config: JSON.stringify({ heartbeats }) });
  t.after(await startObserver('oslo'));
  t.after(() => quorate.stop());
  for (const { address } of [near, far]) {
    const node = () => read(NodeSchema, `GET /api/nodes/${address}`);
    const check = () => send(`POST /api/nodes/${address}/check-now`);
    // Each refusal makes the wait longer, until it can't end by itself during this test.
    await eventually('a long wait', async () => {
      const [held] = (await node()).heldRequests ?? [];
      if (held === undefined) return false;
      assert.equal(held.reason, 'login');
      if (Date.parse(held.until) - Date.now() > 100_000) return true;
      await check();
      return false;
    });
  }
  status = 200;
  for (const { address } of [near, far]) {
    assert.equal((await send(`POST /api/nodes/${address}/check-now`)).status, 204);
    await eventually('it is up', async () => {
      const { state, heldRequests } = await read(NodeSchema, `GET /api/nodes/${address}`);
      return state === 'up' && heldRequests === undefined;
    });
  }
  assert.match(await (await send('GET /api/audit')).text(), /"check-now"/);
  assert.equal((await send('POST /api/nodes/nobody/check-now')).status, 404);
});
