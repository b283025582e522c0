import type { RealSystem } from '#bench/harness/cluster/system.ts';
import { NOMAD, nomadCommand } from '#bench/harness/nomad.ts';

export const system: RealSystem = {
  id: 'nomad',
  needs: { [NOMAD]: 'the program of conda-forge’s package nomad in NOMAD' },
  version: [NOMAD, 'version'],
  members: ['nomad1', 'nomad2', 'nomad3'],
  programs: (member, all) => [nomadCommand(member, all)],
  aheadMs: 1500, // a new leader first catches up
  cluster: (all) => ({ seeds: all.slice(-1).map(({ address }) => `${address}:4646`) }),
  ask: async ({ address }, all, signal) => {
    const headers = { connection: 'close' };
    const response = await fetch(`http://${address}:4646/v1/status/leader`, { signal, headers });
    if (!response.ok) return { leader: null }; // "No cluster leader"
    const leader = ((await response.json()) as string).split(':')[0]; // as documented: the address of its RPC port
    return { leader: all.find((member) => member.address === leader)?.name ?? null };
  },
};
