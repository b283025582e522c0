import { codecOf } from '../protobuf/schema.ts';

/** The same for metrics, spans and logs, except for the name of the count. */
export const EXPORT_RESPONSE = codecOf('ExportResponse', {
  partialSuccess: [1, { rejected: [1, 'int64'], errorMessage: [2, 'string'] }],
});

/**
 * Says how much wasn't stored, in the format of the request (opentelemetry-proto, "Partial Success").
 * @param countName the name of the count in JSON
 */
export const exportResponse = (
  countName: string,
  count: number,
  errorMessage: string,
  isJson: boolean,
): string | Uint8Array =>
  isJson
    ? JSON.stringify(count === 0 ? {} : { partialSuccess: { [countName]: String(count), errorMessage } })
    : EXPORT_RESPONSE.encode(
        count === 0 ? {} : { partialSuccess: { rejected: BigInt(count), errorMessage } },
      );
