import assert from 'node:assert/strict';
import { test } from 'node:test';

import { BinaryWriter } from '@bufbuild/protobuf/wire';

import { decodeSpans } from '../decode.ts';
import type { SpanFormat } from '../decode.ts';
import type { Endpoint, Span } from '../span.ts';

const ID = '6b221d5bc9e6496c';
const decode = (value: unknown, format: SpanFormat = 'zipkin-json'): readonly Span[] =>
  decodeSpans(Buffer.from(JSON.stringify(value)), format).spans;
const one = (fields: object): Span => {
  const [span] = decode([{ traceId: ID, id: ID, ...fields }]);
  assert.ok(span);
  return span;
};

test('empty lists are fine', () => {
  for (const format of ['zipkin-json', 'zipkin-v1-json', 'zipkin-protobuf'] as const)
    assert.deepEqual(decodeSpans(new Uint8Array(), format), { spans: [], lost: [] });
  assert.deepEqual(decode([]), []);
  assert.deepEqual(decode([], 'zipkin-v1-json'), []);
});

test('ids are padded, trimmed and folded as in Zipkin', () => {
  const ids: readonly (readonly [string, string])[] = [
    ['1', '0000000000000001'],
    ['48485A3953BB6124', '48485a3953bb6124'],
    ['48485a3953bb61246b221d5bc9e6496c', '48485a3953bb61246b221d5bc9e6496c'],
    ['4d2000000000000162e', '00000000000004d2000000000000162e'],
    ['0000000000000000000000000000162e', '000000000000162e'],
  ];
  for (const [sent, stored] of ids) assert.equal(one({ traceId: sent }).traceId, stored);
  assert.equal(one({ parentId: '0' }).parentId, null);
  assert.equal(one({ parentId: ID }).parentId, null);
  assert.equal(one({ id: 'a', parentId: 'b' }).parentId, '000000000000000b');
});

test('a malformed span costs only itself, and is the error of a list without others', () => {
  const broken: readonly object[] = [
    { traceId: null },
    { id: null },
    { id: '0000000000000000' },
    { traceId: '0000000000000000' },
    { traceId: '3f2504e0-4f89-11d3-9a0c-0305e82c3301' },
    { id: '48485a3953bb61246b221d5bc9e6496c' },
    { kind: 'UNKNOWN' },
    { annotations: [{ timestamp: 1_472_470_996_199_000 }] },
    { annotations: [{ timestamp: null, value: 'foo' }] },
    { annotations: [{ timestamp: 1, value: null }] },
    { tags: { foo: null } },
    { tags: { foo: {} } },
    { tags: [] },
    { localEndpoint: { port: 70_000 } },
    { binaryAnnotations: [] },
  ];
  for (const fields of broken) assert.throws(() => one(fields), TypeError, JSON.stringify(fields));
  const mixed = [...broken, {}].map((fields) => ({ traceId: '1', id: '2', ...fields }));
  const { spans, lost } = decodeSpans(Buffer.from(JSON.stringify(mixed)), 'zipkin-json');
  assert.deepEqual([spans.length, lost], [1, [['invalid', broken.length]]]);
  for (const body of ['hello', '{', '{}', '[1]'])
    assert.throws(() => decodeSpans(Buffer.from(body), 'zipkin-json'), body);
});

test('nulls, zeros and unknown fields count as absent', () => {
  const span = one({
    parentId: null,
    name: null,
    timestamp: 0,
    duration: 0,
    localEndpoint: { serviceName: null, ipv4: null, port: 0 },
    remoteEndpoint: {},
    annotations: null,
    tags: null,
    debug: null,
    shared: null,
    unknown: [1],
  });
  assert.equal(span.start, null);
  assert.equal(span.durationNs, null);
  assert.deepEqual(span.zipkin, { local: null, remote: null, isShared: false, isDebug: false });
});

test('addresses are normalised, and invalid ones are left out', () => {
  const at = (endpoint: object): Endpoint | null | undefined =>
    one({ localEndpoint: endpoint }).zipkin?.local;
  assert.deepEqual(at({ ipv6: '::ffff:1.2.3.4' }), { service: '', ipv4: '1.2.3.4', ipv6: '', port: 0 });
  assert.deepEqual(at({ serviceName: 'a', ipv6: '2001:DB8::0:1', port: 80 }), {
    service: 'a',
    ipv4: '',
    ipv6: '2001:db8::1',
    port: 80,
  });
  assert.equal(at({ ipv4: 'localhost' }), null);
});

test('annotations are sorted and unique, and the last tag wins', () => {
  const annotations = [2, 1, 2, 3].map((timestamp) => ({ timestamp, value: 'foo' }));
  assert.deepEqual(
    one({ annotations }).events.map(({ at }) => at.us),
    [1, 2, 3],
  );
  const [span] = decodeSpans(
    Buffer.from(`[{"traceId":"1","id":"2","tags":{"a":"1","b":true,"a":"2"}}]`),
    'zipkin-json',
  ).spans;
  assert.deepEqual(span?.attributes, [
    ['a', '2'],
    ['b', 'true'],
  ]);
});

test('the tag error marks a failed span whatever its value, an annotation doesn’t', () => {
  assert.equal(one({ tags: { error: 'false' } }).status, 'error');
  assert.equal(one({ tags: { error: '' } }).status, 'error');
  assert.equal(one({ annotations: [{ timestamp: 1, value: 'error' }] }).status, 'unset');
});

test('only servers share the id of a client', () => {
  assert.equal(one({ kind: 'SERVER', shared: true }).zipkin?.isShared, true);
  assert.equal(one({ kind: 'CLIENT', shared: true }).zipkin?.isShared, false);
});

test('protobuf means the same as JSON', () => {
  const endpoint = (name: string, port: number): Uint8Array =>
    new BinaryWriter()
      .tag(1, 2)
      .string(name)
      .tag(2, 2)
      .bytes(Uint8Array.of(10, 0, 0, 1))
      .tag(4, 0)
      .int32(port)
      .finish();
  const span = new BinaryWriter()
    .tag(1, 2)
    .bytes(Buffer.from('0000000000000000' + ID, 'hex'))
    .tag(2, 2)
    .bytes(Buffer.from('0000000000000002', 'hex'))
    .tag(3, 2)
    .bytes(Buffer.from(ID, 'hex'))
    .tag(4, 0)
    .int32(2)
    .tag(5, 2)
    .string('get /ä')
    .tag(6, 1)
    .fixed64('1766589000123456')
    .tag(7, 0)
    .uint64(207_000)
    .tag(8, 2)
    .bytes(endpoint('backend', 9000))
    .tag(9, 2)
    .bytes(endpoint('frontend', 0));
  span.tag(10, 2).fork().tag(1, 1).fixed64('1766589000123457').tag(2, 2).string('foo').join();
  span.tag(11, 2).fork().tag(1, 2).string('path').tag(2, 2).string('/api').join();
  span.tag(12, 0).bool(true).tag(13, 0).bool(true);
  const body = new BinaryWriter().tag(1, 2).bytes(span.finish()).finish();
  const endpointJson = { ipv4: '10.0.0.1' };
  const expected = one({
    parentId: '2',
    kind: 'SERVER',
    name: 'get /ä',
    timestamp: 1_766_589_000_123_456,
    duration: 207_000,
    localEndpoint: { serviceName: 'backend', port: 9000, ...endpointJson },
    remoteEndpoint: { serviceName: 'frontend', ...endpointJson },
    annotations: [{ timestamp: 1_766_589_000_123_457, value: 'foo' }],
    tags: { path: '/api' },
    debug: true,
    shared: true,
  });
  assert.deepEqual(decodeSpans(body, 'zipkin-protobuf').spans, [expected]);
  for (let length = 1; length < body.length; length += 1)
    assert.throws(() => decodeSpans(body.slice(0, length), 'zipkin-protobuf'));
});

const FRONTEND = { serviceName: 'frontend', ipv4: '127.0.0.1' };
const BACKEND = { serviceName: 'backend', ipv4: '192.168.99.101', port: 9000 };
const KAFKA = { serviceName: 'kafka' };
const TODAY = 1_472_470_996_199_000;
const at = (offset: number, value: string, endpoint?: object): object => ({
  timestamp: TODAY + offset,
  value,
  endpoint,
});
const tag = (key: string, value: unknown, endpoint?: object): object => ({ key, value, endpoint });

/** Spans of version 1 without their ids, and those of version 2 that mean the same. */
const VERSION_1: Readonly<Record<string, readonly [object, readonly object[]]>> = {
  'a client': [
    {
      timestamp: TODAY,
      duration: 207,
      annotations: [
        at(0, 'cs', FRONTEND),
        at(39, 'ws', FRONTEND),
        at(204, 'wr', FRONTEND),
        at(207, 'cr', FRONTEND),
      ],
      binaryAnnotations: [tag('http.path', '/api', FRONTEND), tag('sa', true, BACKEND)],
    },
    [
      {
        kind: 'CLIENT',
        localEndpoint: FRONTEND,
        remoteEndpoint: BACKEND,
        timestamp: TODAY,
        duration: 207,
        annotations: [at(39, 'ws'), at(204, 'wr')],
        tags: { 'http.path': '/api' },
      },
    ],
  ],
  'a client that isn’t finished': [
    { timestamp: TODAY, annotations: [at(0, 'cs', FRONTEND)] },
    [{ kind: 'CLIENT', localEndpoint: FRONTEND, timestamp: TODAY }],
  ],
  'a client’s end alone': [
    { annotations: [at(0, 'cr', FRONTEND)], binaryAnnotations: [tag('sa', true, BACKEND)] },
    [{ kind: 'CLIENT', localEndpoint: FRONTEND, remoteEndpoint: BACKEND, annotations: [at(0, 'cr')] }],
  ],
  'a server whose start was left out': [
    { timestamp: TODAY, duration: 207, annotations: [at(207, 'ss', BACKEND)] },
    [{ kind: 'SERVER', localEndpoint: BACKEND, timestamp: TODAY, duration: 207 }],
  ],
  'a server without times of its own joined the client’s span': [
    { annotations: [at(0, 'sr', BACKEND), at(100, 'ss', BACKEND)] },
    [{ kind: 'SERVER', localEndpoint: BACKEND, timestamp: TODAY, duration: 100, shared: true }],
  ],
  'a server with the time of its client': [
    { timestamp: TODAY - 10, annotations: [at(0, 'sr', BACKEND), at(10, 'ss', BACKEND)] },
    [{ kind: 'SERVER', localEndpoint: BACKEND, timestamp: TODAY, duration: 10, shared: true }],
  ],
  'client and server in one span': [
    {
      timestamp: TODAY,
      duration: 207,
      annotations: [
        at(0, 'cs', FRONTEND),
        at(51, 'sr', BACKEND),
        at(151, 'ss', BACKEND),
        at(207, 'cr', FRONTEND),
      ],
      binaryAnnotations: [
        tag('http.path', '/api', FRONTEND),
        tag('http.path', '/backend', BACKEND),
        tag('ca', true, FRONTEND),
        tag('sa', true, BACKEND),
      ],
    },
    [
      {
        kind: 'CLIENT',
        localEndpoint: FRONTEND,
        remoteEndpoint: BACKEND,
        timestamp: TODAY,
        duration: 207,
        tags: { 'http.path': '/api' },
      },
      {
        kind: 'SERVER',
        localEndpoint: BACKEND,
        remoteEndpoint: FRONTEND,
        timestamp: TODAY + 51,
        duration: 100,
        shared: true,
        tags: { 'http.path': '/backend' },
      },
    ],
  ],
  'a service that calls itself, without an answer': [
    { annotations: [at(0, 'cs', FRONTEND), at(51, 'sr', FRONTEND)] },
    [
      { kind: 'CLIENT', localEndpoint: FRONTEND, timestamp: TODAY },
      { kind: 'SERVER', localEndpoint: FRONTEND, timestamp: TODAY + 51, shared: true },
    ],
  ],
  'a server that gives the client’s socket its own name': [
    {
      timestamp: TODAY,
      duration: 207,
      annotations: [at(0, 'sr', BACKEND), at(207, 'ss', BACKEND)],
      binaryAnnotations: [tag('ca', true, { ...FRONTEND, serviceName: 'backend' }), tag('sa', true, BACKEND)],
    },
    [
      {
        kind: 'SERVER',
        localEndpoint: BACKEND,
        remoteEndpoint: { ipv4: '127.0.0.1' },
        timestamp: TODAY,
        duration: 207,
      },
    ],
  ],
  'only addresses': [
    { binaryAnnotations: [tag('ca', true, FRONTEND), tag('sa', true, BACKEND)] },
    [{ localEndpoint: FRONTEND, remoteEndpoint: BACKEND }],
  ],
  'only the client’s address': [
    { binaryAnnotations: [tag('ca', true, FRONTEND)] },
    [{ kind: 'SERVER', remoteEndpoint: FRONTEND }],
  ],
  'a local span': [
    { timestamp: TODAY, duration: 207, binaryAnnotations: [tag('lc', '', FRONTEND)] },
    [{ localEndpoint: FRONTEND, timestamp: TODAY, duration: 207 }],
  ],
  'an annotation without an endpoint': [
    { timestamp: TODAY, annotations: [at(0, 'sr')] },
    [{ timestamp: TODAY, annotations: [at(0, 'sr')] }],
  ],
  'a producer': [
    {
      timestamp: TODAY,
      duration: 51,
      annotations: [at(0, 'ms', FRONTEND), at(51, 'ws', FRONTEND)],
      binaryAnnotations: [tag('ma', true, KAFKA)],
    },
    [{ kind: 'PRODUCER', localEndpoint: FRONTEND, remoteEndpoint: KAFKA, timestamp: TODAY, duration: 51 }],
  ],
  'a consumer': [
    { timestamp: TODAY, duration: 51, annotations: [at(0, 'wr', BACKEND), at(51, 'mr', BACKEND)] },
    [{ kind: 'CONSUMER', localEndpoint: BACKEND, timestamp: TODAY, duration: 51 }],
  ],
  'producer and consumer in one span': [
    {
      annotations: [
        at(0, 'ms', FRONTEND),
        at(39, 'ws', FRONTEND),
        at(204, 'wr', FRONTEND),
        at(207, 'mr', FRONTEND),
      ],
    },
    [
      { kind: 'PRODUCER', localEndpoint: FRONTEND, timestamp: TODAY, duration: 39 },
      { kind: 'CONSUMER', localEndpoint: FRONTEND, timestamp: TODAY + 204, duration: 3, shared: true },
    ],
  ],
  'data of two services': [
    {
      annotations: [at(0, 'foo', FRONTEND), at(51, 'baz', BACKEND), at(204, 'missing')],
      binaryAnnotations: [tag('foo', 'bar', FRONTEND), tag('baz', 'qux', BACKEND), tag('missing', '')],
    },
    [
      {
        localEndpoint: FRONTEND,
        annotations: [at(0, 'foo'), at(204, 'missing')],
        tags: { foo: 'bar', missing: '' },
      },
      { localEndpoint: BACKEND, annotations: [at(51, 'baz')], tags: { baz: 'qux' } },
    ],
  ],
  'a flag that isn’t an address': [{ binaryAnnotations: [tag('aa', true, FRONTEND)] }, [{}]],
};

for (const [name, [version1, version2]] of Object.entries(VERSION_1))
  test(`version 1: ${name}`, () => {
    const ids = { traceId: '1', parentId: '2', id: '3', name: 'get' };
    assert.deepEqual(
      decode([{ ...ids, ...version1 }], 'zipkin-v1-json'),
      decode(version2.map((span) => ({ ...ids, ...span }))),
    );
  });

test('each version rejects the other', () => {
  assert.throws(() => decode([{ traceId: '1', id: '1', tags: {} }], 'zipkin-v1-json'), /version 2/);
  assert.throws(() => decode([{ traceId: '1', id: '1', binaryAnnotations: [] }]), /version 1/);
});
