import { ClientError, connect, requestHttp } from '#lib/probes/client-attempt.ts';
import type { Attempt } from '#lib/probes/client-attempt.ts';
import { callByGrpc, portAt } from '#lib/probes/etcd/grpc-gateway.ts';
import { METHODS } from '#lib/probes/etcd/messages.ts';
import { grpcOver } from '#lib/probes/network/grpc-session.ts';
import { classify } from '#lib/probes/probe-result.ts';
import { WrongAnswer } from '#lib/probes/wrong-answer.ts';

export type GatewayResponse = Awaited<ReturnType<typeof requestHttp>>;

const requestGrpc = async (
  attempt: Attempt,
  path: string,
  body: string,
  token: string | null,
): Promise<GatewayResponse> => {
  const method = METHODS[path];
  if (method === undefined) throw new Error(`etcd has no method at ${path}`);
  const connection = grpcOver(await connect(attempt, ['h2']), attempt.target);
  const began = attempt.clock.mono();
  const response = await callByGrpc(connection, method, body, token).then(
    (json) => ({ status: 200, text: JSON.stringify(json) }),
    (cause: unknown) => {
      if (!(cause instanceof WrongAnswer) || cause.status === null) throw cause;
      return { status: cause.status, text: JSON.stringify({ code: cause.status, message: cause.message }) };
    },
  );
  return { ...response, durationMs: attempt.clock.mono() - began };
};

/**
 * Sends a request of etcd's JSON gateway over a new connection, by gRPC if the port speaks nothing else. No status is an error.
 * @param authorization the value of that header
 */
export const requestGateway = async (
  attempt: Attempt,
  path: string,
  json: object,
  authorization: string | null,
): Promise<GatewayResponse> => {
  const { target, clock, signal } = attempt;
  const port = portAt(target.host, target.port);
  const body = JSON.stringify(json);
  if (port.isGrpc()) return requestGrpc(attempt, path, body, authorization);
  try {
    const response = await requestHttp(attempt, { method: 'POST', path, body }, authorization);
    port.answered('http');
    return response;
  } catch (cause) {
    const isCutOff =
      !signal.aborted &&
      !(cause instanceof ClientError) &&
      ['reset', 'http-status'].includes(classify(cause));
    if (!isCutOff || !port.mayBeGrpc(clock.mono())) throw cause;
    const response = await requestGrpc(attempt, path, body, authorization).catch(() => {
      port.failedGrpc(clock.mono());
      throw cause;
    });
    port.answered('grpc');
    return response;
  }
};
