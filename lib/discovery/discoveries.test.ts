import assert from 'node:assert/strict';
import { createSocket } from 'node:dgram';
import { Resolver } from 'node:dns/promises';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { decode, encode } from 'dns-packet';
import type { Answer } from 'dns-packet';

import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';

import { createDiscoveries } from './discoveries.ts';
import type { DiscoveryConfig } from './discovery.ts';
import type { DiscoveryKey } from './registry.ts';

const entryOf = (key: DiscoveryKey, settings: object): DiscoveryConfig => ({
  key,
  settings,
  folder: '/',
  access: OPEN_ACCESS,
  areAddresses: false,
});

/** Follows one entry. @returns its groups and errors whenever they change */
const follow = async (
  t: TestContext,
  entry: DiscoveryConfig,
  resolver?: Resolver,
): Promise<() => Promise<{ targets: string[]; labels: object[]; errors: readonly string[] }>> => {
  const stopping = new AbortController();
  t.after(() => stopping.abort());
  let changed = Promise.withResolvers<void>();
  const discoveries = createDiscoveries({
    connector: createConnector(),
    ...(resolver === undefined ? {} : { resolver }),
    onChange: () => changed.resolve(),
    signal: stopping.signal,
  });
  await discoveries.configure([entry]);
  return async () => {
    await changed.promise;
    changed = Promise.withResolvers<void>();
    const groups = discoveries.groupsOf(entry);
    return {
      targets: groups.flatMap(({ targets }) => targets),
      labels: groups.map(({ labels }) => labels),
      errors: discoveries.errorsOf(entry),
    };
  };
};

/** Serves JSON. @param respond the body for a request; null: an error */
const serve = async (t: TestContext, respond: (request: IncomingMessage) => unknown): Promise<string> => {
  const server = createServer((request, response) => {
    const body = respond(request);
    response.writeHead(body === null ? 500 : 200, { 'content-type': 'application/json' });
    response.end(JSON.stringify(body));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  t.after(() => server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
};

test('targets from a URL follow its answers, and stay while it fails', async (t) => {
  let body: unknown = [{ targets: ['10.0.0.1:9100'], labels: { zone: 'a' } }];
  let interval: unknown;
  const address = await serve(t, ({ headers }) => {
    interval = headers['x-prometheus-refresh-interval-seconds'];
    return body;
  });
  const url = `http://${address}/targets`;
  const next = await follow(t, entryOf('http_sd_configs', { url, refresh_interval: '20ms' }));
  const first = { targets: ['10.0.0.1:9100'], labels: [{ zone: 'a', __meta_url: url }], errors: [] };
  assert.deepEqual(await next(), first);
  assert.equal(interval, '0.02');
  body = null;
  assert.deepEqual(await next(), { ...first, errors: [`http://${address} answered 500`] });
  body = { targets: [] };
  assert.match((await next()).errors.join(), /didn’t answer with a list of target groups/);
  body = [{ targets: null }, { targets: [7, '10.0.0.1:9100'], labels: { rack: null } }];
  const odd = await next();
  assert.deepEqual(
    [odd.targets, odd.errors],
    [first.targets, [`http://${address}: 1.targets.0: this target is left out: write host:port`]],
  );
  body = [];
  assert.deepEqual(await next(), { targets: [], labels: [], errors: [] });
});

/** Consul documentation, "List Services" and "List Service Instances for Service". */
test('services in Consul are targets, with their tags and health', async (t) => {
  const asked: string[] = [];
  const address = await serve(t, ({ url = '', headers }) => {
    asked.push(`${url} ${String(headers['x-consul-token'])} ${headers.authorization}`);
    if (url.startsWith('/v1/catalog/services')) return { consul: [], db: ['primary', 'v1'], web: ['v1'] };
    return [
      {
        Node: {
          Node: 'foobar',
          Address: '10.1.10.12',
          Datacenter: 'dc1',
          Meta: { 'instance-type': 't2' },
          TaggedAddresses: { lan: '10.1.10.12' },
        },
        Service: { ID: 'db-1', Service: 'db', Tags: ['primary', 'v1'], Address: '', Port: 8000, Meta: null },
        Checks: [{ Status: 'passing' }, { Status: 'warning' }],
      },
    ];
  });
  const settings = {
    ...{ server: address, token: 'secret', username: 'ann', tags: ['primary'], datacenter: 'dc1' },
    ...{ filter: 'ServiceName != x', health_filter: 'Node.Node != x' },
  };
  const next = await follow(t, entryOf('consul_sd_configs', settings));
  const { targets, labels, errors } = await next();
  assert.deepEqual([targets, errors], [['10.1.10.12:8000'], []]);
  assert.deepEqual(labels, [
    {
      __meta_consul_address: '10.1.10.12',
      __meta_consul_dc: 'dc1',
      __meta_consul_health: 'warning',
      __meta_consul_metadata_instance_type: 't2',
      __meta_consul_namespace: '',
      __meta_consul_node: 'foobar',
      __meta_consul_partition: '',
      __meta_consul_service: 'db',
      __meta_consul_service_address: '',
      __meta_consul_service_id: 'db-1',
      __meta_consul_service_port: '8000',
      __meta_consul_tagged_address_lan: '10.1.10.12',
      __meta_consul_tags: ',primary,v1,',
    },
  ]);
  assert.deepEqual(asked, [
    '/v1/catalog/services?dc=dc1&stale=&filter=ServiceName+%21%3D+x secret Basic YW5uOg==',
    '/v1/health/service/db?dc=dc1&stale=&tag=primary&filter=Node.Node+%21%3D+x secret Basic YW5uOg==',
  ]);
});

/** Response codes of DNS servers (RFC 1035, section 4.1.1). */
const SERVER_FAILURE = 2;
const NAME_ERROR = 3;

/** A DNS server on loopback. @param answers the records of a name, or a response code */
const startDns = async (
  t: TestContext,
  answers: (name: string, type: string) => Answer[] | number,
): Promise<Resolver> => {
  const socket = createSocket('udp4');
  socket.on('message', (message, { port, address }) => {
    const { id = 0, questions = [] } = decode(message);
    const found = questions.map(({ name, type }) => answers(name, type));
    const flags = found.find((each) => typeof each === 'number') ?? 0;
    const records = found.flatMap((each) => (typeof each === 'number' ? [] : each));
    socket.send(encode({ type: 'response', id, flags, questions, answers: records }), port, address);
  });
  socket.bind(0, '127.0.0.1');
  await once(socket, 'listening');
  t.after(() => socket.close());
  const resolver = new Resolver();
  resolver.setServers([`127.0.0.1:${socket.address().port}`]);
  return resolver;
};

test('DNS records are targets: SRV with their own ports, addresses with the configured one', async (t) => {
  const resolver = await startDns(t, (name, type) => {
    if (type === 'SRV')
      return ['a', 'b'].map((host, i) => ({
        name,
        type: 'SRV',
        data: { target: `${host}.example`, port: 9000 + i, priority: 1, weight: 1 },
      }));
    return type === 'AAAA' ? [{ name, type: 'AAAA', data: '2001:db8::1' }] : [];
  });
  const srv = await follow(t, entryOf('dns_sd_configs', { names: ['_web._tcp.example'] }), resolver);
  const { targets, labels } = await srv();
  assert.deepEqual(targets.toSorted(), ['a.example:9000', 'b.example:9001']);
  assert.deepEqual(
    labels.find((each) => JSON.stringify(each).includes('9001')),
    {
      __meta_dns_name: '_web._tcp.example',
      __meta_dns_srv_record_port: '9001',
      __meta_dns_srv_record_target: 'b.example.',
    },
  );
  const v6 = await follow(
    t,
    entryOf('dns_sd_configs', { names: ['x.example'], type: 'AAAA', port: 80 }),
    resolver,
  );
  assert.deepEqual((await v6()).targets, ['[2001:db8::1]:80']);
});

test('a name that cannot be resolved keeps its targets, and the others follow theirs', async (t) => {
  let port = 9000;
  let code = 0;
  const resolver = await startDns(t, (name) => {
    const isOther = name.startsWith('_other');
    if (isOther && code > 0) return code;
    const data = { target: 'a.example', port: isOther ? 1 : port, priority: 1, weight: 1 };
    return [{ name, type: 'SRV', data }];
  });
  const names = ['_web._tcp.example', '_other._tcp.example'];
  const next = await follow(t, entryOf('dns_sd_configs', { names, refresh_interval: '20ms' }), resolver);
  const seen = async () => {
    const { targets, errors } = await next();
    return [...targets, ...errors];
  };
  assert.deepEqual(await seen(), ['a.example:9000', 'a.example:1']);
  code = SERVER_FAILURE;
  const error = 'querySrv ESERVFAIL _other._tcp.example';
  assert.deepEqual(await seen(), ['a.example:9000', 'a.example:1', error]);
  port = 9001;
  assert.deepEqual(await seen(), ['a.example:9001', 'a.example:1', error]);
  code = NAME_ERROR;
  assert.deepEqual(await seen(), ['a.example:9001'], 'a name that doesn’t exist has no targets');
});

test('mail servers, name servers and IPv4 addresses are targets at the configured port', async (t) => {
  const resolver = await startDns(t, (name, type) => {
    if (type === 'MX') return [{ name, type, data: { preference: 10, exchange: 'mail.example' } }];
    return type === 'NS' ? [{ name, type, data: 'ns1.example' }] : [{ name, type: 'A', data: '10.0.0.1' }];
  });
  for (const [type, target, labels] of [
    ['MX', 'mail.example:9100', { __meta_dns_mx_record_target: 'mail.example.' }],
    ['NS', 'ns1.example:9100', { __meta_dns_ns_record_target: 'ns1.example.' }],
    ['A', '10.0.0.1:9100', {}],
  ] as const) {
    const next = await follow(
      t,
      entryOf('dns_sd_configs', { names: ['example'], type, port: 9100 }),
      resolver,
    );
    const found = await next();
    assert.deepEqual([found.targets, found.labels], [[target], [{ __meta_dns_name: 'example', ...labels }]]);
  }
});

/** An instance of a service, as Consul's health endpoint lists it. */
const instanceOf = (address: string, checks: readonly (readonly [id: string, status: string])[]) => ({
  Node: { Node: 'n', Address: '10.0.0.1', Datacenter: 'dc1', Meta: null, TaggedAddresses: null },
  Service: { ID: 'web-1', Service: 'web', Tags: null, Address: address, Port: 80, Meta: {} },
  Checks: checks.map(([CheckID, Status]) => ({ CheckID, Status })),
});

/** Consul documentation, "Health HTTP Endpoint" and `consul maint`. */
test('the health of a Consul service is its worst check, unless it is in maintenance', async (t) => {
  const fine = ['serfHealth', 'passing'] as const;
  const instances = [
    instanceOf('', [fine]),
    instanceOf('', []),
    instanceOf('', [['web', 'warning'], fine, ['disk', 'critical']]),
    instanceOf('', [
      ['disk', 'critical'],
      ['_service_maintenance:web-1', 'critical'],
    ]),
    instanceOf('', [['_node_maintenance', 'critical'], fine]),
  ];
  const address = await serve(t, () => instances);
  const next = await follow(t, entryOf('consul_sd_configs', { server: address, services: ['web'] }));
  const { labels } = await next();
  assert.deepEqual(
    labels.map((each) => /health":"(\w+)/.exec(JSON.stringify(each))?.[1]),
    ['passing', 'passing', 'critical', 'maintenance', 'maintenance'],
  );
});

test('Consul is asked only for the services, places and nodes that the configuration names', async (t) => {
  const asked: string[] = [];
  const address = await serve(t, ({ url = '' }) => {
    asked.push(url);
    return url.includes('/catalog/')
      ? { 'a b': ['x', 'y'], c: ['x'], d: ['y'] }
      : [instanceOf('fd00::7', [])];
  });
  const settings = {
    server: address,
    path_prefix: '/consul',
    namespace: 'team',
    partition: 'eu',
    allow_stale: false,
    node_meta: { rack: 'r1' },
  };
  const where = '?ns=team&partition=eu&node-meta=rack%3Ar1';
  const named = await follow(t, entryOf('consul_sd_configs', { ...settings, services: ['web'] }));
  assert.deepEqual((await named()).targets, ['[fd00::7]:80']);
  assert.deepEqual(asked.splice(0), [`/consul/v1/health/service/web${where}`]);
  const filter = 'ServiceMeta.env == prod';
  const tagged = await follow(t, entryOf('consul_sd_configs', { ...settings, tags: ['x', 'y'], filter }));
  assert.equal((await tagged()).targets.length, 1);
  assert.deepEqual(asked, [
    `/consul/v1/catalog/services${where}&filter=ServiceMeta.env+%3D%3D+prod`,
    `/consul/v1/health/service/a%20b${where}&tag=x&tag=y`,
  ]);
});

test('an entry that stays in the configuration is not read again, and one that is removed is forgotten', async (t) => {
  const reads = new Map<string, number>();
  let again = Promise.withResolvers<void>();
  const address = await serve(t, ({ url = '' }) => {
    reads.set(url, (reads.get(url) ?? 0) + 1);
    if (url === '/often') again.resolve();
    return [{ targets: [`${url.slice(1)}:1`] }];
  });
  const of = (name: string, refresh: string): DiscoveryConfig =>
    entryOf('http_sd_configs', { url: `http://${address}/${name}`, refresh_interval: refresh });
  const stopping = new AbortController();
  t.after(() => stopping.abort());
  let found = 0;
  const all = Promise.withResolvers<void>();
  const discoveries = createDiscoveries({
    connector: createConnector(),
    onChange: () => (found += 1) === 3 && all.resolve(),
    signal: stopping.signal,
  });
  const [once, often, removed] = [of('once', '1h'), of('often', '10ms'), of('removed', '10ms')];
  await discoveries.configure([once, often, removed]);
  await all.promise;
  await discoveries.configure([often, once]);
  const targets = [once, often, removed].map((entry) =>
    discoveries.groupsOf(entry).flatMap((group) => group.targets),
  );
  assert.deepEqual(targets, [['once:1'], ['often:1'], []]);
  const before = reads.get('/removed');
  for (let i = 0; i < 5; i += 1) {
    again = Promise.withResolvers();
    await again.promise;
  }
  assert.equal(reads.get('/once'), 1);
  assert.ok((reads.get('/removed') ?? 0) <= (before ?? 0) + 1, 'at most the request that was on its way');
});

test('an entry that cannot be followed is an error of its own', async (t) => {
  const address = await serve(t, () => [{ targets: ['a:1'], labels: null }]);
  const good = entryOf('http_sd_configs', { url: `http://${address}/` });
  const bad = entryOf('http_sd_configs', { url: 'ftp://example/' });
  const stopping = new AbortController();
  t.after(() => stopping.abort());
  const changed = Promise.withResolvers<void>();
  const discoveries = createDiscoveries({
    connector: createConnector(),
    onChange: () => discoveries.groupsOf(good).length > 0 && changed.resolve(),
    signal: stopping.signal,
  });
  await discoveries.configure([bad, good]);
  await changed.promise;
  assert.deepEqual(discoveries.errorsOf(good), []);
  assert.equal(discoveries.errorsOf(bad).length, 1);
});

interface ContainerChanges {
  readonly mode?: string;
  readonly networks?: readonly string[];
  readonly ports?: readonly object[];
}

/** Serves containers as a Docker Engine does. The address of a container tells its network. */
const followDocker = async (
  t: TestContext,
  containers: Readonly<Record<string, ContainerChanges>>,
  settings: object = {},
): Promise<readonly string[]> => {
  const listed = Object.entries(containers).map(([id, { mode = 'default', networks = [], ports = [] }]) => ({
    Id: id,
    Names: id === 'nameless' ? null : [`/${id}`],
    Ports: ports,
    HostConfig: { NetworkMode: mode },
    NetworkSettings: {
      Networks: Object.fromEntries(
        networks.map((name) => [name, { NetworkID: name, IPAddress: `${id}.${name}` }]),
      ),
    },
  }));
  const address = await serve(t, ({ url = '' }) => (url === '/networks' ? [] : listed));
  const next = await follow(t, entryOf('docker_sd_configs', { host: `tcp://${address}`, ...settings }));
  const { targets, errors } = await next();
  assert.deepEqual(errors, []);
  return targets;
};

test('a container in several networks is one target in the first of them by name, or one in each', async (t) => {
  const containers = {
    db: { networks: ['web', 'bridge', 'cache'] },
    nameless: { networks: ['web'] },
    dns: { networks: ['web'], ports: [{ PrivatePort: 53, Type: 'udp' }] },
  };
  assert.deepEqual(await followDocker(t, containers), ['db.bridge:80', 'dns.web:80']);
  assert.deepEqual(await followDocker(t, containers, { match_first_network: false, port: 9100 }), [
    'db.bridge:9100',
    'db.cache:9100',
    'db.web:9100',
    'dns.web:9100',
  ]);
});

test('containers that share a network have the address of the one it belongs to, if there is one', async (t) => {
  const targets = await followDocker(t, {
    owner: { networks: ['web'] },
    second: { mode: 'container:owner' },
    third: { mode: 'container:second' },
    lost: { mode: 'container:stopped' },
    ring: { mode: 'container:other' },
    other: { mode: 'container:ring' },
  });
  assert.deepEqual(targets, ['owner.web:80', 'owner.web:80', 'owner.web:80']);
});

/** Docker Engine API documentation, `ContainerList` and `NetworkList`. */
test('containers are targets, also through the socket of the Docker Engine', async (t) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-docker-'));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  const containerOf = (id: string, mode: string, network: string, ports: object[]) => ({
    Id: id,
    Names: [`/${id}`],
    Labels: { 'com.example.team': 'db' },
    Ports: ports,
    HostConfig: { NetworkMode: mode },
    NetworkSettings: {
      Networks: network === '' ? {} : { [network]: { NetworkID: `${network}-id`, IPAddress: '172.17.0.2' } },
    },
  });
  const server = createServer(({ url = '' }, response) => {
    const listed = [
      containerOf('web', 'bridge', 'bridge', [
        { PrivatePort: 80, Type: 'tcp' },
        { PrivatePort: 53, Type: 'udp' },
        { IP: '0.0.0.0', PrivatePort: 443, PublicPort: 8443, Type: 'tcp' },
      ]),
      containerOf('agent', 'host', 'host', []),
      containerOf('sidecar', 'container:web', '', [{ PrivatePort: 9100, Type: 'tcp' }]),
    ];
    const known = [
      { Id: 'bridge-id', Name: 'bridge', Scope: 'local', Internal: false, Ingress: false, Labels: null },
    ];
    response.end(JSON.stringify(url.startsWith('/containers/json?filters=') ? listed : known));
  }).listen(path.join(folder, 'docker.sock'));
  await once(server, 'listening');
  t.after(() => server.close());
  const next = await follow(
    t,
    entryOf('docker_sd_configs', { host: `unix://${folder}/docker.sock`, port: 9090 }),
  );
  const { targets, labels, errors } = await next();
  assert.deepEqual(errors, []);
  assert.deepEqual(targets, ['172.17.0.2:80', '172.17.0.2:443', 'localhost', '172.17.0.2:9100']);
  assert.partialDeepStrictEqual(labels[1], {
    __meta_docker_container_name: '/web',
    __meta_docker_container_label_com_example_team: 'db',
    __meta_docker_network_name: 'bridge',
    __meta_docker_port_public: '8443',
  });
});

test('targets of files are known before monitoring begins, and follow every change of the files', async (t) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-files-'));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  const file = path.join(folder, 'a.json');
  const write = (...targets: readonly string[]): void => writeFileSync(file, JSON.stringify([{ targets }]));
  const entry = { ...entryOf('file_sd_configs', { files: ['*.json'] }), folder, areAddresses: true };
  const stopping = new AbortController();
  t.after(() => stopping.abort());
  let changed = Promise.withResolvers<void>();
  const discoveries = createDiscoveries({
    connector: createConnector(),
    onChange: () => changed.resolve(),
    signal: stopping.signal,
  });
  const targets = (): string[] => discoveries.groupsOf(entry).flatMap((group) => group.targets);
  const next = async (change: () => void): Promise<void> => {
    changed = Promise.withResolvers();
    const waiting = setInterval(() => undefined, 1000); // watchers don't keep the process alive
    change();
    await changed.promise;
    clearInterval(waiting);
  };
  write('a:1');
  await discoveries.configure([entry]);
  assert.deepEqual(targets(), ['a:1']);
  assert.deepEqual(discoveries.groupsOf(entry)[0]?.labels, { __meta_filepath: file });
  await next(() => write('a:1', 'b:2', 'no address'));
  assert.deepEqual(targets(), ['a:1', 'b:2']);
  assert.match(discoveries.errorsOf(entry).join(), /a\.json:1: this target is left out/);
  await next(() => rmSync(file));
  assert.deepEqual([targets(), discoveries.errorsOf(entry)], [[], []]);
});

test('an instance or a service that Consul can’t describe is reported, and costs only itself', async (t) => {
  const good = {
    Node: { Node: 'n', Address: '127.0.0.1', Datacenter: 'dc' },
    Service: { ID: 'a', Service: 'a', Address: '', Port: 1 },
    Checks: null,
  };
  const server = await serve(t, ({ url = '' }) => (url.includes('service/a') ? [{}, good] : null));
  const next = await follow(t, entryOf('consul_sd_configs', { server, services: ['a', 'b'] }));
  const { targets, errors } = await next();
  assert.deepEqual(targets, ['127.0.0.1:1']);
  assert.match(errors.join(), /^service a: entry 1 is left out: Node.*service b: .* answered 500$/);
});

test('a catalog with more services than Consul allows connections is read whole', async (t) => {
  const names = Array.from({ length: 250 }, (_, i) => `s${i}`);
  const catalog = Object.fromEntries(names.map((name) => [name, []]));
  const server = createServer(({ url = '' }, response) =>
    response.end(JSON.stringify(url.startsWith('/v1/catalog') ? catalog : [instanceOf('a', [])])),
  ).listen(0, '127.0.0.1');
  server.maxConnections = 50;
  await once(server, 'listening');
  t.after(() => server.close());
  const next = await follow(
    t,
    entryOf('consul_sd_configs', { server: `127.0.0.1:${(server.address() as AddressInfo).port}` }),
  );
  const { targets, errors } = await next();
  assert.deepEqual([targets.length, errors], [names.length, []]);
});

test('Consul’s filter also applies to named services', async (t) => {
  const server = await serve(t, ({ url = '' }) =>
    url.includes('filter=x') ? { web: [] } : [instanceOf('a', [])],
  );
  const next = await follow(
    t,
    entryOf('consul_sd_configs', { server, services: ['web', 'db'], filter: 'x' }),
  );
  assert.equal((await next()).targets.length, 1);
});

test('a container in the host’s network has host_networking_host as its address', async (t) => {
  const containers = { node: { mode: 'host', networks: ['host'] } };
  assert.deepEqual(await followDocker(t, containers, { host_networking_host: 'localhost:9100' }), [
    'localhost:9100',
  ]);
});
