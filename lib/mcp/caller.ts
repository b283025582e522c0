import { z } from 'zod';

import { principal } from '#lib/http/principal.ts';
import type { Dispatch } from '#lib/http/route.ts';
import { runningServices } from '#lib/http/services.ts';
import { BASE_PATH } from '#lib/model/base-path.ts';
import { refusal } from '#lib/model/refusal.ts';

/** Those that are null or undefined are left out, and a list is repeated. */
type Parameters = Readonly<Record<string, string | number | readonly string[] | null | undefined>>;

/** All that a tool can reach: what the sender of the request could read from the API. */
export interface Caller {
  /** The only cluster that it may read; null: all. Tools need it for defaults and notes, not to decide access. */
  readonly cluster: string | null;
  /** @throws Error with the message of the route, and the code `forbidden` if the caller may not use it */
  read<Answer>(path: string, parameters?: Parameters): Promise<Answer>;
  /** The absolute address of a page. */
  link(path: string, parameters?: Parameters): URL;
}

/** A link can't be cut. With a longer query, it leads to the empty page. */
const MAX_QUERY_LENGTH = 2000;

/** They are about the body of the request to `/mcp` and its response. All others stay, as they tell who sends it, and how. */
const OWN_HEADERS = /^(?:content-.+|transfer-encoding|accept|accept-encoding|if-.+)$/;

/** Ours, and that of Prometheus's API. */
const FailureSchema = z.union([
  z.object({ message: z.string() }).transform(({ message }) => message),
  z.object({ error: z.string() }).transform(({ error }) => error),
]);

const withQuery = (path: string, parameters: Parameters, maxLength = Infinity): string => {
  const query = new URLSearchParams(
    Object.entries(parameters).flatMap(([name, given]) =>
      [given ?? []].flat().map((value) => [name, String(value)]),
    ),
  ).toString();
  return query === '' || query.length > maxLength ? path : `${path}?${query}`;
};

const failureOf = async (response: Response): Promise<Error> => {
  const body: unknown = await response.json().catch(() => null);
  const message = FailureSchema.safeParse(body).data ?? `the API responded with status ${response.status}`;
  return response.status === 403 ? refusal('forbidden', message) : new Error(message);
};

export const callerOf = (request: Request, dispatch: Dispatch): Caller => {
  const { origin } = new URL(request.url);
  const root = runningServices().externalUrl()?.replace(/\/$/, '') ?? origin + BASE_PATH;
  const headers = [...request.headers].filter(([name]) => !OWN_HEADERS.test(name));
  return {
    cluster: principal().cluster,
    read: async <Answer>(path: string, parameters: Parameters = {}) => {
      const address = origin + withQuery(path, parameters);
      const response = await dispatch(new Request(address, { headers, signal: request.signal }));
      if (!response.ok) throw await failureOf(response);
      return (await response.json()) as Answer; // our own route, whose handler has this type
    },
    link: (path, parameters = {}) => new URL(root + withQuery(path, parameters, MAX_QUERY_LENGTH)),
  };
};
