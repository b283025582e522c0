import type { RealSystem } from '#bench/harness/cluster/system.ts';
import { SEARCH_NEEDS, SEARCH_VERSION, searchCommand } from '#bench/harness/elasticsearch.ts';

export const system: RealSystem = {
  id: 'elasticsearch',
  needs: SEARCH_NEEDS,
  version: SEARCH_VERSION,
  members: ['search1', 'search2', 'search3'],
  programs: (member, all) => [searchCommand(member, all)],
  cluster: (all) => ({
    members: all.map(({ name, address }) => ({ node: name, address: `${address}:9200` })),
  }),
  ask: async ({ address }, _all, signal) => {
    const headers = { connection: 'close' };
    const url = `http://${address}:9200/_cat/master?local=true&h=node`;
    const named = (await (await fetch(url, { signal, headers })).text()).trim();
    return { leader: /^\w+$/.test(named) ? named : null };
  },
  faults: 10,
};
