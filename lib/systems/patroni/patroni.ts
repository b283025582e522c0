import type { Rules } from '#lib/consensus/readings/rules.ts';
import { isStrings } from '#lib/consensus/readings/statement.ts';

import { LAG_BYTES, LOG_BYTES } from '../key-charts.ts';
import { ACTIVITY_CHARTS } from '../postgresql/charts.ts';
import type { System } from '../system.ts';
import { inspections } from './inspections.ts';

import { KUBERNETES } from './kubernetes.ts';
import {
  clientAddressesIn,
  hasHungLoop,
  isLeftBehind,
  positionsOf,
  postgresAddressOf,
  requiredIndexOf,
} from './members.ts';
import { rules } from './rules.ts';
import { STATES, statesBeside } from './states.ts';

/** Of `loop_wait` and `retry_timeout`. A member reads its store once in each loop. */
const DEFAULT_SECONDS = 10;

/**
 * `GET /leader` has the status 200 only at the holder of the leader lock. The role in the body is that of PostgreSQL,
 * which an isolated member keeps long after another one has taken over. While the new holder is being promoted, there is
 * no primary.
 */
const leader: Rules<
  'positions' | 'receives' | 'streaming' | 'storeContact' | 'storeContactAt' | 'release' | 'serverVersion'
> = {
  memberId: { json: 'patroni.name' },
  groupId: { json: 'database_system_identifier' },
  nativeRole: { json: 'role' },
  role: {
    join: [{ field: 'httpStatus' }, { json: 'role' }, { json: 'state' }],
    map: { '~200 (master|primary|standby_leader) running': 'leader', '~200 .*': 'candidate' },
    mapDefault: 'follower',
  },
  standby: [
    { json: 'tags.nofailover', map: { true: 'unfit' }, mapDefault: null },
    { json: 'tags[?nofailover!=false].failover_priority', map: { '~0|-.*': 'unfit' }, mapDefault: null },
    {
      derive: ({ isSynchronous, asynchronous, memberId }) =>
        isSynchronous === true && isStrings(asynchronous) && asynchronous.includes(String(memberId))
          ? 'unfit'
          : null,
    },
    { json: 'pause', map: { true: 'unfit' }, mapDefault: null },
    { json: 'watchdog_failed', map: { true: 'unfit' }, mapDefault: null },
    {
      join: [{ json: 'role' }, { json: 'state' }],
      map: { '~replica (running|streaming|in archive recovery)': 'ready' },
      mapDefault: 'unfit',
    },
  ],
  obstacle: [
    { derive: (fields) => (fields.role === 'follower' && hasHungLoop(fields) ? 'passive' : null) },
    {
      derive: ({ role, isTooFarBehind }) =>
        role === 'follower' && isTooFarBehind === true ? 'behind' : null,
    },
    // The other endpoints tell who may take over.
    {
      derive: ({ isSynchronous, members }) =>
        isSynchronous == null || (isSynchronous === true && members == null) ? 'unread' : null,
    },
  ],
  databaseState: { json: 'state', map: { running: null, unknown: 'silent' }, mapDefault: 'stopped' },
  // A standby leader that reads an archive may just be waiting for the next file. Before 3.0.4, Patroni reports no state.
  receives: [
    { json: 'replication_state', map: { streaming: 'yes' }, mapDefault: 'unknown' },
    { json: 'patroni.version', map: { [String.raw`~2\..*|3\.0\.[0-3]`]: 'unknown' }, mapDefault: 'no' },
  ],
  // Without a leader, no replica streams, and each may take over all the same.
  streaming: [
    { json: 'tags.nostream', map: { false: null }, mapDefault: 'streaming' },
    { json: '[?role=replica][?cluster_unlocked!=true].replication_state' },
    {
      join: [{ json: '[?role=replica][?cluster_unlocked!=true].state' }, { field: 'receives' }],
      map: { 'running no': 'none' },
      mapDefault: null,
    },
  ],
  quorate_patroni_sync_standbys: { strings: 'replication[?sync_state!=async].application_name', default: 0 },
  states: { table: STATES },
  sources: { derive: ({ nativeRole }) => (nativeRole === 'standby_leader' ? ['standby_cluster'] : null) },
  runningSources: {
    derive: ({ receives, sources }) =>
      receives === 'no' ? [] : receives === 'yes' && isStrings(sources) ? sources : null,
  },
  isPrimaryCluster: { derive: ({ role, sources }) => role === 'leader' && sources === null },
  confirmsWrites: { json: 'tags.nosync', map: { true: false }, mapDefault: null },
  // The member's clock may be wrong, so only changes of this time count.
  storeContact: { json: 'dcs_last_seen' },
  storeContactAt: {
    derive: ({ storeContact, observedAt }, before) =>
      Number(
        storeContact !== null && storeContact === before.storeContact ? before.storeContactAt : observedAt,
      ),
  },
  isStoreLost: [
    { json: 'failsafe_mode_is_active', map: { true: true }, mapDefault: null },
    {
      derive: ({ observedAt, storeContactAt, loopWait, retryTimeout }) =>
        Number(observedAt) - Number(storeContactAt) >
        1000 * (Number(loopWait ?? DEFAULT_SECONDS) + Number(retryTimeout ?? DEFAULT_SECONDS)),
    },
  ],
  release: { json: 'patroni.version' },
  serverVersion: { json: 'server_version' },
  // PostgreSQL 15.8 has the number 150008.
  version: {
    derive: ({ release, serverVersion: number }) =>
      typeof release === 'string' && typeof number === 'number'
        ? `${release} (PostgreSQL ${Math.floor(number / 10_000)}.${number % 10_000})`
        : null,
  },
  unseen: { const: 'store' },
  term: { json: 'timeline' },
  termText: { field: 'term' },
  commitIndex: { json: 'xlog.location' },
  appliedIndex: [{ field: 'commitIndex' }, { json: 'xlog.replayed_location' }],
  lastIndex: [{ field: 'commitIndex' }, { json: 'xlog.received_location' }],
  positions: { derive: positionsOf },
  requiredIndex: { derive: requiredIndexOf },
  alarms: {
    lists: [
      { json: 'pause', map: { true: 'pause' }, mapDefault: null },
      { json: 'watchdog_failed', map: { true: 'watchdog failed' }, mapDefault: null },
    ],
  },
  quorate_patroni_timeline: { json: 'timeline' },
  refusal: {
    derive: ({ role, replicasNeeded, quorate_patroni_sync_standbys: standbys }) =>
      role === 'leader' && replicasNeeded === 1 && standbys === 0 ? 'replicas' : null,
  },
  peers: {
    peers: { json: 'replication[*]' },
    fields: {
      id: { json: 'application_name' },
      up: { json: 'state', map: { streaming: true }, mapDefault: null },
    },
  },
};

/** `/liveness` has the status 503 if the main loop hasn't run for long. The API has other threads, and goes on. */
const loop: Rules<'isLoopLate'> = {
  isLoopLate: { field: 'httpStatus', map: { 503: true }, mapDefault: false },
};

/** Where each timeline ended and the next one began. */
const history: Rules = { endedTerm: { json: '[-1][0]' }, termStart: { json: '[-1][1]' } };

/** The members in the configuration store. One that is down disappears from it after a while. */
const cluster: Rules<'asynchronous' | 'isTooFarBehind' | 'quorumStandbys'> = {
  clientAddresses: { derive: (_fields, _before, body) => clientAddressesIn(body) },
  isTooFarBehind: { derive: (fields, _before, body) => isLeftBehind(fields, body) },
  asynchronous: { strings: 'members[?role=replica].name' },
  quorumStandbys: { strings: 'members[?role=quorum_standby].name' },
  // With quorum commit, any of them may be the only one with the last commit, so enough must respond to include one that has it.
  votesNeeded: {
    derive: ({ quorumStandbys, standbysPerCommit }) =>
      isStrings(quorumStandbys) ? quorumStandbys.length - Number(standbysPerCommit ?? 1) + 1 : null,
  },
  members: {
    lists: [
      {
        members: 'members[*]',
        fields: { id: { json: 'name' }, name: { json: 'name' }, urls: { json: 'api_url' } },
      },
    ],
  },
};

/** The dynamic configuration. */
const config: Rules<'isSynchronous' | 'maxLag' | 'loopWait' | 'retryTimeout' | 'standbysPerCommit'> = {
  standbysPerCommit: { json: 'synchronous_node_count' },
  loopWait: { json: 'loop_wait' },
  retryTimeout: { json: 'retry_timeout' },
  maxLag: { json: 'maximum_lag_on_failover', default: 1_048_576 },
  quorate_patroni_synchronous_mode: {
    json: 'synchronous_mode',
    map: { '~true|on|quorum': 1 },
    mapDefault: 0,
    default: 0,
  },
  isSynchronous: [
    { json: 'standby_cluster[keys]', map: { '~.*': false } },
    { field: 'quorate_patroni_synchronous_mode', map: { 1: true, 0: false } },
  ],
  replicasNeeded: [
    { json: 'postgresql.parameters.synchronous_commit', map: { '~off|false|local': 0 }, mapDefault: null },
    {
      join: [{ field: 'isSynchronous' }, { json: 'synchronous_mode_strict' }],
      map: { '~true (true|on)': 1 },
      mapDefault: 0,
    },
  ],
};

/**
 * While its store is away, Patroni spends `retry_timeout` on each of these requests, in one of only five threads. In
 * failsafe mode, the primary demotes itself if a replica has no thread left for it.
 */
const FROM_STORE = {
  parse: 'json',
  intervalMs: 5000,
  timeoutMs: 2000,
  okStatus: [200],
  isShared: true,
} as const;

/** Patroni 2.1 and later, by its REST API. */
export const patroni: System = {
  id: 'patroni',
  name: 'Patroni',
  tried: 'Patroni 3.0, 4.1',
  kubernetes: KUBERNETES,
  settings: ['postgresql'],
  form: { servesMetrics: true, needsStore: true },
  charts: [LOG_BYTES, LAG_BYTES, ...ACTIVITY_CHARTS],
  rules,
  protocol: 'lease',
  endpoints: {
    leader: { path: '/leader', parse: 'json', intervalMs: 1000, timeoutMs: 1000, okStatus: [200, 503] },
    // Doesn't query PostgreSQL, which may be busy or stopped.
    liveness: { path: '/liveness', parse: 'none', intervalMs: 1000, timeoutMs: 1000, okStatus: [200, 503] },
    loop: {
      path: '/liveness',
      parse: 'text',
      intervalMs: 5000,
      calmMs: 15_000,
      timeoutMs: 1000,
      okStatus: [200, 503],
    },
    history: { path: '/history', ...FROM_STORE },
    cluster: { path: '/cluster', ...FROM_STORE },
    config: { path: '/config', ...FROM_STORE },
  },
  liveness: 'liveness',
  fields: { leader, loop, history, cluster, config },
  clients: {
    writers: 'leader',
    hasRead: true,
    write: 'own',
    hasOwnLogin: true,
    addressOf: postgresAddressOf,
  },
  inspections,
  commands: { requests: 'patronictl list', replication: 'patronictl list', election: 'patronictl list' },
  measures: ['storeContact', 'storeContactAt'],
  termKind: 'timeline',
  logUnit: 'byte',
  indexPerTerm: true,
  leadership: 'lock',
  maintenanceAlarms: /^pause$/,
  statesBeside,
  forgets: true,
  electionTimeoutMs: 5000,
  // PostgreSQL notices a silent replica after `wal_sender_timeout`: 60 s by default.
  peerSilenceMs: 65_000,
};
