import type { DecodedSpans } from '../decode.ts';
import { SpanBatch } from '../span-batch.ts';
import { SPAN_KINDS } from '../span.ts';
import type { Span, SpanEvent, SpanKind, SpanLink, SpanSource, SpanStatus } from '../span.ts';
import {
  attributesOf,
  countOf,
  excessOf,
  instantFrom,
  listOf,
  objectOf,
  parseJson,
  scopeOf,
  textOf,
} from './json-values.ts';
import type { Json } from './json-values.ts';
import { durationOf, MAX_ENTRIES } from './limits.ts';
import { idProblem, parentOf, sourceOf } from './span-draft.ts';

const STATUSES: readonly SpanStatus[] = ['unset', 'ok', 'error'];

/** Enumerations are numbers in OTLP. Libraries for protobuf's own JSON send names. */
const kindOf = (value: unknown): SpanKind =>
  (typeof value === 'string' && value.startsWith('SPAN_KIND_')
    ? SPAN_KINDS.find((kind) => value === `SPAN_KIND_${kind.toUpperCase()}`)
    : SPAN_KINDS[countOf(value)]) ?? 'unspecified';
const statusOf = (value: unknown): SpanStatus =>
  (typeof value === 'string' && value.startsWith('STATUS_CODE_')
    ? STATUSES.find((status) => value === `STATUS_CODE_${status.toUpperCase()}`)
    : STATUSES[countOf(value)]) ?? 'unset';

const idOf = (value: unknown): string => textOf(value).toLowerCase();

const eventOf = (from: unknown): SpanEvent => {
  const { timeUnixNano, name, attributes, droppedAttributesCount } = objectOf(from);
  return {
    at: instantFrom(timeUnixNano),
    name: textOf(name),
    attributes: attributesOf(attributes),
    droppedAttributes: countOf(droppedAttributesCount) + excessOf(attributes),
  };
};

const linkOf = (from: unknown): SpanLink => {
  const link = objectOf(from);
  return {
    traceId: idOf(link.traceId),
    spanId: idOf(link.spanId),
    traceState: textOf(link.traceState),
    flags: countOf(link.flags),
    attributes: attributesOf(link.attributes),
    droppedAttributes: countOf(link.droppedAttributesCount) + excessOf(link.attributes),
  };
};

/** Null if it has no valid id. */
const spanOf = (from: Json, source: SpanSource): Span | null => {
  const traceId = idOf(from.traceId);
  const id = idOf(from.spanId);
  const parentId = idOf(from.parentSpanId);
  if (idProblem(traceId, id, parentId) !== null) return null;
  const start = instantFrom(from.startTimeUnixNano);
  const isStarted = start.us > 0;
  const status = objectOf(from.status);
  return {
    traceId,
    id,
    parentId: parentOf(parentId),
    name: textOf(from.name),
    kind: kindOf(from.kind),
    start: isStarted ? start : null,
    durationNs: isStarted ? durationOf(start, instantFrom(from.endTimeUnixNano)) : null,
    status: statusOf(status.code),
    statusMessage: textOf(status.message),
    attributes: attributesOf(from.attributes),
    events: listOf(from.events).slice(0, MAX_ENTRIES).map(eventOf),
    links: listOf(from.links).slice(0, MAX_ENTRIES).map(linkOf),
    traceState: textOf(from.traceState),
    flags: countOf(from.flags),
    dropped: {
      attributes: countOf(from.droppedAttributesCount) + excessOf(from.attributes),
      events: countOf(from.droppedEventsCount) + excessOf(from.events),
      links: countOf(from.droppedLinksCount) + excessOf(from.links),
    },
    source,
    zipkin: null,
  };
};

/**
 * Decodes the `ExportTraceServiceRequest` of OTLP in JSON (OpenTelemetry specification, "JSON Protobuf Encoding").
 * @throws Error if it is malformed
 */
export const decodeOtlpJson = (body: Uint8Array): DecodedSpans => {
  const batch = new SpanBatch();
  for (const part of listOf(objectOf(parseJson(body)).resourceSpans)) {
    const { resource, scopeSpans } = objectOf(part);
    let attributes: SpanSource['resource'] | undefined;
    for (const one of listOf(scopeSpans)) {
      const { scope, spans: sent } = objectOf(one);
      let source: SpanSource | undefined;
      for (const value of listOf(sent))
        batch.add(() => {
          attributes ??= attributesOf(objectOf(resource).attributes);
          source ??= sourceOf(attributes, scopeOf(scope));
          return spanOf(objectOf(value), source);
        });
    }
  }
  return batch.result();
};
