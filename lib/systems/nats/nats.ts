import type { Clients } from '#lib/consensus/readings/adapter.ts';
import { addressAt } from '#lib/consensus/readings/client-addresses.ts';
import type { Rules } from '#lib/consensus/readings/rules.ts';
import { faultIn } from '#lib/model/clusters/stated-fault.ts';
import { hostOf } from '#lib/model/targets/host-port.ts';

import { gauge, rate, UNDER_REPLICATED } from '../key-charts.ts';
import type { System } from '../system.ts';
import { inspections } from './inspections.ts';

import { KUBERNETES } from './kubernetes.ts';
import { losses } from './losses.ts';
import { rules } from './rules.ts';
import { HEALTH_STATES, OFF, RAFT_STATES, VARZ_STATES } from './states.ts';
import { hasSingleCopy, largestStreamsIn, memoryStreamsIn, SILENT_MS, streamsIn } from './streams.ts';
import { unheardPeers } from './unheard.ts';

/** A server with JetStream that accepts no other servers has no meta group, and leads itself. */
const alone: Rules<'isAlone' | 'ownName'> = {
  isAlone: [
    { json: 'jetstream.meta.cluster_size', map: { '~.*': false } },
    { json: 'cluster.cluster_port', map: { '~.*': false } },
    { json: 'jetstream.config.max_storage', map: { '~.*': true } },
  ],
  ownName: { join: [{ field: 'isAlone' }, { json: 'server_name' }], capture: '^true (.+)$' },
};

/** With gateways or leaf nodes, the meta group may span several clusters, and so has no one name. */
const group: Rules = {
  groupId: {
    derive: ({ clusterName, hasFarPeers }) =>
      typeof clusterName === 'string' && hasFarPeers !== true ? clusterName : null,
  },
};

/** `/varz` responds as long as the server runs. Others call it by its name, or by an id that changes with every start. */
export const server: Rules<
  'name' | 'port' | 'connections' | 'maxConnections' | 'listensAt' | 'hasFarPeers' | 'clusterName'
> = {
  name: { json: 'server_name' },
  memberId: { field: 'name' },
  otherId: { json: 'server_id' },
  port: [{ json: 'http_port', map: { 0: null } }, { json: 'https_port' }],
  listensAt: { json: 'port' },
  // Behind a proxy or a mapping of ports, that port may lead to another server.
  clientPort: {
    derive: ({ url, port, listensAt }) =>
      URL.parse(String(url))?.port === String(port) && typeof listensAt === 'number' ? listensAt : 0,
  },
  hasFarPeers: ['gateway.port', 'leaf.port', 'leaf.remotes[0].urls[0]'].map((json) => ({
    json,
    map: { '~.*': true },
  })),
  clusterName: { json: 'cluster.name' },
  states: { table: VARZ_STATES },
  startedAt: { json: 'start', ms: 'time' },
  connections: { json: 'connections' },
  // A negative limit keeps all clients away on purpose.
  maxConnections: { json: 'max_connections' },
  turnsAway: {
    derive: ({ connections, maxConnections }) =>
      Number(maxConnections) > 0 &&
      Number(connections) >= Number(maxConnections) &&
      'max_connections is reached',
  },
  quorate_nats_slow_consumers_total: { json: 'slow_consumers' },
  quorate_nats_jetstream_storage_bytes: { json: 'jetstream.stats.storage' },
  quorate_nats_jetstream_storage_limit_bytes: { json: 'jetstream.config.max_storage' },
  version: { json: 'version' },
  limits: {
    resources: [
      {
        resource: 'quota',
        used: { json: 'jetstream.stats.storage' },
        allowed: { json: 'jetstream.config.max_storage' },
      },
      {
        resource: 'memory',
        used: { json: 'jetstream.stats.memory' },
        allowed: { json: 'jetstream.config.max_memory' },
      },
      { resource: 'connections', used: { field: 'connections' }, allowed: { field: 'maxConnections' } },
      // Only other servers see this one.
      {
        resource: 'certificate',
        part: { const: 'cluster.tls' },
        expiresAt: { json: 'cluster.tls_cert_not_after', ms: 'time' },
      },
    ],
  },
};

const varz: Rules = {
  ...server,
  ...alone,
  leader: { field: 'ownName' },
  role: { field: 'ownName', map: { '~.*': 'leader' } },
};

/**
 * `/raftz` of 2.10 and later: the meta group, which places streams and consumers. Members have ids here, derived from
 * their names. Only the leader knows when it last heard from each peer.
 */
const raftz: Rules = {
  ...group,
  memberId: { json: '[*]._meta_.id' },
  leader: { json: '[*]._meta_.leader' },
  // JetStream shuts itself down when its disk is full, and the server goes on without it.
  nativeRole: [
    { json: '[*]._meta_.state' },
    { derive: (_fields, { term, nativeRole }) => (term != null || nativeRole === OFF ? OFF : null) },
  ],
  role: {
    field: 'nativeRole',
    map: { LEADER: 'leader', FOLLOWER: 'follower', CANDIDATE: 'candidate', [OFF]: 'candidate' },
    mapDefault: 'unknown',
  },
  term: { json: '[*]._meta_.term' },
  termText: { field: 'term' },
  commitIndex: { json: '[*]._meta_.committed' },
  appliedIndex: { json: '[*]._meta_.applied' },
  members: {
    lists: [
      { members: '[*]._meta_', fields: { id: { json: 'id' }, name: { field: 'name' } } },
      // A server has no name here until it was seen since this one started.
      {
        members: '[*]._meta_.peers[entries]',
        fields: { id: { json: 'key' }, name: { json: 'value.name' } },
      },
    ],
  },
  peers: {
    peers: { json: '[*]._meta_[?state=LEADER].peers[entries]' },
    fields: {
      id: { json: 'key' },
      up: { json: 'value.last_seen', ms: 'duration', below: SILENT_MS },
      lastHeardMs: { json: 'value.last_seen', ms: 'duration' },
    },
  },
  unheard: { derive: unheardPeers },
  quorate_nats_meta_peers_unheard: {
    derive: ({ role, unheard }) => (role === 'leader' && Array.isArray(unheard) ? unheard.length : 0),
  },
  // An observer never stands for election.
  standby: { json: '[*]._meta_.observer', map: { true: 'unfit' }, mapDefault: null },
  states: { table: RAFT_STATES },
};

/**
 * The same from `/varz`, without terms. The leader's `current` stays true for ten seconds after a peer's failure, and a
 * leader without a quorum may name itself for ever.
 */
const meta: Rules = {
  ...group,
  memberId: { json: 'server_name' },
  ...alone,
  leader: [{ json: 'jetstream.meta.leader' }, { field: 'ownName' }],
  role: [
    { field: 'leader', eq: { field: 'memberId' }, map: { true: 'leader', false: 'follower' } },
    { json: 'jetstream.meta.cluster_size', map: { '~.*': 'candidate' } },
  ],
  nativeRole: { field: 'role', map: { candidate: 'no-leader' } },
  voterCount: { json: 'jetstream.meta.cluster_size' },
  denial: [
    { field: 'role', map: { '~.*': false } },
    { json: 'server_id', map: { '~.*': 'it has no JetStream meta group' } },
  ],
  peers: {
    peers: { json: 'jetstream.meta.replicas[*]' },
    fields: {
      id: { json: 'name' },
      up: [
        { json: 'offline', map: { true: false }, mapDefault: null },
        // Zero: not heard since this server started.
        { json: 'active', map: { 0: null }, scale: 1e-6, below: SILENT_MS },
      ],
      lastHeardMs: { json: 'active', map: { 0: null }, scale: 1e-6 },
    },
  },
};

const routez: Rules<'routes' | 'routed'> = {
  routes: { json: 'num_routes' },
  routed: { strings: 'routes[*].remote_name' },
  /** Servers don't advertise their monitoring ports, which are usually the same. */
  contacts: {
    members: 'routes[*]',
    fields: { id: { json: 'remote_name' }, urls: { host: { json: 'ip' }, port: { field: 'port' } } },
  },
  peers: {
    peers: { json: 'routes[*]' },
    fields: { id: { json: 'remote_id' }, rttMs: { json: 'rtt', ms: 'duration' } },
  },
};

export const healthz: Rules<'reason'> = {
  health: { json: 'status', map: { ok: 'up' }, mapDefault: 'degraded' },
  states: { table: HEALTH_STATES },
  reason: { json: 'error' },
  lastError: { field: 'reason' },
  storageError: {
    derive: ({ reason }) =>
      typeof reason === 'string' && faultIn(reason)?.startsWith('disk-') === true ? reason : null,
  },
  quorate_nats_healthy: { json: 'status', map: { ok: 1 }, mapDefault: 0 },
};

const STATUS = { parse: 'json', intervalMs: 500, calmMs: 1000, timeoutMs: 1000, okStatus: [200] } as const;

export const ENDPOINTS = {
  varz: { path: '/varz', parse: 'json', intervalMs: 1000, timeoutMs: 1000, okStatus: [200] },
  raftz: { path: '/raftz?group=_meta_', ...STATUS },
  meta: { path: '/varz', ...STATUS, insteadOf: 'raftz' },
  routez: { path: '/routez', parse: 'json', intervalMs: 5000, timeoutMs: 1000, okStatus: [200] },
  jsz: { path: '/jsz?streams=true', parse: 'json', intervalMs: 3000, timeoutMs: 2500, okStatus: [200] },
  // Several times as large, and a stream never changes its kind of storage.
  storage: {
    path: '/jsz?streams=true&config=true',
    parse: 'json',
    intervalMs: 30_000,
    timeoutMs: 2500,
    okStatus: [200],
    optional: true,
  },
  healthz: { path: '/healthz', parse: 'json', intervalMs: 10_000, timeoutMs: 2500, okStatus: [200, 503] },
} as const satisfies System['endpoints'];

export const CLIENTS: Clients = {
  writers: 'any',
  hasRead: true,
  write: 'own',
  hasOwnLogin: true,
  addressOf: (probed, { clientPort }) =>
    typeof clientPort === 'number' && clientPort > 0 ? addressAt(hostOf(probed), clientPort) : null,
};

/** NATS 2.9 and later, by the monitoring port. Servers without JetStream are read as `natsCore`. */
export const nats: System = {
  id: 'nats',
  name: 'NATS',
  tried: 'NATS 2.9, 2.11, 2.15',
  form: {
    writeGrant:
      'publish: ["quorate-write-check", "$JS.API.STREAM.INFO.quorate-write-check", "$JS.API.STREAM.CREATE.quorate-write-check"]',
  },
  kubernetes: KUBERNETES,
  settings: ['nats'],
  charts: [
    gauge('chart.storage', 'quorate_nats_jetstream_storage_bytes', {
      unit: 'bytes',
      limit: 'quorate_nats_jetstream_storage_limit_bytes',
    }),
    rate('chart.slow-consumers', 'quorate_nats_slow_consumers_total'),
    UNDER_REPLICATED,
  ],
  rules,
  protocol: 'raft',
  endpoints: ENDPOINTS,
  clients: CLIENTS,
  liveness: 'varz',
  measures: ['connections'],
  fields: {
    raftz,
    meta,
    varz,
    routez,
    jsz: { groups: { derive: (_fields, _before, body) => streamsIn(body) }, ...losses },
    storage: {
      memoryGroups: { derive: (_fields, _before, body) => memoryStreamsIn(body) },
      limits: { derive: (_fields, _before, body) => largestStreamsIn(body) },
      risks: {
        derive: ({ isAlone }, _before, body) =>
          isAlone !== true && hasSingleCopy(body) ? 'single-copy' : null,
      },
    },
    healthz,
  },
  groups: 'stream',
  groupMajorities: 'held',
  termKind: 'term',
  leadership: 'named',
  electionTimeoutMs: 5000,
  peerSilenceMs: 5000,
  inspections,
  commands: {
    requests: 'GET /healthz',
    replication: 'GET /healthz',
    election: 'GET /jsz',
  },
};
