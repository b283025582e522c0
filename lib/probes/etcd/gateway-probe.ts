import type { ProbeTarget } from '#lib/model/targets/probe-target.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';

import { describeGrpcError } from '../grpc-probe.ts';
import { createHttpProber } from '../http-probe.ts';
import type { GrpcPlace } from '../network/grpc-session.ts';
import { ENDED_FLIGHT, following, repeatedFailure } from '../probe-result.ts';
import type { Flight, Prober, ProberOptions } from '../probe-result.ts';
import { createSessionProber } from '../session-probe.ts';
import { callByGrpc, NOT_GRPC, portAt } from './grpc-gateway.ts';
import { METHODS } from './messages.ts';
import type { Method } from './messages.ts';

type HttpTarget = Extract<ProbeTarget, { kind: 'http' }>;

const createMethodProber = (
  place: GrpcPlace,
  method: Method,
  body: string,
  options: ProberOptions,
): Prober => {
  return createSessionProber(
    place,
    {
      open: async ({ signal }, onSocket) => {
        const { openGrpcConnection } = await import('../network/grpc-session.ts');
        const connection = await openGrpcConnection(place, options.connector, signal, onSocket);
        return {
          ...connection,
          read: () => callByGrpc(connection, method, body, place.access.authorization),
        };
      },
      describe: describeGrpcError,
    },
    options,
  );
};

const isTurnedAway = ({ outcome, status }: ProbeAnswer): boolean =>
  (status ?? NOT_GRPC) === NOT_GRPC && (outcome === 'reset' || outcome === 'http-status');

/** Probes an endpoint of etcd's client port: by HTTP, or by gRPC if the port speaks nothing else. */
export const createGatewayProber = (target: HttpTarget, options: ProberOptions): Prober => {
  const { clock } = options;
  const http = createHttpProber(target, options);
  if (target.access.http?.proxy != null) return http;
  const url = new URL(target.url);
  const isTls = url.protocol === 'https:';
  const host = url.hostname.replaceAll(/[[\]]/g, '');
  const place = { host, port: Number(url.port || (isTls ? 443 : 80)), isTls, access: target.access };
  const port = portAt(host, place.port);
  const method = METHODS[url.pathname];
  const grpc = method && createMethodProber(place, method, target.body ?? '{}', options);
  const note = (protocol: 'http' | 'grpc', { outcome, status }: ProbeAnswer): boolean => {
    const isAnswered = outcome === 'ok' || (status ?? NOT_GRPC) !== NOT_GRPC;
    if (isAnswered) port.answered(protocol);
    else if (outcome === 'refused') port.closed();
    return isAnswered;
  };
  return {
    probe: (fresh, done) => {
      if (port.isGrpc()) {
        if (grpc !== undefined) return grpc.probe(fresh, (answer) => (note('grpc', answer), done(answer)));
        done(repeatedFailure(clock, `${target.url} isn’t there, because that port speaks only gRPC`, 404));
        return ENDED_FLIGHT;
      }
      let flight: Flight = http.probe(fresh, (first) => {
        note('http', first);
        if (grpc === undefined || !isTurnedAway(first) || !port.mayBeGrpc(clock.mono())) return done(first);
        flight = grpc.probe(true, (second) => {
          if (note('grpc', second)) return done(second);
          if (second.outcome !== 'refused') port.failedGrpc(clock.mono());
          done(first);
        });
      });
      return following(() => flight);
    },
    close: () => {
      http.close();
      grpc?.close();
    },
  };
};
