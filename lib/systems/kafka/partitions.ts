import type { API } from '@platformatic/kafka';

import { createRepeatedBodies } from '#lib/consensus/readings/repeated-bodies.ts';

export type Library = typeof import('@platformatic/kafka');
/** Sends a request to one node. */
export type Call = <A extends unknown[], T>(api: API<A, T>, ...request: A) => Promise<T>;

type DescribedTopic = Awaited<
  ReturnType<Library['describeTopicPartitionsV0']['api']['async']>
>['topics'][number];

interface Cursor {
  readonly topicName: string;
  readonly partitionIndex: number;
}

const NOBODY = -1;
/** The most partitions that brokers return at once by default. */
const PAGE = 2000;
const TOPIC = 2;
const MIN_IN_SYNC = 'min.insync.replicas';
/** Settings of topics rarely change, so they are read with every 30th list of partitions. */
const SETTINGS_READS = 30;

type Describe = Library['describeTopicPartitionsV0']['api'];
type DescribedTopics = Awaited<ReturnType<Describe['async']>>;

/** The API key of DescribeTopicPartitions. */
const DESCRIBE = 75;
const PAGES = 50;

/** Describes partitions as the library does, but a response that repeats one of the last ones is the same object. */
const describeRepeatedly = (library: Library): Describe => {
  const pages = createRepeatedBodies<DescribedTopics>(PAGES);
  const { createRequest, parseResponse } = library.describeTopicPartitionsV0;
  return library.createAPI(DESCRIBE, 0, createRequest, (correlationId, apiKey, apiVersion, reader) =>
    pages.of('', reader.buffer.slice(reader.position), () =>
      parseResponse(correlationId, apiKey, apiVersion, reader),
    ),
  );
};

/**
 * Passes on topics with their partitions, as a broker knows them, one response at a time.
 * @param names only these topics; empty: all
 */
export const eachTopic = async (
  library: Library,
  call: Call,
  names: readonly string[],
  take: (topics: readonly DescribedTopic[]) => Promise<void> | void,
  api = library.describeTopicPartitionsV0.api,
): Promise<void> => {
  const topics = names.map((name) => ({ name }));
  const describe = (cursor?: Cursor) => call(api, topics, PAGE, cursor);
  for (let cursor: Cursor | null | undefined; cursor !== null;) {
    const page: Awaited<ReturnType<typeof describe>> = await describe(cursor);
    await take(page.topics);
    cursor = page.nextCursor ?? null;
  }
};

/** Lists the partitions of all topics. */
export const createPartitionList = (library: Library, call: Call): (() => Promise<object>) => {
  /** `min.insync.replicas` by topic; null: we may not read it. */
  const minInSync = new Map<string, { readonly value: number | null; readonly at: number }>();
  /** @returns whether it has read any */
  const readSettings = async (topics: readonly string[], at: number): Promise<boolean> => {
    const unknown = topics.filter((topic) => at - (minInSync.get(topic)?.at ?? -Infinity) >= SETTINGS_READS);
    if (unknown.length === 0) return false;
    const { results } = await call(
      library.describeConfigsV4.api,
      unknown.map((resourceName) => ({
        resourceType: TOPIC,
        resourceName,
        configurationKeys: [MIN_IN_SYNC],
      })),
      false,
      false,
    );
    for (const { resourceName, configs } of results) {
      const value = configs.find(({ name }) => name === MIN_IN_SYNC)?.value ?? null;
      minInSync.set(resourceName, { value: value === null ? null : Number(value), at });
    }
    return true;
  };

  const listOf = (topics: readonly DescribedTopic[]): object => {
    const replicaSets = new Set<string>();
    const partitions = topics.flatMap(({ name, partitions: listed }) => {
      const configured = minInSync.get(name ?? '')?.value ?? null;
      return listed.map(({ partitionIndex, leaderId, replicaNodes, isrNodes }) => {
        // Kafka never requires more replicas than there are.
        const needed = configured === null ? null : Math.min(configured, replicaNodes.length);
        const inSync = isrNodes.toSorted((a, b) => a - b);
        replicaSets.add([needed ?? '?', ...inSync].join(' '));
        return {
          id: `${name}-${partitionIndex}`,
          leader: leaderId === NOBODY ? null : leaderId,
          replicas: replicaNodes.length,
          inSync: isrNodes.length,
          minInSync: needed,
          replicaIds: replicaNodes.toSorted((a, b) => a - b).join(' '),
          inSyncIds: inSync.join(' '),
        };
      });
    });
    return { partitions, replicaSets: [...replicaSets] };
  };

  const describe = describeRepeatedly(library);
  let reads = 0;
  /** The last list and what it was made of. */
  let latest: { readonly pages: readonly (readonly DescribedTopic[])[]; readonly value: object } | null =
    null;
  return async () => {
    const pages: (readonly DescribedTopic[])[] = [];
    reads += 1;
    const take = async (topics: readonly DescribedTopic[]): Promise<void> => {
      const names = topics.flatMap(({ name }) => name ?? []);
      if (await readSettings(names, reads)) latest = null;
      pages.push(topics);
    };
    await eachTopic(library, call, [], take, describe);
    const before = latest?.pages ?? [];
    if (latest === null || pages.length !== before.length || pages.some((page, i) => page !== before[i]))
      latest = { pages, value: listOf(pages.flat()) };
    return latest.value;
  };
};
