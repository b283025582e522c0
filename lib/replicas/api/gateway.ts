import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import { json } from 'node:stream/consumers';

import { withoutPrefix } from '#lib/http/prometheus/prefix.ts';
import { trustSender } from '#lib/http/server.ts';
import { withoutBasePath } from '#lib/model/base-path.ts';
import { messageOf } from '#lib/model/message-of.ts';

import { PEER_HEADER, PEER_PATH } from '../network/peer-client.ts';
import { forward, forwardUpgrade, refuse } from '../network/proxy.ts';
import type { Upstream } from '../network/proxy.ts';

export interface GatewayOptions {
  readonly isLeading: () => boolean;
  /** Null: no other replica is known to lead. */
  readonly upstream: () => Upstream | null;
  readonly isProof: (header: string) => boolean;
  /** What other replicas may call, by name. */
  readonly calls: ReadonlyMap<string, (body: unknown) => unknown>;
}

/** They are about this process. A remote write fills its own samples, and its route passes it on. */
const LOCAL = /^\/(?:metrics|-\/(?:healthy|ready|reload|stall)|api\/v1\/write)$/;

/** Stands before the API and the pages. Its methods return false for requests that this replica answers as usual. */
export const createGateway = ({ isLeading, upstream, isProof, calls }: GatewayOptions) => {
  const isFromPeer = ({ headers }: IncomingMessage): boolean => {
    const proof = headers[PEER_HEADER];
    return typeof proof === 'string' && isProof(proof);
  };
  /** A request is passed on once at most, so that replicas that disagree make no loop. */
  const upstreamFor = ({ headers }: IncomingMessage): Upstream | null =>
    PEER_HEADER in headers ? null : upstream();
  const answerPeer = (name: string, request: IncomingMessage, response: ServerResponse): void => {
    const call = calls.get(name);
    if (!isFromPeer(request)) response.writeHead(403).end('Only replicas may ask this.\n');
    else if (call === undefined) response.writeHead(404).end();
    else
      json(request)
        .then(call)
        .then(
          (answer) =>
            response
              .writeHead(200, { 'content-type': 'application/json' })
              .end(JSON.stringify(answer ?? null)),
          (cause: unknown) => response.writeHead(503, { 'content-type': 'text/plain' }).end(messageOf(cause)),
        );
  };
  return {
    respond: (request: IncomingMessage, response: ServerResponse): boolean => {
      const [path = ''] = withoutPrefix(withoutBasePath(request.url ?? '')).split('?', 1);
      // Never passed on: the leader would take the request for that of a replica.
      if (path.startsWith(PEER_PATH)) {
        answerPeer(path.slice(PEER_PATH.length), request, response);
        return true;
      }
      if (isLeading() || LOCAL.test(path)) {
        if (isFromPeer(request)) trustSender(request);
        return false;
      }
      const leader = upstreamFor(request);
      if (leader === null) refuse(request, response);
      else forward(request, response, leader);
      return true;
    },
    upgrade: (request: IncomingMessage, socket: Duplex, head: Buffer): boolean => {
      if (isLeading()) return false;
      forwardUpgrade(request, socket, head, upstreamFor(request));
      return true;
    },
  };
};
