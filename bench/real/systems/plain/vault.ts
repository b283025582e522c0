import type { RealSystem } from '#bench/harness/cluster/system.ts';
import { initVault, VAULT, vaultCommands } from '#bench/harness/vault.ts';

/** Members that refuse connections. Standbys go on naming an active node that has stopped. */
const stopped = new Set<string>();

export const system: RealSystem = {
  id: 'vault',
  needs: { [VAULT]: 'the program of conda-forge’s package vault in VAULT' },
  version: [VAULT, 'version'],
  members: ['vault1', 'vault2', 'vault3'],
  programs: vaultCommands,
  join: async (all) => void (await initVault(all)),
  restartsFrozen: true,
  cluster: (all) => ({
    members: all.map(({ name, address }) => ({ node: name, address: `${address}:8200` })),
  }),
  ask: async ({ name, address }, all, signal) => {
    const headers = { connection: 'close' };
    const response = await fetch(`http://${address}:8200/v1/sys/leader`, { signal, headers }).catch(
      (cause: unknown) => {
        if (!signal.aborted) stopped.add(name);
        throw cause;
      },
    );
    if (!response.ok) throw new Error('it is sealed');
    stopped.delete(name);
    const { leader_address: named } = (await response.json()) as { leader_address: string }; // as documented
    return { leader: all.find((member) => named.includes(`${member.address}:`))?.name ?? null };
  },
  leaderOf: (said) => {
    const named = [...said.values()].flatMap(({ leader }) => leader ?? []);
    const isBacked = (name: string): boolean => named.filter((other) => other === name).length > 1;
    return named.find((name) => isBacked(name) && !stopped.has(name)) ?? null;
  },
};
