import { z } from 'zod';

import { readCheckKeys } from '#lib/detection/config/read-check-keys.ts';
import { writeCheckKeys } from '#lib/detection/config/write-check-keys.ts';
import { duration } from '#lib/model/yaml/duration-schema.ts';
import { flag } from '#lib/model/yaml/scalar.ts';
import { formatDuration } from '#lib/model/time.ts';
import { INERT } from '#lib/settings/inert.ts';
import { rootKeys } from '#lib/settings/schema.ts';

import { MEANINGS } from './meanings.ts';

/** The keywords of JSON Schema that are read or changed here. */
export interface Schema {
  $ref?: string;
  $defs?: Record<string, Schema>;
  type?: string | string[];
  /** The type as users know it, such as `duration`. */
  title?: string;
  description?: string;
  default?: unknown;
  const?: unknown;
  enum?: unknown[];
  properties?: Record<string, Schema>;
  additionalProperties?: Schema | boolean;
  required?: string[];
  items?: Schema;
  anyOf?: Schema[];
  oneOf?: Schema[];
}

export interface Key {
  /** `*` stands for any entry of a list or mapping. */
  readonly path: readonly string[];
  readonly schema: Schema;
  readonly isRequired: boolean;
}

const titleOf = (pipe: z.ZodPipe): string | null => {
  if (pipe.in === duration.in) return 'duration';
  if (pipe.in === flag.in) return 'boolean';
  if (pipe.out instanceof z.ZodNumber) return 'number';
  return pipe.safeParse('1KB').data === 1024 ? 'size' : null;
};

/** Zod describes only the input of a conversion, so the type that it stands for and its default are added. */
const converted = (): Schema => {
  const schema = z.toJSONSchema(rootKeys, {
    io: 'input',
    override: ({ zodSchema, jsonSchema }) => {
      const title = zodSchema instanceof z.ZodPipe ? titleOf(zodSchema) : null;
      if (title !== null) jsonSchema.title = title;
      if (Object.is(zodSchema, readCheckKeys)) jsonSchema.anyOf?.push({ type: 'boolean' });
      if (Object.is(zodSchema, writeCheckKeys)) jsonSchema.type = ['object', 'boolean'];
      if (!(zodSchema instanceof z.ZodDefault)) return;
      const value: unknown = zodSchema.def.defaultValue;
      if (typeof value !== 'object')
        jsonSchema.default = jsonSchema.title === 'duration' ? formatDuration(Number(value)) : value;
    },
  });
  return JSON.parse(JSON.stringify(schema)) as Schema; // a tree in which no two keys share an object
};

/** The loader reads every scalar as the text that was written, and a key without a value as absent. */
const loosen = (schema: Schema, isRequired: boolean): void => {
  if (schema.type === undefined) return;
  const types = [schema.type].flat();
  if (schema.type === 'string' && schema.enum === undefined) types.push('number', 'boolean');
  if (!isRequired) {
    types.push('null');
    schema.enum?.push(null);
  }
  schema.type = [...new Set(types)];
};

/** The JSON Schema of `quorate.yml`, and all keys that have an effect. */
export const configSchema = (): { schema: Schema; keys: Key[] } => {
  const root = converted();
  const keys: Key[] = [];
  const seen = new Set<Schema>();
  const visit = (schema: Schema, path: readonly string[], isRequired: boolean): void => {
    if (seen.has(schema)) return;
    seen.add(schema);
    loosen(schema, isRequired);
    const { $ref, anyOf = [], oneOf = [], items, additionalProperties, properties } = schema;
    const target = root.$defs?.[$ref?.split('/').at(-1) ?? ''];
    for (const variant of [...anyOf, ...oneOf, ...(target === undefined ? [] : [target])])
      visit(variant, path, isRequired);
    if (items !== undefined) visit(items, [...path, '*'], true);
    if (typeof additionalProperties === 'object') visit(additionalProperties, [...path, '*'], false);
    if (properties === undefined) return;
    for (const [name, value] of Object.entries(properties)) {
      const key = {
        path: [...path, name],
        schema: value,
        isRequired: schema.required?.includes(name) === true,
      };
      const meaning = MEANINGS.keys[key.path.join('.')];
      if (meaning !== undefined) value.description = meaning;
      keys.push(key);
      visit(value, key.path, key.isRequired);
    }
    for (const name of INERT[path.join('.')] ?? []) properties[name] = { description: 'Has no effect.' };
  };
  visit(root, [], false);
  return { schema: { title: 'quorate.yml', ...root }, keys };
};

/** Blocks that dozens of keys have. */
const REPEATED =
  /^(?:tls_config|oauth2|basic_auth|authorization|http_headers|http_config|\w+_sd_configs|\w*relabel_configs)$/;

/** Writes each repeated block once, in `$defs`. */
export const withDefinitions = (schema: Schema): Schema => {
  const names = new Map<string, string>();
  const definitions: Record<string, Schema> = {};
  const shortened = JSON.parse(JSON.stringify(schema), (key, value: Schema) => {
    if (!REPEATED.test(key) || value.type === undefined) return value;
    const text = JSON.stringify(value);
    const name = names.get(text) ?? (key in definitions ? `${key}_${names.size}` : key);
    names.set(text, name);
    definitions[name] = value;
    return { $ref: `#/$defs/${name}` };
  }) as Schema; // only blocks were replaced
  return { ...shortened, $defs: { ...shortened.$defs, ...definitions } };
};
