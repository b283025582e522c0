import { startRaft } from '#lib/engine/testdata/servers.ts';

const TEAMS = ['billing', 'catalog', 'checkout', 'identity', 'orders', 'search'];

export interface FleetNode {
  readonly node: string;
  readonly address: string;
  readonly cluster: string;
  readonly zone: string;
  readonly host: string;
}

/** Raft groups and plain jobs in three zones, with names of about 40 characters. The second group depends on the first. */
export const startFleet = async (groupSizes: readonly number[], jobSizes: readonly number[]) => {
  const groups = await Promise.all(
    [...groupSizes, ...jobSizes].map(async (size, i) => {
      const isJob = i >= groupSizes.length;
      const name = `prod-eu-central-1-${TEAMS[i % TEAMS.length]}-${isJob ? 'api' : 'kv'}${Math.floor(i / TEAMS.length)}`;
      const ids = Array.from({ length: size }, (_, n) => `${name}-member-${String(n).padStart(3, '0')}`);
      const raft = await startRaft(name, ids, '7');
      const nodes = ids.map((node, n): FleetNode => {
        const zone = `us-east-1${'abc'.charAt(n % 3)}`;
        return {
          node,
          address: raft.addressOf(node),
          cluster: name,
          zone,
          host: `metal-${Math.floor(i / 4)}-${n}`,
        };
      });
      return { name, isJob, raft, nodes };
    }),
  );
  return {
    groups,
    config: {
      clusters: groups
        .filter(({ isJob }) => !isJob)
        .map(({ name, nodes }, i) => ({
          name,
          system: 'raft',
          members: nodes.map(({ cluster: _cluster, ...member }) => member),
          depends_on: groups.slice(0, i === 1 ? 1 : 0).map((other) => other.name),
        })),
      heartbeats: groups
        .filter(({ isJob }) => isJob)
        .map(({ name, nodes }) => ({
          name,
          static_configs: nodes.map(({ address, node, zone, host }) => ({
            targets: [address],
            labels: { node, zone, host },
          })),
        })),
    },
    /** @returns a function that starts the killed nodes again */
    kill: async (isChosen: (node: FleetNode) => boolean): Promise<() => Promise<unknown>> => {
      const all = (action: 'kill' | 'revive'): Promise<unknown> =>
        Promise.all(
          groups.flatMap(({ raft, nodes }) => nodes.filter(isChosen).map(({ node }) => raft[action](node))),
        );
      await all('kill');
      return () => all('revive');
    },
    stop: (): Promise<unknown> => Promise.all(groups.map(({ raft }) => raft.stop())),
  };
};

export type Fleet = Awaited<ReturnType<typeof startFleet>>;
