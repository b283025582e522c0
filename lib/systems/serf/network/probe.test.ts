import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { encode } from '@msgpack/msgpack';

import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import { systemClock } from '#lib/runtime/clock.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { createProber } from '#lib/systems/service/probers.ts';

import { serveSerf } from '../testdata/agent.ts';

const text = (value: string): Buffer => Buffer.from(value);
const MEMBERS = [
  { Name: text('web.2'), Addr: Buffer.from([10, 0, 0, 200]), Status: text('failed'), Tags: {} },
  {
    Name: text('web.1'),
    Addr: Buffer.from('00000000000000000000ffff0a000001', 'hex'),
    Status: text('alive'),
    Tags: {},
  },
  {
    Name: text('web.3'),
    Addr: Buffer.from('fd000000000000000000000000000003', 'hex'),
    Status: text('left'),
    Tags: {},
  },
];

const proberOf = (port: number, request: 'self' | 'members', authorization: string | null = null) => {
  const prober = createProber(
    {
      kind: 'wire',
      protocol: 'serf',
      isTls: false,
      others: [],
      host: '127.0.0.1',
      port,
      request,
      access: { authorization, tls: null },
    },
    { clock: systemClock, connector: createConnector(), onReset: () => undefined },
  );
  after(() => prober.close());
  return (): Promise<ProbeAnswer> => new Promise((resolve) => void prober.probe(false, resolve));
};
const jsonOf = ({ body, error }: ProbeAnswer): unknown => {
  assert.ok(body !== null, error ?? '');
  return JSON.parse(Buffer.from(body).toString());
};

test('an agent lists its members with the addresses at which they should respond', async () => {
  const names: unknown[] = [];
  const port = await serveSerf((command, parameters) => {
    if (command === 'handshake') return [];
    if (command === 'stats') return [{ agent: { name: text('web.1') } }];
    names.push(parameters);
    return [{ Members: command === 'members' ? MEMBERS : MEMBERS.slice(1, 2) }];
  });
  assert.deepEqual(jsonOf(await proberOf(port, 'members')()), {
    agent: { name: 'web.1' },
    members: [
      { name: 'web.1', status: 'alive', rpc: `10.0.0.1:${port}` },
      { name: 'web.2', status: 'failed', rpc: `10.0.0.200:${port}` },
      { name: 'web.3', status: 'left', rpc: `[fd00::3]:${port}` },
    ],
  });
  const probe = proberOf(port, 'self');
  for (let i = 0; i < 2; i += 1)
    assert.deepEqual(jsonOf(await probe()), {
      agent: { name: 'web.1' },
      members: [{ name: 'web.1', status: 'alive', rpc: `10.0.0.1:${port}` }],
    });
  assert.deepEqual(names, [undefined, { Name: String.raw`web\.1` }, { Name: String.raw`web\.1` }]);
});

test('an agent that rejects our token is alive', async () => {
  const port = await serveSerf((command, parameters) => {
    if (command === 'handshake') return [];
    const isValid = JSON.stringify(parameters) === '{"AuthKey":"right"}';
    if (command === 'auth' && isValid) return [];
    if (command === 'stats') return [{ agent: { name: text('web.1') } }];
    if (command === 'members-filtered') return [{ Members: [] }];
    return Buffer.from(encode({ Seq: 2, Error: text('Invalid authentication token') }));
  });
  assert.deepEqual(jsonOf(await proberOf(port, 'self', 'Bearer wrong')()), {
    denial: 'Invalid authentication token',
  });
  assert.deepEqual(jsonOf(await proberOf(port, 'self', 'Bearer right')()), {
    agent: { name: 'web.1' },
    members: [],
  });
});

test('what isn’t Serf is reported as such, and can’t fill the memory', async () => {
  const endless = Buffer.concat([
    encode({ Seq: 1, Error: text('') }),
    Buffer.from([0xdf, 0xff, 0xff, 0xff, 0xff]),
  ]);
  for (const reply of [
    Buffer.from('HTTP/1.1 400 Bad Request\r\n\r\n'),
    Buffer.from([0xc1, 0xc1]),
    Buffer.from(encode({ Error: 7 })),
    Buffer.concat([endless, Buffer.alloc(3 * 1024 * 1024, 0xa1)]),
  ]) {
    const port = await serveSerf((command) => (command === 'handshake' && reply.length > 1000 ? [] : reply));
    const { outcome, error } = await proberOf(port, 'self')();
    assert.equal(outcome, 'http-status');
    assert.match(error ?? '', reply.length > 1000 ? /answered more than 1 MiB/ : /isn’t a response of Serf/);
  }
});
