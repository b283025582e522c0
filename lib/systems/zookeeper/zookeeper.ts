import { findJson } from '#lib/consensus/readings/json.ts';
import type { Body, Rule, Rules } from '#lib/consensus/readings/rules.ts';
import { isStrings } from '#lib/consensus/readings/statement.ts';
import { isMembers } from '#lib/model/clusters/reading.ts';

import { gauge, LAG } from '../key-charts.ts';
import type { System } from '../system.ts';
import { inspections } from './inspections.ts';

import { KUBERNETES } from './kubernetes.ts';
import { numberOf, syncing, waiting } from './progress.ts';
import { rules } from './rules.ts';
import { MONITOR_STATES, SRVR_STATES } from './states.ts';

/**
 * Response to the command `srvr`, the only one that ZooKeeper 3.5 and later allow by default. The upper 32 bits of the
 * transaction id `Zxid` are the epoch, the lower ones count its writes. Until the first write of an epoch, followers
 * report their last write of an earlier one.
 */
const srvr: Rules = {
  nativeRole: [{ text: '^Mode: (.+)$' }, { text: '^(This ZooKeeper) instance', map: { '~.*': 'electing' } }],
  role: {
    field: 'nativeRole',
    map: {
      leader: 'leader',
      standalone: 'leader',
      follower: 'follower',
      observer: 'observer',
      // Cut off from the majority, but still serving reads.
      'read-only': 'candidate',
      electing: 'candidate',
    },
    mapDefault: 'unknown',
  },
  states: { table: SRVR_STATES },
  version: { text: '^Zookeeper version: (\\d[\\d.]*)' },
  term: [
    { text: '^Zxid: 0x([0-9a-f]+)[0-9a-f]{8}$', hex: 'read' },
    { text: '^Zxid: (0x)', map: { '0x': '0' } },
  ],
  termText: { field: 'term' },
  // Leading zeros are missing in epoch 0.
  appliedIndex: { text: '^Zxid: 0x(?:[0-9a-f]+(?=[0-9a-f]{8}$))?([0-9a-f]+)$', hex: 'read' },
  commitIndex: { field: 'appliedIndex' },
  outstanding: { text: '^Outstanding: (\\d+)$', scale: 1 },
  quorate_zookeeper_outstanding_requests: { field: 'outstanding' },
  assumes: {
    derive: ({ nativeRole, voterCount, members, size }) =>
      nativeRole === 'leader' && (voterCount ?? members ?? size) == null ? 'voters' : null,
  },
  denial: [
    { text: '^(srvr is not executed because it is not in the whitelist)' },
    {
      text: '^(ClickHouse Keeper) version: ',
      map: { '~.*': 'it is ClickHouse Keeper: set `system: clickhouse-keeper`' },
    },
  ],
};

/** With the Prometheus metrics provider, quantiles are labels. */
const numbers: Rules = {
  ...syncing,
  // At `maxCnxns`, or at `maxClientCnxns` for one address.
  refusedClients: numberOf('connection_rejected'),
  fsyncP99Ms: [
    numberOf('p99_sync_processor_queue_flush_time_ms'),
    numberOf('sync_processor_queue_flush_time_ms\\{quantile=\\\\?"0\\.99\\\\?"\\}'),
  ],
  startedAt: { ...numberOf('process_start_time_seconds'), scale: 1000 },
  // Only the leader has these three.
  quorate_zookeeper_learners: numberOf('learners'),
  quorate_zookeeper_synced_followers: numberOf('synced_followers'),
  quorate_zookeeper_synced_observers: numberOf('synced_observers'),
  followerCount: { field: 'quorate_zookeeper_synced_followers' },
  votersCounted: { field: 'followerCount', plus: 1 },
  states: { table: MONITOR_STATES },
  quorate_zookeeper_open_file_descriptors: numberOf('open_file_descriptor_count'),
  quorate_zookeeper_max_file_descriptors: numberOf('max_file_descriptor_count'),
  limits: {
    resources: [
      {
        resource: 'file-descriptors',
        used: { field: 'quorate_zookeeper_open_file_descriptors' },
        allowed: { field: 'quorate_zookeeper_max_file_descriptors' },
      },
    ],
  },
};

const HOST = '(\\[.+?\\]|[^:]+):\\d+';
const NO_WILDCARD = '(?!0\\.0\\.0\\.0:|\\[?(?:0:){3})';
/** Used where a member's client address isn't configured, as that of the responding member always is. */
const hostAt = (strings: string): Rule => ({
  strings,
  match: `^(?!.*;${NO_WILDCARD}.+:\\d+$)${HOST}`,
  as: 'http://$1:{clientPorts}',
});
const CLIENT = `${NO_WILDCARD}(.+:\\d+)$`;

/** Members on one host, whose client ports we can only guess, all get the same address. Then only their number is known. */
const distinct: Rules = {
  members: {
    derive: ({ guessed }) =>
      isMembers(guessed) && new Set(guessed.map(({ id, urls }) => urls[0] ?? id)).size === guessed.length
        ? guessed
        : null,
  },
  size: {
    derive: ({ guessed, members }) =>
      isMembers(guessed) && members === null ? guessed.filter(({ isLearner }) => !isLearner).length : null,
  },
};

/** Response to `conf`: all members, and the groups and weights of the voters. */
const membership: Rules<'guessed' | 'clientPorts' | 'securePorts'> = {
  // A port that is switched off is -1.
  clientPorts: { strings: 'clientPort', match: '^(\\d+)$' },
  securePorts: { strings: 'secureClientPort', match: '^(\\d+)$' },
  guessed: {
    members: 'server[entries]',
    fields: {
      id: { json: 'key' },
      isLearner: { json: 'value', map: { '~.*:observer(;.*)?': true }, mapDefault: false },
      urls: {
        lists: [
          { strings: 'value', match: `;${CLIENT}`, as: 'http://$1' },
          hostAt('value'),
          { strings: 'value', match: `^${HOST}`, as: 'https://$1:{securePorts}' },
        ],
      },
    },
  },
};

/** Both sizes are those of one folder, unless the logs have their own. Then the larger one fills its disk first. */
const filesIn = (body: Body): number =>
  body.kind === 'json'
    ? Math.max(...['dataDirSize', 'dataLogSize'].map((key) => Number(findJson(body.value, key)[0] ?? 0)))
    : 0;

const quorum: Rules = {
  limits: {
    resources: [
      { resource: 'disk', holder: 'snapshots', held: { derive: (_now, _before, body) => filesIn(body) } },
    ],
  },
  memberId: { json: 'serverId' },
  voterGroups: { strings: 'group[*]' },
  weighted: { strings: 'weight[keys]' },
  weights: { strings: 'weight[*]' },
};

/** How many voters there are, if Quorate's configuration lists the members. Without a leader, they don't say. */
const counted = (configured: Rule): Rules<'configured'> => ({
  configured,
  voterCount: {
    derive: ({ configured: list, role, voterCount = null }) =>
      isStrings(list)
        ? list.length
        : role === 'candidate' && typeof voterCount === 'number'
          ? voterCount
          : null,
  },
});

/** The voters, by the admin server. It doesn't list observers. */
const votingView: Rules<'guessed' | 'clientPorts'> = {
  clientPorts: { strings: 'current_config[*].client_address', match: ':(\\d+)$' },
  guessed: {
    members: 'current_config[entries]',
    fields: {
      id: { json: 'key' },
      urls: [
        { strings: 'value.client_address', match: `^${CLIENT}`, as: 'http://$1' },
        hostAt('value.server_addresses[*]'),
      ],
    },
  },
};

/** ZooKeeper closes connections that stay unused for ten seconds. */
const SELDOM = { intervalMs: 5000, timeoutMs: 2000, optional: true } as const;
/** ZooKeeper may log each connection, and its configuration rarely changes. */
const CONFIGURATION = { ...SELDOM, calmMs: 15_000 } as const;
const ADMIN = { port: 8080, okStatus: [200] } as const;

/** ZooKeeper 3.4 and later, by its client port. Everything but `srvr` is optional: see `docs/systems/zookeeper.md`. */
export const zookeeper: System = {
  id: 'zookeeper',
  name: 'ZooKeeper',
  tried: 'ZooKeeper 3.8, 3.9',
  form: { writeGrant: '' },
  kubernetes: KUBERNETES,
  charts: [
    gauge('chart.outstanding', 'quorate_zookeeper_outstanding_requests'),
    LAG,
    gauge('chart.files', 'quorate_zookeeper_open_file_descriptors', {
      limit: 'quorate_zookeeper_max_file_descriptors',
    }),
  ],
  rules,
  protocol: 'zab',
  endpoints: {
    srvr: { send: 'srvr', parse: 'text', intervalMs: 1000, timeoutMs: 1000 },
    membership: { ...CONFIGURATION, send: 'conf', parse: 'properties', ofSeeds: true },
    votingView: { ...CONFIGURATION, ...ADMIN, path: '/commands/voting_view', parse: 'json', ofSeeds: true },
    quorum: { ...CONFIGURATION, send: 'conf', parse: 'properties', ofSeeds: false },
    voters: { ...CONFIGURATION, ...ADMIN, path: '/commands/voting_view', parse: 'json', ofSeeds: false },
    monitor: { ...SELDOM, ...ADMIN, path: '/commands/monitor', parse: 'text' },
    mntr: { ...SELDOM, send: 'mntr', parse: 'text' },
  },
  clients: { writers: 'any', hasRead: true, write: 'own' },
  isProbedAtClientPort: true,
  liveness: 'srvr',
  fields: {
    srvr: { ...srvr, ...waiting },
    membership: { ...membership, ...distinct, ...quorum },
    votingView: { ...votingView, ...distinct },
    quorum: { ...quorum, ...counted({ strings: 'server[*]', match: '^(?!.*:observer)(.+)' }) },
    voters: counted({ strings: 'current_config[keys]' }),
    monitor: numbers,
    mntr: numbers,
  },
  measures: ['sent', 'connections', 'syncs', 'syncedMs', 'indexAtPoll'],
  termKind: 'epoch',
  leadership: 'newest-term',
  electionTimeoutMs: 1000,
  // Followers keep following a silent leader for `syncLimit` ticks: 10 s by default.
  peerSilenceMs: 12_000,
  indexPerTerm: true,
  inspections,
  commands: {
    requests: 'zkServer.sh status',
    replication: 'zkServer.sh status',
    election: 'zkServer.sh status',
  },
};
