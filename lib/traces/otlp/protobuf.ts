import type { Attributes } from '#lib/model/attributes.ts';

import type { DecodedSpans } from '../decode.ts';
import { SpanBatch } from '../span-batch.ts';
import { SPAN_KINDS } from '../span.ts';
import type { Instant, Span, SpanEvent, SpanLink, SpanSource, SpanStatus } from '../span.ts';
import { durationOf, MAX_ENTRIES } from './limits.ts';
import { idProblem, NO_SCOPE, parentOf, sourceOf } from './span-draft.ts';
import { WireReader } from './wire.ts';
import type { WireAttributes } from './wire.ts';

const STATUSES: readonly SpanStatus[] = ['unset', 'ok', 'error'];
const UNKNOWN: Instant = { us: 0, ns: 0 };

const readEvent = (reader: WireReader): SpanEvent => {
  const found: WireAttributes = { entries: [], dropped: 0 };
  let [at, name, dropped] = [UNKNOWN, '', 0];
  const end = reader.enter();
  while (reader.isWithin(end)) {
    const tag = reader.uint32();
    if (tag === 0x09) at = reader.instant();
    else if (tag === 0x12) name = reader.text();
    else if (tag === 0x1a) reader.attribute(found);
    else if (tag === 0x20) dropped = reader.uint32();
    else reader.skipField(tag);
  }
  return { at, name, attributes: found.entries, droppedAttributes: dropped + found.dropped };
};

const readLink = (reader: WireReader): SpanLink => {
  const found: WireAttributes = { entries: [], dropped: 0 };
  let [traceId, spanId, traceState, flags, dropped] = ['', '', '', 0, 0];
  const end = reader.enter();
  while (reader.isWithin(end)) {
    const tag = reader.uint32();
    if (tag === 0x0a) traceId = reader.hex();
    else if (tag === 0x12) spanId = reader.hex();
    else if (tag === 0x1a) traceState = reader.text();
    else if (tag === 0x22) reader.attribute(found);
    else if (tag === 0x28) dropped = reader.uint32();
    else if (tag === 0x35) flags = reader.fixed32();
    else reader.skipField(tag);
  }
  return {
    traceId,
    spanId,
    traceState,
    flags,
    attributes: found.entries,
    droppedAttributes: dropped + found.dropped,
  };
};

const readStatus = (reader: WireReader): { readonly status: SpanStatus; readonly message: string } => {
  let [status, message]: [SpanStatus, string] = ['unset', ''];
  const end = reader.enter();
  while (reader.isWithin(end)) {
    const tag = reader.uint32();
    if (tag === 0x12) message = reader.text();
    else if (tag === 0x18) status = STATUSES[reader.uint32()] ?? 'unset';
    else reader.skipField(tag);
  }
  return { status, message };
};

/** Reads a span into `to`, or counts it there if it has no valid id. */
const readSpan = (reader: WireReader, source: SpanSource): Span | null => {
  const attributes: WireAttributes = { entries: [], dropped: 0 };
  const events: SpanEvent[] = [];
  const links: SpanLink[] = [];
  const dropped = { attributes: 0, events: 0, links: 0 };
  let [traceId, id, parentId, traceState, name, kind, flags] = ['', '', '', '', '', 0, 0];
  let [start, stop] = [UNKNOWN, UNKNOWN];
  let [status, statusMessage]: [SpanStatus, string] = ['unset', ''];
  const end = reader.enter();
  while (reader.isWithin(end)) {
    const tag = reader.uint32();
    switch (tag) {
      case 0x0a:
        traceId = reader.hex();
        break;
      case 0x12:
        id = reader.hex();
        break;
      case 0x1a:
        traceState = reader.text();
        break;
      case 0x22:
        parentId = reader.hex();
        break;
      case 0x2a:
        name = reader.text();
        break;
      case 0x30:
        kind = reader.uint32();
        break;
      case 0x39:
        start = reader.instant();
        break;
      case 0x41:
        stop = reader.instant();
        break;
      case 0x4a:
        reader.attribute(attributes);
        break;
      case 0x50:
        dropped.attributes = reader.uint32();
        break;
      case 0x5a:
        if (events.length < MAX_ENTRIES) events.push(readEvent(reader));
        else {
          reader.skipField(tag);
          dropped.events += 1;
        }
        break;
      case 0x60:
        dropped.events += reader.uint32();
        break;
      case 0x6a:
        if (links.length < MAX_ENTRIES) links.push(readLink(reader));
        else {
          reader.skipField(tag);
          dropped.links += 1;
        }
        break;
      case 0x70:
        dropped.links += reader.uint32();
        break;
      case 0x7a:
        ({ status, message: statusMessage } = readStatus(reader));
        break;
      case 0x85:
        flags = reader.fixed32();
        break;
      default:
        reader.skipField(tag);
    }
  }
  dropped.attributes += attributes.dropped;
  if (idProblem(traceId, id, parentId) !== null) return null;
  const isStarted = start.us > 0;
  return {
    traceId,
    id,
    parentId: parentOf(parentId),
    name,
    kind: SPAN_KINDS[kind] ?? 'unspecified',
    start: isStarted ? start : null,
    durationNs: isStarted ? durationOf(start, stop) : null,
    status,
    statusMessage,
    attributes: attributes.entries,
    events,
    links,
    traceState,
    flags,
    dropped,
    source,
    zipkin: null,
  };
};

/** Reads `ScopeSpans`, whose scope may follow its spans. */
const readScope = (reader: WireReader, resource: Attributes, to: SpanBatch): void => {
  const spans: number[] = [];
  let scope = NO_SCOPE;
  const end = reader.enter();
  while (reader.isWithin(end)) {
    const tag = reader.uint32();
    if (tag === 0x0a) scope = reader.scope();
    else {
      if (tag === 0x12) spans.push(reader.pos);
      reader.skipField(tag);
    }
  }
  const source = sourceOf(resource, scope);
  for (const start of spans) {
    reader.pos = start;
    to.add(() => readSpan(reader, source));
  }
  reader.pos = end;
};

/**
 * Decodes the `ExportTraceServiceRequest` of OTLP (opentelemetry-proto, `trace.proto`).
 * @throws Error if it is malformed
 */
export const decodeOtlpProtobuf = (body: Uint8Array): DecodedSpans => {
  const reader = new WireReader(body);
  const to = new SpanBatch();
  while (reader.isWithin(reader.len)) {
    const tag = reader.uint32();
    if (tag !== 0x0a) {
      reader.skipField(tag);
      continue;
    }
    const scopes: number[] = [];
    let resource: Attributes = [];
    const end = reader.enter();
    while (reader.isWithin(end)) {
      const field = reader.uint32();
      if (field === 0x0a) resource = reader.resource();
      else {
        if (field === 0x12) scopes.push(reader.pos);
        reader.skipField(field);
      }
    }
    for (const start of scopes) {
      reader.pos = start;
      readScope(reader, resource, to);
    }
    reader.pos = end;
  }
  return to.result();
};
