import type { Adapter } from '#lib/consensus/readings/adapter.ts';
import { addressAt } from '#lib/consensus/readings/client-addresses.ts';
import type { Rule, Rules, Scope } from '#lib/consensus/readings/rules.ts';
import { isStrings } from '#lib/consensus/readings/statement.ts';
import type { FieldValue } from '#lib/model/clusters/reading.ts';
import type { LimitSeen } from '#lib/model/risks/limit.ts';
import { hostOf } from '#lib/model/targets/host-port.ts';

import { LAG_BYTES, LOG_BYTES } from '../key-charts.ts';
import { ACTIVITY_CHARTS, SLOTS } from '../postgresql/charts.ts';
import { managedInspections } from '../postgresql/inspections.ts';
import { STANDBY_MEASURES, standbyRules, statesBeside } from '../postgresql/standby.ts';
import type { StandbyField } from '../postgresql/standby.ts';
import { DEFAULT_PORT, timelineOf } from '../postgresql/status.ts';
import type { System } from '../system.ts';

import { KUBERNETES } from './kubernetes.ts';
import { STATES } from './states.ts';
import { statusIn } from './status.ts';
import type { Status } from './status.ts';

/** The defaults of `wal_segment_size` and `max_wal_size`, which the status lacks. */
const [SEGMENT_BYTES, MAX_WAL_BYTES] = [2 ** 24, 2 ** 30];
/** An idle primary may have sent only the first pages of its last record. */
const PARTIAL_BYTES = 2 ** 16;

/** How the instance manager says that PostgreSQL has no socket, or is starting or stopping. */
const IS_STOPPED = String.raw`(\.s\.PGSQL\.\d+: connect|SQLSTATE 57P03)`;

const read = <Value extends FieldValue>(
  find: (status: Status, fields: Scope['fields'], before: Scope['fields']) => Value | null,
): Rule<Value> => ({
  derive: (fields, before, body) => {
    const status = statusIn(body);
    return status && find(status, fields, before);
  },
});

/** An invalidated slot may keep its position. */
const heldBySlots = ({ currentLsn, replicationSlotsInfo }: Status) =>
  replicationSlotsInfo.flatMap(({ slotName: part, restartLsn, active, walStatus }) =>
    currentLsn === null || restartLsn === null || walStatus === 'lost'
      ? []
      : { part, active, held: Math.max(0, currentLsn - restartLsn) },
  );

const confirmersIn = ({ replicationInfo }: Status): Status['replicationInfo'] =>
  replicationInfo.filter(({ state, syncState }) => state === 'streaming' && syncState !== 'async');

const status: Rules<StandbyField | 'process' | 'hasReceiver' | 'lostSlots'> = {
  process: [
    read(({ isPgRewindRunning, mightBeUnavailableMaskedError: masked }) =>
      isPgRewindRunning ? 'isPgRewindRunning' : masked === '' ? 'running' : 'mightBeUnavailable',
    ),
    { text: IS_STOPPED, map: { '~.*': 'not accepting connections' } },
  ],
  denial: {
    derive: ({ process, httpStatus }, _before, body) =>
      process == null && httpStatus === 500 && body.kind === 'text' ? body.text.trim().slice(0, 200) : null,
  },
  memberId: read(({ pod }) => pod?.metadata.name ?? null),
  groupId: read(({ systemID }) => systemID || null),
  version: read(({ instanceManagerVersion }) => instanceManagerVersion || null),
  nativeRole: read(({ isPrimary }) => (isPrimary ? 'primary' : 'replica')),
  role: [
    {
      field: 'process',
      map: { 'not accepting connections': 'candidate', isPgRewindRunning: 'candidate' },
      mapDefault: null,
    },
    { field: 'nativeRole', map: { primary: 'leader', replica: 'follower' } },
  ],

  hasReceiver: read(({ isWalReceiverActive }) => isWalReceiverActive),
  // A receiver that fails at once is started again every few seconds. Every replica can read the archive, if there is one.
  stream: read(({ isPrimary }, { process, hasReceiver }, before) => {
    if (isPrimary || process !== 'running') return null;
    if (before.outsideSource === 'archive' && hasReceiver !== true) return 'no primary_conninfo';
    return hasReceiver === true && before.hasReceiver !== false ? 'streaming' : 'not streaming';
  }),
  isPaused: read(({ replayPaused }) => replayPaused),
  // `timeLineID` is that of the last checkpoint, which may be from before a switchover.
  term: read(({ currentWAL, timeLineID }, { stream }) =>
    currentWAL === '' ? (stream === 'streaming' ? null : timeLineID) : timelineOf(currentWAL),
  ),
  termText: { field: 'term' },
  commitIndex: read(({ currentLsn }) => currentLsn),
  lastIndex: read(({ currentLsn, receivedLsn }) => currentLsn ?? receivedLsn),
  appliedIndex: read(({ currentLsn, receivedLsn, replayLsn }, { stream, isPaused }) => {
    const isCaughtUp =
      stream === 'streaming' && isPaused !== true && (receivedLsn ?? 0) - (replayLsn ?? 0) <= PARTIAL_BYTES;
    return currentLsn ?? (isCaughtUp ? receivedLsn : replayLsn);
  }),
  ...standbyRules,
  standby: [
    { field: 'process', map: { running: null }, mapDefault: 'unfit' },
    { field: 'stream', map: { streaming: 'ready' }, mapDefault: 'detached' },
  ],
  states: { table: STATES },
  // The status doesn't tell a replica cluster. Its `Cluster` does, and so do instances that all stream.
  sources: {
    derive: ({ stream }, { outsideSource }) => {
      const receives =
        outsideSource == null ? stream === 'streaming' : stream != null && outsideSource !== 'none';
      return receives ? ['source'] : null;
    },
  },
  runningSources: {
    derive: ({ sources, stream }) =>
      !isStrings(sources) || stream === 'no primary_conninfo' ? null : stream === 'streaming' ? sources : [],
  },
  isPrimaryCluster: { field: 'nativeRole', map: { primary: true }, mapDefault: null },

  replicaName: { field: 'memberId' },
  confirmers: read((found) =>
    found.isPrimary ? confirmersIn(found).map(({ applicationName }) => applicationName) : null,
  ),
  replicaNames: read(({ replicationInfo }) =>
    replicationInfo.flatMap(({ applicationName, state }) => (state === 'streaming' ? applicationName : [])),
  ),
  // It covers `synchronous_standby_names`, which the status lacks.
  settingsId: read(({ loadedConfigurationHash }) => loadedConfigurationHash.slice(0, 16) || null),
  // With quorum commit, the status doesn't say how many are needed.
  replicasNeeded: read((found) => {
    const states = confirmersIn(found).map(({ syncState }) => syncState);
    return states.includes('quorum') ? 1 : states.filter((state) => state === 'sync').length;
  }),
  peers: read(({ replicationInfo }) =>
    replicationInfo.map(({ applicationName: id, state }) => ({
      id,
      up: state === 'streaming' || null,
      lastHeardMs: null,
      rttMs: null,
      rtts: null,
    })),
  ),
  unseen: { const: 'operator' },

  lostSlots: read(({ replicationSlotsInfo }) =>
    replicationSlotsInfo.flatMap(({ slotName, walStatus }) => (walStatus === 'lost' ? slotName : [])),
  ),
  limits: read((found) =>
    heldBySlots(found).flatMap(({ part, active, held }): LimitSeen[] =>
      held > SEGMENT_BYTES
        ? [{ resource: 'disk', part, holder: active ? 'lagging-slot' : 'inactive-slot', held }]
        : [],
    ),
  ),
  risks: read((found) => [
    ...(found.isPrimary && found.lastFailedWAL !== '' && !found.isArchivingWAL
      ? (['failing-archive'] as const)
      : []),
    ...(heldBySlots(found).some(({ active, held }) => !active && held > MAX_WAL_BYTES)
      ? (['inactive-slot'] as const)
      : []),
  ]),
  quorate_postgresql_slot_retained_bytes: read((found) =>
    found.isPrimary ? Math.max(0, ...heldBySlots(found).map(({ held }) => held)) : null,
  ),
};

/** The status doesn't say which WAL is left, but it shows a slot that has lost some. Its name ends with that of the instance. */
const besidePrimary: NonNullable<Adapter['statesBeside']> = (own, primary, isDirect) => {
  const { lostSlots } = primary;
  const name = String(own.memberId).replaceAll(/\W/g, '_');
  const isLost = isStrings(lostSlots) && lostSlots.some((slot) => slot.endsWith(name));
  return statesBeside(
    { ...own, term: own.term ?? primary.term ?? null },
    { ...primary, firstIndex: isLost ? Infinity : null },
    isDirect,
  );
};

/** The instances of one `Cluster` of CloudNativePG, by their status port. */
export const cloudnativepg: System = {
  id: 'cloudnativepg',
  name: 'CloudNativePG',
  tried: 'CloudNativePG 1.31',
  kubernetes: KUBERNETES,
  settings: ['postgresql'],
  charts: [LOG_BYTES, LAG_BYTES, SLOTS, ...ACTIVITY_CHARTS],
  protocol: 'primary-backup',
  endpoints: {
    // Each response takes eight queries.
    status: { path: '/pg/status', parse: 'text', intervalMs: 2000, timeoutMs: 1000, okStatus: [200, 500] },
    // Does nothing. Before 1.26 it doesn't exist, which is an answer too.
    failsafe: { path: '/failsafe', parse: 'none', intervalMs: 1000, timeoutMs: 1000, okStatus: [200, 404] },
  },
  liveness: 'failsafe',
  fields: { status },
  clients: {
    writers: 'leader',
    roleWithoutWrites: 'replica',
    hasRead: true,
    write: 'own',
    hasOwnLogin: true,
    addressOf: (probed) => addressAt(hostOf(probed), DEFAULT_PORT),
  },
  inspections: managedInspections,
  commands: {
    requests: 'kubectl cnpg status',
    replication: 'kubectl cnpg status',
    election: 'kubectl cnpg status',
  },
  measures: STANDBY_MEASURES,
  termKind: 'timeline',
  logUnit: 'byte',
  leadership: 'operator',
  statesBeside: besidePrimary,
  electionTimeoutMs: 7000,
  peerSilenceMs: 65_000,
};
