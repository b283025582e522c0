import ipaddr from 'ipaddr.js';

import { codecOf } from '#lib/metrics/protobuf/schema.ts';
import type { Message } from '#lib/metrics/protobuf/schema.ts';

import type { DecodedSpans } from '../decode.ts';
import { SpanBatch } from '../span-batch.ts';
import { WireReader } from '../otlp/wire.ts';
import type { Endpoint, SpanKind } from '../span.ts';
import { createSpanBuilder, endpointOf } from './draft.ts';
import type { ZipkinDraft } from './draft.ts';

const ENDPOINT = {
  service: [1, 'string'],
  ipv4: [2, 'bytes'],
  ipv6: [3, 'bytes'],
  port: [4, 'int32'],
} as const;
const SPAN = codecOf('Span', {
  traceId: [1, 'bytes'],
  parentId: [2, 'bytes'],
  id: [3, 'bytes'],
  kind: [4, 'int32'],
  name: [5, 'string'],
  timestampUs: [6, 'fixed64'],
  durationUs: [7, 'int64'],
  local: [8, ENDPOINT],
  remote: [9, ENDPOINT],
  annotations: [10, { us: [1, 'fixed64'], value: [2, 'string'] }, 'repeated'],
  tags: [11, { key: [1, 'string'], value: [2, 'string'] }, 'repeated'],
  isDebug: [12, 'bool'],
  isShared: [13, 'bool'],
});

const NONE = new Uint8Array();
const KINDS: readonly SpanKind[] = ['internal', 'client', 'server', 'producer', 'consumer'];

const addressOf = (bytes: Uint8Array): string =>
  bytes.length === 4 || bytes.length === 16 ? ipaddr.fromByteArray([...bytes]).toString() : '';

const hexOf = (bytes: Uint8Array = NONE): string => Buffer.from(bytes).toString('hex');

const readEndpoint = ({
  service = '',
  ipv4 = NONE,
  ipv6 = NONE,
  port = 0,
}: Message<typeof ENDPOINT> = {}): Endpoint | null => endpointOf(service, [ipv4, ipv6].map(addressOf), port);

const readSpan = (bytes: Uint8Array): ZipkinDraft => {
  const span = SPAN.decode(bytes);
  return {
    traceId: hexOf(span.traceId),
    id: hexOf(span.id),
    parentId: hexOf(span.parentId),
    kind: KINDS[span.kind ?? 0] ?? 'internal',
    name: span.name ?? '',
    timestampUs: Number(span.timestampUs ?? 0),
    durationUs: Number(span.durationUs ?? 0),
    local: readEndpoint(span.local),
    remote: readEndpoint(span.remote),
    annotations: (span.annotations ?? []).map(({ us = 0n, value = '' }) => ({ us: Number(us), value })),
    tags: new Map(span.tags?.map(({ key = '', value = '' }) => [key, value])),
    isShared: span.isShared ?? false,
    isDebug: span.isDebug ?? false,
  };
};

/**
 * Decodes a `ListOfSpans` (Zipkin API, `zipkin.proto`) span by span, so that a malformed one costs no others.
 * @throws Error if it is malformed
 */
export const decodeZipkinProtobuf = (body: Uint8Array): DecodedSpans => {
  const reader = new WireReader(body);
  const build = createSpanBuilder();
  const batch = new SpanBatch();
  while (reader.isWithin(reader.len)) {
    const tag = reader.uint32();
    if (tag === 0x0a) reader.isolated(() => batch.add(() => build(readSpan(reader.bytes()))));
    else reader.skipField(tag);
  }
  return batch.result();
};
