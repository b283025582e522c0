import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo, Socket } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import type { TlsOptions } from 'node:tls';

import { createRecordsBatch, Reader, Writer } from '@platformatic/kafka';

import { createSaslServer } from './sasl.ts';
import type { Login, SaslSetup } from './sasl.ts';

interface Place {
  readonly id: number;
  readonly host: string;
  readonly port: number;
  readonly isFenced?: boolean;
}

/** A replica of the controllers' log. */
export interface LogReplica {
  readonly id: number;
  /** Behind its last record. */
  readonly endOffset: number;
  /** -1: never since the leader was elected. */
  readonly fetchedAt: number;
}

export interface Partition {
  /** -1: none. */
  readonly leader: number;
  readonly replicas: readonly number[];
  readonly inSync: readonly number[];
  readonly offline?: readonly number[];
  /** The replicas that a reassignment adds. */
  readonly adding?: readonly number[];
}

/** What a node knows. Error codes are those of the Kafka protocol. */
export interface KafkaState {
  readonly role: 'broker' | 'controller';
  /** Absent: it takes no logins. */
  readonly sasl?: SaslSetup;
  /** Redpanda, for example, has none. */
  readonly hasQuorum?: false;
  /** The newest version of DescribeQuorum and of DescribeCluster. Absent: those of Kafka 4. */
  readonly newest?: readonly [quorum: number, cluster: number];
  /** How much of the controllers' log a broker has applied. */
  readonly appliedOffset?: number;
  readonly brokers?: readonly Place[];
  readonly controllers?: readonly Place[];
  readonly controllerId?: number;
  /** As a controller does for a user without the permission Alter. */
  readonly deniesCluster?: true;
  /** An error code, or the log as its leader sees it. */
  readonly quorum?:
    | number
    | {
        readonly leader: number;
        readonly epoch: number;
        readonly highWatermark: number;
        readonly voters: readonly LogReplica[];
        readonly observers: readonly LogReplica[];
      };
  /** The leader that a controller fetches the log from; null: we may not fetch from it. */
  readonly follows?: { readonly leader: number; readonly epoch: number } | null;
  /** Partitions by topic. */
  readonly topics?: Readonly<Record<string, readonly Partition[]>>;
  /** `min.insync.replicas` by topic. */
  readonly minInSync?: Readonly<Record<string, string>>;
  readonly deniesReassignments?: true;
  /** Its log directories that have failed. */
  readonly offlineLogs?: readonly string[];
  /** The others, with the sizes of the partitions of each topic. Null: we may not ask. */
  readonly disks?: readonly { readonly path: string; readonly total: number; readonly usable: number; readonly topics: Readonly<Record<string, readonly number[]>> }[] | null;
  /** The consumer groups that it coordinates. */
  readonly groups?: readonly ConsumerGroup[];
  /** The end of the log of each partition that it leads, by topic. */
  readonly ends?: Readonly<Record<string, readonly number[]>>;
  /** The controllers' log from its beginning. */
  readonly records?: readonly Buffer[];
}

export interface ConsumerGroup {
  readonly id: string;
  readonly state: string;
  readonly protocolType?: string;
  readonly members: number;
  /** Offsets of the partitions of each topic; -1: none. Null: we may not read them. */
  readonly committed: Readonly<Record<string, readonly number[]>> | null;
}

const NO_ID = '00000000-0000-0000-0000-000000000000';
const [FETCH, METADATA, API_VERSIONS, DESCRIBE_CONFIGS, DESCRIBE_QUORUM, DESCRIBE_CLUSTER, PARTITIONS] = [
  1, 3, 18, 32, 55, 60, 75,
];
const [LIST_OFFSETS, OFFSET_FETCH, DESCRIBE_GROUPS, LIST_GROUPS] = [2, 9, 15, 16];
const [GROUP_DENIED, DENIED, OUTDATED_EPOCH] = [30, 31, 74];
const CONTROLLERS = 2;
const DESCRIBE_LOG_DIRS = 35;
const LIST_REASSIGNMENTS = 46;
const STORAGE_ERROR = 56;

type Respond = (state: KafkaState, request: Reader, version: number) => Writer;

const apiVersions: Respond = ({ role, hasQuorum = true, appliedOffset = 0, newest = [2, 2] }) =>
  Writer.create()
    .appendInt16(0)
    .appendArray([API_VERSIONS, DESCRIBE_CLUSTER, ...(role === 'broker' ? [METADATA] : []), ...(hasQuorum ? [DESCRIBE_QUORUM] : [])], (writer, key) =>
      writer.appendInt16(key).appendInt16(0).appendInt16({ [DESCRIBE_QUORUM]: newest[0], [DESCRIBE_CLUSTER]: newest[1] }[key] ?? 9),
    )
    .appendInt32(0)
    // One tagged field: the number 1, with 8 bytes.
    .appendUnsignedVarInt(1)
    .appendUnsignedVarInt(1)
    .appendUnsignedVarInt(8)
    .appendInt64(BigInt(appliedOffset));

const cluster: Respond = ({ brokers = [], controllers = [], controllerId = -1, deniesCluster }, request, version) => {
  request.readBoolean();
  const type = request.readInt8();
  return Writer.create()
    .appendInt32(0)
    .appendInt16(deniesCluster === true ? DENIED : 0)
    .appendString(null)
    .appendInt8(type)
    .appendString('c')
    .appendInt32(controllerId)
    .appendArray([...(type === CONTROLLERS ? controllers : brokers.filter(({ isFenced }) => version >= 2 || isFenced !== true))], (writer, { id, host, port, isFenced }) => {
      writer.appendInt32(id).appendString(host).appendInt32(port).appendString(null);
      if (version >= 2) writer.appendBoolean(isFenced === true);
    })
    .appendInt32(0)
    .appendTaggedFields();
};

const replicasOf = (writer: Writer, replicas: readonly LogReplica[]): Writer =>
  writer.appendArray([...replicas], (each, { id, endOffset, fetchedAt }) =>
    each
      .appendInt32(id)
      .appendUUID(NO_ID)
      .appendInt64(BigInt(endOffset))
      .appendInt64(BigInt(fetchedAt))
      .appendInt64(BigInt(fetchedAt)),
  );

const quorum: Respond = ({ quorum: log = DENIED, controllers = [] }) => {
  const writer = Writer.create();
  if (log === DENIED)
    return writer.appendInt16(DENIED).appendString(null).appendArray([], () => undefined).appendArray([], () => undefined).appendTaggedFields();
  const { leader, epoch, highWatermark, voters, observers } =
    typeof log === 'number' ? { leader: -1, epoch: 0, highWatermark: -1, voters: [], observers: [] } : log;
  return writer
    .appendInt16(0)
    .appendString(null)
    .appendArray(['__cluster_metadata'], (topic, name) =>
      topic.appendString(name).appendArray([0], (partition, index) => {
        partition
          .appendInt32(index)
          .appendInt16(typeof log === 'number' ? log : 0)
          .appendString(null)
          .appendInt32(leader)
          .appendInt32(epoch)
          .appendInt64(BigInt(highWatermark));
        replicasOf(replicasOf(partition, voters), observers);
      }),
    )
    .appendArray([...controllers], (node, { id, host, port }) =>
      node
        .appendInt32(id)
        .appendArray(['CONTROLLER'], (listener, name) =>
          listener.appendString(name).appendString(host).appendUnsignedInt16(port),
        ),
    )
    .appendTaggedFields();
};

const recordsOf = (records: readonly Buffer[]): Writer =>
  Writer.create()
    .appendInt32(0)
    .appendInt16(0)
    .appendInt32(0)
    .appendArray([0], (topic) =>
      topic.appendUUID(NO_ID).appendArray([0], (partition) => {
        const { buffer } = createRecordsBatch(records.map((value) => ({ topic: '', value })));
        partition
          .appendInt32(0)
          .appendInt16(0)
          .appendInt64(BigInt(records.length))
          .appendInt64(BigInt(records.length))
          .appendInt64(0n)
          .appendArray(null, () => undefined)
          .appendInt32(-1)
          .appendUnsignedVarInt(buffer.length + 1)
          .append(buffer);
      }),
    )
    .appendTaggedFields();

/** A fetch from an outdated epoch is refused, with the current leader in a tagged field. */
const fetch: Respond = ({ records, follows = null }) =>
  records !== undefined ? recordsOf(records) : Writer.create()
    .appendInt32(0)
    .appendInt16(follows === null ? DENIED : 0)
    .appendInt32(0)
    .appendArray(follows === null ? [] : [follows], (topic, { leader, epoch }) =>
      topic.appendUUID(NO_ID).appendArray(
        [0],
        (partition, index) => {
          partition
            .appendInt32(index)
            .appendInt16(OUTDATED_EPOCH)
            .appendInt64(-1n)
            .appendInt64(-1n)
            .appendInt64(-1n)
            .appendArray(null, () => undefined)
            .appendInt32(-1)
            .appendUnsignedVarInt(1)
            .appendUnsignedVarInt(1)
            .appendUnsignedVarInt(1)
            .appendUnsignedVarInt(9)
            .appendInt32(leader)
            .appendInt32(epoch)
            .appendTaggedFields();
        },
        true,
        false,
      ),
    )
    .appendTaggedFields();

/** Brokers return at most one topic at a time here, so that clients have to continue. */
const partitions: Respond = ({ topics = {} }, request) => {
  request.readArray((each) => each.readString());
  request.readInt32();
  const names = Object.keys(topics);
  const from = request.readInt8() === 1 ? names.indexOf(request.readString()) : 0;
  const [name, next] = names.slice(from);
  const ids = (writer: Writer, nodes: readonly number[]): Writer =>
    writer.appendArray([...nodes], (each, node) => void each.appendInt32(node), true, false);
  const writer = Writer.create()
    .appendInt32(0)
    .appendArray(name === undefined ? [] : [name], (topic, each) =>
      topic
        .appendInt16(0)
        .appendString(each)
        .appendUUID(NO_ID)
        .appendBoolean(false)
        .appendArray([...(topics[each] ?? [])], (partition, { leader, replicas, inSync, offline = [] }, index) => {
          partition.appendInt16(0).appendInt32(index).appendInt32(leader).appendInt32(0);
          for (const nodes of [replicas, inSync, [], [], offline]) ids(partition, nodes);
        })
        .appendInt32(0),
    );
  return (
    next === undefined
      ? writer.appendInt8(-1)
      : writer.appendInt8(1).appendString(next).appendInt32(0).appendTaggedFields()
  ).appendTaggedFields();
};

const configs: Respond = ({ minInSync = {} }, request) => {
  const topics = request.readArray((each) => {
    each.readInt8();
    const name = each.readString();
    each.readArray((key) => key.readString(), true, false);
    return name;
  });
  return Writer.create()
    .appendInt32(0)
    .appendArray(topics, (topic, name) => {
      const value = minInSync[name];
      topic
        .appendInt16(value === undefined ? DENIED : 0)
        .appendString(null)
        .appendInt8(2)
        .appendString(name)
        .appendArray(value === undefined ? [] : [value], (setting, text) =>
          setting
            .appendString('min.insync.replicas')
            .appendString(text)
            .appendBoolean(false)
            .appendInt8(5)
            .appendBoolean(false)
            .appendArray([], () => undefined)
            .appendInt8(0)
            .appendString(null),
        );
    })
    .appendTaggedFields();
};

const listGroups: Respond = ({ groups = [] }) =>
  Writer.create()
    .appendInt32(0)
    .appendInt16(0)
    .appendArray([...groups], (group, { id, state, protocolType = 'consumer' }) =>
      group.appendString(id).appendString(protocolType).appendString(state).appendString('classic'),
    )
    .appendTaggedFields();

const groupsIn = (groups: readonly ConsumerGroup[] | undefined, ids: readonly string[]): ConsumerGroup[] =>
  (groups ?? []).filter(({ id }) => ids.includes(id));

const describeGroups: Respond = ({ groups }, request) =>
  Writer.create()
    .appendInt32(0)
    .appendArray(
      groupsIn(groups, request.readArray((each) => each.readString(), true, false)),
      (group, { id, state, members }) =>
        group
          .appendInt16(0)
          .appendString(id)
          .appendString(state)
          .appendString('consumer')
          .appendString('range')
          .appendArray(Array.from({ length: members }, String), (member, name) =>
            member
              .appendString(name)
              .appendString(null)
              .appendString(name)
              .appendString('/10.0.0.9')
              .appendUnsignedVarInt(1)
              .appendUnsignedVarInt(1),
          )
          .appendInt32(0),
    )
    .appendTaggedFields();

const offsetFetch: Respond = ({ groups }, request) => {
  const ids = request.readArray((group) => {
    const id = group.readString();
    group.readNullableString();
    group.readInt32();
    group.readNullableArray(() => undefined);
    return id;
  });
  return Writer.create()
    .appendInt32(0)
    .appendArray(groupsIn(groups, ids), (group, { id, committed }) =>
      group
        .appendString(id)
        .appendArray(Object.entries(committed ?? {}), (topic, [name, offsets]) =>
          topic.appendString(name).appendArray([...offsets], (partition, offset, index) =>
            partition
              .appendInt32(index)
              .appendInt64(BigInt(offset))
              .appendInt32(0)
              .appendString('')
              .appendInt16(0),
          ),
        )
        .appendInt16(committed === null ? GROUP_DENIED : 0),
    )
    .appendTaggedFields();
};

const listOffsets: Respond = ({ ends = {} }) =>
  Writer.create()
    .appendInt32(0)
    .appendArray(Object.entries(ends), (topic, [name, offsets]) =>
      topic
        .appendString(name)
        .appendArray([...offsets], (partition, offset, index) =>
          partition
            .appendInt32(index)
            .appendInt16(0)
            .appendInt64(-1n)
            .appendInt64(BigInt(offset))
            .appendInt32(0),
        ),
    )
    .appendTaggedFields();

/** A request without a list of topics is for all of them. */
const logDirs: Respond = ({ offlineLogs = [], disks = [] }, request) => {
  const isForAll = request.readUnsignedVarInt() === 0;
  const offline = offlineLogs.map((path) => ({ path, total: -1, usable: -1, topics: {} }));
  return Writer.create()
    .appendInt32(0)
    .appendInt16(disks === null ? DENIED : 0)
    .appendArray([...offline, ...(disks ?? [])], (each, { path, total, usable, topics }) =>
      each
        .appendInt16(total < 0 ? STORAGE_ERROR : 0)
        .appendString(path)
        .appendArray(Object.entries<readonly number[]>(isForAll ? topics : {}), (topic, [name, sizes]) =>
          topic.appendString(name).appendArray([...sizes.entries()], (partition, [index, size]) =>
            partition.appendInt32(index).appendInt64(BigInt(size)).appendInt64(0n).appendBoolean(false),
          ),
        )
        .appendInt64(BigInt(total))
        .appendInt64(BigInt(usable)),
    )
    .appendTaggedFields();
};

const reassignments: Respond = ({ topics = {}, deniesReassignments = false }) =>
  Writer.create()
    .appendInt32(0)
    .appendInt16(deniesReassignments ? DENIED : 0)
    .appendString(null)
    .appendArray(deniesReassignments ? [] : Object.entries(topics), (topic, [name, all]) =>
      topic.appendString(name).appendArray([...all.entries()].filter(([, { adding }]) => adding !== undefined), (partition, [index, { replicas, adding = [] }]) => {
        partition.appendInt32(index);
        for (const nodes of [replicas, adding, []]) partition.appendArray([...nodes], (each, node) => void each.appendInt32(node), true, false);
      }),
    )
    .appendTaggedFields();

const metadata: Respond = ({ topics = {} }) => {
  const ids = (writer: Writer, list: readonly number[]): Writer => writer.appendArray([...list], (each, id) => each.appendInt32(id), true, false);
  return Writer.create()
    .appendInt32(0)
    .appendArray([], () => undefined)
    .appendString('c')
    .appendInt32(-1)
    .appendArray(Object.entries(topics), (topic, [name, all]) =>
      topic
        .appendInt16(0)
        .appendString(name)
        .appendUUID(NO_ID)
        .appendBoolean(false)
        .appendArray([...all.entries()], (partition, [index, { leader, replicas, inSync, offline = [] }]) => {
          partition.appendInt16(0).appendInt32(index).appendInt32(leader).appendInt32(0);
          for (const list of [replicas, inSync, offline]) ids(partition, list);
        })
        .appendInt32(0),
    )
    .appendTaggedFields();
};

const RESPONSES: Readonly<Record<number, Respond>> = {
  [METADATA]: metadata,
  [FETCH]: fetch,
  [DESCRIBE_LOG_DIRS]: logDirs,
  [LIST_REASSIGNMENTS]: reassignments,
  [LIST_OFFSETS]: listOffsets,
  [OFFSET_FETCH]: offsetFetch,
  [DESCRIBE_GROUPS]: describeGroups,
  [LIST_GROUPS]: listGroups,
  [API_VERSIONS]: apiVersions,
  [DESCRIBE_CONFIGS]: configs,
  [DESCRIBE_QUORUM]: quorum,
  [DESCRIBE_CLUSTER]: cluster,
  [PARTITIONS]: partitions,
};

const responseTo = (state: KafkaState, frame: Buffer): { readonly key: number; readonly bytes: Buffer } => {
  const request = Reader.from(frame);
  const [key, version, correlationId] = [request.readInt16(), request.readInt16(), request.readInt32()];
  request.readNullableString(false);
  request.readTaggedFields();
  const respond = RESPONSES[key];
  if (respond === undefined) throw new Error(`the simulated node has no API ${key}`);
  const response = Writer.create().appendInt32(correlationId);
  // Clients read this response before they know which headers the node supports.
  if (key !== API_VERSIONS) response.appendTaggedFields();
  return { key, bytes: response.appendFrom(respond(state, request, version)).prependLength().buffer };
};

/** The size, the API key, its version and the correlation id. */
const MIN_REQUEST_BYTES = 12;
/** The default of `socket.request.max.bytes`. */
const MAX_REQUEST_BYTES = 100 * 2 ** 20;

/** A node on loopback that speaks Kafka's protocol, as far as Quorate uses it (https://kafka.apache.org/protocol). */
export const startKafkaNode = async (initial: KafkaState, tls?: TlsOptions) => {
  let state: KafkaState = initial;
  const requests: number[] = [];
  const logins: Login[] = [];
  const serve = (socket: Socket): void => {
    socket.unref();
    const logIn = state.sasl && createSaslServer(state.sasl, logins);
    let pending = Buffer.alloc(0);
    socket.on('error', () => undefined);
    socket.on('data', (chunk: Buffer) => {
      pending = Buffer.concat([pending, chunk]);
      while (pending.length >= 4) {
        const end = 4 + pending.readInt32BE();
        // Like Kafka, it hangs up on other protocols, which detection tries first.
        if (end < MIN_REQUEST_BYTES || end > MAX_REQUEST_BYTES) return void socket.destroy();
        if (pending.length < end) return;
        const frame = pending.subarray(4, end);
        const { key, bytes } = logIn?.(frame) ?? responseTo(state, frame);
        requests.push(key);
        socket.write(bytes);
        pending = pending.subarray(end);
      }
    });
  };
  const server = (tls === undefined ? createServer(serve) : createTlsServer(tls, serve)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  server.unref(); // it ends with the process
  return {
    port: (server.address() as AddressInfo).port,
    logins,
    become: (next: KafkaState): void => {
      state = next;
    },
    stopListening: (): void => void server.close(),
    metadataReads: (): number => requests.filter((key) => key === METADATA).length,
    reassignmentReads: (): number => requests.filter((key) => key === LIST_REASSIGNMENTS).length,
    logDirReads: (): number => requests.filter((key) => key === DESCRIBE_LOG_DIRS).length,
    /** How many settings of topics were requested. */
    settingsReads: (): number => requests.filter((key) => key === DESCRIBE_CONFIGS).length,
  };
};
