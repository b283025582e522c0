import { create, createFileRegistry, fromBinary, toBinary } from '@bufbuild/protobuf';
import type { MessageInitShape } from '@bufbuild/protobuf';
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
  bool: Type.BOOL,
  int32: Type.INT32,
  int64: Type.INT64,
  fixed64: Type.FIXED64,
  string: Type.STRING,
  bytes: Type.BYTES,
};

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
        ? { type: TYPES[type] }
        : { type: Type.MESSAGE, typeName: `.${name}_${field}` }),
    })),
  },
  ...Object.entries(schema).flatMap(([field, [, type]]) =>
    typeof type === 'string' ? [] : descriptorsOf(`${name}_${field}`, type),
  ),
];

/** Encodes and decodes a protobuf message by its schema, without generated code. Too slow for remote write and OTLP. */
export const codecOf = <const S extends Schema>(name: string, schema: S): Codec<S> => {
  const file = [{ name, messageType: descriptorsOf(name, schema) }];
  const descriptor = createFileRegistry(create(FileDescriptorSetSchema, { file })).getMessage(name);
  if (descriptor === undefined) throw new Error(`there is no message ${name}`);
  return {
    encode: (message) => toBinary(descriptor, create(descriptor, message)),
    decode: (bytes) => fromBinary(descriptor, bytes) as Message<S>, // the descriptor was made from `S`
  };
};
