import { exportResponse } from '#lib/metrics/otlp/response.ts';
import { codecOf } from '#lib/metrics/protobuf/schema.ts';
import type { PushLosses } from '#lib/model/push-loss.ts';
import { refusal } from '#lib/model/refusal.ts';
import { refusalOf } from '#lib/runtime/push-body.ts';
import { contentTypeOf } from '#lib/runtime/push-route.ts';
import type { PushRequest, PushResponse, PushRoute } from '#lib/runtime/push-route.ts';

const TYPES = { json: 'application/json', protobuf: 'application/x-protobuf' } as const;
const RPC_STATUS = codecOf('Status', { code: [1, 'int32'], message: [2, 'string'] });

/** What wasn't stored, for the logs of the sender: `too-old (3)`. */
export const lossText = (lost: PushLosses): string =>
  lost.map(([reason, count]) => `${reason} (${count})`).join(', ');

/** The codes of gRPC for our statuses. Clients repeat a request only after `unavailable`. */
const RPC_CODES: Readonly<Record<number, number>> = { 400: 3, 401: 16, 403: 7, 404: 12, 413: 8, 415: 3 };
const RPC_UNAVAILABLE = 14;
export const rpcCodeOf = (status: number): number => RPC_CODES[status] ?? RPC_UNAVAILABLE;

/** A `google.rpc.Status`, in the format of the request. */
const rpcStatus = (status: number, message: string, isJson: boolean): string | Uint8Array =>
  isJson
    ? JSON.stringify({ code: rpcCodeOf(status), message })
    : RPC_STATUS.encode({ code: rpcCodeOf(status), message });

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
      const count = result.lost.reduce((sum, [, each]) => sum + each, 0);
      const body = exportResponse(countName, count, lossText(result.lost), isJson);
      return { status: 200, headers, body, ...result };
    } catch (cause) {
      const { status, headers: more, reason, message } = refusalOf(cause);
      const body = rpcStatus(status, message, isJson);
      return { status, headers: { ...headers, ...more }, body, accepted: 0, lost: [[reason, 1]] };
    }
  };
