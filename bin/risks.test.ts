import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { test } from 'node:test';

import { serve } from '#lib/engine/testdata/servers.ts';
import type { RiskDto } from '#lib/risks/api/schema.ts';
import { ROOT } from '#lib/runtime/installation.ts';

const said = (text: string) => ({ code: 'x', params: {}, text });
const STANDING: RiskDto = {
  id: 'a',
  kind: 'single-member',
  severity: 'info',
  clusters: ['orders'],
  nodes: ['orders-1'],
  scope: ['orders'],
  title: said('orders has only one member.'),
  why: said('Any restart is an outage.'),
  next: said('Next: add members.'),
  limit: null,
  acceptance: null,
};
const WARNING: RiskDto = {
  ...STANDING,
  severity: 'warning',
  clusters: [],
  title: said('db is full.'),
  why: null,
};
const ACCEPTED: RiskDto = {
  ...WARNING,
  acceptance: { reason: 'a cache', by: 'Anna', until: '2030-01-01T00:00:00.000Z' },
};

/** Runs the command against a server that has these risks, and the cluster `orders`. */
const run = async (risks: readonly RiskDto[], ...options: string[]) => {
  const open = risks.filter(({ acceptance }) => acceptance === null).length;
  const listing = { at: '2029-01-01T00:00:00.000Z', counts: { open, accepted: risks.length - open }, risks };
  const asked: string[] = [];
  const server = await serve(({ url = '' }, response) => {
    asked.push(url);
    if (/^\/api\/(?:risks\?|clusters\/orders$)/.test(url)) response.end(JSON.stringify(listing));
    else response.writeHead(404).end('{"message":"no such cluster"}');
  });
  const args = ['bin/quorate.ts', 'risks', '--url', `http://${server.address}`, ...options];
  const result = await new Promise<{ code: unknown; output: string }>((resolve) => {
    execFile(process.execPath, args, { cwd: ROOT }, (error, stdout, stderr) =>
      resolve({ code: error?.code ?? 0, output: stdout + stderr }),
    );
  });
  await server.stop();
  return { ...result, asked, listing };
};

test('risks succeeds while no open risk has an alert', async () => {
  const { code, output } = await run([STANDING, ACCEPTED]);
  assert.deepEqual(output.split('\n'), [
    '1 open, 1 accepted',
    'open      orders               orders has only one member.',
    '  Any restart is an outage.',
    '  Next: add members.',
    'accepted  -                    db is full.',
    '  Accepted by Anna until 2030-01-01T00:00:00.000Z: a cache',
    '',
  ]);
  assert.equal(code, 0);
});

test('risks fails with 3 on a warning, also with --json and --cluster', async () => {
  const { code, output, asked, listing } = await run([WARNING], '--json', '--cluster', 'orders');
  assert.deepEqual(
    [code, JSON.parse(output), asked.at(-1)],
    [3, listing, '/api/risks?limit=1000&cluster=orders'],
  );
});

test('a mistyped cluster is an error, not one without risks', async () => {
  const { code, output } = await run([], '--cluster', 'order');
  assert.deepEqual([code, output], [2, 'quorate: no such cluster\n']);
});
