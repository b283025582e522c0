import { json } from 'node:stream/consumers';

import type { Access } from '#lib/model/targets/access.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import { requestStream, withClient } from '#lib/runtime/network/request-once.ts';

/** Sends a GET request and parses the response. @throws Error if the status isn't 200 or the body isn't JSON */
export const getJson = async (
  url: URL,
  headers: Readonly<Record<string, string>>,
  {
    access,
    connector,
    socketPath,
    signal,
  }: {
    readonly access: Access;
    readonly connector: Connector;
    /** A Unix socket to connect to instead of the URL's host. */
    readonly socketPath?: string;
    readonly signal: AbortSignal;
  },
): Promise<unknown> => {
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
    if (statusCode !== 200) {
      await body.dump();
      throw new Error(`${url.origin} answered ${statusCode}`);
    }
    return json(body);
  });
};
