const ZONES = ['a', 'b', 'c'];
export const FAILING_ZONE = 'b';
export const FAULTS = ['killed', 'frozen'] as const;
export type Fault = (typeof FAULTS)[number] | 'hanging-writes';
export const WRITE_PATH = '/write';

export interface FleetSpec {
  readonly system: 'raft' | 'etcd';
  readonly clusters: number;
  /** The numbers of members, which the clusters take in turns. */
  readonly sizes: readonly number[];
  readonly port: number;
  readonly hasWriteCheck?: true;
}

export interface Member {
  readonly node: string;
  readonly host: string;
  readonly zone: string;
}

/** The members of each cluster. Each has its own loopback address, and a third of the first members are in each zone. */
export const membersOf = ({ clusters, sizes }: FleetSpec): Member[][] =>
  Array.from({ length: clusters }, (_, c) =>
    Array.from({ length: sizes[c % sizes.length] ?? 0 }, (_each, m) => ({
      node: `kv${c}-${m}`,
      host: `127.${m + 1}.${Math.floor(c / 200)}.${(c % 200) + 1}`,
      zone: ZONES[(c + m) % ZONES.length] ?? '',
    })),
  );
