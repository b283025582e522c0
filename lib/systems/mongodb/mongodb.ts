import { numberAt } from '#lib/consensus/readings/json.ts';
import type { Rules } from '#lib/consensus/readings/rules.ts';

import { MARGIN } from '../key-charts.ts';
import type { System } from '../system.ts';
import { inspections } from './inspections.ts';

import { activity, ACTIVITY_CHARTS } from './activity.ts';
import { KUBERNETES } from './kubernetes.ts';
import { lag, usage } from './limits.ts';
import { rules } from './rules.ts';
import { lastErrorIn, LOCK_STATES, STATUS_STATES } from './states.ts';

const LAST_WRITE = 'quorate_mongodb_last_write_timestamp_seconds';

/**
 * Response to `hello`, the only command that needs no login. A primary has its term in the id of its election; other members
 * only name the primary that they know.
 */
const hello: Rules = {
  memberId: { json: 'me' },
  groupId: { json: 'setName' },
  // A single server names nobody.
  leader: [
    { json: 'primary' },
    { join: [{ json: 'isWritablePrimary' }, { self: true }], capture: '^true (.+)$' },
  ],
  // Members with priority 0 are passive.
  standby: ['passive', 'arbiterOnly'].map((json) => ({ json, map: { true: 'unfit' }, mapDefault: null })),
  role: [
    { json: 'isWritablePrimary', map: { true: 'leader' }, mapDefault: null },
    { json: 'primary', map: { '~.*': 'follower' } },
    { json: 'setName', map: { '~.*': 'candidate' } },
  ],
  nativeRole: [
    { json: 'isWritablePrimary', map: { true: 'primary' }, mapDefault: null },
    { json: 'secondary', map: { true: 'secondary' }, mapDefault: null },
    { json: 'arbiterOnly', map: { true: 'arbiter' }, mapDefault: null },
  ],
  term: { json: '[?isWritablePrimary=true].electionId', capture: '^7fffffff([0-9a-f]{16})$', hex: 'read' },
  termText: { field: 'term' },
  // Delayed members are behind on purpose, and always hidden.
  quorate_mongodb_last_write_timestamp_seconds: {
    json: '[?hidden!=true].lastWrite.lastWriteDate',
    map: { 0: null },
    scale: 1e-3,
  },
  writtenAt: { field: LAST_WRITE, scale: 1000 },
  // It names the primary also during its initial sync, a recovery or a rollback. Which of them is told only to a user.
  obstacle: {
    derive: ({ role, nativeRole }) => (role === 'follower' && nativeRole === null ? 'behind' : null),
  },
  arbiters: { strings: 'arbiters[*]' },
  unseen: { derive: ({ hasConfig }) => (hasConfig === true ? null : 'votes') },
  denial: [
    { json: 'setName', map: { '~.*': false } },
    {
      json: 'msg',
      map: { isdbgrid: 'it is a router: give the addresses of a replica set' },
      mapDefault: null,
    },
    { json: 'isWritablePrimary', map: { true: false }, mapDefault: null },
    { json: 'ok', map: { '~.*': 'it isn’t a member of a replica set' } },
  ],
};

const address = { json: 'host' } as const;

/** Response to `replSetGetConfig`: all members, also hidden ones. */
const config: Rules<'hasConfig'> = {
  hasConfig: { json: 'config.members[0].host', map: { '~.*': true } },
  members: {
    members: 'config.members[*]',
    fields: {
      id: address,
      isLearner: { json: 'votes', map: { '0': true }, mapDefault: false },
      urls: address,
    },
  },
};

/** The same from `hello`, which leaves out hidden members, and doesn't tell who has a vote. */
const hosts: Rules = {
  members: {
    lists: ['hosts', 'passives', 'arbiters'].map((list) => ({
      members: `${list}[*]`,
      fields: { id: { json: '' }, urls: { json: '' } },
    })),
  },
};

/** The journal is flushed at least twice a second. */
const UNFLUSHED_MS = 4000;

/** Response to `replSetGetStatus`: whom this member hears, and whether its writes reach its disk. */
const status: Rules<'appliedAt' | 'durableAt' | 'unflushedSince'> = {
  states: { table: STATUS_STATES },
  votersCounted: { json: 'votingMembersCount' },
  appliedAt: { json: 'optimes.lastAppliedWallTime' },
  // Zero in a member without a journal.
  durableAt: { json: 'optimes.lastDurableWallTime', map: { 0: null } },
  unflushedSince: {
    derive: ({ appliedAt, durableAt }, before) => {
      if (durableAt == null || !(Number(appliedAt) > Number(durableAt))) return null;
      return (durableAt === before.durableAt ? before.unflushedSince : null) ?? before.observedAt ?? null;
    },
  },
  // The others go on confirming writes, so nothing else shows that it can't.
  storageError: {
    derive: ({ unflushedSince }, { observedAt }) =>
      typeof unflushedSince === 'number' && Number(observedAt) - unflushedSince >= UNFLUSHED_MS
        ? 'its journal doesn’t reach the disk'
        : null,
  },
  // A write that asks for a majority waits for the journals. One slow disk doesn't hold up the commit point.
  waiting: {
    derive: ({ role, unflushedSince, appliedAt, durableAt }, _before, body) => {
      const committedAt = numberAt(body, 'optimes.lastCommittedWallTime');
      const isWaiting =
        role === 'leader' && unflushedSince != null && Number(committedAt) < Number(appliedAt);
      return isWaiting ? [{ for: 'disk', count: 1, head: `${durableAt} ${committedAt}` }] : [];
    },
  },
  lastError: [{ field: 'storageError' }, { derive: (_fields, _before, body) => lastErrorIn(body) }],
  peers: {
    peers: { json: 'members[?self!=true]' },
    fields: {
      id: { json: 'name' },
      up: { json: 'health', map: { '1': true, '0': false } },
      rttMs: { json: 'pingMs' },
    },
  },
};

const SELDOM = { parse: 'json', intervalMs: 5000, timeoutMs: 2000 } as const;

/** MongoDB 4.4 and later, as a replica set or a single server. */
export const mongodb: System = {
  id: 'mongodb',
  name: 'MongoDB',
  tried: 'MongoDB 8.3',
  form: {
    writeGrant:
      "db.getSiblingDB('admin').grantRolesToUser('quorate', [{ role: 'readWrite', db: 'quorate' }]);",
  },
  kubernetes: KUBERNETES,
  charts: [
    {
      title: 'chart.lag',
      unit: 'seconds',
      query: ({ members }) =>
        `max by (cluster) (${LAST_WRITE}) - on (cluster) group_right () ${LAST_WRITE}${members}`,
    },
    MARGIN,
    ...ACTIVITY_CHARTS,
  ],
  rules,
  protocol: 'raft',
  endpoints: {
    hello: { protocol: 'mongodb', request: 'hello', parse: 'json', intervalMs: 1000, timeoutMs: 1000 },
    // Arbiters have no users, so they reject every login.
    config: {
      ...SELDOM,
      protocol: 'mongodb',
      request: 'replSetGetConfig',
      intervalMs: 30_000,
      optional: true,
    },
    hosts: { ...SELDOM, protocol: 'mongodb', request: 'hello' },
    status: { ...SELDOM, protocol: 'mongodb', request: 'replSetGetStatus', needsLogin: true, optional: true },
    // A short lock must be seen to end before it raises an alert.
    lock: {
      ...SELDOM,
      protocol: 'mongodb',
      request: 'currentOp',
      intervalMs: 8000,
      needsLogin: true,
      optional: true,
    },
    usage: { ...SELDOM, protocol: 'mongodb', request: 'serverStatus', intervalMs: 30_000, optional: true },
  },
  clients: { writers: 'leader', roleWithoutWrites: 'arbiter', hasRead: true, write: 'own' },
  inspections,
  commands: { requests: 'db.currentOp()', replication: 'rs.status()', election: 'rs.status()' },
  isProbedAtClientPort: true,
  liveness: 'hello',
  fields: {
    hello,
    config,
    hosts,
    status: { ...status, ...lag },
    lock: { states: { table: LOCK_STATES } },
    usage: { ...usage, ...activity },
  },
  measures: [
    'appliedAt',
    'durableAt',
    'writeTimes',
    'connections',
    'spareConnections',
    'newestEntry',
    'oldestEntry',
  ],
  termKind: 'term',
  leadership: 'remembered',
  electionTimeoutMs: 10_000,
  peerSilenceMs: 13_000,
};
