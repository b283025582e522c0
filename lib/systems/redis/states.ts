import type { StateTable } from '#lib/consensus/readings/rules.ts';
import { IDLE, WORKING } from '#lib/consensus/readings/states.ts';
import type { ListedState } from '#lib/consensus/readings/states.ts';

const line = (name: string): { readonly text: string } => ({ text: `^${name}:(.+)$` });

/** The field `standby` leaves such a replica out of the margin. */
const NEVER_PROMOTED: ListedState = { ...WORKING, votes: false };
const COPYING: ListedState = { ...IDLE, is: 'passing', meaning: 'state.redis.copying' };
/** Whether it also refuses writes depends on a setting: see `writes.ts`. */
const UNSAVED: ListedState = { ...WORKING, is: 'fault', meaning: 'state.redis.unsaved' };
/** Without a `TIMEOUT`, the command `FAILOVER` waits for its replica for good. */
const HANDING_OVER: ListedState = {
  ...WORKING,
  is: 'deliberate',
  stops: 'writes',
  meaning: 'state.redis.handing-over',
  remedy: 'next.redis.abort-failover',
};

const PAUSED: ListedState = { ...HANDING_OVER, meaning: 'state.redis.paused', remedy: 'next.redis.unpause' };

/** Only Valkey 8.1 and later reports a pause. That of a replica holds up no write. */
const pauses = (paused: ListedState): StateTable => ({
  paused_actions: {
    read: { text: '^role:master$[^]*^paused_actions:(.+)$' },
    values: { none: WORKING, write: paused, all: paused },
  },
});

/** From `genRedisInfoString` in server.c, `getFailoverStateString` in replication.c and `sentinelInfoCommand` in sentinel.c. */
export const INFO_STATES: StateTable = {
  role: { read: line('role'), values: { master: WORKING, slave: WORKING } },
  master_link_status: {
    read: line('master_link_status'),
    values: {
      up: WORKING,
      down: {
        is: 'symptom',
        votes: false,
        serves: true,
        advances: false,
        meaning: 'state.redis.link-down',
        remedy: 'next.redis.link-down',
      },
    },
  },
  master_sync_in_progress: { read: line('master_sync_in_progress'), values: { 0: WORKING, 1: COPYING } },
  master_failover_state: {
    read: line('master_failover_state'),
    values: {
      'no-failover': WORKING,
      'waiting-for-sync': HANDING_OVER,
      'failover-in-progress': HANDING_OVER,
    },
  },
  ...pauses(PAUSED),
  slave_priority: { read: { text: '^slave_priority:(0)$' }, values: { 0: NEVER_PROMOTED } },
  replica_announced: { read: line('replica_announced'), values: { 0: NEVER_PROMOTED, 1: WORKING } },
  slave_read_only: { read: line('slave_read_only'), values: { 0: WORKING, 1: WORKING } },
  loading: {
    read: line('loading'),
    values: { 0: WORKING, 1: { ...IDLE, is: 'passing', meaning: 'state.redis.loading' } },
  },
  async_loading: { read: line('async_loading'), values: { 0: WORKING, 1: COPYING } },
  rdb_last_bgsave_status: { read: line('rdb_last_bgsave_status'), values: { ok: WORKING, err: UNSAVED } },
  aof_last_write_status: { read: line('aof_last_write_status'), values: { ok: WORKING, err: UNSAVED } },
  aof_last_bgrewrite_status: {
    // An error stays after the file was switched off.
    read: { text: '^aof_enabled:1$[^]*^aof_last_bgrewrite_status:(.+)$' },
    values: { ok: WORKING, err: UNSAVED },
  },
  sentinel_tilt: {
    read: line('sentinel_tilt'),
    values: { 0: WORKING, 1: { ...IDLE, is: 'passing', serves: true, meaning: 'state.redis.tilt' } },
  },
};

const MISSES_MASTER: ListedState = { ...WORKING, is: 'symptom', meaning: 'state.redis.misses-master' };
const FAILING_OVER: ListedState = { ...WORKING, is: 'passing', meaning: 'state.redis.failing-over' };

/** The flags that a sentinel gives its master, from `addReplySentinelRedisInstance` in sentinel.c. */
export const SENTINEL_STATES: StateTable = {
  flags: {
    read: { derive: ({ masterFlags }) => (typeof masterFlags === 'string' ? masterFlags.split(',') : null) },
    values: {
      master: WORKING,
      s_down: MISSES_MASTER,
      o_down: MISSES_MASTER,
      disconnected: MISSES_MASTER,
      master_reboot: MISSES_MASTER,
      script_kill_sent: MISSES_MASTER,
      failover_in_progress: FAILING_OVER,
      force_failover: FAILING_OVER,
    },
  },
};

/** From `genClusterInfoString` and `redisNodeFlagsTable` in cluster_legacy.c. A node gives the other flags only to its peers. */
export const CLUSTER_STATES: StateTable = {
  ...INFO_STATES,
  ...pauses({ ...PAUSED, stops: 'some-work' }),
  cluster_state: {
    read: line('cluster_state'),
    values: { ok: WORKING, fail: { ...IDLE, is: 'symptom', meaning: 'state.redis.cluster-down' } },
  },
  flags: {
    read: { derive: ({ ownFlags }) => (typeof ownFlags === 'string' ? ownFlags.split(',') : null) },
    values: { myself: WORKING, master: WORKING, slave: WORKING, nofailover: NEVER_PROMOTED },
  },
};
