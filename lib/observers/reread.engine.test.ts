import assert from 'node:assert/strict';
import { test } from 'node:test';

import { eventually, read, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serve } from '#lib/engine/testdata/servers.ts';
import { StopAnswerSchema } from '#lib/maintenance/api/schema.ts';

import { startObserver } from './testdata/observer.ts';

void test('an observer repeats a rare probe for a question', async (t) => {
  const leaving = await serve((_request, response) => response.end());
  let status = 200;
  const staying = await serve((_request, response) => response.writeHead(status).end());
  const targets = [leaving.address, staying.address];
  const job = { name: 'web', via: 'oslo', interval: '5m', static_configs: [{ targets }] };
  const quorate = await startQuorate({ config: JSON.stringify({ heartbeats: [job] }) });
  t.after(await startObserver('oslo'));
  t.after(() => Promise.all([quorate.stop(), leaving.stop(), staying.stop()]));
  const answer = async (): Promise<string> =>
    (await read(StopAnswerSchema, `GET /api/ok-to-stop?node=${leaving.address}`)).answer;
  await eventually('a yes', async () => (await answer()) === 'yes');
  status = 500;
  assert.notEqual(await answer(), 'yes');
});
