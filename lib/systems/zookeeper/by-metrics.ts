import type { Rules } from '#lib/consensus/readings/rules.ts';

import { ifPresent, votersIn } from '../series-source.ts';
import type { SeriesSource } from '../series-source.ts';

import { zookeeper } from './zookeeper.ts';

const common: Rules = {
  nativeRole: { field: 'role', map: { candidate: 'electing' } },
  assumes: { derive: ({ voterCount }) => (voterCount === null ? 'scraped' : null) },
};

/** `PrometheusMetricsProvider`. No metric has the role, but each role has gauges that end with it. */
export const zookeeperSeries: SeriesSource<'observed' | 'followed'> = {
  id: 'zookeeper',
  system: zookeeper,
  markers: ['looking_count'],
  // A standalone server never looks for a leader.
  isMember: ({ value }) => value > 0,
  rules: {
    voterCount: votersIn('quorum_size'),
    observed: { metric: 'observer_sync_time_count' },
    followed: { metric: 'follower_sync_time_count' },
    role: [
      ifPresent('synced_followers', 'leader'),
      { derive: ({ observed, followed }) => (Number(observed) > 0 && followed === 0 ? 'observer' : null) },
      ifPresent('quorum_size', 'follower'),
      ifPresent('looking_count', 'candidate'),
    ],
    ...common,
  },
};

const bothCases = (name: string): string[] => [name, name.toLowerCase()];
const QUORUM_SIZE = bothCases('zookeeper_QuorumSize');
const MEMBER_TYPE = bothCases('memberType');

/** The JMX exporter with its example rules. A server has the bean of its data tree only while it serves. */
export const zookeeperJmxSeries: SeriesSource = {
  id: 'zookeeper-jmx',
  system: zookeeper,
  markers: QUORUM_SIZE,
  labels: MEMBER_TYPE,
  clusterLabels: ['strimzi_io_cluster'],
  rules: {
    voterCount: QUORUM_SIZE.map(votersIn),
    role: [
      ...bothCases('zookeeper_InMemoryDataTree_NodeCount').flatMap((metric) =>
        MEMBER_TYPE.map((label) => ({
          metric,
          label,
          map: { Leader: 'leader', Follower: 'follower', Observer: 'observer' },
          mapDefault: null,
        })),
      ),
      { field: 'voterCount', map: { '~.*': 'candidate' } },
    ],
    // Other rules may leave out that bean.
    isInconclusive: { field: 'role', eq: { const: 'candidate' } },
    ...common,
  },
};

/** Exporters that convert the response to `mntr`. */
export const zookeeperExporterSeries: SeriesSource<'znodes' | 'leads'> = {
  id: 'zookeeper-exporter',
  system: { ...zookeeper, measures: ['znodes'] },
  markers: ['zk_up'],
  labels: ['state'],
  memberLabel: 'zk_host',
  isExporter: true,
  rules: {
    voterCount: votersIn('zk_quorum_size'),
    znodes: { metric: 'zk_znode_count' },
    leads: { metric: 'zk_server_leader' },
    role: [
      {
        metric: 'zk_server_state',
        where: 1,
        label: 'state',
        map: { leader: 'leader', follower: 'follower', observer: 'observer', 'read-only': 'candidate' },
        mapDefault: null,
      },
      { metric: 'zk_peer_state', label: 'state', map: { '~observing.*': 'observer' }, mapDefault: null },
      // `zk_server_leader` is also 1 for a server that doesn't serve requests.
      { derive: ({ leads, znodes }) => (leads === 1 && znodes === null ? 'candidate' : null) },
      { field: 'leads', map: { 1: 'leader', 0: 'follower' } },
    ],
    // And it is 0 for a standalone server.
    isInconclusive: { field: 'leads', eq: { const: 0 } },
    ...common,
  },
};
