import { forgetConnections } from '../../harness/forget-connections.ts';
import { NFT } from '../../harness/hosts.ts';
import { eventually } from '../../harness/wait.ts';
import { startCluster } from '../../real/cluster.ts';
import { run } from '../../real/secured-system.ts';
import { system } from '../../systems/etcd.ts';
import type { HarmCase } from '../case.ts';
import { watchCluster } from '../watch-cluster.ts';

const ETCDCTL = '/usr/bin/etcdctl';
/** Long enough for the rarest request to meet its dead connection. */
const SECONDS = 40;

/** A firewall between Quorate and etcd restarts, and drops the packets of the connections that were open. */
export const harm: HarmCase = {
  needs: { ...system.needs, [ETCDCTL]: 'etcd-client', [NFT]: 'nftables' },
  version: system.version,
  run: async (stage) => {
    const { members } = stage.cleanup.adopt(await startCluster(system), (started) => started.stop());
    const write = () => run([ETCDCTL, `--endpoints=${members[0]?.address}:2379`, 'put', 'orders', '1']);
    await eventually('etcd runs', write);
    const watched = await watchCluster(stage, {
      system: 'etcd',
      ...system.cluster(members),
      write_check: {},
    });
    const { count, repair } = forgetConnections([watched.product], members);
    stage.cleanup.defer(repair);
    stage.report('forgotten connections', String(count), count >= members.length);
    await watched.expectNoPage(SECONDS, write);
  },
};
