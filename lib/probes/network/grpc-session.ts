import { once } from 'node:events';
import { connect } from 'node:http2';
import type { ClientHttp2Stream, IncomingHttpHeaders } from 'node:http2';
import type { Socket } from 'node:net';

import type { GrpcTarget } from '#lib/model/targets/probe-target.ts';
import { UNTRACED } from '#lib/model/targets/untraced.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';

import { healthFailure, healthRequest } from '../grpc-health.ts';
import type { GrpcResponse } from '../grpc-messages.ts';
import type { Session } from '../session-probe.ts';
import { WrongAnswer } from '../wrong-answer.ts';

const MAX_RESPONSE_BYTES = 64 * 1024;
const SERVING = { status: 'SERVING' };
const CALL = {
  ':method': 'POST',
  'content-type': 'application/grpc',
  te: 'trailers',
};

const responseOf = async (stream: ClientHttp2Stream): Promise<GrpcResponse> => {
  // A call that fails at once has its status in the headers.
  const fields: IncomingHttpHeaders = {};
  const note = (more: IncomingHttpHeaders): void => void Object.assign(fields, more);
  stream.once('response', note).once('trailers', note);
  let body = Buffer.alloc(0);
  for await (const chunk of stream) {
    body = Buffer.concat([body, chunk]);
    if (body.length > MAX_RESPONSE_BYTES)
      throw new WrongAnswer('its response is too long for a gRPC health status');
  }
  const { ':status': httpStatus, 'grpc-status': code, 'grpc-message': message } = fields;
  if (httpStatus === undefined) throw new Error('the connection closed without a gRPC response');
  return {
    httpStatus: Number(httpStatus),
    code: code ? Number(code) : null,
    message: message?.toString(),
    body,
  };
};

const explained = (error: unknown): unknown => {
  if (!(error instanceof Error && 'code' in error)) return error;
  if (error.code === 'ERR_HTTP2_ERROR')
    return new WrongAnswer(
      'its response isn’t HTTP/2, which gRPC needs; check the port, and whether it uses TLS',
    );
  return error.code === 'ERR_HTTP2_STREAM_CANCEL' ? (error.cause ?? error) : error;
};

export type GrpcPlace = Pick<GrpcTarget, 'host' | 'port' | 'isTls' | 'access'>;

export interface GrpcConnection extends Pick<Session, 'onClose'> {
  /** Calls a method that takes and returns one message. @throws Error if there is no response */
  readonly call: (
    path: string,
    metadata: Readonly<Record<string, string>>,
    body: Buffer,
  ) => Promise<GrpcResponse>;
}

/** Speaks gRPC over a connected socket, and ends with it. */
export const grpcOver = (socket: Socket, { host, port, isTls, access }: GrpcPlace): GrpcConnection => {
  // Proxies route by the authority, and expect the name of the handshake there.
  const name = access.tls?.serverName ?? host;
  const authority = `${name.includes(':') ? `[${name}]` : name}:${port}`;
  const session = connect(`${isTls ? 'https' : 'http'}://${authority}`, {
    createConnection: () => socket,
    settings: { enablePush: false },
  }).on('error', () => undefined); // its streams get the error, too
  return {
    call: async (path, metadata, body) => {
      const headers = { ...UNTRACED, ...metadata, ...CALL, ':path': path, ':authority': authority };
      return responseOf(session.request(headers).end(body)).catch((error: unknown) => {
        throw explained(error);
      });
    },
    // After GOAWAY, a connection finishes its calls, but takes no new ones.
    onClose: (closed) => void session.once('goaway', closed).once('close', closed),
  };
};

/** @param signal closes the connection */
export const openGrpcConnection = async (
  place: GrpcPlace,
  connector: Connector,
  signal: AbortSignal,
  onSocket: (socket: Socket) => void,
): Promise<GrpcConnection> => {
  const { host, port, isTls, access } = place;
  signal.throwIfAborted();
  const socket = connector.tcp(host, port, isTls ? access : undefined, undefined, ['h2']);
  onSocket(socket);
  signal.addEventListener('abort', () => socket.destroy(), { once: true });
  socket.on('error', () => undefined); // whoever waits for the socket gets the error, too
  await once(socket, isTls ? 'secureConnect' : 'connect', { signal });
  return grpcOver(socket, place);
};

/**
 * Opens a connection for health checks. Its `read` throws `WrongAnswer` unless the service is serving.
 * @param signal closes the connection
 */
export const openGrpcSession = async (
  target: GrpcTarget,
  connector: Connector,
  signal: AbortSignal,
  onSocket: (socket: Socket) => void,
): Promise<Session> => {
  const { call, onClose } = await openGrpcConnection(target, connector, signal, onSocket);
  const request = healthRequest(target.service);
  return {
    read: async () => {
      const response = await call(
        '/grpc.health.v1.Health/Check',
        await connector.headers(target.access),
        request,
      );
      const failure = healthFailure(target.service, response);
      if (failure !== null) throw failure;
      return SERVING;
    },
    onClose,
  };
};
