import type { API } from '@platformatic/kafka';

import { createRepeatedBodies } from '#lib/consensus/readings/repeated-bodies.ts';
import { escapeRegex } from '#lib/model/alerts/silence-matchers.ts';

import { offlineLogsOf } from './log-directories.ts';
import { createReassignments } from './reassignments.ts';
import type { Added } from './reassignments.ts';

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
/** Each list of partitions reads the settings of about this many topics again, but of each with every 30th at the latest. */
const SETTINGS_PER_READ = 100;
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

/** Whether another `min.insync.replicas` could change the verdict on a topic that is short of replicas. */
const isDecisive = ({ partitions }: DescribedTopic, needed: number): boolean =>
  partitions.some(
    ({ replicaNodes: all, isrNodes }) =>
      all.length > 1 && (isrNodes.length < all.length || all.length <= needed),
  );

/**
 * Lists the partitions of all topics.
 * @param serving the brokers in service, by id
 * @param exemptTopics names in which `*` stands for any text
 */
export const createPartitionList = (
  library: Library,
  call: Call,
  serving: () => Promise<ReadonlyMap<number, Call>>,
  exemptTopics: readonly string[],
): (() => Promise<object>) => {
  const exempt = new RegExp(
    `^(?:${exemptTopics.map((name) => name.split(/\*+/).map(escapeRegex).join('.*')).join('|')})$`,
  );
  /** `min.insync.replicas` by topic; null: we may not read it. */
  const minInSync = new Map<string, { readonly value: number | null; readonly at: number }>();
  const isDue = (topic: DescribedTopic, now: number): boolean => {
    const { value = null, at = -Infinity } = minInSync.get(topic.name ?? '') ?? {};
    if (now - at >= SETTINGS_READS) return true;
    // Kafka logs every request that it denies.
    return value !== null && (now - at >= minInSync.size / SETTINGS_PER_READ || isDecisive(topic, value));
  };
  /** @returns whether any has changed */
  const readSettings = async (topics: readonly DescribedTopic[], at: number): Promise<boolean> => {
    const unknown = topics.flatMap((topic) => (isDue(topic, at) ? (topic.name ?? []) : []));
    const values = (): string => unknown.map((name) => minInSync.get(name)?.value).join();
    const before = values();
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
    return values() !== before;
  };

  const listOf = (topics: readonly DescribedTopic[], added: Added): object => {
    const replicaSets = new Set<string>();
    const partitions = topics.flatMap(({ name, partitions: listed }) => {
      const configured = minInSync.get(name ?? '')?.value ?? null;
      const isExempt = exempt.test(name ?? '');
      return listed.map(({ partitionIndex, leaderId, replicaNodes, isrNodes }) => {
        // Kafka never requires more replicas than there are.
        const needed = configured === null ? null : Math.min(configured, replicaNodes.length);
        const inSync = isrNodes.toSorted((a, b) => a - b);
        const id = `${name}-${partitionIndex}`;
        const isAwaited = (node: number): boolean =>
          added.get(id)?.includes(node) === true && !isrNodes.includes(node);
        const replicas = replicaNodes.filter((node) => !isAwaited(node));
        if (!isExempt) replicaSets.add([needed ?? '?', ...inSync].join(' '));
        return {
          id,
          leader: leaderId === NOBODY ? null : leaderId,
          replicas: replicas.length,
          inSync: isrNodes.length,
          minInSync: needed,
          replicaIds: replicas.toSorted((a, b) => a - b).join(' '),
          inSyncIds: inSync.join(' '),
          ...(isExempt ? { isExempt } : {}),
        };
      });
    });
    return { partitions, replicaSets: [...replicaSets] };
  };

  const describe = describeRepeatedly(library);
  const addedIn = createReassignments(library, serving);
  let reads = 0;
  /** The last list and what it was made of. */
  let latest: {
    readonly pages: readonly (readonly DescribedTopic[])[];
    readonly added: Added;
    readonly value: object;
  } | null = null;
  return async () => {
    const pages: (readonly DescribedTopic[])[] = [];
    reads += 1;
    const take = async (topics: readonly DescribedTopic[]): Promise<void> => {
      if (await readSettings(topics, reads)) latest = null;
      pages.push(topics);
    };
    await eachTopic(library, call, [], take, describe);
    const suspects = new Set(
      pages.flat().flatMap(({ partitions }) => partitions.flatMap(({ offlineReplicas }) => offlineReplicas)),
    );
    const [added, offlineLogs] = await Promise.all([
      addedIn(pages.flat()),
      offlineLogsOf(library, [...suspects], serving),
    ]);
    const before = latest?.pages ?? [];
    const isSame = pages.length === before.length && pages.every((page, i) => page === before[i]);
    if (latest === null || !isSame || added.size + latest.added.size > 0)
      latest = { pages, added, value: listOf(pages.flat(), added) };
    const { value } = latest;
    return offlineLogs.length === 0 ? value : { ...value, offlineLogs };
  };
};
