import { create, createFileRegistry, fromBinary, toBinary } from '@bufbuild/protobuf';
import type { DescMessage, MessageInitShape } from '@bufbuild/protobuf';
import {
  FieldDescriptorProto_Label as Label,
  FieldDescriptorProto_Type as Type,
  FileDescriptorSetSchema,
} from '@bufbuild/protobuf/wkt';
import type { DescriptorProtoSchema } from '@bufbuild/protobuf/wkt';

interface Scalars {
  bool: boolean;
  int32: number;
  int64: bigint;
  fixed64: bigint;
  string: string;
  bytes: Uint8Array;
}

const TYPES = {
  bool: 'BOOL',
  int32: 'INT32',
  int64: 'INT64',
  fixed64: 'FIXED64',
  string: 'STRING',
  bytes: 'BYTES',
} as const;

/** The fields of a message by their names. */
interface Schema {
  readonly [name: string]: readonly [number: number, type: keyof Scalars | Schema, label?: 'repeated'];
}

type Value<T> = T extends keyof Scalars ? Scalars[T] : T extends Schema ? Message<T> : never;
export type Message<S extends Schema> = {
  readonly [Name in keyof S]?: S[Name][2] extends 'repeated'
    ? readonly Value<S[Name][1]>[]
    : Value<S[Name][1]>;
};

interface Codec<S extends Schema> {
  /** Writes every field that is given, even a zero, as proto2 does. */
  encode(message: Message<S>): Uint8Array;
  /** @throws Error if it is malformed */
  decode(bytes: Uint8Array): Message<S>;
}

/** The descriptors of a message and of those in it. */
const descriptorsOf = (name: string, schema: Schema): MessageInitShape<typeof DescriptorProtoSchema>[] => [
  {
    name,
    field: Object.entries(schema).map(([field, [number, type, label]]) => ({
      name: field,
      number,
      label: label === 'repeated' ? Label.REPEATED : Label.OPTIONAL,
      ...(typeof type === 'string'
        ? { type: Type[TYPES[type]] }
        : { type: Type.MESSAGE, typeName: `.${name}_${field}` }),
    })),
  },
  ...Object.entries(schema).flatMap(([field, [, type]]) =>
    typeof type === 'string' ? [] : descriptorsOf(`${name}_${field}`, type),
  ),
];

const messageOf = (name: string, schema: Schema): DescMessage => {
  const file = [{ name, messageType: descriptorsOf(name, schema) }];
  const descriptor = createFileRegistry(create(FileDescriptorSetSchema, { file })).getMessage(name);
  if (descriptor === undefined) throw new Error(`there is no message ${name}`);
  return descriptor;
};

/** Encodes and decodes a protobuf message by its schema, without generated code. Too slow for remote write and OTLP. */
export const codecOf = <const S extends Schema>(name: string, schema: S): Codec<S> => {
  let known: DescMessage | undefined;
  const descriptor = (): DescMessage => (known ??= messageOf(name, schema)); // not sooner: it loads the library
  return {
    encode: (message) => toBinary(descriptor(), create(descriptor(), message)),
    decode: (bytes) => fromBinary(descriptor(), bytes) as Message<S>, // the descriptor was made from `S`
  };
};
