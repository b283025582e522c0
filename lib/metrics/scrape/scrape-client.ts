import type { Access } from '#lib/model/targets/access.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import { hasCredentials } from '#lib/runtime/network/gate/credentials.ts';
import { addressOfUrl } from '#lib/runtime/network/gate/gate.ts';

import { withCredentialsIfAsked } from './asked-client.ts';
import { withBackOff } from './back-off.ts';
import { createUndiciClient } from './client.ts';
import type { HttpClient } from './client.ts';
import { createPlainClient } from './plain-client.ts';

/** The cheapest client that can reach a target. */
export const createScrapeClient = (
  origin: string,
  access: Access,
  connector: Connector,
  now: () => Ms,
): HttpClient => {
  const isPlain = access.http?.proxy == null;
  const create = isPlain ? createPlainClient : createUndiciClient;
  const client = withCredentialsIfAsked((sent) => create(origin, sent, connector, now), access);
  if (!hasCredentials(access)) return client;
  return withBackOff(client, connector.gate.attempts(addressOfUrl(new URL(origin)), access), access, now);
};
