import type { DecodedSpans } from '../decode.ts';
import { SpanBatch } from '../span-batch.ts';
import { countOf, listOf, objectOf, parseJson, textOf } from '../otlp/json-values.ts';
import type { Json } from '../otlp/json-values.ts';
import type { Endpoint, SpanKind } from '../span.ts';
import { createSpanBuilder } from './draft.ts';
import type { ZipkinDraft } from './draft.ts';
import { readAnnotation, readEndpoint } from './json.ts';

/** An event at an endpoint. Some of them begin or end what the span measures. */
interface Moment {
  readonly us: number;
  readonly endpoint: Endpoint;
}

/** What one service contributed to a span, which version 1 shares between client and server. */
type Half = { -readonly [Key in keyof ZipkinDraft]: ZipkinDraft[Key] } & {
  annotations: ZipkinDraft['annotations'][number][];
  tags: Map<string, string>;
};

/** The kind of span that an annotation means: client send and receive, server receive and send, and for messages. */
const KINDS: ReadonlyMap<string, SpanKind | null> = new Map([
  ['cs', 'client'],
  ['cr', 'client'],
  ['sr', 'server'],
  ['ss', 'server'],
  ['ms', 'producer'],
  ['mr', 'consumer'],
  ['ws', null],
  ['wr', null],
]);
const ADDRESSES = new Set(['sa', 'ca', 'ma']);

const isSameService = (a: Endpoint, b: Endpoint): boolean =>
  a.service.toLowerCase() === b.service.toLowerCase();
const isSameEndpoint = (a: Endpoint, b: Endpoint): boolean =>
  isSameService(a, b) && a.ipv4 === b.ipv4 && a.ipv6 === b.ipv6 && a.port === b.port;

const halvesOf = (span: Json): readonly Half[] => {
  const [timestampUs, durationUs] = [countOf(span.timestamp), countOf(span.duration)];
  const create = (local: Endpoint | null): Half => ({
    traceId: textOf(span.traceId),
    id: textOf(span.id),
    parentId: textOf(span.parentId),
    name: textOf(span.name),
    kind: 'internal',
    timestampUs: 0,
    durationUs: 0,
    local,
    remote: null,
    annotations: [],
    tags: new Map(),
    isShared: false,
    isDebug: span.debug === true,
  });
  const first = create(null);
  const halves = [first];
  /** The half of a service. What has no endpoint belongs to the first one. */
  const at = (endpoint: Endpoint | null): Half => {
    if (endpoint === null) return first;
    first.local ??= endpoint;
    const known = halves.find(({ local }) => local !== null && isSameService(local, endpoint));
    return known ?? add(endpoint);
  };
  const add = (endpoint: Endpoint): Half => {
    const half = create(endpoint);
    halves.push(half);
    return half;
  };

  const moments = new Map<string, Moment>();
  for (const from of listOf(span.annotations)) {
    const { us, value } = readAnnotation(from);
    const endpoint = readEndpoint(objectOf(from).endpoint);
    const half = at(endpoint);
    const kind = KINDS.get(value);
    if (kind === undefined || endpoint === null) half.annotations.push({ us, value });
    else {
      moments.set(value, { us, endpoint });
      if (kind !== null) half.kind = kind;
    }
  }
  /** The start, or what it must have been if only the end was sent and the span's times lead to it. */
  const startOf = (start: string, end: Moment | undefined): Moment | undefined =>
    moments.get(start) ??
    (end !== undefined && timestampUs > 0 && durationUs > 0 && timestampUs + durationUs === end.us
      ? { us: timestampUs, endpoint: end.endpoint }
      : undefined);
  const [cr, ss, ms, mr, ws, wr] = ['cr', 'ss', 'ms', 'mr', 'ws', 'wr'].map((name) => moments.get(name));
  const [cs, sr] = [startOf('cs', cr), startOf('sr', ss)];

  const measure = (half: Half, start: Moment, end: Moment | undefined): void => {
    half.timestampUs = start.us;
    half.durationUs = end === undefined ? 0 : end.us - start.us;
  };
  /** The span's own times are preferred, because clocks of events may differ. */
  const measureOwn = (start: Moment, end: Moment | undefined): void => {
    const half = at(start.endpoint);
    if (timestampUs > 0 && durationUs > 0) Object.assign(half, { timestampUs, durationUs });
    else measure(half, start, end);
  };
  /** The other side of a call. A service that calls itself has two halves. */
  const otherSide = (one: Moment, other: Moment, kinds: readonly [SpanKind, SpanKind]): Half => {
    if (!isSameService(one.endpoint, other.endpoint)) return at(other.endpoint);
    at(one.endpoint).kind = kinds[0];
    return Object.assign(add(other.endpoint), { kind: kinds[1] });
  };

  if (cs !== undefined && sr !== undefined) {
    measureOwn(cs, cr);
    const server = otherSide(cs, sr, ['client', 'server']);
    server.isShared = true;
    measure(server, sr, ss);
  } else if (cs !== undefined && cr !== undefined) measureOwn(cs, cr);
  else if (sr !== undefined && ss !== undefined) measureOwn(sr, ss);
  else {
    for (const half of halves) {
      const [start, end, name] = half.kind === 'client' ? [cs, cr, 'cr'] : [sr, ss, 'ss'];
      if (half.kind !== 'client' && half.kind !== 'server') continue;
      if (start !== undefined) half.timestampUs = start.us;
      if (end !== undefined) half.annotations.push({ us: end.us, value: name });
    }
    if (timestampUs > 0) Object.assign(first, { timestampUs, durationUs });
  }
  // Version 1 has no flag for it: servers that joined the client's span left out its times.
  if (cs === undefined && sr !== undefined && (timestampUs === 0 || (ss !== undefined && durationUs === 0)))
    at(sr.endpoint).isShared = true;

  if (ms !== undefined && mr !== undefined) {
    const consumer = otherSide(ms, mr, ['producer', 'consumer']);
    consumer.isShared = true;
    measure(consumer, wr ?? mr, wr && mr);
    measure(at(ms.endpoint), ms, ws);
  } else if (ms !== undefined) measureOwn(ms, ws);
  else if (mr !== undefined) measureOwn(wr ?? mr, wr && mr);
  else {
    if (ws !== undefined) at(ws.endpoint).annotations.push({ us: ws.us, value: 'ws' });
    if (wr !== undefined) at(wr.endpoint).annotations.push({ us: wr.us, value: 'wr' });
  }

  const addresses = new Map<string, Endpoint>();
  for (const from of listOf(span.binaryAnnotations)) {
    const { key, value, endpoint: place } = objectOf(from);
    if (typeof key !== 'string') throw new TypeError('a binary annotation needs a key');
    const endpoint = readEndpoint(place);
    if (typeof value === 'string') {
      const half = at(endpoint);
      if (key !== 'lc' || value !== '') half.tags.set(key, value); // it only marks the endpoint
    } else if (value === true && endpoint !== null && ADDRESSES.has(key)) addresses.set(key, endpoint);
  }
  const [serverAddress, clientAddress, broker] = ['sa', 'ca', 'ma'].map((key) => addresses.get(key) ?? null);
  const [client, server] = [cs ?? cr, sr ?? ss];
  if (client === undefined && server === undefined) {
    if (serverAddress != null) at(clientAddress ?? null).remote = serverAddress;
    else if (clientAddress != null) Object.assign(first, { kind: 'server', remote: clientAddress });
  } else {
    if (server !== undefined && clientAddress != null && !isSameEndpoint(clientAddress, server.endpoint)) {
      // Some servers give the client's socket their own name.
      const service = isSameService(clientAddress, server.endpoint) ? '' : clientAddress.service;
      at(server.endpoint).remote = { ...clientAddress, service };
    }
    if (client !== undefined && serverAddress != null) at(client.endpoint).remote = serverAddress;
  }
  for (const side of [ms, mr]) if (side !== undefined && broker != null) at(side.endpoint).remote = broker;
  return halves;
};

/**
 * Decodes a list of spans of version 1 in JSON (Zipkin API, "POST /spans", version 1).
 * @throws Error if it is malformed
 */
export const decodeZipkinVersion1 = (body: Uint8Array): DecodedSpans => {
  if (body.length === 0) return { spans: [], lost: [] };
  const build = createSpanBuilder();
  const batch = new SpanBatch();
  for (const value of listOf(parseJson(body)))
    batch.add(() => {
      const span = objectOf(value);
      if (span.localEndpoint !== undefined || span.remoteEndpoint !== undefined || span.tags !== undefined)
        throw new TypeError('spans of version 2 belong to /api/v2/spans');
      return halvesOf(span).map(build);
    });
  return batch.result();
};
