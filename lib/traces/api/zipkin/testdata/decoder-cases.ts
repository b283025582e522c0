import assert from 'node:assert/strict';

import { BinaryWriter } from '@bufbuild/protobuf/wire';

import type { ZipkinSpan } from '#lib/traces/zipkin/encode.ts';

import { APP, assertSpans, CALL, idOf, START_US, WEB } from './server.ts';
import type { Check } from './server.ts';

const PROTOBUF = 'application/x-protobuf';
const KINDS = ['', 'CLIENT', 'SERVER', 'PRODUCER', 'CONSUMER'];

const writeEndpoint = (out: BinaryWriter, field: number, endpoint: ZipkinSpan['localEndpoint']): void => {
  if (endpoint === undefined) return;
  out.tag(field, 2).fork();
  if (endpoint.serviceName !== undefined) out.tag(1, 2).string(endpoint.serviceName);
  if (endpoint.ipv4 !== undefined) out.tag(2, 2).bytes(Uint8Array.from(endpoint.ipv4.split('.'), Number));
  if (endpoint.port !== undefined) out.tag(4, 0).int32(endpoint.port);
  out.join();
};

/** A `ListOfSpans` of `zipkin.proto`. */
const protobufOf = (spans: readonly ZipkinSpan[]): Uint8Array => {
  const out = new BinaryWriter();
  for (const span of spans) {
    out.tag(1, 2).fork();
    for (const [i, id] of [span.traceId, span.parentId, span.id].entries())
      if (id !== undefined) out.tag(i + 1, 2).bytes(Buffer.from(id, 'hex'));
    if (span.kind !== undefined) out.tag(4, 0).int32(KINDS.indexOf(span.kind));
    if (span.name !== undefined) out.tag(5, 2).string(span.name);
    if (span.timestamp !== undefined) out.tag(6, 1).fixed64(String(span.timestamp));
    if (span.duration !== undefined) out.tag(7, 0).uint64(span.duration);
    writeEndpoint(out, 8, span.localEndpoint);
    writeEndpoint(out, 9, span.remoteEndpoint);
    for (const { timestamp, value } of span.annotations ?? [])
      out.tag(10, 2).fork().tag(1, 1).fixed64(String(timestamp)).tag(2, 2).string(value).join();
    for (const [key, value] of Object.entries(span.tags ?? {}))
      out.tag(11, 2).fork().tag(1, 2).string(key).tag(2, 2).string(value).join();
    if (span.debug === true) out.tag(12, 0).bool(true);
    if (span.shared === true) out.tag(13, 0).bool(true);
    out.join();
  }
  return out.finish();
};

const BARE = { traceId: CALL.traceId, id: CALL.id };
const BEGUN = { ...BARE, kind: 'SERVER', name: 'get', timestamp: START_US, localEndpoint: APP };

/** Spans that are read back as they were sent, in both encodings. */
const UNCHANGED: Readonly<Record<string, readonly ZipkinSpan[]>> = {
  'a client’s span with all its parts': [{ ...CALL, parentId: idOf(9) }],
  'a local span': [{ ...BARE, name: 'render', timestamp: START_US, duration: 7, localEndpoint: WEB }],
  'an error without a message': [{ ...BARE, kind: 'CLIENT', localEndpoint: WEB, tags: { error: '' } }],
  'a trace id of 64 bits': [{ ...CALL, traceId: CALL.traceId.slice(16) }],
  'a server that shares the id of its client': [{ ...CALL, kind: 'SERVER', shared: true }],
  'characters that JSON escapes': [
    {
      ...BARE,
      name: '"\\\t\b\n\r\f',
      annotations: [{ timestamp: START_US, value: 'line\u2028paragraph\u2029' }],
      tags: { '"quoted': 'no such table:\u2028orders\n' },
    },
  ],
  'a trace of several services': [
    CALL,
    { ...BEGUN, duration: 150_000, shared: true },
    { ...CALL, parentId: CALL.id, id: idOf(2), localEndpoint: APP, remoteEndpoint: { serviceName: 'db' } },
  ],
  'the same span ten times': Array.from({ length: 10 }, () => CALL),
  'a callee without a name': [{ ...CALL, remoteEndpoint: { ipv4: APP.ipv4, port: APP.port } }],
  'a server without annotations': [{ ...BEGUN, duration: 9 }],
  'a server that hasn’t finished': [BEGUN],
  'a shared server without annotations': [{ ...BEGUN, duration: 9, shared: true }],
};

const unchanged = (spans: readonly ZipkinSpan[], body: string | Uint8Array, type?: string): Check => async (server) => {
  assert.equal((await server.post('/api/v2/spans', body, type)).status, 202);
  assertSpans(await server.read(`/api/v2/trace/${spans[0]?.traceId}`), spans);
};

/** A span with these fields is stored with those. */
const storedAs = (sent: object, stored: object): Check => async (server) => {
  await server.send({ ...BARE, ...sent });
  assertSpans(await server.read(`/api/v2/trace/${BARE.traceId}`), [{ ...BARE, ...stored }]);
};

/** Nothing is stored, and a rejection gives a reason. */
const storesNothing = (status: number, path: string, body: string | Uint8Array, type?: string): Check => async (server) => {
  const response = await server.post(path, body, type);
  assert.equal(response.status, status);
  assert.equal((await response.text()) === '', status === 202);
  assert.equal((await server.get(`/api/v2/trace/${BARE.traceId}`)).status, 404);
};
const rejects = (fields: object): Check => storesNothing(400, '/api/v2/spans', JSON.stringify([{ ...BARE, ...fields }]));

const NO_ENDPOINT = { serviceName: null, ipv4: null, ipv6: null, port: null };
const OPTIONAL = 'parentId name timestamp duration localEndpoint remoteEndpoint annotations tags debug shared';

/** Which bodies are accepted, and what they mean. */
export const DECODER_CASES: Readonly<Record<string, Check>> = {
  ...Object.fromEntries(
    Object.entries(UNCHANGED).flatMap(([name, spans]) => [
      [`JSON: ${name}`, unchanged(spans, JSON.stringify(spans))],
      [`protobuf: ${name}`, unchanged(spans, protobufOf(spans), PROTOBUF)],
    ]),
  ),
  'JSON: an empty body': storesNothing(202, '/api/v2/spans', ''),
  'JSON: an empty list': storesNothing(202, '/api/v2/spans', '[]'),
  'version 1: an empty body': storesNothing(202, '/api/v1/spans', ''),
  'version 1: an empty list': storesNothing(202, '/api/v1/spans', '[]'),
  'protobuf: an empty body': storesNothing(202, '/api/v2/spans', '', PROTOBUF),
  'JSON: plain text is rejected': storesNothing(400, '/api/v2/spans', 'hello'),
  'protobuf: plain text is rejected': storesNothing(400, '/api/v2/spans', 'hello', PROTOBUF),
  'protobuf: a body that ends in its first span is rejected': storesNothing(400, '/api/v2/spans', protobufOf([CALL]).slice(0, 10), PROTOBUF),
  'protobuf: a body that ends in its last span is rejected': storesNothing(400, '/api/v2/spans', protobufOf([CALL, CALL]).slice(0, -3), PROTOBUF),
  'a trace id in upper case is rejected': rejects({ traceId: BARE.traceId.toUpperCase() }),
  'a trace id keeps all 128 bits': storedAs({}, {}),
  'fields that are null are absent': storedAs(Object.fromEntries(OPTIONAL.split(' ').map((field) => [field, null])), {}),
  'parts of an endpoint that are null are absent': storedAs({ localEndpoint: { ...NO_ENDPOINT, ipv4: '10.0.0.1' } }, { localEndpoint: { ipv4: '10.0.0.1' } }),
  'an empty local endpoint is absent, as is a remote one of nulls': storedAs({ localEndpoint: {}, remoteEndpoint: NO_ENDPOINT }, {}),
  'an empty remote endpoint is absent, as is a local one of nulls': storedAs({ localEndpoint: NO_ENDPOINT, remoteEndpoint: {} }, {}),
  'a trace id of null is rejected': rejects({ traceId: null }),
  'a span id of null is rejected': rejects({ id: null }),
  'a tag of null is rejected': rejects({ tags: { path: null } }),
  'an annotation without a value is rejected': rejects({ annotations: [{ timestamp: START_US }] }),
  'an annotation whose value is null is rejected': rejects({ annotations: [{ timestamp: START_US, value: null }] }),
  'an annotation whose time is null is rejected': rejects({ annotations: [{ timestamp: null, value: 'retry' }] }),
};
