import type { Rule, StateTable } from '#lib/consensus/readings/rules.ts';
import { IDLE, NOTED, WORKING } from '#lib/consensus/readings/states.ts';
import type { ListedState } from '#lib/consensus/readings/states.ts';

/** Stands for the state of a server that had a meta group, and lists none any more. */
export const OFF = 'JetStream is off';

const ofMeta = (name: string): Rule => ({ json: `[*]._meta_.${name}` });
const STOPPED: ListedState = { ...IDLE, is: 'fault', meaning: 'state.nats.off' };
const CATCHING_UP: ListedState = { ...IDLE, is: 'passing', meaning: 'state.nats.catching-up' };

/** From `RaftzGroup` in server/monitor.go, and `RaftState` in server/raft.go. Flags that are false are left out. */
export const RAFT_STATES: StateTable = {
  state: {
    read: { field: 'nativeRole' },
    values: {
      LEADER: WORKING,
      FOLLOWER: WORKING,
      CANDIDATE: { ...IDLE, is: 'symptom', meaning: 'state.nats.candidate' },
      CLOSED: STOPPED,
      [OFF]: STOPPED,
    },
  },
  // It votes, but never stands for election: see the field `standby`.
  observer: { read: ofMeta('observer'), values: { true: WORKING } },
  peers: {
    read: { field: 'quorate_nats_meta_peers_unheard', map: { 0: null, '~.*': 'not all heard' } },
    values: { 'not all heard': { ...NOTED, meaning: 'state.nats.unheard' } },
  },
  catching_up: { read: ofMeta('catching_up'), values: { true: CATCHING_UP } },
  paused: { read: ofMeta('paused'), values: { true: CATCHING_UP } },
  overrun: { read: ofMeta('overrun'), values: { true: { ...CATCHING_UP, meaning: 'state.nats.overrun' } } },
};

/** From `MetaClusterInfo` in server/monitor.go. */
export const VARZ_STATES: StateTable = {
  rescue: {
    read: { json: 'jetstream.meta.rescue' },
    values: { true: { ...WORKING, is: 'deliberate', meaning: 'state.nats.rescue' } },
  },
};

/** Also while one replica of a stream or consumer is behind. The field `lastError` has the reason. */
const UNHEALTHY: ListedState = {
  ...WORKING,
  is: 'symptom',
  advances: false,
  meaning: 'state.nats.unhealthy',
};

/** From `healthz` in server/monitor.go. */
export const HEALTH_STATES: StateTable = {
  status: { read: { json: 'status' }, values: { ok: WORKING, unavailable: UNHEALTHY, error: UNHEALTHY } },
};
