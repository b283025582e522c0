import 'server-only';

import { z } from 'zod';

import type { Lang } from '#lib/messages/lang.ts';
import type { ClusterScope } from '#lib/model/rights/cluster-scope.ts';
import type { Permission } from '#lib/model/rights/principal.ts';

import { createBatchedReads } from './batched-reads.ts';
import { BufferedResponse } from './buffered-response.ts';
import { requireLoopback } from './loopback.ts';
import { principal, requireEditor } from './principal.ts';
import { problemOf, retryHeaders } from './problem.ts';
import { inTime } from './prompt.ts';
import { pushAccess } from './push-access.ts';
import { parseQuery } from './query.ts';
import type { Parameters, Parsed } from './query.ts';
import { bodyOf, langOf, queryOf, requireJson, versionOf } from './request.ts';
import type { OtherFields, RequestOutline } from './request.ts';
import { currentPeer } from './server.ts';
import { servicesOrNull } from './services.ts';
import { writeShared } from './shared-body.ts';
import type { SharedBody } from './shared-body.ts';

type Method = 'get' | 'post' | 'put' | 'delete';

/**
 * Who may use a route. Pages of other sites were already rejected, except for `push` and `embed`.
 * - a permission of the account or API token
 * - `open`: everybody
 * - `user`: everybody with an account
 * - `loopback`: those who may write, but only on this machine
 * - `push`: senders that a push job accepts
 * - `embed`: also the sites that may embed panels
 * - `site`, `observer`: the holder of a token of that kind, with or without accounts
 */
export type Access = Permission | 'open' | 'user' | 'loopback' | 'push' | 'embed' | 'site' | 'observer';

export type ParamsOf<Path extends string> = Path extends `${string}{${infer Name}}${infer Rest}`
  ? { readonly [Key in Name]: string } & ParamsOf<Rest>
  : unknown;

/** What a handler gets. */
export interface Context<Path extends string, Query extends Parameters, Body> {
  readonly request: Request;
  readonly params: ParamsOf<Path>;
  readonly query: Parsed<Query>;
  readonly body: Body;
  /** The response language: `?lang`, or else Accept-Language. */
  readonly lang: Lang;
  /** The version that a change is based on, from `If-Match`; null: any version. */
  readonly version: number | null;
  /** The push jobs that the sender may push to. */
  readonly jobs: readonly string[];
  /** For a route that asks other routes. */
  readonly dispatch: Dispatch;
}

/** The type of a response: JSON, nothing (204), or a `Response` of this media type. */
type Answer = z.ZodType | null | string;
type AnswerOf<Type extends Answer> = Type extends z.ZodType
  ? z.output<Type>
  : Type extends string
    ? Response
    : undefined | void;

/** What `openapi.json` says about a route. */
export interface Description extends OtherFields {
  readonly method: Method;
  readonly path: string;
  /** Null: not documented, because only tests use it. */
  readonly summary: string | null;
  /** Absent: `read` if it only reads, else `write`. */
  readonly access?: Access;
  /** It changes nothing, such as a test message: the audit log leaves it out. */
  readonly isDryRun?: boolean;
  /** It changes several resources, and its handler records each in the audit log. */
  readonly isSelfAudited?: boolean;
  /** What the audit log compares before and after it. Absent: the response to a `GET` of its resource. */
  readonly auditedState?: (id: string) => Promise<unknown>;
  /**
   * Whether tokens for one cluster can use it: its answer is only about the cluster in its path or parameters, or the
   * handler considers `principal().cluster`.
   */
  readonly isByCluster?: boolean;
  /** Whether editors of single clusters can use it. `route` sets it if there is a `clusterScope`. */
  readonly isForClusterEditors?: boolean;
  /** Its answer depends only on the URL, the language and the reader's rights, so a crowd shares one read. */
  readonly isBatched?: boolean;
  readonly query?: Parameters;
  /** The query parameters may also be sent as a form body. */
  readonly form?: boolean;
  readonly body?: z.ZodType;
  /** The request must carry `If-Match`. */
  readonly versioned?: boolean;
  readonly answer: Answer;
  /** The status of a successful response; absent: 200, or 204 without a body. */
  readonly status?: number;
}

/** Who may use a route. Forms carry the parameters of a read. */
export const accessOf = ({ access, method, form }: Description): Access =>
  access ?? (method === 'get' || form === true ? 'read' : 'write');

/** Responds to a request for any route, with all checks of its sender. */
export type Dispatch = (request: Request) => Promise<Response>;

/** An operation of the HTTP API: one entry is its address, documentation, validation and handler. */
export interface Route extends Description {
  /** @param dispatch from the router, for a route that asks other routes */
  readonly run: (
    request: Request,
    params: Readonly<Record<string, string>>,
    dispatch?: Dispatch,
  ) => Promise<Response>;
  /** The shorter way of a `publicRoute`. @throws Problem */
  readonly readPublic?: (
    request: RequestOutline,
    params: Readonly<Record<string, string>>,
  ) => Promise<SharedBody>;
}

/** A route whose type tells what a request sends and gets. `view/api.ts` derives the browser's requests from it. */
export interface TypedRoute<
  Verb extends Method,
  Path extends string,
  Type extends Answer,
  Query extends Parameters,
  Body extends z.ZodType,
  Versioned extends boolean,
> extends Route {
  readonly method: Verb;
  readonly path: Path;
  readonly query?: Query;
  readonly body?: Body;
  readonly versioned?: Versioned;
  readonly answer: Type;
}

const JSON_HEADERS = { 'content-type': 'application/json', 'cache-control': 'no-store' };

/** Runs a handler and responds with its result as JSON, or with the problem it threw. */
export const respond = async (work: () => Promise<unknown>, status = 200): Promise<Response> => {
  try {
    const body = await work();
    if (body instanceof Response) return body;
    return body === undefined
      ? new Response(null, { status: 204 })
      : new BufferedResponse([Buffer.from(JSON.stringify(body))], JSON_HEADERS, status);
  } catch (cause) {
    const problem = problemOf(cause);
    const headers = { 'cache-control': 'no-store', ...retryHeaders(problem.status, problem.body.code) };
    return Response.json(problem.body, { status: problem.status, headers });
  }
};

const readBatched = createBatchedReads<SharedBody>();

const batched = async (request: Request, read: () => Promise<unknown>): Promise<Response> => {
  const { permissions, cluster, editorOf } = principal();
  const key = JSON.stringify([request.url, langOf(request), permissions, cluster, editorOf]);
  const body = await readBatched(key, () =>
    writeShared('application/json', async () => JSON.stringify(await read())),
  );
  return body.responseTo(request, JSON_HEADERS);
};

/**
 * A route that responds with JSON, and with a problem if its handler throws one.
 * @param operation its method and path, as in `put /api/rules/{rule}`
 */
export const route = <
  Verb extends Method,
  const Path extends string,
  Type extends Answer = null,
  Query extends Parameters = Record<never, never>,
  Body extends z.ZodType = z.ZodUndefined,
  Versioned extends boolean = false,
>(
  operation: `${Verb} ${Path}`,
  definition: Omit<Description, 'method' | 'path' | 'answer' | 'isForClusterEditors'> & {
    readonly query?: Query;
    readonly body?: Body;
    readonly versioned?: Versioned;
    /** Absent: nothing (204). */
    readonly answer?: Type;
    /**
     * Finds all clusters that a change concerns, before and after it. An editor of each of them may make it.
     * Absent: only editors of everything may.
     */
    readonly clusterScope?: (
      context: Context<Path, Query, z.output<Body>>,
    ) => ClusterScope | Promise<ClusterScope>;
    readonly handle: (context: Context<Path, Query, z.output<Body>>) => Promise<AnswerOf<Type>>;
  },
): TypedRoute<Verb, Path, Type, Query, Body, Versioned> => {
  const { access, body, query = {}, status, versioned, clusterScope, handle } = definition;
  const [method, path] = operation.split(' ') as [Verb, Path]; // as its type says
  // These respond with the thing that they were sent.
  const isEchoed = method === 'put' || status === 201;
  const echo = isEchoed && definition.answer instanceof z.ZodType ? definition.answer : undefined;
  const otherFields = { readAs: definition.readAs ?? echo, isForeignBody: definition.isForeignBody };
  const answer = async (
    request: Request,
    params: object,
    jobs: readonly string[],
    dispatch?: Dispatch,
  ): Promise<unknown> => {
    if (access === 'loopback') requireLoopback(request);
    // Another site's form can send anything but JSON without a CORS preflight. Pushes are checked by their token.
    if (body !== undefined && access !== 'push') requireJson(request);
    const version = versioned === true ? versionOf(request) : null;
    const parsed = parseQuery(query, queryOf(request));
    const context = {
      request,
      params,
      query: parsed,
      body: body === undefined ? undefined : await bodyOf(request, body, otherFields),
      get lang() {
        return langOf(request);
      },
      version,
      jobs,
      dispatch,
    } as Context<Path, Query, z.output<Body>>; // its parts were parsed by the schemas that type it
    if (clusterScope !== undefined) await requireEditor(() => clusterScope(context));
    const answered: Promise<unknown> = handle(context);
    const isPast = 'at' in parsed && typeof parsed.at === 'number';
    return isPast ? inTime(answered) : answered;
  };
  return {
    ...definition,
    method,
    path,
    isForClusterEditors: clusterScope !== undefined,
    answer: (definition.answer ?? null) as Type, // its default is null
    run: async (request, params, dispatch) => {
      if (definition.isBatched === true)
        return respond(() => batched(request, () => answer(request, params, [])));
      if (access !== 'push') return respond(() => answer(request, params, [], dispatch), status);
      const { kind, permissions } = principal();
      const jobs = pushAccess(
        request,
        { peer: currentPeer(), mayIngest: kind === 'token' && permissions.includes('ingest') },
        servicesOrNull()?.config() ?? { pushJobs: [], externalUrl: null, trustedProxies: [] },
      );
      if (!('status' in jobs)) return respond(() => answer(request, params, jobs), status);
      const headers = { 'cache-control': 'no-store', 'www-authenticate': 'Bearer' };
      return Response.json(jobs.body, { status: jobs.status, headers });
    },
  };
};
