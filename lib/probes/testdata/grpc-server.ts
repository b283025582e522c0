import { promisify } from 'node:util';

import { Server, ServerCredentials, ServerInterceptingCall, status } from '@grpc/grpc-js';
import type { ServerInterceptor } from '@grpc/grpc-js';
import { HealthImplementation } from 'grpc-health-check';

interface Options {
  readonly credentials?: ServerCredentials;
  /** The metadata that each call must have. */
  readonly required?: Readonly<Record<string, string>>;
  readonly hasHealth?: boolean;
}

/** Starts a gRPC server on loopback, which serves as a whole and as `shop.Cart`. */
export const serveGrpc = async ({ credentials = ServerCredentials.createInsecure(), required = {}, hasHealth = true }: Options = {}) => {
  /** One entry for each connection that made a call. */
  const peers = new Set<string>();
  const intercept: ServerInterceptor = (_method, call) =>
    new ServerInterceptingCall(call, {
      start: (listen) =>
        listen({
          onReceiveMetadata: (metadata, next) => {
            peers.add(call.getPeer());
            if (Object.entries(required).every(([name, value]) => metadata.get(name)[0] === value)) next(metadata);
            else call.sendStatus({ code: status.UNAUTHENTICATED, details: 'no entry' });
          },
        }),
    });
  const server = new Server({ interceptors: [intercept] });
  const health = new HealthImplementation({ '': 'SERVING', 'shop.Cart': 'SERVING' });
  if (hasHealth) health.addToServer(server);
  const port = await promisify(server.bindAsync.bind(server))('127.0.0.1:0', credentials);
  return { port, address: `127.0.0.1:${port}`, health, peers, stop: (): void => server.forceShutdown() };
};
