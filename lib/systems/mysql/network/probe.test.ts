import assert from 'node:assert/strict';
import { once } from 'node:events';
import type { AddressInfo, Server as NetServer } from 'node:net';
import { test } from 'node:test';

import { createServer } from 'mysql2';
import type { Connection } from 'mysql2';

import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { createProber } from '#lib/systems/service/probers.ts';
import type { Prober } from '#lib/systems/service/probers.ts';

const HANDSHAKE = {
  protocolVersion: 10,
  serverVersion: '10.11.19-MariaDB',
  connectionId: 1,
  statusFlags: 2,
  characterSet: 8,
  capabilityFlags: 0xffffff,
};
const COLUMNS = ['Variable_name', 'Value'].map((name) => ({
  catalog: 'def',
  schema: '',
  table: '',
  orgTable: '',
  name,
  orgName: name,
  characterSet: 33,
  columnLength: 1024,
  columnType: 253,
  flags: 0,
  decimals: 0,
}));
const STATUS = {
  wsrep_provider_name: 'Galera',
  wsrep_cluster_status: 'Primary',
  wsrep_cluster_size: '1',
  wsrep_cluster_conf_id: '7',
  wsrep_incoming_addresses: '10.0.0.1:3306',
  wsrep_local_index: '0',
  wsrep_local_state_comment: 'Synced',
};

interface Login {
  readonly user: string;
  readonly authToken: Buffer;
}

/** A server with MySQL's protocol, which accepts one user with any password. */
const database = async (status: Readonly<Record<string, string>>, onReset = (): void => undefined) => {
  const connections: Connection[] = [];
  const server = createServer((connection: Connection) => {
    connections.push(connection);
    connection.on('error', () => undefined);
    connection.serverHandshake({
      ...HANDSHAKE,
      authCallback: ({ user, authToken }: Login, done: (error: null, denial?: object) => void) => {
        if (user === 'quorate' && authToken.length > 0) done(null);
        else done(null, { message: 'Access denied', code: 1045 });
        connection.sequenceId = 0; // the library doesn't begin again with each request
      },
    });
    connection.on('stmt_prepare', () => connection.writeOk({ affectedRows: 0 }));
    connection.on('query', (sql: string) => {
      connection.sequenceId = 1;
      connection.writeTextResult(
        sql.includes('GLOBAL STATUS')
          ? Object.entries(status).map(([name, value]) => ({ Variable_name: name, Value: value }))
          : [{ Variable_name: 'wsrep_node_name', Value: 'g1' }],
        COLUMNS,
      );
      connection.sequenceId = 0;
    });
  });
  server.listen(0);
  const { _server: net } = server as unknown as { readonly _server: NetServer }; // it doesn't offer its port
  if (!net.listening) await once(net, 'listening');
  const { port } = net.address() as AddressInfo;
  const proberFor = (user: string): Prober =>
    createProber(
      {
        kind: 'wire',
        protocol: 'mysql',
        others: [],
        request: 'galera',
        host: '127.0.0.1',
        port,
        isTls: false,
        access: { authorization: `Basic ${btoa(`${user}:secret`)}`, tls: null },
      },
      { clock: { wall: Date.now, mono: () => performance.now() }, connector: createConnector(), onReset },
    );
  const close = (): void => {
    for (const connection of connections) connection.destroy();
    net.close();
  };
  return { connections, proberFor, close };
};
const request = (prober: Prober): Promise<ProbeAnswer> =>
  new Promise((resolve) => void prober.probe(false, resolve));

void test('reads the status over one connection, and notices when it ends', async () => {
  const { promise: isReset, resolve } = Promise.withResolvers<void>();
  const { connections, proberFor, close } = await database(STATUS, resolve);
  const prober = proberFor('quorate');
  for (let round = 0; round < 3; round += 1) {
    const { outcome, body, error } = await request(prober);
    assert.deepEqual([outcome, error], ['ok', null]);
    const { name, view, members } = JSON.parse(Buffer.from(body ?? []).toString()) as Record<string, unknown>;
    assert.deepEqual([name, view, members], ['g1', '7', ['10.0.0.1:3306']]);
  }
  assert.equal(connections.length, 1);
  for (const connection of connections) connection.destroy();
  await isReset;
  prober.close();
  close();
});

void test('a server that rejects our login is alive, and the reason is shown', async () => {
  const { proberFor, close } = await database(STATUS);
  const prober = proberFor('somebody');
  const { outcome, body } = await request(prober);
  assert.equal(outcome, 'ok');
  assert.deepEqual(JSON.parse(Buffer.from(body ?? []).toString()), { denial: 'Access denied' });
  prober.close();
  close();
});

void test('a database server without Galera responds, but isn’t a heartbeat', async () => {
  const { proberFor, close } = await database({ wsrep_provider_name: '' });
  const prober = proberFor('quorate');
  const { outcome, error } = await request(prober);
  assert.equal(outcome, 'http-status');
  assert.match(error ?? '', /doesn’t belong to a Galera cluster/);
  prober.close();
  close();
});
