import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { after, test } from 'node:test';

import { listsMembers } from '#lib/consensus/readings/adapter.ts';
import { planOf } from '#lib/detection/plan.ts';
import type { Circumstances } from '#lib/detection/plan.ts';
import { createSeeds } from '#lib/detection/service/seeds.ts';
import { createScrapeClient } from '#lib/metrics/scrape/scrape-client.ts';
import { toNodeId } from '#lib/model/clusters/node.ts';
import { CLIENT_ENDPOINT, WRITE_ENDPOINT } from '#lib/model/targets/client-check.ts';
import type { ProbeSpec } from '#lib/model/targets/probe.ts';
import { systemClock as clock } from '#lib/runtime/clock.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import type { Config } from '#lib/settings/config.ts';
import { loadConfig } from '#lib/settings/load.ts';
import { openObjects } from '#lib/storage/objects.ts';
import { openAddedTargets } from '#lib/targets/added-targets.ts';
import { accessOf, settingsOf } from '#lib/targets/credentials.ts';
import { parseAddress, probeAddress } from '#lib/targets/probe-address.ts';

import { serveNats } from './nats/testdata/server.ts';
import { serveAmqp } from './rabbitmq/testdata/server.ts';
import { systemOf, SYSTEMS } from './registry.ts';
import { probeOnce } from './service/probe-once.ts';
import type { System } from './system.ts';
import { record, serveHttp, SERVERS } from './testdata/login-servers.ts';

/** The bytes of each form in which a secret may be sent. */
const FORMS: Readonly<Record<string, (secret: string) => string>> = {
  Basic: (secret) => `\r\nauthorization: Basic ${btoa(`quorate:${secret}`)}\r\n`,
  Bearer: (secret) => `\r\nauthorization: Bearer ${secret}\r\n`,
  'etcd login': (secret) => `\r\n\r\n{"name":"quorate","password":"${secret}"}`,
  'AUTH with user': (secret) => `AUTH "quorate" "${secret}"\r\n`,
  AUTH: (secret) => `AUTH "${secret}"\r\n`,
  'digest with user': (secret) => `digest\0\0\0${String.fromCharCode(secret.length + 8)}quorate:${secret}`,
  digest: (secret) => `digest\0\0\0${String.fromCharCode(secret.length + 1)}:${secret}`,
  PLAIN: (secret) => `\0quorate\0${secret}`,
  OAUTHBEARER: (secret) => `\x01auth=Bearer ${secret}\x01`,
  AuthKey: (secret) => `AuthKey\xd9${String.fromCharCode(secret.length)}${secret}`,
  'NATS password': (secret) => `"user":"quorate","pass":"${secret}"`,
  'PLAIN without user': (secret) => `\0\0${secret}`,
  'PostgreSQL password': (secret) => `p\0\0\0${String.fromCharCode(secret.length + 5)}${secret}\0`,
};

type Kind = 'password' | 'token';
type Row = readonly [server: keyof typeof SERVERS, password: string[], token: string[]];

/** What each system gets without a proxy that asks. Logins by a challenge, as in MySQL and MongoDB, reveal nothing. */
const EXPECTED: Readonly<Record<string, Row>> = {
  alertmanager: ['http', ['Basic'], []],
  ceph: ['ceph', [], []],
  'clickhouse-keeper': ['zookeeper', [], []],
  cloudnativepg: ['http', [], []],
  cockroachdb: ['http', [], []],
  consul: ['http', [], ['Bearer']],
  elasticsearch: ['http', ['Basic'], ['Bearer']],
  etcd: ['etcd', ['etcd login'], ['Bearer']],
  galera: ['mysql', [], []],
  kafka: ['kafka', ['PLAIN'], ['OAUTHBEARER']],
  'kafka-exporter': ['http', ['Basic'], []],
  'kafka-jmx': ['http', ['Basic'], []],
  'kubernetes-controllers': ['http', [], ['Bearer']],
  mongodb: ['mongodb', [], []],
  mysql: ['mysql', [], []],
  'mysql-group-replication': ['mysql', [], []],
  nats: ['http', [], []],
  nomad: ['http', [], ['Bearer']],
  patroni: ['http', [], []],
  paxos: ['http', ['Basic'], ['Bearer']],
  postgresql: ['postgresql', ['PostgreSQL password'], []],
  rabbitmq: [
    'http',
    ['Basic at 15672', 'PLAIN at the AMQP port'],
    ['Bearer at 15672', 'PLAIN without user at the AMQP port'],
  ],
  raft: ['http', ['Basic'], ['Bearer']],
  redis: ['redis', ['AUTH with user'], ['AUTH']],
  'redis-cluster': ['redis', ['AUTH with user'], ['AUTH']],
  redpanda: ['http', ['Basic'], ['Bearer']],
  scylladb: ['http', [], []],
  serf: ['serf', [], ['AuthKey']],
  tikv: ['http', [], []],
  vault: ['http', [], ['Bearer']],
  zookeeper: ['zookeeper', ['digest with user'], ['digest']],
};

const TIMEOUT_MS = 30_000;
const newSecret = (): string => `${randomUUID()}/+`;

/** As it is, in a URL, in hexadecimal, and in Base64 at each of the three offsets. */
const encodingsOf = (secret: string): string[] => [
  secret,
  encodeURIComponent(secret),
  Buffer.from(secret).toString('hex'),
  ...[0, 1, 2].map((offset) => btoa(secret.slice(offset, offset + 30))),
];

/** @returns the names of the forms, or the bytes of a connection that has the secret in none of them */
const formsIn = (sent: readonly string[], secret: string): string[] =>
  sent.flatMap((bytes) => {
    const found = Object.entries(FORMS).filter(([, form]) => bytes.includes(form(secret)));
    const rest = found.reduce((text, [, form]) => text.replaceAll(form(secret), '\r\n'), bytes);
    return encodingsOf(secret).some((each) => rest.includes(each)) ? bytes : found.map(([name]) => name);
  });

const configOf = (...clusters: object[]): Config => {
  const loaded = loadConfig(JSON.stringify({ clusters }), 'quorate.yml');
  assert.ok(loaded.ok, JSON.stringify(loaded));
  return loaded.config;
};

/** A member whose ports all lead to servers of this test, and a new secret for it. */
const startMember = async (
  kind: Kind,
  start: (secret: string) => Promise<number>,
  startOthers = SERVERS.http,
) => {
  const secret = newSecret();
  const own = await record(await start(secret));
  const database = await record(await SERVERS.postgresql());
  const nats = await record((await serveNats()).port);
  const amqp = await record((await serveAmqp()).port);
  const http = await startOthers();
  const fixed = { 8080: await record(http), 15_672: await record(http) };
  const taps = new Map([own, database, nats, amqp].map((tap) => [tap.port, tap]));
  for (const [port, tap] of Object.entries(fixed)) taps.set(Number(port), tap);
  const direct = createConnector();
  const connector: Connector = {
    ...direct,
    tcp: (host, port, ...rest) =>
      direct.tcp(host, taps.get(port)?.port ?? assert.fail(`port ${port}`), ...rest),
  };
  const names = {
    [database.port]: 'the database',
    [nats.port]: 'the client port',
    [amqp.port]: 'the AMQP port',
  };
  const placeOf = (port: number): string => (port === own.port ? '' : ` at ${names[port] ?? port}`);
  return {
    address: `127.0.0.1:${own.port}`,
    databaseAddress: `127.0.0.1:${database.port}`,
    natsPort: nats.port,
    amqpAddress: `127.0.0.1:${amqp.port}`,
    connector,
    credentials: kind === 'token' ? { token: secret } : { username: 'quorate', password: secret },
    forms: (of: string = secret): string[] =>
      [
        ...new Set(
          [...taps].flatMap(([port, { sent }]) => formsIn(sent, of).map((form) => form + placeOf(port))),
        ),
      ].toSorted(),
  };
};
type Member = Awaited<ReturnType<typeof startMember>>;

const querySeeds = async (config: Config, { connector }: Member): Promise<void> => {
  const { promise, resolve } = Promise.withResolvers<unknown>();
  const seeds = createSeeds({ clock, connector, onFound: resolve, onForeignMember: () => undefined });
  seeds.sync(config);
  await promise;
  seeds.close();
};

/** The probes of a member, whatever it may report and lack. */
const probesOf = (
  config: Config,
  { address, databaseAddress, natsPort }: Member,
  { clients }: System,
): ProbeSpec[] => {
  const clientAddresses = [`${clients?.hasOwnLogin === true ? databaseAddress : address} ${address} 1`];
  const known = { clientAddresses, clientPort: natsPort, memberId: '1', setting: 'a', saveSetting: 'b' };
  const circumstances: Circumstances = {
    discovered: new Map(),
    pushed: new Map(),
    without: new Set(),
    found: () => null,
    leader: () => toNodeId(address),
    known: () => known,
  };
  const { probes } = planOf(config, circumstances);
  const without = new Set(probes.map(({ key }) => key));
  const others = planOf(config, { ...circumstances, without, known: () => ({ ...known, group: 'a' }) });
  const asSentinel = planOf(config, { ...circumstances, known: () => ({ ...known, group: 'a' }) });
  // CloudNativePG's database always has the usual port.
  const port = Number(databaseAddress.split(':')[1]);
  return [...probes, ...others.probes, ...asSentinel.probes].map((probe) =>
    probe.target.kind === 'client' && probe.target.port === 5432
      ? { ...probe, target: { ...probe.target, port } }
      : probe,
  );
};

/** Scrapes the member as for a cluster that was added in the UI, with its metrics. @returns the status */
const scrape = async (
  { id }: System,
  { address, credentials, connector }: Member,
): Promise<number | null> => {
  const folder = mkdtempSync(`${tmpdir()}/quorate-credentials-`);
  after(() => rmSync(folder, { recursive: true }));
  const added = openAddedTargets(await openObjects(folder), () => 0);
  const target = { kind: id, name: 'a', scheme: 'http', path: '/', address, actor: null } as const;
  await added.add([{ ...target, credentials, keepMetrics: true }], configOf());
  const { access } = added.beside(configOf()).scrapes[0] ?? assert.fail();
  const url = new URL(`http://${address}/metrics`);
  const client = createScrapeClient(url.origin, access, connector, clock.mono);
  return new Promise<number | null>((resolve) => {
    client.get({ url, headers: {}, maxBytes: 1000 }, (result) => resolve(result.ok ? result.status : null));
  }).finally(() => client.close());
};

/** Sends every request that Quorate has for a system. @returns those that end with an HTTP status of 401 */
const requestAll = async (
  system: System,
  member: Member,
  databasePassword = newSecret(),
): Promise<string[]> => {
  const { id, clients } = system;
  const { address, credentials, connector } = member;
  const cluster = {
    name: 'a',
    system: id,
    ...settingsOf(credentials),
    ...(clients?.write && { write_check: clients.write === 'request' ? { path: '/write' } : {} }),
    ...(id === 'rabbitmq' && { write_check: { address: member.amqpAddress } }),
    ...(clients?.hasOwnLogin && {
      [id === 'nats' ? 'nats' : 'postgresql']: settingsOf({
        username: 'quorate',
        password: databasePassword,
      }),
    }),
  };
  const listed = configOf({ ...cluster, members: [{ address }] });
  const seeded = listsMembers(system) ? configOf({ ...cluster, seeds: [address] }) : null;
  if (seeded !== null) await querySeeds(seeded, member);
  const probes = new Map(
    [listed, seeded ?? listed].flatMap((config) =>
      probesOf(config, member, system).map((probe) => [probe.key.split('/').at(-1) ?? '', probe] as const),
    ),
  );
  // RabbitMQ is read only at its usual port, with the same login as for the write.
  const hasRead = id === 'rabbitmq' ? undefined : clients?.hasRead;
  const checks = [hasRead && CLIENT_ENDPOINT, clients?.write && WRITE_ENDPOINT].flatMap((name) => name ?? []);
  assert.deepEqual(
    [...Object.keys(system.endpoints), ...checks].filter((name) => !probes.has(name)),
    [],
  );
  const denied: string[] = [];
  for (const [name, { target }] of probes) {
    const { status, error } = await probeOnce(target, TIMEOUT_MS, { clock, connector });
    if (status === 401 || error?.endsWith('answered 401') === true) denied.push(name);
  }
  if (system.form?.servesMetrics === true && (await scrape(system, member)) === 401) denied.push('scrape');
  return denied;
};

const startProxy = (): Promise<number> =>
  serveHttp((_path, authorization) => (authorization === undefined ? [401] : [200]));

for (const system of SYSTEMS) {
  const { id } = system;
  const rowOf = (): Row => EXPECTED[id] ?? assert.fail(`add ${id} to the table`);

  test(`${id} gets a password or a token only in the form that it expects`, async () => {
    const [server, password, token] = rowOf();
    for (const [kind, expected] of [
      ['password', password],
      ['token', token],
    ] as const) {
      const member = await startMember(kind, SERVERS[server]);
      const databasePassword = newSecret();
      await requestAll(system, member, databasePassword);
      assert.deepEqual(member.forms(), expected, kind);
      assert.deepEqual(
        member.forms(databasePassword),
        {
          patroni: ['PostgreSQL password at the database'],
          cloudnativepg: ['PostgreSQL password at the database'],
          nats: ['NATS password at the client port'],
        }[id] ?? [],
      );
    }
  });

  if (!Object.values(system.endpoints).some((endpoint) => 'path' in endpoint && endpoint.optional !== true))
    continue;

  test(`a proxy in front of ${id} gets what it asks for, and the target of a redirect gets nothing`, async () => {
    const startAs = (kind: Kind, start: () => Promise<number>): Promise<Member> =>
      startMember(kind, start, start);
    for (const kind of ['password', 'token'] as const)
      assert.deepEqual(await requestAll(system, await startAs(kind, startProxy)), [], kind);
    const elsewhere = await record(await startProxy());
    const location = `http://127.0.0.1:${elsewhere.port}/`;
    const member = await startAs('password', () => serveHttp(() => [302, '', { location }]));
    await requestAll(system, member);
    assert.deepEqual(formsIn(elsewhere.sent, member.credentials.password ?? ''), []);
  });
}

test('a proxy may ask with 401, 403 or its login page, but not at a port where another service may be', async () => {
  const [tikv = assert.fail(), zookeeper = assert.fail()] = ['tikv', 'zookeeper'].flatMap(
    (id) => systemOf(id) ?? [],
  );
  for (const status of [401, 403, 302]) {
    const start = (): Promise<number> =>
      serveHttp((path, authorization) => {
        if (path === '/login') return [200, '', { 'content-type': 'text/html' }];
        return authorization === undefined ? [status, '', { location: '/login' }] : [200];
      });
    for (const request of [requestAll, scrape]) {
      const member = await startMember('password', start);
      await request(tikv, member);
      assert.deepEqual(member.forms(), ['Basic']);
    }
    const member = await startMember('password', SERVERS.zookeeper, start);
    await requestAll(zookeeper, member);
    assert.deepEqual(member.forms(), ['digest with user']);
  }
});

/** As `system: auto` and the form for new targets do. */
const detect = async (start: () => Promise<number>): Promise<string[][]> =>
  Promise.all(
    [
      (member: Member) =>
        querySeeds(
          configOf({ name: 'a', seeds: [member.address], ...settingsOf(member.credentials) }),
          member,
        ),
      ({ address, connector, credentials }: Member) =>
        probeAddress(parseAddress(address) ?? assert.fail(), connector, clock.mono, accessOf(credentials)),
    ].map(async (run) => {
      const member = await startMember('password', start);
      await run(member);
      return member.forms();
    }),
  );

test('detection sends a password only in the form that the address asks for', async () => {
  const cases: readonly (readonly [() => Promise<number>, string[]])[] = [
    [SERVERS.http, []],
    [() => serveHttp(() => [400]), []],
    [SERVERS.etcd, ['etcd login']],
    [SERVERS.zookeeper, []],
    [SERVERS.redis, ['AUTH with user']],
    [startProxy, ['Basic']],
  ];
  assert.deepEqual(
    await Promise.all(cases.map(([start]) => detect(start))),
    cases.map(([, forms]) => [forms, forms]),
  );
});
