import type { Access } from '#lib/model/targets/access.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import { hasCredentials, refusalBy } from '#lib/runtime/network/gate/credentials.ts';
import { addressOfUrl } from '#lib/runtime/network/gate/gate.ts';
import { requestStream, withClient } from '#lib/runtime/network/request-once.ts';

import { readJson } from './read-json.ts';
import { requestsTo } from './server-requests.ts';

export interface GetOptions {
  readonly access: Access;
  readonly connector: Connector;
  /** A Unix socket to connect to instead of the URL's host. */
  readonly socketPath?: string;
  /** Ends the request. */
  readonly signal: AbortSignal;
  /** Ends only the wait for its response. */
  readonly timeout: AbortSignal;
}

type Headers = Readonly<Record<string, string>>;

const get = async (
  url: URL,
  headers: Headers,
  { access, connector, socketPath, signal }: GetOptions,
): Promise<unknown> => {
  const login = headers['x-consul-token'] ?? headers.authorization ?? access.authorization;
  const sent = { ...access, authorization: login };
  const attempts = hasCredentials(sent) ? connector.gate.attempts(addressOfUrl(url), sent) : null;
  const standing = attempts?.standing(url.href, performance.now()) ?? null;
  if (standing !== null) throw new Error(standing.error);
  const client = connector.client(url.origin, access, { keepAliveTimeout: 1 }, socketPath);
  return withClient(client, async () => {
    const { statusCode, body } = await requestStream(client, {
      url,
      method: 'GET',
      headers: {
        accept: 'application/json',
        ...headers,
        ...(await connector.headers(access)),
      },
      signal,
    });
    const error = `${url.origin} answered ${statusCode}`;
    const refusal = refusalBy(statusCode, error);
    if (refusal === null) attempts?.accepted(url.href);
    else attempts?.refused(url.href, refusal, performance.now());
    if (statusCode !== 200) {
      await body.dump();
      throw new Error(error);
    }
    return readJson(body, url.origin);
  });
};

/**
 * Sends a GET request in turn with the others to its server, and parses the response.
 * @throws Error if the status isn't 200, the body isn't JSON, or the time is up
 */
export const getJson = (url: URL, headers: Headers, options: GetOptions): Promise<unknown> =>
  requestsTo(options.connector, options.socketPath ?? url.origin).send(
    JSON.stringify([url.href, headers, options.access]),
    (giveUp) => get(url, headers, { ...options, signal: AbortSignal.any([options.signal, giveUp]) }),
    options.timeout,
  );
