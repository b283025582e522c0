import { test } from 'node:test';

import { respondToApi } from '#lib/engine/api/listener.ts';
import { startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serve } from '#lib/engine/testdata/servers.ts';

import { authConfig, checkMcp, ROOT_TOKEN } from './testdata/contract.ts';
import { startFleet } from './testdata/fleet.ts';

test('assistants read a fleet', async (t) => {
  const fleet = await startFleet();
  t.after(fleet.stop);
  const config = `${fleet.config}\n${authConfig('root')}`;
  const quorate = await startQuorate({ config, files: { root: ROOT_TOKEN } });
  t.after(() => quorate.stop());
  const server = await serve((request, response) => void respondToApi(request, response));
  t.after(() => server.stop());
  await checkMcp(t, `http://${server.address}`, fleet);
});
