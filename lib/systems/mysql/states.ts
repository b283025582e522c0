import type { StateTable } from '#lib/consensus/readings/rules.ts';
import { IDLE, WORKING } from '#lib/consensus/readings/states.ts';

/** From `get_member_status_string` in plugin/group_replication/src/member_info.cc. Only others call a server `UNREACHABLE`. */
export const STATES: StateTable = {
  MEMBER_STATE: {
    read: { json: 'state', map: { PRIMARY: 'ONLINE', SECONDARY: 'ONLINE', blocked: 'ONLINE' } },
    values: {
      ONLINE: WORKING,
      RECOVERING: { ...IDLE, is: 'passing', meaning: 'state.joining' },
      // Also at every start, until it has found its group.
      OFFLINE: { ...IDLE, is: 'deliberate', meaning: 'state.mysql.offline', remedy: 'next.mysql.offline' },
      ERROR: { ...IDLE, is: 'fault', meaning: 'state.left', remedy: 'next.mysql.error' },
    },
  },
};
