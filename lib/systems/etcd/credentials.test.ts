import assert from 'node:assert/strict';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { requestTo } from '#lib/consensus/readings/adapter.ts';
import { serve } from '#lib/engine/testdata/servers.ts';
import { portOf, toHostPort } from '#lib/model/targets/host-port.ts';
import { credentialWanted } from '#lib/probes/etcd/auth.ts';
import { systemClock } from '#lib/runtime/clock.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';

import { probeOnce } from '../service/probe-once.ts';
import { checkOnce, WRITE } from '../testdata/client-check.ts';
import { etcdByMetrics } from './by-metrics.ts';
import { etcd } from './etcd.ts';

const PASSWORD = `Basic ${btoa('quorate:secret')}`;
const access = { authorization: PASSWORD, tls: null };
const ENDPOINTS = [etcd, etcdByMetrics].flatMap(({ endpoints }) => Object.values(endpoints));

interface Setup {
  /** Whether `auth enable` was run. */
  hasAuth: boolean;
  token: string;
  /** The status with which a proxy asks for the password at a path; null: it doesn't. It removes that header. */
  challenge: (path: string) => number | null;
}

const start = async (t: TestContext, given: Partial<Setup>) => {
  const setup: Setup = { hasAuth: false, token: 'first.1', challenge: () => null, ...given };
  /** The paths at which etcd itself got the password as a header, and those at which the proxy asked for it. */
  const [leaked, challenged]: [string[], string[]] = [[], []];
  const asEtcd = ({ url = '' }: IncomingMessage, response: ServerResponse, header?: string) => {
    const fail = (status: number, message: string) =>
      response.writeHead(status).end(JSON.stringify({ message, code: 3 }));
    if (header === PASSWORD) leaked.push(url);
    if (url === '/v2/stats/leader') return fail(403, 'not current leader');
    if (url === '/v3/auth/authenticate') return response.end(JSON.stringify({ token: setup.token }));
    if (!setup.hasAuth || !url.startsWith('/v3/') || header === setup.token)
      return response.end('{"header":{},"succeeded":true}');
    return header === undefined
      ? fail(400, 'etcdserver: user name is empty')
      : fail(401, 'etcdserver: invalid auth token');
  };
  const server = await serve((request, response) => {
    const { url = '', headers } = request;
    const status = setup.challenge(url);
    if (status === null) return void asEtcd(request, response, headers.authorization);
    if (headers.authorization === PASSWORD) return void asEtcd(request, response);
    challenged.push(url);
    return void response.writeHead(status).end('<h1>Authorization Required</h1>');
  });
  t.after(server.stop);
  const address = toHostPort(server.address);
  /** Sends every request that Quorate has for etcd. @returns the errors */
  const requestAll = async (): Promise<string[]> => {
    const errors: (string | null | undefined)[] = [];
    for (const endpoint of ENDPOINTS) {
      const { target } = requestTo({ scheme: 'http', address, access }, endpoint) ?? assert.fail();
      errors.push(
        (await probeOnce(target, 30_000, { clock: systemClock, connector: createConnector() })).error,
      );
    }
    for (const write of [null, WRITE])
      errors.push((await checkOnce({ system: 'etcd', port: portOf(address, 0), access, write })).error);
    return errors.filter((error) => error != null).filter((error) => !error.endsWith('not current leader'));
  };
  return { setup, leaked, challenged, requestAll };
};

test('etcd never gets the password as a header, whatever becomes of its authentication', async (t) => {
  const { setup, leaked, requestAll } = await start(t, {});
  for (const change of [{}, { hasAuth: true }, { token: 'second.2' }, { hasAuth: false }]) {
    Object.assign(setup, change);
    assert.deepEqual([await requestAll(), leaked], [[], []], JSON.stringify(change));
  }
});

test('a learner’s refusal causes no login, which it would refuse too', () => {
  assert.equal(credentialWanted(null, 400, 'etcdserver: rpc not supported for learner'), null);
});

for (const status of [401, 403])
  test(`a proxy that answers ${status} gets the password, and has to ask only once`, async (t) => {
    const { challenged, requestAll } = await start(t, { challenge: () => status });
    assert.deepEqual(await requestAll(), []);
    assert.notDeepEqual(challenged.splice(0), []);
    assert.deepEqual([await requestAll(), challenged], [[], []]);
  });

test('a proxy gets the password only at the paths that it protects', async (t) => {
  const { leaked, requestAll } = await start(t, {
    hasAuth: true,
    challenge: (path) => (path === '/metrics' ? 401 : null),
  });
  assert.deepEqual([await requestAll(), await requestAll(), leaked], [[], [], []]);
});
