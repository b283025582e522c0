import { json } from 'node:stream/consumers';

import type { Access } from '#lib/model/targets/access.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';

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
  try {
    const { statusCode, body } = await client.request({
      origin: url.origin,
      method: 'GET',
      path: `${url.pathname}${url.search}`,
      headers: {
        accept: 'application/json',
        'user-agent': 'Quorate',
        ...headers,
        ...(await connector.headers(access)),
      },
      signal,
    });
    if (statusCode !== 200) {
      await body.dump();
      throw new Error(`${url.origin} answered ${statusCode}`);
    }
    return await json(body);
  } finally {
    client.destroy().catch(() => undefined);
  }
};
