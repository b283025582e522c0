import type { StateTable } from '#lib/consensus/readings/rules.ts';
import { IDLE, WORKING } from '#lib/consensus/readings/states.ts';
import type { ListedState } from '#lib/consensus/readings/states.ts';

const LEAVING: ListedState = { is: 'passing', ...IDLE, meaning: 'state.hashicorp.leaving' };

/** Consul reports the position in this list, and Nomad the name. */
const GOSSIP = ['none', 'alive', 'leaving', 'left', 'failed'];

/**
 * From `RaftState` in state.go of hashicorp/raft, and `MemberStatus` in serf/serf.go of hashicorp/serf.
 * @param raft the path of Raft's numbers
 * @param member that of the agent as a gossip member
 */
export const agentStates = (raft: string, member: string): StateTable => ({
  state: {
    read: { json: `${raft}.state` },
    values: {
      Leader: WORKING,
      Follower: WORKING,
      Candidate: { is: 'symptom', ...IDLE, meaning: 'state.hashicorp.candidate' },
      Shutdown: { is: 'passing', ...IDLE, meaning: 'state.hashicorp.shutdown' },
    },
  },
  Status: {
    read: { json: `${member}.Status`, map: Object.fromEntries(GOSSIP.entries()) },
    values: {
      alive: WORKING,
      none: { is: 'passing', ...IDLE },
      leaving: LEAVING,
      left: LEAVING,
      failed: { is: 'symptom', ...IDLE },
    },
  },
});

const stopping = (name: string, words: Pick<ListedState, 'meaning' | 'remedy'>): StateTable => ({
  [name]: {
    read: { json: `SchedulerConfig.${name}` },
    values: { false: WORKING, true: { ...WORKING, is: 'deliberate', stops: 'some-work', ...words } },
  },
});

/** From `SchedulerConfiguration` in Nomad's nomad/structs/operator.go. */
export const SCHEDULER_STATES: StateTable = {
  ...stopping('PauseEvalBroker', { meaning: 'state.nomad.paused', remedy: 'next.nomad.resume' }),
  ...stopping('RejectJobRegistration', {
    meaning: 'state.nomad.rejects-jobs',
    remedy: 'next.nomad.accept-jobs',
  }),
};
