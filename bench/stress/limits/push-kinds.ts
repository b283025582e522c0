import { hash } from 'node:crypto';

import { fromJson, toBinary } from '@bufbuild/protobuf';
import { BinaryWriter } from '@bufbuild/protobuf/wire';

import { metricsData } from '#lib/metrics/otlp/descriptor.ts';
import { encodeWriteRequest } from '#lib/metrics/remote-write/encode-request.ts';
import { encodeOtlpProtobuf } from '#lib/traces/otlp/encode-protobuf.ts';
import { otlpJson } from '#lib/traces/otlp/encode.ts';
import { decodeZipkinJson } from '#lib/traces/zipkin/json.ts';

export interface PushKind {
  readonly name: string;
  readonly path: string;
  /** A body with so many entries, before compression. */
  readonly body: (count: number) => Uint8Array;
  readonly isProtobuf?: true;
  /** The message that `Content-Type` names. */
  readonly proto?: string;
  readonly encoding?: 'gzip' | 'snappy';
  /** Absent: with its length, to the port of the pages. */
  readonly way?: 'chunked' | 'listen_push' | 'grpc';
}

const list = <T>(count: number, make: (i: number) => T): T[] =>
  Array.from({ length: count }, (_, i) => make(i));
const json = (value: unknown): Buffer => Buffer.from(JSON.stringify(value));
const id = (i: number): string => hash('md5', String(i));
const line = (i: number): string =>
  `level=info msg="request finished" path=/orders/${i % 10} request=${id(i)}`;
const now = (): string => `${Date.now()}000000`;
/** A field of protobuf with a message or a text. */
const field = (number: number, parts: readonly (string | Uint8Array)[]): Uint8Array =>
  new BinaryWriter()
    .tag(number, 2)
    .bytes(Buffer.concat(parts.map((part) => Buffer.from(part))))
    .finish();

const loki = (count: number): Buffer =>
  json({ streams: [{ stream: { job: 'a' }, values: list(count, (i) => [now(), line(i)]) }] });
const lokiProtobuf = (count: number): Uint8Array => {
  const time = field(1, [
    new BinaryWriter()
      .tag(1, 0)
      .int64(Math.floor(Date.now() / 1000))
      .finish(),
  ]);
  return field(1, [field(1, ['{job="a"}']), ...list(count, (i) => field(2, [time, field(2, [line(i)])]))]);
};
const ndjson = (count: number): Buffer =>
  Buffer.from(list(count, (i) => JSON.stringify({ msg: line(i), zone: 'a' })).join('\n'));
const logs = (count: number): Buffer =>
  json({
    resourceLogs: [{ scopeLogs: [{ logRecords: list(count, (i) => ({ body: { stringValue: line(i) } })) }] }],
  });
const logsProtobuf = (count: number): Uint8Array =>
  field(1, [
    field(
      2,
      list(count, (i) => field(2, [field(5, [field(1, [line(i)])])])),
    ),
  ]);
const zipkin = (count: number): Buffer =>
  json(
    list(count, (i) => ({
      traceId: id(i >> 3),
      id: id(i).slice(16),
      name: 'get',
      timestamp: Date.now() * 1000,
      duration: 500,
      localEndpoint: { serviceName: 'shop' },
      tags: { request: id(i) },
    })),
  );
const spans = (count: number) => decodeZipkinJson(zipkin(count)).spans;
const spansProtobuf = (count: number): Uint8Array => encodeOtlpProtobuf(spans(count));

/** Each series repeats one sample, so that a request can be sent again without being out of order. */
const SERIES = 10_000;
const written =
  (version: 1 | 2) =>
  (count: number): Uint8Array => {
    const samples = [{ at: Date.now(), value: 1, stale: false }];
    return encodeWriteRequest(
      list(count, (i) => ({ labels: { __name__: 'written', id: id(i % SERIES) }, samples })),
      [],
      version,
    );
  };
const metrics = (count: number) => {
  const timeUnixNano = now();
  const dataPoints = list(count, (i) => ({
    timeUnixNano,
    asDouble: 1,
    attributes: [{ key: 'id', value: { stringValue: id(i % SERIES) } }],
  }));
  return { resourceMetrics: [{ scopeMetrics: [{ metrics: [{ name: 'pushed', gauge: { dataPoints } }] }] }] };
};

const LOKI = '/loki/api/v1/push';
const isProtobuf = true;

export const PUSH_KINDS: readonly PushKind[] = [
  { name: 'Loki, JSON', path: LOKI, body: loki },
  { name: 'Loki, JSON, gzip', path: LOKI, body: loki, encoding: 'gzip' },
  { name: 'Loki, JSON, chunked', path: LOKI, body: loki, way: 'chunked' },
  { name: 'Loki, JSON, `listen_push`', path: LOKI, body: loki, way: 'listen_push' },
  { name: 'Loki, protobuf', path: LOKI, body: lokiProtobuf, isProtobuf, encoding: 'snappy' },
  { name: 'JSON lines', path: '/api/ingest/logs', body: ndjson },
  {
    name: 'Lines of one letter',
    path: '/api/ingest/logs',
    body: (count) => Buffer.from('a\n'.repeat(count)),
  },
  { name: 'OTLP logs, JSON', path: '/v1/logs', body: logs },
  { name: 'OTLP logs, protobuf', path: '/v1/logs', body: logsProtobuf, isProtobuf },
  { name: 'Zipkin', path: '/api/v2/spans', body: zipkin },
  { name: 'OTLP spans, JSON', path: '/v1/traces', body: (count) => json(otlpJson(spans(count))) },
  { name: 'OTLP spans, protobuf', path: '/v1/traces', body: spansProtobuf, isProtobuf },
  {
    name: 'OTLP spans, gRPC',
    path: '/opentelemetry.proto.collector.trace.v1.TraceService/Export',
    body: spansProtobuf,
    way: 'grpc',
  },
  { name: 'Remote write 1.0', path: '/api/v1/write', body: written(1), isProtobuf, encoding: 'snappy' },
  {
    name: 'Remote write 2.0',
    path: '/api/v1/write',
    body: written(2),
    isProtobuf,
    encoding: 'snappy',
    proto: 'io.prometheus.write.v2.Request',
  },
  { name: 'OTLP metrics, JSON', path: '/v1/metrics', body: (count) => json(metrics(count)) },
  {
    name: 'OTLP metrics, protobuf',
    path: '/v1/metrics',
    body: (count) => toBinary(metricsData(), fromJson(metricsData(), metrics(count))),
    isProtobuf,
  },
];
