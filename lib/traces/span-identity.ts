import { identityOfResource } from '#lib/model/clusters/node-identity.ts';
import type { SenderIdentity } from '#lib/model/clusters/node-identity.ts';

import type { Span } from './span.ts';

/** `host:port`, or the host alone if the port is unknown. */
export const addressText = (host: string, port: number | null): string =>
  port === null || port === 0 ? host : `${host.includes(':') ? `[${host}]` : host}:${port}`;

/** How the sender of a span identifies itself. */
export const identityOfSpan = ({ source, zipkin }: Pick<Span, 'source' | 'zipkin'>): SenderIdentity => {
  const local = zipkin?.local ?? null;
  const host = local === null ? '' : local.ipv4 || local.ipv6;
  return identityOfResource(
    source.resource,
    host === '' || local === null ? [] : [addressText(host, local.port)],
  );
};
