import type { ServerResponse } from 'node:http';

import type { z } from 'zod';

import { countAnonymous } from './anonymous-rates.ts';
import { problemOf, retryHeaders } from './problem.ts';
import type { Parameters } from './query.ts';
import type { RequestOutline } from './request.ts';
import { respond } from './route.ts';
import type { ParamsOf, Route, TypedRoute } from './route.ts';
import type { Reply, SharedBody } from './shared-body.ts';

/** A route that crowds read without an account. Its handler runs for every request, and checks the sender itself. */
export const publicRoute = <
  const Path extends string,
  Type extends z.ZodType | string,
  Query extends Parameters,
>(
  path: Path,
  {
    handle,
    ...description
  }: {
    readonly summary: string;
    readonly access: 'open' | 'embed';
    /** Only for the documentation: the handler reads them from the URL. */
    readonly query: Query;
    readonly answer: Type;
    readonly handle: (request: RequestOutline, params: ParamsOf<Path>) => Promise<SharedBody>;
  },
): TypedRoute<'get', Path, Type, Query, z.ZodUndefined, false> => {
  const readPublic: NonNullable<Route['readPublic']> = (request, params) => {
    countAnonymous('cached');
    return handle(request, params as ParamsOf<Path>); // the router has matched the path
  };
  return {
    ...description,
    method: 'get',
    path,
    readPublic,
    run: (request, params) => respond(async () => (await readPublic(request, params)).responseTo(request)),
  };
};

/** Sends an error. A tab or a frame gets it as text, and loads again by itself if waiting can help. */
export const sendProblem = (response: ServerResponse, common: Reply['headers'], cause: unknown): void => {
  const { status, body } = problemOf(cause);
  const retry = retryHeaders(status, body.code);
  const isPage = response.req.headers.accept?.startsWith('text/html') === true;
  response
    .writeHead(status, {
      ...common,
      ...retry,
      ...(isPage && 'retry-after' in retry && { refresh: retry['retry-after'] }),
      'cache-control': 'no-store',
      'content-type': isPage ? 'text/plain; charset=utf-8' : 'application/json',
    })
    .end(isPage ? body.message : JSON.stringify(body));
};

/** Sends a shared body or its error. A `Request` and a `Response` would cost more than all the rest. */
export const sendShared = async (
  request: RequestOutline,
  response: ServerResponse,
  common: Reply['headers'],
  read: () => Promise<SharedBody>,
): Promise<void> => {
  try {
    const { status, headers, body } = await (await read()).replyTo(request);
    response.writeHead(status, { ...common, ...headers }).end(body);
  } catch (cause) {
    sendProblem(response, common, cause);
  }
};
