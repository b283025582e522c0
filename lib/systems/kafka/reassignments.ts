import type { Call, Library } from './partitions.ts';

interface Topic {
  readonly name: string | null | undefined;
  readonly partitions: readonly {
    readonly partitionIndex: number;
    readonly leaderId: number;
    readonly replicaNodes: readonly number[];
    readonly isrNodes: readonly number[];
  }[];
}

/** The brokers that a reassignment adds, by partition, as in `orders-0`. */
export type Added = ReadonlyMap<string, readonly number[]>;

const DENIED = 31;
/** Kafka logs every request that it denies, so a denial stands for this many reads. */
const DENIAL_READS = 30;
const TIMEOUT_MS = 2000;

/**
 * Finds the replicas that are out of sync only because they are being added (KIP-455). If Kafka doesn't tell, there are none.
 * @param serving the brokers in service, by id. The request goes on to the active controller and may hang, so it takes one of
 * their connections.
 */
export const createReassignments = (
  library: Library,
  serving: () => Promise<ReadonlyMap<number, Call>>,
): ((topics: readonly Topic[]) => Promise<Added>) => {
  let last: Added = new Map();
  let skipped = 0;
  const read = async (topics: readonly Topic[]): Promise<Added> => {
    const short = topics.flatMap(({ name, partitions }) => {
      const found = partitions.filter(({ replicaNodes, isrNodes }) => isrNodes.length < replicaNodes.length);
      return name == null || found.length === 0 ? [] : { name, found };
    });
    if (short.length === 0 || (skipped -= 1) > 0) return new Map();
    const brokers = await serving();
    const leader = short.flatMap(({ found }) => found).find(({ leaderId }) => brokers.has(leaderId));
    const asked = short.map(({ name, found }) => ({
      name,
      partitionIndexes: found.map((each) => each.partitionIndex),
    }));
    const response = await brokers
      .get(leader?.leaderId ?? -1)?.(library.listPartitionReassignmentsV0.api, TIMEOUT_MS, asked)
      .catch(() => null);
    if (response?.errorCode === DENIED) skipped = DENIAL_READS;
    return new Map(
      response?.topics.flatMap(({ name, partitions }) =>
        partitions.map(
          ({ partitionIndex, addingReplicas }) => [`${name}-${partitionIndex}`, addingReplicas] as const,
        ),
      ),
    );
  };
  return async (topics) => {
    const before = last;
    last = await read(topics);
    // A reassignment may have ended since the partitions were listed.
    return new Map([...before, ...last]);
  };
};
