import { votersIn } from '../series-source.ts';
import type { SeriesSource } from '../series-source.ts';

import { mongodb } from './mongodb.ts';

const [PRIMARY, SECONDARY] = [1, 2];

/** Percona's `mongodb_exporter`, with one target for each member of a replica set. */
export const mongodbSeries: SeriesSource<'state'> = {
  id: 'mongodb-exporter',
  system: { ...mongodb, leadership: 'newest-term' },
  markers: ['mongodb_rs_myState'],
  labels: ['member_idx'],
  clusterLabels: ['rs_nm'],
  isExporter: true,
  rules: {
    state: { metric: 'mongodb_rs_myState' },
    role: [
      { field: 'state', map: { [PRIMARY]: 'leader' }, mapDefault: null },
      { metric: 'mongodb_rs_members_state', where: PRIMARY, map: { [PRIMARY]: 'follower' } },
      { metric: 'mongodb_rs_members_state', map: { '~.*': 'candidate' } },
    ],
    standby: { field: 'state', map: { [PRIMARY]: null, [SECONDARY]: 'ready' }, mapDefault: 'unfit' },
    voterCount: votersIn('mongodb_rs_votingMembersCount'),
    assumes: { const: 'scraped' },
  },
};
