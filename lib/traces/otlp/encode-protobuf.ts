import { BinaryWriter } from '@bufbuild/protobuf/wire';

import { EXPORT_RESPONSE } from '#lib/metrics/otlp/response.ts';
import type { AttributeValue, Attributes } from '#lib/model/attributes.ts';

import { isFailed, SPAN_KINDS } from '../span.ts';
import type { Endpoint, Instant, Span } from '../span.ts';
import { isList, resourceOf, STATUS_CODES } from './encode.ts';

const [VARINT, BITS_64, BYTES, BITS_32] = [0, 1, 2, 5];

const hex = (digits: string): Uint8Array => Buffer.from(digits, 'hex');
/** Zipkin's clients may send fractions of a microsecond. */
const nanoseconds = ({ us, ns }: Instant, after = 0): bigint =>
  BigInt(Math.round(us)) * 1000n + BigInt(Math.round(ns + after));

const writeValue = (out: BinaryWriter, value: AttributeValue): void => {
  if (value === null) return;
  if (typeof value === 'string') out.tag(1, BYTES).string(value);
  else if (typeof value === 'boolean') out.tag(2, VARINT).bool(value);
  else if (typeof value === 'bigint') {
    if (BigInt.asIntN(64, value) === value) out.tag(3, VARINT).int64(value);
    else out.tag(1, BYTES).string(String(value));
  } else if (typeof value === 'number') {
    if (Number.isSafeInteger(value)) out.tag(3, VARINT).int64(value);
    else out.tag(4, BITS_64).double(value);
  } else if (value instanceof Uint8Array) out.tag(7, BYTES).bytes(value);
  else if (isList(value)) {
    out.tag(5, BYTES).fork();
    for (const each of value) {
      out.tag(1, BYTES).fork();
      writeValue(out, each);
      out.join();
    }
    out.join();
  } else if ('double' in value) out.tag(4, BITS_64).double(value.double);
  else {
    out.tag(6, BYTES).fork();
    writeAttributes(out, 1, value.entries);
    out.join();
  }
};

const writeAttributes = (out: BinaryWriter, field: number, attributes: Attributes): void => {
  for (const [key, value] of attributes) {
    out.tag(field, BYTES).fork().tag(1, BYTES).string(key).tag(2, BYTES).fork();
    writeValue(out, value);
    out.join().join();
  }
};

const writeCount = (out: BinaryWriter, field: number, count: number): void => {
  if (count > 0) out.tag(field, VARINT).uint32(count);
};

const endpointAttributes = (side: 'local' | 'peer', endpoint: Endpoint | null): Attributes => {
  const { ipv4 = '', ipv6 = '', port = 0 } = endpoint ?? {};
  const address = ipv4 || ipv6;
  return [
    ...(address === '' ? [] : [[`network.${side}.address`, address] as const]),
    ...(port === 0 ? [] : [[`network.${side}.port`, port] as const]),
  ];
};

/** What only Zipkin's model has, as attributes of OpenTelemetry. */
export const zipkinAttributes = ({ zipkin }: Span): Attributes => {
  if (zipkin === null) return [];
  const { local, remote } = zipkin;
  const peer = remote?.service ?? '';
  return [
    ...(peer === '' ? [] : [['peer.service', peer] as const]),
    ...endpointAttributes('peer', remote),
    ...endpointAttributes('local', local),
  ];
};

const writeSpan = (out: BinaryWriter, span: Span): void => {
  out
    .tag(1, BYTES)
    .bytes(hex(span.traceId.padStart(32, '0')))
    .tag(2, BYTES)
    .bytes(hex(span.id));
  if (span.traceState !== '') out.tag(3, BYTES).string(span.traceState);
  if (span.parentId !== null) out.tag(4, BYTES).bytes(hex(span.parentId));
  out.tag(5, BYTES).string(span.name).tag(6, VARINT).int32(SPAN_KINDS.indexOf(span.kind));
  if (span.start !== null) {
    out.tag(7, BITS_64).fixed64(nanoseconds(span.start));
    out.tag(8, BITS_64).fixed64(nanoseconds(span.start, span.durationNs ?? 0));
  }
  writeAttributes(out, 9, span.attributes);
  writeAttributes(out, 9, zipkinAttributes(span));
  writeCount(out, 10, span.dropped.attributes);
  for (const { at, name, attributes, droppedAttributes } of span.events) {
    out.tag(11, BYTES).fork().tag(1, BITS_64).fixed64(nanoseconds(at)).tag(2, BYTES).string(name);
    writeAttributes(out, 3, attributes);
    writeCount(out, 4, droppedAttributes);
    out.join();
  }
  writeCount(out, 12, span.dropped.events);
  for (const { traceId, spanId, traceState, flags, attributes, droppedAttributes } of span.links) {
    out.tag(13, BYTES).fork().tag(1, BYTES).bytes(hex(traceId)).tag(2, BYTES).bytes(hex(spanId));
    out.tag(3, BYTES).string(traceState);
    writeAttributes(out, 4, attributes);
    writeCount(out, 5, droppedAttributes);
    out.tag(6, BITS_32).fixed32(flags).join();
  }
  writeCount(out, 14, span.dropped.links);
  const code = STATUS_CODES[isFailed(span) ? 'error' : span.status];
  if (code !== 0 || span.statusMessage !== '')
    out.tag(15, BYTES).fork().tag(2, BYTES).string(span.statusMessage).tag(3, VARINT).int32(code).join();
  out.tag(16, BITS_32).fixed32(span.flags);
};

/** An `ExportTraceServiceRequest` of OTLP (opentelemetry-proto, `trace.proto`). */
export const encodeOtlpProtobuf = (spans: readonly Span[]): Uint8Array => {
  const out = new BinaryWriter();
  for (const [source, group] of Map.groupBy(spans, (span) => span.source)) {
    out.tag(1, BYTES).fork().tag(1, BYTES).fork();
    writeAttributes(out, 1, resourceOf(source));
    const { name, version, attributes } = source.scope;
    out.join().tag(2, BYTES).fork().tag(1, BYTES).fork();
    out.tag(1, BYTES).string(name).tag(2, BYTES).string(version);
    writeAttributes(out, 3, attributes);
    out.join();
    for (const span of group) {
      out.tag(2, BYTES).fork();
      writeSpan(out, span);
      out.join();
    }
    out.join().join();
  }
  return out.finish();
};

/** How many spans a server has rejected, by its response to a request that it accepted ("Partial Success"). */
export const rejectedSpans = (answer: Uint8Array): number => {
  try {
    return Number(EXPORT_RESPONSE.decode(answer).partialSuccess?.rejected ?? 0);
  } catch {
    return 0; // some servers respond with a text
  }
};
