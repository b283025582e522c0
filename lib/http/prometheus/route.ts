import 'server-only';

import { z } from 'zod';

import { parseQuery } from '../query.ts';
import type { Parameters } from '../query.ts';
import type { Context, Description, Route } from '../route.ts';

import { invalidParameter, respondPrometheus } from './envelope.ts';
import type { Answer } from './envelope.ts';
import { parametersOf } from './params.ts';

const envelope = (data: z.ZodType): z.ZodType =>
  z.object({
    status: z.literal('success'),
    data,
    warnings: z.array(z.string()).optional(),
    infos: z.array(z.string()).optional(),
  });

/** A route that responds in Prometheus's envelope. */
export const prometheusRoute = <const Path extends string, Query extends Parameters = Record<never, never>>(
  path: Path,
  definition: Pick<Description, 'summary' | 'isByCluster'> & {
    readonly query?: Query;
    /** The schema of `data`; null: nothing (204); text: the media type of a response without the envelope. */
    readonly data: z.ZodType | string | null;
    /** Runs before the parameters are read, and may throw. */
    readonly before?: () => void;
    readonly handle: (
      context: Pick<Context<Path, Query, undefined>, 'request' | 'params' | 'query'>,
    ) => Promise<Answer | Response>;
  },
): Route => {
  const { summary, isByCluster = false, query = {} as Query, data, before, handle } = definition;
  return {
    method: 'get',
    path,
    summary,
    isByCluster,
    query,
    answer: data === null || typeof data === 'string' ? data : envelope(data),
    run: (request, params) =>
      respondPrometheus(async () => {
        before?.();
        return handle({
          request,
          params: params as Context<Path, Query, undefined>['params'], // the path that types it was matched
          query: parseQuery(query, await parametersOf(request), invalidParameter),
        });
      }),
  };
};

/** The same route for GET, and for POST with the parameters in a form body. */
export const withForm = (route: Route): Route[] => [route, { ...route, method: 'post', form: true }];
