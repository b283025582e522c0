import type { Adapter } from '#lib/consensus/readings/adapter.ts';
import type { StateTable } from '#lib/consensus/readings/rules.ts';
import { IDLE, NOTED, WORKING } from '#lib/consensus/readings/states.ts';
import type { ListedState } from '#lib/consensus/readings/states.ts';

const PASSING: ListedState = { is: 'passing', ...IDLE };
const FAILED: ListedState = { is: 'fault', ...IDLE, meaning: 'state.patroni.failed' };
/** Patroni stops PostgreSQL to demote or rewind it, and starts it again by itself. */
const STOPPED: ListedState = {
  is: 'symptom',
  ...IDLE,
  meaning: 'state.patroni.stopped',
};
/** It may still be promoted, as long as it isn't too far behind. */
const NOT_STREAMING: ListedState = {
  ...WORKING,
  is: 'symptom',
  advances: false,
  meaning: 'state.patroni.not-streaming',
};

/** A flag that Patroni leaves out while it is off. */
const flag = (json: string, on: ListedState): StateTable => ({
  [json]: { read: { json }, values: { false: WORKING, true: on } },
});

/** Tags have the values that the user wrote. */
const tag = (name: string, on: ListedState): StateTable => ({
  [`tags.${name}`]: {
    read: { json: `tags.${name}`, map: { false: false }, mapDefault: true },
    values: { false: WORKING, true: on },
  },
});

/** From `get_postgresql_status` in patroni/api.py, the enums in patroni/postgresql/misc.py, and patroni/tags.py. */
export const STATES: StateTable = {
  ...flag('pause', {
    ...WORKING,
    is: 'deliberate',
    stops: 'failover',
    meaning: 'state.patroni.paused',
    remedy: 'next.patroni.resume',
  }),
  state: {
    // Patroni 3 adds the state that it was in.
    read: { json: 'state', capture: String.raw`^(.+?)(?: \(.*\))?$` },
    values: {
      running: WORKING,
      starting: PASSING,
      restarting: PASSING,
      stopping: PASSING,
      'creating replica': { ...PASSING, meaning: 'state.patroni.copying' },
      'initializing new cluster': PASSING,
      'running custom bootstrap script': PASSING,
      'starting after custom bootstrap': PASSING,
      stopped: STOPPED,
      crashed: STOPPED,
      unknown: { is: 'symptom', ...IDLE, meaning: 'state.patroni.silent' },
      'start failed': FAILED,
      'restart failed': FAILED,
      'stop failed': FAILED,
      'initdb failed': FAILED,
      'custom bootstrap failed': FAILED,
    },
  },
  role: {
    read: { json: 'role' },
    values: {
      primary: WORKING,
      master: WORKING,
      standby_leader: WORKING,
      replica: WORKING,
      promoted: { ...WORKING, is: 'passing' },
      demoted: { is: 'symptom', ...IDLE },
      uninitialized: { is: 'symptom', ...IDLE, meaning: 'state.patroni.empty' },
    },
  },
  replication_state: {
    read: { field: 'streaming' },
    values: { streaming: WORKING, 'in archive recovery': NOT_STREAMING, none: NOT_STREAMING },
  },
  sync_state: {
    read: {
      // Only the primary knows its standbys.
      derive: ({ role, isSynchronous, quorate_patroni_sync_standbys: standbys }) =>
        role === 'leader' && isSynchronous === true && standbys === 0 ? 'none in sync' : null,
    },
    values: { 'none in sync': { ...NOTED, meaning: 'state.patroni.no-sync-standby' } },
  },
  // From PostgreSQL 14 on, Patroni resumes it, unless it is paused itself.
  ...flag('xlog.paused', {
    ...WORKING,
    is: 'deliberate',
    advances: false,
    meaning: 'state.patroni.replay-paused',
    remedy: 'next.patroni.replay',
  }),
  ...flag('watchdog_failed', { ...WORKING, is: 'fault', votes: false, meaning: 'state.patroni.watchdog' }),
  ...flag('failsafe_mode_is_active', { ...WORKING, is: 'symptom', meaning: 'state.patroni.failsafe' }),
  // A changed setting may wait for the next planned restart.
  ...flag('pending_restart', WORKING),
  ...tag('nofailover', { ...WORKING, votes: false }),
  ...tag('noloadbalance', { ...WORKING, serves: false }),
};

const OLD_TIMELINE: ListedState = { ...NOT_STREAMING, meaning: 'state.patroni.old-timeline' };

/** A replica that streams reaches the new timeline by itself. */
export const statesBeside: NonNullable<Adapter['statesBeside']> = ({ term, streaming }, primary) =>
  typeof term === 'number' && term < Number(primary.term) && streaming !== 'streaming'
    ? [{ words: `timeline: ${term}`, state: OLD_TIMELINE }]
    : [];
