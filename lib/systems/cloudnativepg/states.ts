import type { StateTable } from '#lib/consensus/readings/rules.ts';
import { IDLE, WORKING } from '#lib/consensus/readings/states.ts';

import { STANDBY_STATES } from '../postgresql/states.ts';

/** From `GetStatus` in pkg/management/postgres/probes.go, and the callers of `SetMightBeUnavailable` in instance.go. */
export const STATES: StateTable = {
  PostgreSQL: {
    read: { field: 'process' },
    values: {
      running: WORKING,
      'not accepting connections': { is: 'symptom', ...IDLE, meaning: 'state.patroni.stopped' },
      isPgRewindRunning: { is: 'passing', ...IDLE, meaning: 'state.cloudnativepg.rewinding' },
      mightBeUnavailable: {
        is: 'deliberate',
        ...IDLE,
        stops: 'writes',
        isPlanned: true,
        meaning: 'state.cloudnativepg.fenced',
        remedy: 'next.cloudnativepg.fenced',
      },
    },
  },
  ...STANDBY_STATES,
};
