import type { Random } from '#bench/harness/random.ts';

import type { Seat } from './process.ts';

/** The processes with their hosts and groups, and the monitors. */
export interface Scenario {
  readonly seats: readonly Seat[];
  readonly monitors: readonly string[];
  /** The groups that each group needs. */
  readonly dependencies?: ReadonlyMap<string, readonly string[]>;
  /** How the configuration addresses each process. Absent: by an address of its own, with labels. */
  readonly namings?: ReadonlyMap<string, Naming>;
}

/** A process is at its host's IP address, at one of its two DNS names, or has a label `host`. */
const NAMINGS = ['ip', 'name', 'alias', 'label'] as const;
export type Naming = (typeof NAMINGS)[number];

/** Mostly small groups, as in production, but also some with one or nine members. */
const SIZES = [1, 2, 3, 3, 3, 3, 4, 5, 5, 5, 5, 6, 7, 7, 8, 9];
const MAX_GROUPS = 40;
const ZONES = ['a', 'b', 'c', 'd'];

const groupCount = (random: Random): number => {
  if (random.chance(0.85)) return 1;
  if (random.chance(0.7)) return 2 + random.below(3);
  return random.chance(0.8) ? 5 + random.below(6) : 11 + random.below(MAX_GROUPS - 10);
};

/** Draws random groups, plain nodes, hosts and monitors. */
export const drawScenario = (random: Random, minGroups = 1): Scenario => {
  const zones = ZONES.slice(0, 1 + random.below(ZONES.length));
  const hosts = zones.flatMap((zone) =>
    Array.from({ length: 1 + random.below(4) }, (_, i) => ({ host: `${zone}${i + 1}`, zone })),
  );
  const groups = Array.from({ length: Math.max(minGroups, groupCount(random)) }, (_, i) => ({
    id: `g${i + 1}`,
    protocol: random.pick(['raft', 'paxos'] as const),
    size: random.pick(SIZES),
  }));
  const members = groups.flatMap(({ size, ...group }): Seat[] => {
    const first = random.below(hosts.length);
    return Array.from({ length: size }, (_, i) => ({
      id: `${group.id}-${i + 1}`,
      ...(hosts[(first + i) % hosts.length] ?? random.pick(hosts)),
      group,
    }));
  });
  const nodes = random.chance(0.3) ? 1 + random.below(12) : 0;
  const plain = Array.from({ length: nodes }, (_, i): Seat => ({
    id: `web-${i + 1}`,
    ...random.pick(hosts),
    group: null,
  }));
  return {
    seats: [...members, ...plain],
    monitors: random.chance(0.1) ? ['monitor-1', 'monitor-2'] : ['monitor-1'],
  };
};

/** A scenario in which groups need each other, and call the same hosts by different names. */
export const drawLinkedScenario = (random: Random): Scenario => {
  const scenario = drawScenario(random, random.pick([1, 2, 2, 3]));
  const byGroup = Map.groupBy(scenario.seats, ({ group }) => group?.id);
  const ids = [...byGroup.keys()].filter((id) => id !== undefined);
  const dependencies = new Map(
    ids.map((id, i) => [id, i > 0 && random.chance(0.6) ? [random.pick(ids.slice(0, i))] : []]),
  );
  const namings = byGroup.values().flatMap((seats) => {
    const usual = random.pick(NAMINGS);
    return seats.map(({ id }) => [id, random.chance(0.9) ? usual : random.pick(NAMINGS)] as const);
  });
  return { ...scenario, dependencies, namings: new Map(namings) };
};
