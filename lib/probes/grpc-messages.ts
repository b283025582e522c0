/** How gRPC frames messages (gRPC documentation, "gRPC over HTTP2"). */

/** A flag for compression, and the length of the message. */
const PREFIX_BYTES = 5;

export interface GrpcResponse {
  readonly httpStatus: number;
  /** The value of `grpc-status`; null: there was none. */
  readonly code: number | null;
  /** The value of `grpc-message`, still percent-encoded. Absent: there was none. */
  readonly message?: string | undefined;
  readonly body: Buffer;
}

/** The body of a request with one message. */
export const framed = (message: Uint8Array): Buffer => {
  const prefix = Buffer.alloc(PREFIX_BYTES);
  prefix.writeUInt32BE(message.length, 1);
  return Buffer.concat([prefix, message]);
};

/** @throws Error if the body isn't exactly one uncompressed message */
export const unframed = (body: Buffer): Buffer => {
  if (body[0] !== 0 || body.readUInt32BE(1) !== body.length - PREFIX_BYTES)
    throw new Error('its response isn’t one gRPC message');
  return body.subarray(PREFIX_BYTES);
};
