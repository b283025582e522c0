import { run } from '#bench/harness/cluster/secured-system.ts';
import { ETCD } from '#bench/harness/etcd-command.ts';
import { startEtcd } from '#bench/harness/etcd.ts';
import { forgetConnections } from '#bench/harness/forget-connections.ts';
import { NFT } from '#bench/harness/hosts.ts';
import { freePort } from '#bench/harness/ports.ts';
import { startRelay } from '#bench/harness/relay.ts';

import type { HarmCase } from '../case.ts';
import { watchCluster } from '../watch-cluster.ts';

const ETCDCTL = '/usr/bin/etcdctl';
/** Long enough for the rarest request to meet its dead connection. */
const SECONDS = 35;

/**
 * A firewall between Quorate and etcd restarts, and drops the packets of the connections that were open. The relays only find
 * the worst moment: during a rare request, so that it and the next heartbeat hang together.
 */
export const harm: HarmCase = {
  needs: { [ETCD]: 'etcd-server', [ETCDCTL]: 'etcd-client', [NFT]: 'nftables' },
  version: [ETCD, '--version'],
  run: async (stage) => {
    const { cleanup, report } = stage;
    const etcd = cleanup.adopt(await startEtcd(), (started) => started.stop());
    const relayed = await Promise.all(
      etcd.members.map(async ({ name, address }) => {
        const port = await freePort();
        const relay = await startRelay(port, Number(address.split(':')[1]));
        cleanup.defer(relay.stop);
        return { relay, member: { node: name, address: `127.0.0.1:${port}` } };
      }),
    );
    const members = relayed.map(({ member }) => member);
    const watched = await watchCluster(stage, { system: 'etcd', members, write_check: {} });
    await relayed[0]?.relay.beforeNext('GET /metrics', () => {
      const { count, repair } = forgetConnections([watched.product], members);
      cleanup.defer(repair);
      report('forgotten connections', String(count), count >= members.length);
    });
    await watched.expectNoPage(SECONDS, () =>
      run([ETCDCTL, `--endpoints=${etcd.members[0]?.address}`, 'put', 'orders', '1']),
    );
  },
};
