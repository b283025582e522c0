import assert from 'node:assert/strict';
import { test } from 'node:test';

import { responding } from '../testdata/responses.ts';
import { simulate } from '../testdata/simulate.ts';

import { nats } from './nats.ts';

/** The client checks of a server that has its monitoring port at 8222, with port and login. */
const checksAt = (port: number): string[] => {
  const seen = new Set<string>();
  simulate(nats, {
    port,
    members: 1,
    endMs: 0,
    settings: { write_check: {}, basic_auth: { username: 'proxy', password: 'p' } },
    respond: responding((_i, path) =>
      path === '/varz' ? { server_name: 'n1', port: 4333, http_port: 8222 } : undefined,
    ),
    serve: (target) => {
      const did = target.write === null ? 'read' : 'write';
      seen.add(`${did} ${target.port} ${target.access.authorization}`);
      return { outcome: 'ok', did };
    },
  });
  return [...seen].toSorted();
};

void test('the port that a server names is checked, without the login for the monitoring port', () => {
  assert.deepEqual(checksAt(8222), ['read 4333 null', 'write 4333 null']);
});

void test('behind a mapping of ports, only the write check runs, to report that it needs an address', () => {
  assert.deepEqual(checksAt(18_222), ['write 18222 null']);
});
