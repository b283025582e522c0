import type { DecodedSpans } from '../decode.ts';
import { SpanBatch } from '../span-batch.ts';
import { countOf, listOf, objectOf, parseJson, textOf } from '../otlp/json-values.ts';
import type { Endpoint, SpanKind } from '../span.ts';
import { createSpanBuilder, endpointOf } from './draft.ts';
import type { ZipkinDraft } from './draft.ts';

const KINDS: ReadonlyMap<unknown, SpanKind> = new Map([
  ['CLIENT', 'client'],
  ['SERVER', 'server'],
  ['PRODUCER', 'producer'],
  ['CONSUMER', 'consumer'],
]);

const kindOf = (value: unknown): SpanKind => {
  if (value === undefined || value === null) return 'internal';
  const kind = KINDS.get(value);
  if (kind === undefined) throw new TypeError(`kind ${String(value)} is unknown`);
  return kind;
};

export const readEndpoint = (from: unknown): Endpoint | null => {
  const { serviceName, ipv4, ipv6, port } = objectOf(from);
  return endpointOf(textOf(serviceName), [textOf(ipv4), textOf(ipv6)], countOf(port));
};

export const readAnnotation = (from: unknown): ZipkinDraft['annotations'][number] => {
  const { timestamp, value } = objectOf(from);
  if (timestamp === undefined || timestamp === null || typeof value !== 'string')
    throw new TypeError('an annotation needs timestamp and value');
  return { us: countOf(timestamp), value };
};

/** Some senders use numbers and booleans as values, which are kept as texts. */
const readTag = ([key, value]: [string, unknown]): [string, string] => {
  if (typeof value === 'string') return [key, value];
  if (typeof value === 'number' || typeof value === 'boolean') return [key, String(value)];
  throw new TypeError(`tag ${key} has no text`);
};

/**
 * Decodes a list of spans in JSON (Zipkin API, "POST /spans", version 2).
 * @throws Error if it is malformed
 */
export const decodeZipkinJson = (body: Uint8Array): DecodedSpans => {
  if (body.length === 0) return { spans: [], lost: [] };
  const build = createSpanBuilder();
  const batch = new SpanBatch();
  for (const value of listOf(parseJson(body)))
    batch.add(() => {
      const span = objectOf(value);
      if (span.binaryAnnotations !== undefined)
        throw new TypeError('spans of version 1 belong to /api/v1/spans');
      return build({
        traceId: textOf(span.traceId),
        id: textOf(span.id),
        parentId: textOf(span.parentId),
        kind: kindOf(span.kind),
        name: textOf(span.name),
        timestampUs: countOf(span.timestamp),
        durationUs: countOf(span.duration),
        local: readEndpoint(span.localEndpoint),
        remote: readEndpoint(span.remoteEndpoint),
        annotations: listOf(span.annotations).map(readAnnotation),
        tags: new Map(Object.entries(objectOf(span.tags)).map(readTag)),
        isShared: span.shared === true,
        isDebug: span.debug === true,
      });
    });
  return batch.result();
};
