import ipaddr from 'ipaddr.js';

import type { DecodedSpans } from '../decode.ts';
import { SpanBatch } from '../span-batch.ts';
import { WireReader } from '../otlp/wire.ts';
import type { Endpoint, SpanKind } from '../span.ts';
import { createSpanBuilder, endpointOf } from './draft.ts';
import type { ZipkinDraft } from './draft.ts';

const KINDS: readonly SpanKind[] = ['internal', 'client', 'server', 'producer', 'consumer'];

const addressOf = (bytes: Uint8Array): string =>
  bytes.length === 4 || bytes.length === 16 ? ipaddr.fromByteArray([...bytes]).toString() : '';

const readEndpoint = (reader: WireReader): Endpoint | null => {
  let [service, port] = ['', 0];
  const addresses: string[] = [];
  const end = reader.enter();
  while (reader.isWithin(end)) {
    const tag = reader.uint32();
    if (tag === 0x0a) service = reader.text();
    else if (tag === 0x12 || tag === 0x1a) addresses.push(addressOf(reader.bytes()));
    else if (tag === 0x20) port = reader.int32();
    else reader.skipField(tag);
  }
  return endpointOf(service, addresses, port);
};

const readAnnotation = (reader: WireReader): ZipkinDraft['annotations'][number] => {
  let [us, value] = [0, ''];
  const end = reader.enter();
  while (reader.isWithin(end)) {
    const tag = reader.uint32();
    if (tag === 0x09) us = reader.microseconds();
    else if (tag === 0x12) value = reader.text();
    else reader.skipField(tag);
  }
  return { us, value };
};

const readTag = (reader: WireReader): [string, string] => {
  let [key, value] = ['', ''];
  const end = reader.enter();
  while (reader.isWithin(end)) {
    const tag = reader.uint32();
    if (tag === 0x0a) key = reader.text();
    else if (tag === 0x12) value = reader.text();
    else reader.skipField(tag);
  }
  return [key, value];
};

const readSpan = (reader: WireReader): ZipkinDraft => {
  let [traceId, parentId, id, name, kind, timestampUs, durationUs] = ['', '', '', '', 0, 0, 0];
  let [local, remote]: (Endpoint | null)[] = [null, null];
  let [isDebug, isShared] = [false, false];
  const annotations: ZipkinDraft['annotations'][number][] = [];
  const tags = new Map<string, string>();
  const end = reader.enter();
  while (reader.isWithin(end)) {
    const tag = reader.uint32();
    switch (tag) {
      case 0x0a:
        traceId = reader.hex();
        break;
      case 0x12:
        parentId = reader.hex();
        break;
      case 0x1a:
        id = reader.hex();
        break;
      case 0x20:
        kind = reader.uint32();
        break;
      case 0x2a:
        name = reader.text();
        break;
      case 0x31:
        timestampUs = reader.microseconds();
        break;
      case 0x38:
        durationUs = Number(reader.integer());
        break;
      case 0x42:
        local = readEndpoint(reader);
        break;
      case 0x4a:
        remote = readEndpoint(reader);
        break;
      case 0x52:
        annotations.push(readAnnotation(reader));
        break;
      case 0x5a:
        tags.set(...readTag(reader));
        break;
      case 0x60:
        isDebug = reader.bool();
        break;
      case 0x68:
        isShared = reader.bool();
        break;
      default:
        reader.skipField(tag);
    }
  }
  return {
    traceId,
    id,
    parentId,
    kind: KINDS[kind] ?? 'internal',
    name,
    timestampUs,
    durationUs,
    local: local ?? null,
    remote: remote ?? null,
    annotations,
    tags,
    isShared,
    isDebug,
  };
};

/**
 * Decodes a `ListOfSpans` (Zipkin API, `zipkin.proto`).
 * @throws Error if it is malformed
 */
export const decodeZipkinProtobuf = (body: Uint8Array): DecodedSpans => {
  const reader = new WireReader(body);
  const build = createSpanBuilder();
  const batch = new SpanBatch();
  while (reader.isWithin(reader.len)) {
    const tag = reader.uint32();
    if (tag === 0x0a) reader.isolated(() => batch.add(() => build(readSpan(reader))));
    else reader.skipField(tag);
  }
  return batch.result();
};
