import type { Rules } from '#lib/consensus/readings/rules.ts';
import { isStrings } from '#lib/consensus/readings/statement.ts';
import { COMMITS, gauge, LAG } from '#lib/systems/key-charts.ts';
import { neighborRules } from '#lib/systems/neighbors.ts';
import type { System } from '#lib/systems/system.ts';
import { trafficRules, waitsIn } from '#lib/systems/waiting.ts';

import { ACTIVITY_CHARTS } from '../activity.ts';
import { channelRules } from '../channels.ts';
import { mysqlEndpoint } from '../endpoint.ts';
import { replicationInspections } from '../inspections.ts';
import { WITH_REPLICAS } from '../kubernetes.ts';
import { LOCK_GRANTS, loginWith, WRITE_GRANT } from '../login.ts';
import { usageRules } from '../usage.ts';
import { STATES, statesBeside, writesBeside } from './states.ts';

const BEHIND_SECONDS = 10;

/** A server's own status: see `status.ts`. */
const status: Rules<'own' | 'origins' | 'hasHistory' | 'clients' | 'unconfirmed'> = {
  denial: { json: 'denial' },
  memberId: { json: 'id' },
  serverId: { json: 'serverId' },
  nativeRole: { json: 'role' },
  isWritable: { json: 'isWritable' },
  role: [
    { json: 'role', map: { source: 'leader', reader: 'follower', replica: null } },
    { json: 'isDelayed', map: { true: 'learner', false: null } },
    { field: 'isWritable', map: { true: 'peer', false: 'follower' } },
  ],
  standby: [
    { json: '[?isWritable=true].isSwitchedOff', map: { true: 'unfit', false: null } },
    { json: 'isRunning', map: { true: 'ready', false: 'detached' } },
  ],
  ...neighborRules,
  states: { table: STATES },
  ...channelRules,
  // A reader doesn't say whether it still receives changes.
  runningSources: [
    { strings: 'channels.runningSources[*]' },
    { derive: ({ nativeRole }) => (nativeRole === 'reader' ? null : []) },
  ],
  lastError: { json: 'lastError' },
  isPrimaryCluster: { json: 'role', map: { source: true }, mapDefault: null },

  commitIndex: { json: '[?role=source].position' },
  appliedIndex: { json: 'position' },
  hasHistory: { json: 'hasHistory' },
  own: { strings: 'own[*]' },
  origins: { strings: 'origins[*]' },
  history: [{ strings: 'history[*]' }, { derive: ({ hasHistory }) => (hasHistory === true ? [] : null) }],
  positions: { derive: ({ origins }) => (isStrings(origins) && origins.length > 0 ? origins : null) },
  quorate_mysql_replica_lag_seconds: { json: 'lagSeconds' },
  obstacle: {
    derive: ({ role, quorate_mysql_replica_lag_seconds: seconds }) =>
      role !== 'learner' && Number(seconds) >= BEHIND_SECONDS ? 'behind' : null,
  },

  replicasNeeded: { json: 'semiSync.needed' },
  confirmsWrites: { json: 'confirmsWrites' },
  clients: { json: 'semiSync.clients' },
  unconfirmed: { json: 'semiSync.waiting' },
  refusal: {
    derive: ({ clients, replicasNeeded }) => (Number(clients) < Number(replicasNeeded) ? 'replicas' : null),
  },
  ...usageRules,
  ...trafficRules,
  waiting: {
    derive: ({ unconfirmed }, _before, body) => {
      const waits = waitsIn(body);
      if (typeof unconfirmed !== 'string') return waits;
      // The sessions behind the first one only show that they commit.
      return [
        { for: 'replicas', count: 1, head: unconfirmed },
        ...(waits ?? []).filter((each) => each.for !== 'commit'),
      ];
    },
  },
};

/** MySQL 5.7 and MariaDB 10.5 and later with asynchronous or semi-synchronous replication, or a single server. */
export const mysql: System = {
  id: 'mysql',
  name: 'MySQL or MariaDB',
  tried: 'MySQL 9.6, MariaDB 10.11',
  kubernetes: WITH_REPLICAS,
  form: {
    mayBeServerless: true,
    writeGrant: WRITE_GRANT,
    isNamedAsIs: true,
    needsUser: true,
    logins: [
      { product: 'MySQL', statement: loginWith('REPLICATION CLIENT, PROCESS ON *.*', ...LOCK_GRANTS) },
      { product: 'MariaDB', statement: loginWith('SLAVE MONITOR, PROCESS ON *.*') },
    ],
  },
  charts: [
    ...ACTIVITY_CHARTS,
    COMMITS,
    LAG,
    gauge('chart.lag', 'quorate_mysql_replica_lag_seconds', { unit: 'seconds' }),
  ],
  protocol: 'primary-backup',
  endpoints: {
    status: mysqlEndpoint('replication'),
    // The status needs locks, which a thread that waits for the disk may hold.
    ping: mysqlEndpoint('ping'),
  },
  liveness: 'ping',
  fields: { status },
  clients: { writers: 'leader', roleWithoutWrites: 'replica', hasRead: true, write: 'own' },
  inspections: replicationInspections,
  commands: {
    requests: 'SHOW PROCESSLIST',
    replication: 'SHOW REPLICA STATUS',
    election: 'SHOW REPLICA STATUS',
  },
  isProbedAtClientPort: true,
  measures: ['origins', 'clients'],
  termKind: 'epoch',
  leadership: 'primary',
  listsNeighbors: true,
  statesBeside,
  writesBeside,
  forgets: true,
  electionTimeoutMs: 5000,
  // A replica notices a silent source after `replica_net_timeout`: 60 s by default.
  peerSilenceMs: 65_000,
  timesPeers: true,
};
