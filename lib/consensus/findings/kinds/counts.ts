import { message } from '#lib/messages/message.ts';

import { CLUSTER_DEGRADED } from '../alerts.ts';
import type { Facts } from '../facts.ts';
import { about, cause, directCause, naming, unexplained } from '../kind.ts';
import type { Cause } from '../kind.ts';

const counting = (than: 'fewer' | 'more'): Pick<Cause, 'find' | 'why' | 'past'> => {
  const firstOf = ({ ownReports = [] }: Facts) =>
    ownReports.find(
      ({ miscount }) => miscount !== null && miscount.counted < miscount.seen === (than === 'fewer'),
    );
  return {
    find: (facts) => about([firstOf(facts) ?? []].flat()),
    why: (facts, { nodes }) => {
      const miscount = firstOf(facts)?.miscount;
      return miscount == null ? null : message('why.miscount', { nodes, ...miscount });
    },
    past: { 'why.miscount': 'past.miscount' },
  };
};

/** The system's own counts, where they contradict what Quorate sees. */
export const COUNTS = {
  'clients-refused': directCause({
    meaning:
      'In the last 15 s, a member has counted new clients that it refused at its limit of connections.',
    find: ({ ownReports = [] }) => about(ownReports.filter(({ refusesClients }) => refusesClients)),
    tell: ({ nodes, count }) => message('why.clients-refused', { nodes, count }),
    past: { 'why.clients-refused': 'past.connection-limit' },
    alerts: [CLUSTER_DEGRADED],
    next: (subjects) => message('next.connection-limit', naming(subjects)),
  }),
  'counts-fewer': cause({
    meaning: 'For 30 s, a member has counted fewer members than report to Quorate.',
    effect: 'weakens',
    ...counting('fewer'),
    isSymptom: true,
    canBePlanned: () => true,
    alerts: [CLUSTER_DEGRADED],
    ...unexplained('replication'),
  }),
  'counts-more': cause({
    meaning: 'For 30 s, a member has counted more members than Quorate knows.',
    effect: 'none',
    ...counting('more'),
    next: ({ name }) => message('next.list-members', { name }),
  }),
};
