import { stringify } from 'yaml';
import { z } from 'zod';

import { withBasePath } from '#lib/model/base-path.ts';
import { mapping } from '#lib/model/task.ts';
import type { Task } from '#lib/model/task.ts';

import type { Parameters } from './query.ts';
import type { Description } from './route.ts';
import { ProblemSchema } from './schema.ts';

export type OpenApi = Record<string, unknown> & { readonly paths: Readonly<Record<string, object>> };

const PATHS = 'paths:\n';

/** The JSON Schema of what is sent (`input`) or returned (`output`). */
const jsonSchema = (schema: z.ZodType, io: 'input' | 'output' = 'output'): Record<string, unknown> => {
  const { $schema: _dialect, ...rest } = z.toJSONSchema(schema, { io, unrepresentable: 'any' });
  return rest;
};

const content = (answer: Description['answer'], status: number): object => {
  if (answer === null) return { '204': { description: 'Done' } };
  const media =
    typeof answer === 'string' ? { [answer]: {} } : { 'application/json': { schema: jsonSchema(answer) } };
  return { [status]: { description: 'The answer', content: media } };
};

const schemasOf = (query: Parameters): [string, Record<string, unknown>][] =>
  Object.entries(query).map(([name, parameter]) => [name, jsonSchema(parameter, 'input')]);

const inQuery = (query: Parameters): object[] =>
  schemasOf(query).map(([name, { description, ...schema }]) => ({ name, in: 'query', description, schema }));

const formBody = (query: Parameters): object => ({
  content: {
    'application/x-www-form-urlencoded': {
      schema: { type: 'object', properties: Object.fromEntries(schemasOf(query)) },
    },
  },
});

/** The OpenAPI 3.1 document of the HTTP API, generated from its routes. */
export function* openApi(version: string, routes: readonly Description[]): Task<OpenApi> {
  const paths: Record<string, Record<string, object>> = {};
  const problem = {
    description: 'What is wrong',
    content: { 'application/json': { schema: jsonSchema(ProblemSchema) } },
  };
  for (const route of routes) {
    const { method, path, summary, query = {}, form = false, body, answer, status = 200 } = route;
    if (summary === null) continue;
    const inPath = [...path.matchAll(/\{(\w+)\}/g)].map((match) => ({
      name: match[1],
      in: 'path',
      required: true,
      schema: { type: 'string' },
    }));
    (paths[path] ??= {})[method] = {
      summary,
      parameters: [...inPath, ...inQuery(query)],
      ...(form ? { requestBody: formBody(query) } : {}),
      ...(body === undefined
        ? {}
        : { requestBody: { content: { 'application/json': { schema: jsonSchema(body, 'input') } } } }),
      responses: { ...content(answer, status), default: problem },
    };
    yield;
  }
  return {
    openapi: '3.1.0',
    info: { title: 'Quorate', version },
    servers: [{ url: withBasePath('/') }],
    paths,
  };
}

/** The same document as YAML. */
export function* openApiYaml({ paths, ...head }: OpenApi): Task<string> {
  const parts = yield* mapping(Object.entries(paths), ([path, methods]) =>
    stringify({ paths: { [path]: methods } }, { aliasDuplicateObjects: false }).slice(PATHS.length),
  );
  return `${stringify(head)}${PATHS}${parts.join('')}`;
}
