import { BinaryReader, BinaryWriter, WireType } from '@bufbuild/protobuf/wire';

/** The parts of etcd's gRPC API (`rpc.proto`) that Quorate uses, with the names and values of its JSON gateway. */

type Type = 'uint64' | 'bool' | 'string' | 'strings' | 'bytes' | Message | readonly [Message];
/** The name and type of each field, by its number. A type in an array is repeated. */
interface Message {
  readonly [number: number]: readonly [name: string, type: Type];
}

export interface Method {
  /** Its path in gRPC. */
  readonly path: string;
  readonly request: Message;
  readonly response: Message;
}

const header = [
  'header',
  { 1: ['cluster_id', 'uint64'], 2: ['member_id', 'uint64'], 3: ['revision', 'uint64'] },
] as const;

const MEMBER: Message = {
  1: ['ID', 'uint64'],
  2: ['name', 'string'],
  3: ['peerURLs', 'strings'],
  4: ['clientURLs', 'strings'],
  5: ['isLearner', 'bool'],
};

/** By their path at the gateway. */
export const METHODS: Readonly<Record<string, Method>> = {
  '/v3/maintenance/status': {
    path: '/etcdserverpb.Maintenance/Status',
    request: {},
    response: {
      1: header,
      4: ['leader', 'uint64'],
      5: ['raftIndex', 'uint64'],
      6: ['raftTerm', 'uint64'],
      7: ['raftAppliedIndex', 'uint64'],
      8: ['errors', 'strings'],
      10: ['isLearner', 'bool'],
    },
  },
  '/v3/cluster/member/list': {
    path: '/etcdserverpb.Cluster/MemberList',
    request: { 1: ['linearizable', 'bool'] },
    response: { 1: header, 2: ['members', [MEMBER]] },
  },
  '/v3/auth/authenticate': {
    path: '/etcdserverpb.Auth/Authenticate',
    request: { 1: ['name', 'string'], 2: ['password', 'string'] },
    response: { 2: ['token', 'string'] },
  },
  '/v3/kv/range': {
    path: '/etcdserverpb.KV/Range',
    request: { 1: ['key', 'bytes'], 9: ['count_only', 'bool'] },
    response: { 1: header },
  },
  '/v3/kv/txn': {
    path: '/etcdserverpb.KV/Txn',
    request: { 3: ['failure', [{ 2: ['request_put', { 1: ['key', 'bytes'], 2: ['value', 'bytes'] }] }]] },
    response: { 1: header, 2: ['succeeded', 'bool'] },
  },
};

const isRepeated = (type: Type): type is readonly [Message] => Array.isArray(type);

const bytesOf = (type: Type, value: unknown): Uint8Array =>
  typeof type === 'string'
    ? Buffer.from(String(value), type === 'bytes' ? 'base64' : 'utf8')
    : encode(isRepeated(type) ? type[0] : type, value);

/** Converts a request from the gateway's JSON. Requests have no integers. */
export const encode = (message: Message, json: unknown): Uint8Array => {
  const writer = new BinaryWriter();
  const values = new Map<string, unknown>(Object.entries(json ?? {}));
  for (const [number, [name, type]] of Object.entries<Message[number]>({ ...message }))
    for (const value of [values.get(name) ?? []].flat())
      if (type === 'bool') writer.tag(Number(number), WireType.Varint).bool(value === true);
      else writer.tag(Number(number), WireType.LengthDelimited).bytes(bytesOf(type, value));
  return writer.finish();
};

const valueOf = (reader: BinaryReader, type: Type): unknown => {
  if (typeof type !== 'string') return decode(isRepeated(type) ? type[0] : type, reader.bytes());
  if (type === 'uint64') return String(reader.uint64());
  return type === 'bool' ? reader.bool() : reader.string();
};

/** Converts a response to the gateway's JSON. @throws Error if it is malformed */
export const decode = (message: Message, bytes: Uint8Array): Record<string, unknown> => {
  const json: Record<string, unknown> = {};
  for (const reader = new BinaryReader(bytes); reader.pos < reader.len;) {
    const [number, wireType] = reader.tag();
    const [name, type] = message[number] ?? [];
    if (name === undefined || type === undefined) reader.skip(wireType, number);
    else if (type === 'strings' || isRepeated(type))
      json[name] = [json[name] ?? [], valueOf(reader, type)].flat();
    else json[name] = valueOf(reader, type);
  }
  return json;
};
