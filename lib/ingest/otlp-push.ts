import { BinaryWriter } from '@bufbuild/protobuf/wire';

import type { PushLosses } from '#lib/model/push-loss.ts';
import { refusal } from '#lib/model/refusal.ts';
import { refusalOf } from '#lib/runtime/push-body.ts';
import { contentTypeOf } from '#lib/runtime/push-route.ts';
import type { PushRequest, PushResponse, PushRoute } from '#lib/runtime/push-route.ts';

const TYPES = { json: 'application/json', protobuf: 'application/x-protobuf' } as const;
const [VARINT, BYTES] = [0, 2];

/** What wasn't stored, for the logs of the sender: `too-old (3)`. */
export const lossText = (lost: PushLosses): string =>
  lost.map(([reason, count]) => `${reason} (${count})`).join(', ');

/** Says how much wasn't stored, in the format of the request (opentelemetry-proto, "Partial Success"). */
const partialSuccess = (lost: PushLosses, countName: string, isJson: boolean): string | Uint8Array => {
  const count = lost.reduce((sum, [, each]) => sum + each, 0);
  const text = lossText(lost);
  if (isJson)
    return JSON.stringify(
      count === 0 ? {} : { partialSuccess: { [countName]: String(count), errorMessage: text } },
    );
  const out = new BinaryWriter();
  if (count > 0) out.tag(1, BYTES).fork().tag(1, VARINT).int64(count).tag(2, BYTES).string(text).join();
  return out.finish();
};

/** The codes of gRPC for our statuses. Clients repeat a request only after `unavailable`. */
const RPC_CODES: Readonly<Record<number, number>> = { 400: 3, 401: 16, 403: 7, 404: 12, 413: 8, 415: 3 };
const RPC_UNAVAILABLE = 14;
export const rpcCodeOf = (status: number): number => RPC_CODES[status] ?? RPC_UNAVAILABLE;

/** A `google.rpc.Status`, in the format of the request. */
const rpcStatus = (status: number, message: string, isJson: boolean): string | Uint8Array =>
  isJson
    ? JSON.stringify({ code: rpcCodeOf(status), message })
    : new BinaryWriter().tag(1, VARINT).int32(rpcCodeOf(status)).tag(2, BYTES).string(message).finish();

/**
 * Receives data as OpenTelemetry's exporters send it, and responds in the format of the request (opentelemetry-proto,
 * "OTLP/HTTP").
 * @param countName the field that says how much wasn't stored
 */
export const otlpReceiver =
  (
    countName: 'rejectedSpans' | 'rejectedLogRecords',
    receive: (request: PushRequest, isJson: boolean) => Promise<Pick<PushResponse, 'accepted' | 'lost'>>,
  ): PushRoute['receive'] =>
  async (request) => {
    const type = contentTypeOf(request);
    const isJson = type !== TYPES.protobuf;
    const headers = { 'content-type': isJson ? TYPES.json : TYPES.protobuf };
    try {
      if (isJson && type !== TYPES.json)
        throw refusal('unsupported', `content type ${type} isn’t supported; send ${TYPES.protobuf}`);
      const result = await receive(request, isJson);
      return { status: 200, headers, body: partialSuccess(result.lost, countName, isJson), ...result };
    } catch (cause) {
      const { status, headers: more, reason, message } = refusalOf(cause);
      const body = rpcStatus(status, message, isJson);
      return { status, headers: { ...headers, ...more }, body, accepted: 0, lost: [[reason, 1]] };
    }
  };
