import { numberAt } from '#lib/consensus/readings/json.ts';
import type { Rules } from '#lib/consensus/readings/rules.ts';
import { isStrings, text } from '#lib/consensus/readings/statement.ts';

import { activityRules } from '../activity.ts';
import { LAG_BYTES, LOG_BYTES } from '../key-charts.ts';
import { neighborRules } from '../neighbors.ts';
import type { System } from '../system.ts';
import { trafficRules } from '../waiting.ts';

import { ACTIVITY_CHARTS, SLOTS, UNARCHIVED } from './charts.ts';
import { inspections } from './inspections.ts';
import { KUBERNETES } from './kubernetes.ts';
import { STANDBY_MEASURES, standbyRules, statesBeside, writesBeside } from './standby.ts';
import type { StandbyField } from './standby.ts';
import { STATES } from './states.ts';

const NOT_STREAMING = {
  stream: 'not streaming',
  nothing: 'not streaming',
  both: 'not streaming, archive recovery',
  archive: 'no primary_conninfo',
} as const;

/** A server's own status: see `status.ts`. */
const status: Rules<
  StandbyField | 'receiver' | 'isSteady' | 'synchronous' | 'slot' | 'slots' | 'toReadOnly' | 'allToReadOnly'
> = {
  denial: { json: 'denial' },
  memberId: { json: 'processId' },
  otherId: { host: { json: 'address' }, port: { json: 'port' } },
  groupId: { json: 'systemId' },
  startedAt: { json: 'startedAt' },
  version: { json: 'version' },
  nativeRole: { json: 'role' },
  role: [
    { json: 'isDelayed', map: { true: 'learner', false: null } },
    { json: 'readsFrom', map: { archive: 'learner' }, mapDefault: null },
    { json: 'role', map: { primary: 'leader', standby: 'follower' } },
  ],
  ...neighborRules,
  term: { json: 'timeline' },
  termText: { field: 'term' },
  commitIndex: { json: 'position' },
  appliedIndex: [{ field: 'commitIndex' }, { json: 'replayed' }],
  lastIndex: [{ field: 'commitIndex' }, { json: 'received' }],
  firstIndex: { json: 'oldest' },
  promotedAt: { json: 'promotedAt' },
  slot: { json: 'slot' },
  slots: { json: 'slots' },

  receiver: { json: 'receiver' },
  // A receiver that fails at once starts again every few seconds, and says for a moment that it streams.
  isSteady: {
    derive: ({ receiver }, before) =>
      receiver != null && (before.role == null || receiver === before.receiver),
  },
  stream: [
    { field: 'isSteady', map: { true: 'streaming', false: null } },
    { json: 'readsFrom', map: NOT_STREAMING },
  ],
  isPaused: { json: 'isPaused' },
  isDelaying: { json: 'wait', map: { RecoveryApplyDelay: true }, mapDefault: null },
  ...standbyRules,
  states: { table: STATES },
  sources: {
    derive: ({ nativeRole, leader }) =>
      nativeRole === 'standby' ? [text(leader) ?? 'restore_command'] : null,
  },
  runningSources: {
    derive: ({ sources, stream }) =>
      !isStrings(sources) || stream == null || stream === NOT_STREAMING.archive
        ? null
        : stream === 'streaming'
          ? sources
          : [],
  },
  isPrimaryCluster: { json: 'role', map: { primary: true }, mapDefault: null },

  replicaName: { json: 'name' },
  replicaNames: { strings: 'replicaNames[*]' },
  replicasNeeded: { json: 'needed' },
  synchronous: { strings: 'confirmers[*]' },
  confirmers: {
    derive: ({ role, synchronous }) => (role !== 'leader' ? null : isStrings(synchronous) ? synchronous : []),
  },
  toReadOnly: { json: 'toReadOnly' },
  allToReadOnly: {
    derive: ({ toReadOnly }, before) => Number(before.allToReadOnly ?? 0) + Number(toReadOnly),
  },
  ...activityRules,
  ...trafficRules,
  // Before PostgreSQL 15, the WAL must do.
  done: [{ json: 'done' }, { json: 'position' }],
  rolledBack: {
    derive: ({ allToReadOnly }, _before, body) => Number(allToReadOnly) + (numberAt(body, 'rolledBack') ?? 0),
  },
};

/** PostgreSQL 12 and later with streaming replication, or a single server. */
export const postgresql: System = {
  id: 'postgresql',
  name: 'PostgreSQL',
  tried: 'PostgreSQL 15, 18',
  kubernetes: KUBERNETES,
  settings: ['database'],
  form: {
    mayBeServerless: true,
    writeGrant: 'CREATE SCHEMA quorate AUTHORIZATION quorate;',
    isNamedAsIs: true,
    needsUser: true,
    logins: [{ statement: "CREATE ROLE quorate LOGIN PASSWORD 'PASSWORD' IN ROLE pg_monitor;" }],
  },
  charts: [...ACTIVITY_CHARTS, LOG_BYTES, LAG_BYTES, SLOTS, UNARCHIVED],
  protocol: 'primary-backup',
  // One endpoint is one connection. The client checks take turns on a second one.
  endpoints: {
    status: {
      protocol: 'postgresql',
      request: 'status',
      isSql: true,
      parse: 'json',
      intervalMs: 1000,
      timeoutMs: 1000,
    },
  },
  liveness: 'status',
  fields: { status },
  clients: { writers: 'leader', roleWithoutWrites: 'standby', hasRead: true, write: 'own' },
  inspections,
  commands: {
    requests: 'SELECT * FROM pg_stat_activity',
    replication: 'SELECT * FROM pg_stat_wal_receiver',
    election: 'SELECT pg_is_in_recovery()',
  },
  isProbedAtClientPort: true,
  measures: STANDBY_MEASURES,
  termKind: 'timeline',
  logUnit: 'byte',
  leadership: 'primary',
  listsNeighbors: true,
  statesBeside,
  writesBeside,
  forgets: true,
  electionTimeoutMs: 5000,
  // PostgreSQL notices a silent replica after `wal_sender_timeout`: 60 s by default.
  peerSilenceMs: 65_000,
  timesPeers: true,
};
