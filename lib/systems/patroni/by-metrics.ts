import { MEMBERS_WITHOUT_LEADER } from '../series-source.ts';
import type { SeriesSource } from '../series-source.ts';

import { patroni } from './patroni.ts';

/** `/metrics` of the REST API. Its roles are those of PostgreSQL, which a primary may keep after it has lost the lock. */
export const patroniSeries: SeriesSource<'running' | 'unlocked' | 'failsafe' | 'paused' | 'withHolder'> = {
  id: 'patroni',
  system: patroni,
  markers: ['patroni_postgres_running'],
  clusterLabels: ['scope'],
  rules: {
    running: { metric: 'patroni_postgres_running' },
    unlocked: { metric: 'patroni_cluster_unlocked' },
    failsafe: { metric: 'patroni_failsafe_mode_is_active' },
    isStoreLost: { field: 'failsafe', map: { 1: true, 0: false } },
    paused: { metric: 'patroni_is_paused' },
    nativeRole: ['primary', 'master', 'standby_leader', 'replica'].map((role) => ({
      metric: `patroni_${role}`,
      where: 1,
      map: { 1: role },
    })),
    role: {
      derive: ({ running, nativeRole, unlocked, failsafe, paused }) => {
        if (running === null) return null;
        const mayLead = running === 1 && (unlocked !== 1 || failsafe === 1 || paused === 1);
        return mayLead && nativeRole !== null && nativeRole !== 'replica' ? 'leader' : 'follower';
      },
    },
    standby: {
      derive: ({ running, nativeRole, paused }) =>
        running === 1 && nativeRole === 'replica' && paused !== 1 ? 'ready' : 'unfit',
    },
    term: { metric: 'patroni_postgres_timeline', map: { 0: null } },
    termText: { field: 'term' },
    quorate_patroni_timeline: { field: 'term' },
    alarms: [
      { field: 'paused', map: { 1: 'pause', 0: null } },
      { field: 'failsafe', map: { 1: 'failsafe', 0: null } },
    ],
    // If none of those that we see leads, another one holds the lock.
    withHolder: { metric: MEMBERS_WITHOUT_LEADER, plus: 1 },
    size: {
      derive: ({ running, unlocked, withHolder = null }) =>
        running === 1 && unlocked === 0 && typeof withHolder === 'number' ? withHolder : null,
    },
    assumes: { const: 'failover' },
  },
};
