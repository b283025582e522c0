import type { ForwardFormat } from '#lib/ingest/network/forwarder.ts';

import { encodeOtlpProtobuf, rejectedSpans } from '../otlp/encode-protobuf.ts';
import type { Span } from '../span.ts';
import { CLICKHOUSE_SPANS } from './clickhouse.ts';
import { spanBytes } from './span-table.ts';

/** Tempo, Jaeger and OpenTelemetry's collector receive OTLP over HTTP. */
export const FORWARDED_SPANS: ForwardFormat<Span, 'otlp' | 'clickhouse'> = {
  kind: 'traces',
  bytesOf: spanBytes,
  encodings: {
    otlp: { contentType: 'application/x-protobuf', encode: encodeOtlpProtobuf, rejectedIn: rejectedSpans },
    clickhouse: CLICKHOUSE_SPANS,
  },
};
