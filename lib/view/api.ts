import type { z } from 'zod';

import type { PageRoute } from '#lib/engine/api/routes.ts';
import type { Parameters } from '#lib/http/query.ts';
import type { ParamsOf } from '#lib/http/route.ts';

/** What browsers know of the routes: only types, so nothing of the server is loaded. */
type Read = Extract<PageRoute, { readonly method: 'get' }>;
type Change = Exclude<PageRoute, Read>;

/** How a request writes a parameter: times as RFC 3339, lists joined by commas. */
type Written<Value> = 'isTime' extends keyof Value
  ? string
  : Value extends readonly (infer Item)[]
    ? readonly Item[]
    : Value;

/** The parameters in the path and in the query. Null is the same as absent. */
type ParametersOf<Path extends string, Query extends Parameters> = ParamsOf<Path> & {
  readonly [Name in keyof Query]?: Written<NonNullable<z.output<Query[Name]>>> | null;
};

type BodyOf<Body extends z.ZodType> = Body extends z.ZodUndefined
  ? unknown
  : { readonly body: z.input<Body> };
type JsonOf<Answer> = Answer extends z.ZodType ? z.output<Answer> : void;

/** The JSON that can be read, by path. */
type Reads = {
  readonly [Each in Read as Each['answer'] extends string ? never : Each['path']]: {
    readonly sent: ParametersOf<Each['path'], NonNullable<Each['query']>>;
    readonly answer: JsonOf<Each['answer']>;
  };
};

/** The parameters of an address. */
export type Query<Path extends keyof Reads> = Reads[Path]['sent'];

/** All changes, by method and path. */
export type Changes = {
  readonly [Each in Change as `${Each['method']} ${Each['path']}`]: {
    readonly sent: ParametersOf<Each['path'], NonNullable<Each['query']>> &
      BodyOf<NonNullable<Each['body']>> &
      /** The version that the change is based on. */
      (true extends Each['versioned'] ? { readonly version: number } : unknown);
    readonly answer: JsonOf<Each['answer']>;
  };
};

/** Optional if nothing in it is required. */
export type Sent<Type> = Readonly<Record<never, never>> extends Type ? [sent?: Type] : [sent: Type];

declare const answer: unique symbol;
/** An address of our own API, with the type of what is read there. */
export type Address<Answer> = string & { readonly [answer]: Answer };

/** Fills in the parameters of a path, and adds all others to its query. */
export const fill = (path: string, parameters: Readonly<Record<string, unknown>>): string => {
  const query = new URLSearchParams();
  let filled = path;
  for (const [name, value] of Object.entries(parameters))
    if (path.includes(`{${name}}`)) filled = filled.replace(`{${name}}`, encodeURIComponent(String(value)));
    else if (value !== null && value !== undefined) query.set(name, String(value));
  if (query.size === 0) return filled;
  return `${filled}${filled.includes('?') ? '&' : '?'}${query.toString()}`;
};

/** The address to read something from. */
export const address = <Path extends keyof Reads>(
  path: Path,
  ...[sent]: Sent<Query<Path>>
): Address<Reads[Path]['answer']> => fill(path, sent ?? {}) as Address<Reads[Path]['answer']>; // the mark is only a type

/** The same address with more parameters. */
export const extend = <Answer>(
  base: Address<Answer>,
  parameters: Readonly<Record<string, string | null>>,
): Address<Answer> => fill(base, parameters) as Address<Answer>; // the mark is only a type
