import { execFileSync } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import path from 'node:path';

import { z } from 'zod';

import { fieldsOf, keysOf, under } from './names.ts';
import type { JsonSchema, Name } from './names.ts';
import type { Client } from './scene.ts';

/** Finds the names that a checkout of Quorate offers to its users. */

const load = <Module>(root: string, file: string): Promise<Module> => import(path.join(root, file));

const matches = (text: string, pattern: RegExp): string[] => [...new Set(text.match(pattern))].toSorted();

const schemaOf = (schema: z.ZodType): JsonSchema =>
  z.toJSONSchema(schema, { io: 'input', unrepresentable: 'any' });

interface Message {
  readonly content?: Readonly<Record<string, { readonly schema?: JsonSchema }>>;
}
interface Operation {
  readonly parameters: readonly { readonly name: string; readonly in: string }[];
  readonly requestBody?: Message;
  readonly responses: Readonly<Record<string, Message>>;
}

const messageFields = ({ content = {} }: Message = {}): Name[] =>
  Object.values(content).flatMap(({ schema = {} }) => fieldsOf(schema));

const routeNames = async (client: Client): Promise<Name[]> => {
  const { paths } = await client.json<{ paths: Record<string, Record<string, Operation>> }>(
    'GET /api/openapi.json',
  );
  return Object.entries(paths).flatMap(([address, operations]) =>
    Object.entries(operations).flatMap(([method, { parameters, requestBody, responses }]) => {
      const { default: problem, ...successes } = responses;
      const parts = [
        [],
        ...under(
          'query',
          parameters.flatMap((parameter) => (parameter.in === 'query' ? parameter.name : [])),
        ),
        ...under('request', messageFields(requestBody)),
        ...under('response', Object.values(successes).flatMap(messageFields)),
      ];
      return [
        ...under('errors', messageFields(problem)),
        ...under('routes', under(`${method} ${address}`, parts)),
      ];
    }),
  );
};

const streamNames = async (root: string): Promise<Name[]> => {
  const schemas = await load<typeof import('#lib/status/schema.ts')>(root, 'lib/status/schema.ts');
  return [
    ...under('snapshot', fieldsOf(schemaOf(schemas.StreamSnapshotSchema))),
    ...under('delta', fieldsOf(schemaOf(schemas.StreamDeltaSchema))),
  ];
};

/** The keys that a configuration file may have, with or without effect. */
export const configNames = async (root: string): Promise<Name[]> => {
  const { rootKeys } = await load<typeof import('#lib/settings/schema.ts')>(root, 'lib/settings/schema.ts');
  const { INERT } = await load<typeof import('#lib/settings/inert.ts')>(root, 'lib/settings/inert.ts');
  const inert = Object.entries(INERT).flatMap(([place, keys]) =>
    keys.map((key) => [...(place.match(/\w+/g) ?? []), key]),
  );
  return [...fieldsOf(schemaOf(rootKeys)), ...inert];
};

/** The commands and flags that `--help` lists. */
export const commandLine = (root: string): { commands: string[]; flags: string[]; demo: string[] } => {
  const help = execFileSync(process.execPath, [path.join(root, 'bin/quorate.ts'), '--help'], {
    encoding: 'utf8',
  });
  return {
    commands: matches(help, /(?<=^quorate \[?)[\w-]+/gm),
    flags: matches(help, /(?<=^ +)--[\w.-]+/gm),
    demo: matches(help, /(?<=^quorate demo [\w|]*)\w+/gm),
  };
};

/** Most series only exist while a certain system is monitored, so their names are taken from where they are defined. */
const seriesNames = (root: string): string[] => {
  const files = globSync('lib/**/*.ts', { cwd: root }).filter(
    (file) => !/\.test\.|testdata|\/api\/|^lib\/(?:status|view)\//.test(file),
  );
  const source = files.map((file) => readFileSync(path.join(root, file), 'utf8')).join('\n');
  return matches(source, /(?<=')quorate_\w+[a-z](?=')|\bquorate_\w+(?=: )/g);
};

const alertNames = async (root: string, client: Client): Promise<string[]> => {
  const { BUILTIN_IDS } = await load<{ BUILTIN_IDS: Iterable<string> }>(
    root,
    'lib/alerting/rules/builtin-rules.ts',
  );
  return matches([...BUILTIN_IDS, await client.text('GET /api/rules')].join(' '), /(?<=\bready-)\w+/g);
};

/** The metrics at `/metrics`, and the series about nodes and clusters with their labels. */
export const metricNames = async (client: Client): Promise<Name[]> => {
  const { data } = await client.json<{ data: Record<string, string>[] }>(
    'GET /api/v1/series?match[]={__name__=~"quorate_(node|probe|cluster|member)_.*"}',
  );
  return [
    ...under('metrics', matches(await client.text('GET /metrics'), /(?<=^# TYPE )\w+/gm)),
    ...under(
      'labels of series',
      data.flatMap(({ __name__ = '', ...labels }) => under(__name__, Object.keys(labels))),
    ),
  ];
};

/**
 * All other names.
 * @param client of a running instance of this checkout
 * @param webhook a message that it has sent
 */
export const interfaceNames = async (root: string, client: Client, webhook: unknown): Promise<Name[]> => {
  const { commands, flags, demo } = commandLine(root);
  const pages = globSync('**/page.tsx', { cwd: path.join(root, 'app') });
  return [
    ...under('commands', [...commands, ...under('demo', demo)]),
    ...under('flags', flags),
    ...under('pages', pages.map((file) => `/${file.replaceAll(/\(\w+\)\/|\/?page\.tsx/g, '')}`).toSorted()),
    ...under('alerts', await alertNames(root, client)),
    ...under('series', seriesNames(root)),
    ...under('webhook', keysOf(webhook)),
    ...under('configuration', await configNames(root)),
    ...(await routeNames(client)),
    ...under('stream', await streamNames(root)),
  ];
};
