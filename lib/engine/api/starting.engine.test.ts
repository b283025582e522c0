import assert from 'node:assert/strict';
import { test } from 'node:test';

import { setEngine } from '../handle.ts';
import { engine } from '../testdata/engine.ts';
import { handle } from './router.ts';

test('a change that is sent while the engine starts is rejected, even if its body arrives later', async () => {
  const body = new ReadableStream(
    {
      pull: (controller) => {
        setEngine(engine);
        controller.enqueue(new TextEncoder().encode('{"name":"eve","scope":"write","days":null}'));
        controller.close();
      },
    },
    { highWaterMark: 0 }, // nothing is sent before the handler reads
  );
  const headers = { 'content-type': 'application/json' };
  const sent = { method: 'POST', headers, body, duplex: 'half' };
  const response = await handle(new Request('http://127.0.0.1:9320/api/tokens', sent));
  assert.equal(response.status, 503);
  assert.match(response.headers.get('retry-after') ?? '', /^\d+$/);
});
