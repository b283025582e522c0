import { run } from '#bench/harness/cluster/secured-system.ts';
import type { Member } from '#bench/harness/cluster/system.ts';

import type { Case } from '../case.ts';

export { secured } from '../../../conformance/systems/elasticsearch.ts';

/** Without a login, and so only for OpenSearch. */
const configure = ({ address }: Member, persistent: object): Promise<string> =>
  run([
    ...'curl -sS --fail --noproxy * -X PUT -H content-type:application/json -d'.split(' '),
    JSON.stringify({ persistent }),
    `http://${address}:9200/_cluster/settings`,
  ]);

export const cases: readonly Case[] = [
  {
    name: 'allocation-left-off',
    source: 'https://github.com/opensearch-project/opensearch-k8s-operator/issues/400',
    cause: 'Shard allocation was limited to primaries for a restart and never reset, so replicas stay away.',
    writes: 'succeed',
    margin: 0,
    needed: 'other',
    inject: async ({ all, leader, follower, operator }) => {
      await configure(leader, { 'cluster.routing.allocation.enable': 'primaries' });
      await operator.shutDown(follower);
      await operator.start(follower);
      await operator.system.awaitStarted?.(all);
    },
  },
  {
    name: 'cluster-read-only',
    source: 'https://github.com/elastic/elasticsearch/issues/12763',
    cause: 'The persistent setting cluster.blocks.read_only is on, and blocks all writes.',
    writes: 'fail',
    inject: ({ leader }) => configure(leader, { 'cluster.blocks.read_only': true }),
  },
];
