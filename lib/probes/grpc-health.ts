import { BinaryReader, BinaryWriter, WireType } from '@bufbuild/protobuf/wire';

import { framed, unframed } from './grpc-messages.ts';
import type { GrpcResponse } from './grpc-messages.ts';
import { WrongAnswer } from './wrong-answer.ts';

/** The messages of `grpc.health.v1.Health/Check` (gRPC documentation, "Health Checking Protocol"). */

const SERVING_STATUSES = ['UNKNOWN', 'SERVING', 'NOT_SERVING', 'SERVICE_UNKNOWN'];
/** The index of each is its number in `grpc-status`. */
const CODES = [
  'OK',
  'CANCELLED',
  'UNKNOWN',
  'INVALID_ARGUMENT',
  'DEADLINE_EXCEEDED',
  'NOT_FOUND',
  'ALREADY_EXISTS',
  'PERMISSION_DENIED',
  'RESOURCE_EXHAUSTED',
  'FAILED_PRECONDITION',
  'ABORTED',
  'OUT_OF_RANGE',
  'UNIMPLEMENTED',
  'INTERNAL',
  'UNAVAILABLE',
  'DATA_LOSS',
  'UNAUTHENTICATED',
] as const;

/** The body of a request. An empty service stands for the whole server. */
export const healthRequest = (service: string): Buffer =>
  framed(new BinaryWriter().tag(1, WireType.LengthDelimited).string(service).finish());

/** Null if the body isn't exactly one uncompressed message. */
const servingStatusIn = (body: Buffer): string | null => {
  try {
    const reader = new BinaryReader(unframed(body));
    let status = 0;
    while (reader.pos < reader.len) {
      const [field, type] = reader.tag();
      if (field === 1 && type === WireType.Varint) status = reader.int32();
      else reader.skip(type, field);
    }
    return SERVING_STATUSES[status] ?? `in the status ${status}`;
  } catch {
    return null;
  }
};

/** Why a response doesn't say that the service is serving; null if it does. It never quotes the server's text. */
export const healthFailure = (
  service: string,
  { httpStatus, code, body }: GrpcResponse,
): WrongAnswer | null => {
  if (code === null) return new WrongAnswer(`answered HTTP ${httpStatus} without a gRPC status`);
  const name = CODES[code];
  if (name === 'NOT_FOUND')
    return new WrongAnswer(
      service === ''
        ? 'the server has no overall health status (NOT_FOUND); name a service'
        : `the service "${service}" is unknown to the server (NOT_FOUND)`,
      404,
    );
  if (name === 'UNIMPLEMENTED')
    return new WrongAnswer(
      'the server doesn’t offer grpc.health.v1 (UNIMPLEMENTED); add it, or use a TCP check',
      501,
    );
  if (name === 'UNAUTHENTICATED' || name === 'PERMISSION_DENIED')
    return new WrongAnswer(
      `the health check needs valid credentials (${name})`,
      name === 'UNAUTHENTICATED' ? 401 : 403,
    );
  if (name !== 'OK') return new WrongAnswer(`the health check failed with ${name ?? `code ${code}`}`, 500);
  const status = servingStatusIn(body);
  if (status === null) return new WrongAnswer('its response isn’t a gRPC health status');
  const subject = service === '' ? 'the server' : `the service "${service}"`;
  return status === 'SERVING' ? null : new WrongAnswer(`${subject} is ${status}`, 503);
};
