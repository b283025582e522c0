import { test } from 'node:test';

import { eventually } from '#bench/harness/wait.ts';
import { serveTcp } from '#lib/probes/testdata/greeting-servers.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';

import { createQueuedProber } from './probers.ts';

const ignore = (): undefined => undefined;

test('Vault’s token is renewed without any client check', async (t) => {
  const body = JSON.stringify({ data: { renewable: true }, auth: { lease_duration: 60 } });
  const { address, port, seen } = await serveTcp(t, (socket) =>
    socket.once('data', () => socket.end(`HTTP/1.1 200 OK\r\nconnection: close\r\n\r\n${body}`)),
  );
  const url = `http://${address}/v1/sys/storage/raft/configuration`;
  const prober = createQueuedProber(
    { kind: 'http', url, status: [], body: null, access: { authorization: 'Bearer unread', tls: null } },
    { url, timeoutMs: 2000, queue: { address: `127.0.0.1:${port}`, slot: 'other' } },
    {
      clock: { wall: () => 0, mono: () => 0 },
      connector: createConnector(),
      onReset: ignore,
    },
  );
  t.after(() => prober.close());
  prober.probe(false, ignore);
  await eventually('the renewal', () => seen.received.includes('POST /v1/auth/token/renew-self'));
});
