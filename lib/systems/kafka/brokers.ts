import type { Call, Library } from './partitions.ts';

const CLUSTER_API = 60;
const BROKERS = 1;

/** The requests that a node takes, as it lists them. */
export type ApiKeys = readonly { readonly apiKey: number; readonly maxVersion: number }[];

interface Broker {
  readonly brokerId: number;
  readonly host: string;
  readonly port: number;
  /** Without a heartbeat to the controllers for `broker.session.timeout.ms`, and therefore out of service. */
  readonly isFenced: boolean;
}

interface Brokers {
  readonly clusterId: string;
  readonly brokers: readonly Broker[];
}

/** Whether a node takes a request only in older versions. */
export const isOlderThan = (apiKeys: ApiKeys, key: number, version: number): boolean =>
  apiKeys.some(({ apiKey, maxVersion }) => apiKey === key && maxVersion < version);

/** DescribeCluster version 2, which also lists brokers that are fenced. The library has only version 1. */
const describeAll = (library: Library) =>
  library.createAPI(
    CLUSTER_API,
    2,
    () =>
      library.Writer.create()
        .appendBoolean(false)
        .appendInt8(BROKERS)
        .appendBoolean(true)
        .appendTaggedFields(),
    (_correlationId, _apiKey, _apiVersion, reader) => {
      const errorCode = (reader.readInt32(), reader.readInt16());
      return {
        errorCode,
        errorMessage: reader.readNullableString(),
        endpointType: reader.readInt8(),
        clusterId: reader.readString(),
        controllerId: reader.readInt32(),
        brokers: reader.readArray((broker) => ({
          brokerId: broker.readInt32(),
          host: broker.readString(),
          port: broker.readInt32(),
          rack: broker.readNullableString(),
          isFenced: broker.readBoolean(),
        })),
      };
    },
  );

/** Asks a broker for the brokers that are in service. */
export const listServing = (library: Library, call: Call) =>
  call(library.describeClusterV1.api, false, BROKERS);

/** The brokers last listed by Kafka 3.9, by cluster id. A connection doesn't outlive the broker that it leads to. */
const lastListed = new Map<string, readonly Broker[]>();

/** Kafka 3.9 lists only the brokers in service. One that has left the list still belongs while it has replicas. */
const describeRemembered = async (library: Library, call: Call): Promise<Brokers> => {
  const { clusterId, brokers: serving } = await listServing(library, call);
  const gone = (lastListed.get(clusterId) ?? []).filter((known) =>
    serving.every(({ brokerId }) => brokerId !== known.brokerId),
  );
  const { topics } = gone.length === 0 ? { topics: [] } : await call(library.metadataV12.api, null, false);
  const holders = new Set(
    topics.flatMap(({ partitions }) => partitions.flatMap(({ replicaNodes }) => replicaNodes)),
  );
  const brokers = [
    ...serving.map((broker) => ({ ...broker, isFenced: false })),
    ...gone.filter(({ brokerId }) => holders.has(brokerId)).map((broker) => ({ ...broker, isFenced: true })),
  ].toSorted((a, b) => a.brokerId - b.brokerId);
  lastListed.set(clusterId, brokers);
  return { clusterId, brokers };
};

/**
 * Asks a broker for all brokers of its cluster, also those that are out of service. While one is, Kafka 3.9 is also asked for all
 * topics, so prefer `listServing`.
 */
export const listBrokers = (library: Library, call: Call, apiKeys: ApiKeys): Promise<Brokers> =>
  isOlderThan(apiKeys, CLUSTER_API, 2) ? describeRemembered(library, call) : call(describeAll(library));
