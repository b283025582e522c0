import assert from 'node:assert/strict';
import { test } from 'node:test';

import { loki } from '#lib/logs/service/loki.ts';
import type { ReadPath } from '#lib/ingest/stores/store-reader.ts';

import { jaeger } from './jaeger.ts';
import { tempo } from './tempo.ts';

const QUERY = { from: 0, to: 1000, limit: 5 };
const TRACE = 'ab'.repeat(16);

/** Answers these paths, and others with `unknown`. */
const serverOf = (answers: Readonly<Record<string, object>>, unknown: Buffer | null = null) => {
  const asked: Record<string, Parameters<ReadPath>[1]> = {};
  const read: ReadPath = async (path, query) => {
    asked[path] = query;
    return path in answers ? Buffer.from(JSON.stringify(answers[path])) : unknown;
  };
  return { read, asked };
};

test('404 is a failure, except for one trace', async () => {
  const { read } = serverOf({});
  for (const api of [tempo, jaeger]) {
    await assert.rejects(api.search(read, { ...QUERY, service: 'shop' }), /404/);
    await assert.rejects(api.services(read), /404/);
    assert.deepEqual(await api.trace(read, TRACE), []);
  }
  await assert.rejects(loki.streams(read, QUERY, null), /404/);
});

test('Tempo is asked for the values of attributes, in each type that they may have', async () => {
  const { read, asked } = serverOf({ '/api/search': {} });
  await tempo.search(read, {
    ...QUERY,
    attributes: [
      ['order.id', '42'],
      ['a b', '" }'],
      ['c', null],
    ],
  });
  assert.equal(
    asked['/api/search']?.q,
    String.raw`{ (.order.id = "42" || .order.id = 42) && ."a b" = "\" }" && .c != nil }`,
  );
});

test('Jaeger is read by the API that it has', async () => {
  const span = {
    traceId: TRACE,
    spanId: 'cd'.repeat(8),
    name: 'buy',
    startTimeUnixNano: '1000',
    endTimeUnixNano: '2000',
  };
  const found = { result: { resourceSpans: [{ scopeSpans: [{ spans: [span] }] }] } };
  const services = { '/api/v3/services': { services: ['shop'] } };
  for (const unknown of [null, Buffer.from('<!doctype html>')]) {
    const { read, asked } = serverOf(
      { ...services, '/api/v3/traces': found, [`/api/v3/traces/${TRACE}`]: found },
      unknown,
    );
    const trace = await jaeger.trace(read, TRACE);
    assert.equal(trace[0]?.name, 'buy');
    assert.deepEqual(await jaeger.search(read, { ...QUERY, attributes: [['a', '1']] }), [trace]);
    assert.deepEqual(asked['/api/v3/traces'], {
      'query.serviceName': 'shop',
      'query.startTimeMin': '1970-01-01T00:00:00.000Z',
      'query.startTimeMax': '1970-01-01T00:00:01.000Z',
      'query.attributes': '{"a":"1"}',
      'query.searchDepth': 5,
    });
  }
  assert.deepEqual(await jaeger.search(serverOf(services).read, QUERY), []);
  const old = serverOf({ '/api/services': { data: ['shop'] }, '/api/traces': { data: [] } });
  await jaeger.search(old.read, QUERY);
  assert.deepEqual(old.asked['/api/traces'], { service: 'shop', start: 0, end: 1_000_000, limit: 5 });
});
