import type { RealSystem } from '#bench/harness/cluster/system.ts';
import { CONSUL, consulCommand } from '#bench/harness/consul.ts';

export const system: RealSystem = {
  id: 'consul',
  needs: { [CONSUL]: 'the program of conda-forge’s package consul in CONSUL' },
  version: [CONSUL, 'version'],
  members: ['consul1', 'consul2', 'consul3'],
  programs: (member, all) => [consulCommand(member, all)],
  cluster: (all) => ({ seeds: all.slice(-1).map(({ address }) => `${address}:8500`) }),
  ask: async ({ address }, all, signal) => {
    const headers = { connection: 'close' };
    const response = await fetch(`http://${address}:8500/v1/status/leader`, { signal, headers });
    const leader = ((await response.json()) as string).split(':')[0]; // as documented: the address of its RPC port
    return { leader: all.find((member) => member.address === leader)?.name ?? null };
  },
};
