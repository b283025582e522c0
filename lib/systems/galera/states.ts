import type { StateTable } from '#lib/consensus/readings/rules.ts';
import { IDLE, WORKING } from '#lib/consensus/readings/states.ts';
import type { ListedState, StateValues } from '#lib/consensus/readings/states.ts';

const OUTSIDE: ListedState = { ...IDLE, is: 'symptom', meaning: 'state.galera.non-primary' };
const JOINING: ListedState = { ...IDLE, is: 'passing', meaning: 'state.joining' };
const TRANSFER_FAILED: ListedState = { ...IDLE, is: 'fault', meaning: 'state.galera.transfer-failed' };
/** Flow control doesn't wait for it, so it may fall behind or hold a lock. */
const DESYNCED: ListedState = { ...IDLE, is: 'deliberate', votes: true, meaning: 'state.galera.desynced' };
const READ_ONLY: ListedState = {
  ...WORKING,
  is: 'deliberate',
  mayLast: true,
  meaning: 'state.galera.read-only',
};
const REJECTING: ListedState = {
  ...WORKING,
  is: 'deliberate',
  serves: false,
  stops: 'writes',
  meaning: 'state.galera.rejects',
  remedy: 'next.galera.rejects',
};

/** From galera/src/replicator_smm_stats.cpp, and the system variables of MariaDB and Percona XtraDB Cluster. */
const VALUES: Readonly<Record<string, StateValues>> = {
  wsrep_local_state_comment: {
    Synced: WORKING,
    'Donor/Desynced': DESYNCED,
    Initialized: OUTSIDE,
    Joining: JOINING,
    'Joining: preparing for State Transfer': JOINING,
    'Joining: requested State Transfer': JOINING,
    'Joining: receiving State Transfer': JOINING,
    Joined: JOINING,
    'Joining: State Transfer request failed': TRANSFER_FAILED,
    'Joining: State Transfer failed': TRANSFER_FAILED,
    Destroyed: { ...IDLE, is: 'passing' },
    Inconsistent: {
      ...IDLE,
      is: 'fault',
      meaning: 'state.galera.inconsistent',
      remedy: 'next.galera.inconsistent',
      remedyStops: true,
    },
  },
  wsrep_cluster_status: {
    Primary: WORKING,
    'non-Primary': OUTSIDE,
    'non-primary': OUTSIDE,
    Disconnected: { ...IDLE, is: 'fault', meaning: 'state.left' },
  },
  wsrep_desync: { OFF: WORKING, ON: DESYNCED },
  // Many clusters write to one server. The field `refusal` reports that all are read-only.
  read_only: { OFF: WORKING, ON: READ_ONLY, NO_LOCK: READ_ONLY, NO_LOCK_NO_ADMIN: READ_ONLY },
  wsrep_reject_queries: { NONE: WORKING, ALL: REJECTING, ALL_KILL: REJECTING },
  wsrep_on: {
    ON: WORKING,
    OFF: { ...WORKING, is: 'fault', meaning: 'state.galera.off', remedy: 'next.galera.off' },
  },
  pxc_maint_mode: {
    DISABLED: WORKING,
    SHUTDOWN: { ...WORKING, is: 'passing', serves: false },
    MAINTENANCE: { ...WORKING, is: 'deliberate', serves: false, meaning: 'state.galera.maintenance' },
  },
};

export const STATE_NAMES = Object.keys(VALUES);

export const STATES: StateTable = Object.fromEntries(
  Object.entries(VALUES).map(([name, values]) => [name, { read: { json: `states.${name}` }, values }]),
);
