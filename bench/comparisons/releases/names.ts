import { parse, stringify } from 'yaml';
import type { z } from 'zod';

/** A name with all that it belongs to: `['routes', 'get /api/nodes', 'response', 'nodes', 'phi']`. */
export type Name = readonly string[];

export type JsonSchema = z.core.JSONSchema.BaseSchema;

export const under = (parent: string, names: readonly (Name | string)[]): Name[] =>
  names.map((name) => [parent, name].flat());

/** The fields of a JSON Schema, and the values of its enumerations as `=value`. Lists and unions add no level. */
export const fieldsOf = (root: JsonSchema): Name[] => {
  const walk = (schema: JsonSchema | boolean | undefined, followed: readonly string[]): Name[] => {
    if (typeof schema !== 'object') return [];
    const { $ref, anyOf, oneOf, allOf, items, additionalProperties, properties = {} } = schema;
    if ($ref !== undefined)
      return followed.includes($ref)
        ? []
        : walk(root.$defs?.[$ref.replace('#/$defs/', '')], [...followed, $ref]);
    return [
      ...(schema.enum ?? [schema.const]).flatMap((value) =>
        typeof value === 'string' ? [[`=${value}`]] : [],
      ),
      ...[anyOf, oneOf, allOf, items, additionalProperties].flat().flatMap((part) => walk(part, followed)),
      ...Object.entries(properties).flatMap(([key, field]) => [[key], ...under(key, walk(field, followed))]),
    ];
  };
  return walk(root, []);
};

/** The fields of a JSON value. */
export const keysOf = (value: unknown): Name[] => {
  if (Array.isArray(value)) return value.flatMap(keysOf);
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, field]) => [[key], ...under(key, keysOf(field))]);
};

/** Names without children are words of one text, which has the key `.` if it has siblings. */
type Tree = string | { readonly [name: string]: Tree };

/** Writes names as YAML. What repeats is an alias. */
export const formatNames = (all: readonly Name[]): string => {
  const known = new Map<string, Tree>();
  const treeOf = (names: readonly Name[]): Tree => {
    const groups = Map.groupBy(
      names.filter((name) => name.length > 0),
      ([first = '']) => first,
    );
    const children = [...groups].map(
      ([key, group]) => [key, treeOf(group.map((name) => name.slice(1)))] as const,
    );
    const { words = [], others = [] } = Object.groupBy(children, ([key, tree]) =>
      tree === '' && !key.includes(' ') ? 'words' : 'others',
    );
    const text = words.map(([key]) => key).join(' ');
    if (others.length === 0) return text;
    const tree = { ...(text === '' ? {} : { '.': text }), ...Object.fromEntries(others) };
    const same = known.get(JSON.stringify(tree)) ?? tree;
    known.set(JSON.stringify(tree), same);
    return same;
  };
  return stringify(treeOf(all), { lineWidth: 140 });
};

const namesIn = (tree: Tree): Name[] =>
  typeof tree === 'string'
    ? (tree.match(/\S+/g) ?? []).map((word) => [word])
    : Object.entries(tree).flatMap(([key, child]) =>
        key === '.' ? namesIn(child) : [[key], ...under(key, namesIn(child))],
      );

const linesOf = (yaml: string): Set<string> =>
  new Set(namesIn(parse(yaml, { maxAliasCount: -1 }) as Tree).map((name) => name.join(' › '))); // by formatNames

/** The names of one result of `formatNames` that another lacks. */
export const missingNames = (released: string, current: string): string[] => [
  ...linesOf(released).difference(linesOf(current)),
];
