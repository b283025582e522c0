import assert from 'node:assert/strict';
import { test } from 'node:test';

import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import { systemClock as clock } from '#lib/runtime/clock.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { probeOnce } from '#lib/systems/service/probe-once.ts';

import { serveStatus } from '../testdata/scripted-primary.ts';

test('a server whose status has an unexpected form is alive, and can’t be read', async () => {
  const place = { host: '127.0.0.1', port: await serveStatus({ version: 1 }), isTls: false, others: [] };
  const { outcome, body } = await probeOnce(
    { kind: 'wire', protocol: 'postgresql', request: 'status', access: OPEN_ACCESS, ...place },
    60_000,
    { clock, connector: createConnector() },
  );
  assert.equal(outcome, 'ok');
  assert.match(Buffer.from(body ?? []).toString(), /"denial":"its status has an unexpected/);
});
