import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { planOf } from '#lib/detection/plan.ts';
import type { ProbeTarget } from '#lib/model/targets/probe-target.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import { serveDenyingMysql, serveTcp } from '#lib/probes/testdata/greeting-servers.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { loadConfig } from '#lib/settings/load.ts';

import { serveMongodb } from './mongodb/testdata/server.ts';
import { probeOnce } from './service/probe-once.ts';
import { createProber } from './service/probers.ts';
import { checkOnce } from './testdata/client-check.ts';
import { record, SERVERS } from './testdata/login-servers.ts';

const count = (text: string, pattern: RegExp): number => text.match(pattern)?.length ?? 0;
const response = (status: number, body = ''): string =>
  `HTTP/1.1 ${status} X\r\ncontent-length: ${body.length}\r\nconnection: close\r\n\r\n${body}`;

/** Answers the first bytes of each connection, and counts the logins among them. */
const replying = (login: RegExp, reply: (request: string) => string) => async (t: TestContext) => {
  const server = await serveTcp(t, (socket) =>
    socket.once('data', (bytes) => socket.end(reply(String(bytes)))),
  );
  return { ...server, logins: () => count(server.seen.received, login) };
};
const recording = (login: RegExp, start: () => Promise<number>) => async () => {
  const { port, sent } = await record(await start());
  return { address: `127.0.0.1:${port}`, logins: () => count(sent.join(), login) };
};

const web = replying(/authorization:/gi, () => response(401));
const redis = replying(
  /AUTH /g,
  (request) => `${request.includes('AUTH') ? '-WRONGPASS no\r\n' : ''}-NOAUTH no\r\n`,
);
const mysql = async (t: TestContext) => {
  const server = await serveDenyingMysql(t);
  return { ...server, logins: () => server.counts.users.length };
};

/** A system for each way to log in. */
const REFUSING = {
  raft: web,
  elasticsearch: web,
  consul: web,
  etcd: replying(/authenticate/g, (request) =>
    request.includes('/v3/')
      ? response(400, '{"message":"etcdserver: authentication failed"}')
      : response(200),
  ),
  redis,
  'redis-cluster': redis,
  galera: mysql,
  mysql,
  'mysql-group-replication': mysql,
  kafka: recording(/\0quorate\0old/g, () => SERVERS.kafka('new')),
};

const targetsOf = (system: string, address: string): ProbeTarget[] => {
  const writes = ['consul', 'etcd', 'redis', 'redis-cluster', 'kafka'].includes(system);
  const cluster = {
    name: 'a',
    system,
    members: [{ node: address, address }],
    basic_auth: { username: 'quorate', password: 'old' },
    ...(writes ? { write_check: { address } } : {}),
  };
  const loaded = loadConfig(JSON.stringify({ clusters: [cluster] }), 'q.yml');
  assert.ok(loaded.ok, JSON.stringify(loaded));
  const nothing = { discovered: new Map(), pushed: new Map(), without: new Set<string>() };
  const { probes } = planOf(loaded.config, { ...nothing, found: () => null, leader: () => address });
  return probes.map(({ target }) => target);
};

for (const [system, start] of Object.entries(REFUSING))
  test(`${system}: all probes and checks together repeat a refused login ever more rarely, and at once after a reload`, async (t) => {
    const { address, logins } = await start(t);
    let now = 0;
    const options = { clock: { wall: () => now, mono: () => now }, connector: createConnector() };
    const targets = targetsOf(system, address);
    // Each has a new prober, as after a change of the leader.
    const round = async (): Promise<void> => {
      for (const target of targets) await probeOnce(target, 60_000, options);
    };
    for (; now < 3_600_000; now += now < 60_000 ? 2000 : 60_000) await round();
    const before = logins();
    assert.ok(before >= 5 && before <= 18, `${before} logins in an hour`);
    options.connector.gate.endWaits();
    await round();
    assert.ok(logins() > before);
  });

test('during a pause, the refusal stands only while the server is there', async (t) => {
  for (const system of ['raft', 'redis'] as const) {
    const { address, stop, logins } = await REFUSING[system](t);
    let now = 0;
    const prober = createProber(targetsOf(system, address)[0] ?? assert.fail(), {
      clock: { wall: () => now, mono: () => now },
      connector: createConnector(),
      onReset: () => undefined,
    });
    t.after(() => prober.close());
    const probe = () => new Promise<ProbeAnswer>((done) => void prober.probe(false, done));
    const said = ({ outcome, error, body }: ProbeAnswer) => [outcome, error, String(body)];
    const refusal = said(await probe());
    for (; now < 130_000; now += 5000) assert.deepEqual(said(await probe()), refusal);
    assert.ok(logins() <= 7);
    stop();
    assert.equal((await probe()).outcome, 'refused');
  }
});

test('a client check reports a password that was changed, which a held connection wouldn’t notice', async () => {
  const access = { authorization: `Basic ${btoa('quorate:old')}`, tls: null };
  const { port } = await serveMongodb(() => ({ ok: 0, code: 18, errmsg: 'Authentication failed.' }));
  for (const target of [
    { system: 'kafka', port: await SERVERS.kafka('new') },
    { system: 'mongodb', port },
  ])
    assert.equal((await checkOnce({ ...target, access })).isLoginRefused, true, target.system);
});
