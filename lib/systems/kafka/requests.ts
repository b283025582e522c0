import type { Connection } from '@platformatic/kafka';

import { ExpectedError } from '#lib/model/expected-error.ts';
import type { WireTarget } from '#lib/model/targets/probe-target.ts';

import { isOlderThan, listBrokers, listServing } from './brokers.ts';
import type { ApiKeys } from './brokers.ts';
import { createConsumerGroupList } from './consumer-groups.ts';
import { createElectionList } from './elections.ts';
import { createPartitionList } from './partitions.ts';
import type { Call, Library } from './partitions.ts';
import { describeQuorum, leaderStatus, LOG, voterStatus } from './quorum.ts';
import { describeBroker } from './settings.ts';

/**
 * A request over Kafka's protocol, whose response is converted to JSON:
 * - `member`: what a node knows itself, without asking others.
 * - `members`: the controllers and brokers of the cluster.
 * - `partitions`: the partitions of all topics; only brokers know them.
 * - `consumers`: consumer groups, and how far each has read. All brokers are asked.
 * - `settings`: those of the broker that is asked.
 * - `elections`: partitions whose new leader wasn't in sync, as the active controller recorded them.
 */
export type KafkaRequest = 'member' | 'members' | 'partitions' | 'consumers' | 'elections' | 'settings';

/** Reads one node, whose responses become objects that the rules in `kafka.ts` read as JSON. */
export interface KafkaReader {
  read(request: KafkaRequest): Promise<object>;
  /** The addresses of all brokers that are in service; null if the node isn't a broker. */
  brokers(): Promise<readonly string[] | null>;
  /** The addresses of the voters, as the active controller lists them. */
  controllers(): Promise<readonly string[]>;
  /** The voter that listens at an address; null: this node is no broker, or lists none there. */
  voterAt(address: string): Promise<Voter | null>;
  /**
   * The response to `member` for a voter, as far as the active controller tells the broker at an address.
   * `silent`: the voter has stopped fetching. Null: no active controller has answered.
   */
  voter(id: number, broker: string): Promise<object | 'silent' | null>;
}

export interface Voter {
  readonly id: number;
  /** The address of its broker; null: it is only a controller. */
  readonly broker: string | null;
}

const NOT_LEADER = 6;
const DENIED = 31;
export const METADATA_API = 3;
export const QUORUM_API = 55;
const CONTROLLERS = 2;

/** Redpanda, and Kafka with ZooKeeper, elect their controller in another way. */
const NO_QUORUM =
  'it has no KRaft quorum; for Kafka with ZooKeeper, use `system: kafka-exporter`, and for Redpanda, `system: redpanda` with the port of its admin API';
/** Its list of the voters has no addresses. */
const TOO_OLD = 'it is older than Kafka 3.9; use `system: kafka-exporter`';

/** Why a node can't be read; null: it can. */
const denialBy = (apiKeys: ApiKeys, isBroker: boolean): string | null => {
  if (isBroker && apiKeys.every(({ apiKey }) => apiKey !== QUORUM_API)) return NO_QUORUM;
  return isOlderThan(apiKeys, QUORUM_API, 2) ? TOO_OLD : null;
};

interface Place {
  readonly host: string;
  readonly port: number;
}
const addressOf = ({ host, port }: Place): string => `${host.includes(':') ? `[${host}]` : host}:${port}`;

/** Sends requests over a connection. Errors are part of the response: the caller decides what they mean. */
export const callOver =
  (library: Library, connection: Connection): Call =>
  async (api, ...request) => {
    try {
      return await api.async(connection, ...request);
    } catch (error) {
      if (error instanceof library.ResponseError) return error.response;
      // The library only says that the connection was closed.
      throw connection.socket?.errored instanceof ExpectedError ? connection.socket.errored : error;
    }
  };

/** Kafka logs every request that it denies, so a denial stands for this many calls. */
const DENIAL_CALLS = 60;

const rarelyIfDenied = <T extends { readonly errorCode: number }>(
  request: () => Promise<T>,
): (() => Promise<T>) => {
  let last: T | null = null;
  let calls = 0;
  return async () => {
    calls += 1;
    return last?.errorCode === DENIED && calls % DENIAL_CALLS !== 0 ? last : (last = await request());
  };
};

/** A fetch from the outdated epoch 0 is refused with the current leader and epoch. It needs the permission ClusterAction. */
const fetchOutdated = (library: Library, call: Call) => {
  const partition = {
    partition: 0,
    currentLeaderEpoch: 0,
    fetchOffset: 0n,
    lastFetchedEpoch: 0,
    partitionMaxBytes: 1,
  };
  return call(
    library.fetchV13.api,
    0,
    0,
    1,
    0,
    0,
    -1,
    [{ topicId: LOG.id, partitions: [partition] }],
    [],
    '',
  );
};

/** A connection to a node, and how to send requests over it. */
export interface Channel {
  readonly connection: Connection;
  readonly call: Call;
}

/** Sends requests to other nodes, over connections that are held until they close. */
const createCalls = (connect: (address: string) => Promise<Channel>) => {
  const held = new Map<string, Promise<Channel>>();
  const open = (address: string): Promise<Channel> => {
    const opened = connect(address);
    const forget = (): void => void (held.get(address) === opened && held.delete(address));
    opened.then(({ connection }) => connection.on('close', forget), forget);
    held.set(address, opened);
    return opened;
  };
  return (address: string): Call =>
    async (api, ...request) =>
      (await (held.get(address) ?? open(address))).call(api, ...request);
};

/** @param connect connects to another node; that connection must close after a request has failed */
export const createKafkaReader = (
  library: Library,
  call: Call,
  { isTls, exemptTopics = [], ...own }: Pick<WireTarget, 'isTls' | 'exemptTopics' | 'host' | 'port'>,
  connect: (address: string) => Promise<Channel>,
): KafkaReader => {
  const callTo = createCalls(connect);
  const versions = () => call(library.apiVersionsV3.api, 'quorate', '1');
  /** Controllers require the permission Alter for this. */
  const controllers = rarelyIfDenied(() => call(library.describeClusterV1.api, false, CONTROLLERS));
  let apiKeys: ApiKeys = [];
  const brokers = () => listBrokers(library, call, apiKeys);

  /** Who responds; the same for the life of a connection. */
  let known: { readonly isBroker: boolean; readonly clusterId: string | null } | null = null;
  let denial: string | null = null;
  const identify = async () => {
    ({ apiKeys } = await versions());
    const isBroker = apiKeys.some(({ apiKey }) => apiKey === METADATA_API);
    denial = denialBy(apiKeys, isBroker);
    if (denial !== null) return (known = { isBroker, clusterId: null });
    const { clusterId } = await (isBroker ? listServing(library, call) : controllers());
    return (known = { isBroker, clusterId: clusterId === '' ? null : clusterId });
  };

  const quorum = () => describeQuorum(library, call);
  const outdated = rarelyIfDenied(() => fetchOutdated(library, call));
  /** The leader and epoch that a controller knows, as far as we may ask. */
  const followed = async (): Promise<object> => {
    const leader = (await outdated()).responses[0]?.partitions[0]?.currentLeader;
    if (leader !== undefined) return leader;
    const { errorCode, controllerId } = await controllers();
    return errorCode === 0 ? { leaderId: controllerId, leaderEpoch: null } : {};
  };

  const member = async (): Promise<object> => {
    const { isBroker, clusterId } = known ?? (await identify());
    if (isBroker)
      return { clusterId, role: 'broker', metadataOffset: (await versions()).finalizedFeaturesEpoch };
    const { error, log } = await quorum();
    if (error === NOT_LEADER) return { clusterId, role: 'controller', ...(await followed()) };
    if (error === DENIED) return { clusterId, denial: 'it denies Describe on Cluster' };
    if (error !== 0 || log === undefined) return { clusterId, denial: `DescribeQuorum: error ${error}` };
    return { clusterId, ...leaderStatus(log) };
  };

  const entry = (id: number, place: Place | undefined, isVoter: boolean) => ({
    id: String(id),
    name: `kafka-${id}`,
    isVoter,
    urls: place === undefined ? [] : [`${isTls ? 'https' : 'http'}://${addressOf(place)}`],
  });

  const members = async (): Promise<object> => {
    const { isBroker, clusterId } = known ?? (await identify());
    const { error, log, nodes } = await quorum();
    if (error === NOT_LEADER) {
      const listed = (await controllers()).brokers;
      return { clusterId, members: listed.map((each) => entry(each.brokerId, each, true)) };
    }
    const voters = (log?.currentVoters ?? []).map(({ replicaId }) =>
      entry(replicaId, nodes.find(({ nodeId }) => nodeId === replicaId)?.listeners[0], true),
    );
    const all = isBroker ? (await brokers()).brokers : [];
    const others = all.filter(({ brokerId }) => voters.every(({ id }) => id !== String(brokerId)));
    return {
      clusterId,
      fenced: all.flatMap(({ brokerId, isFenced }) => (isFenced ? { id: String(brokerId), isFenced } : [])),
      clientAddresses: all
        .filter(({ isFenced }) => !isFenced)
        .map((broker) => {
          const controller = nodes.find(({ nodeId }) => nodeId === broker.brokerId)?.listeners[0];
          return `${addressOf(broker)} ${addressOf(controller ?? broker)} ${broker.brokerId}`;
        }),
      members:
        voters.length === 0 ? [] : [...voters, ...others.map((each) => entry(each.brokerId, each, false))],
    };
  };

  const serving = async (): Promise<Map<number, Call>> => {
    const found = (await listServing(library, call)).brokers;
    return new Map(found.map((each) => [each.brokerId, callTo(addressOf(each))]));
  };
  const partitions = createPartitionList(library, call, serving, exemptTopics);
  const consumers = createConsumerGroupList(library, call, serving);
  const elections = createElectionList(library, call, async () => {
    const { log, nodes } = await quorum();
    const leader = nodes.find(({ nodeId }) => nodeId === log?.leaderId)?.listeners[0];
    return log === undefined || leader === undefined
      ? null
      : { ...log, id: LOG.id, call: callTo(addressOf(leader)) };
  });
  /** Controllers can't answer for the whole cluster. */
  const ofBroker = (read: () => Promise<object>) => async (): Promise<object> =>
    (known ?? (await identify())).isBroker ? read() : {};
  const requests: Readonly<Record<KafkaRequest, () => Promise<object>>> = {
    member,
    members,
    partitions: ofBroker(partitions),
    consumers: ofBroker(consumers),
    settings: ofBroker(() => describeBroker(library, call, own)),
    // The controllers' listener may be closed to us.
    elections: ofBroker(() => elections().catch(() => ({}))),
  };
  return {
    read: async (request) => {
      known ??= await identify();
      return denial === null ? requests[request]() : { denial };
    },
    controllers: async () => (await quorum()).nodes.flatMap(({ listeners }) => listeners.map(addressOf)),
    voterAt: async (address) => {
      if (!(known ?? (await identify())).isBroker || denial !== null) return null;
      const id = (await quorum()).nodes.find(({ listeners }) =>
        listeners.some((each) => addressOf(each).toLowerCase() === address),
      )?.nodeId;
      const broker = (await brokers()).brokers.find(({ brokerId }) => brokerId === id);
      return id === undefined ? null : { id, broker: broker === undefined ? null : addressOf(broker) };
    },
    voter: async (id, broker) => {
      const { error, log } = await describeQuorum(library, callTo(broker));
      if (error !== 0 || log === undefined) return null;
      const status = voterStatus(log, id);
      return status === null ? 'silent' : { clusterId: known?.clusterId, ...status };
    },
    brokers: async () => {
      const { isBroker } = known ?? (await identify());
      if (!isBroker || denial !== null) return null;
      return (await brokers()).brokers.filter(({ isFenced }) => !isFenced).map(addressOf);
    },
  };
};
