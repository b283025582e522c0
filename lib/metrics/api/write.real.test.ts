import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { after, test } from 'node:test';

import { compress } from 'snappy';

import { startPrometheus, versionOf } from '#bench/harness/prometheus.ts';
import { respondToApi } from '#lib/engine/api/listener.ts';
import { answer, eventually, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serveMetrics } from '#lib/engine/testdata/servers.ts';

import { histogramBody, PROTOBUF_TYPE } from '../exposition/testdata/families.ts';
import { encodeWriteRequest } from '../remote-write/encode-request.ts';

const quorate = await startQuorate({ config: '{}\n' });
after(quorate.stop);

/** The API behind a real web server. */
const server = createServer((request, response) => respondToApi(request, response)).listen(0, '127.0.0.1');
await once(server, 'listening');
after(() => server.close().closeAllConnections());
const base = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;

interface Result {
  readonly data: {
    readonly result: readonly { readonly metric: object; readonly value: readonly [number, string] }[];
  };
}
const valuesOf = ({ data }: Result): readonly string[] =>
  data.result.map(({ metric, value }) => `${JSON.stringify(metric)} ${value[1]}`);
const query = encodeURIComponent('{job="app",__name__=~"a|b|up"}');

test(
  'a Prometheus that writes to Quorate has its samples here, and their end',
  { skip: versionOf('prometheus') === 0 && 'no prometheus on the path' },
  async (t) => {
    let text = 'a{x="1"} 1\na{x="2"} 2\nb 0.1\n';
    const target = await serveMetrics(() => text);
    after(target.stop);
    const prometheus = await startPrometheus(
      t,
      `global: { scrape_interval: 1s, scrape_timeout: 1s }
scrape_configs: [{ job_name: app, static_configs: [{ targets: ['${target.address}'] }] }]
remote_write: [{ url: '${base}/api/v1/write', queue_config: { batch_send_deadline: 100ms } }]\n`,
    );
    const theirs = async (): Promise<readonly string[]> =>
      valuesOf((await (await fetch(`${prometheus}/api/v1/query?query=${query}`)).json()) as Result);
    const ours = async (): Promise<readonly string[]> =>
      valuesOf((await answer(`GET /api/v1/query?query=${query}`)).body as Result);
    const isSame = async (count: number): Promise<boolean> => {
      const [own, found] = await Promise.all([ours(), theirs()]);
      return own.length === count && own.toSorted().join() === found.toSorted().join();
    };
    await eventually('all series are here', () => isSame(4));
    text = 'a{x="1"} 5\n';
    await eventually('the others have ended', () => isSame(2));
  },
);

test(
  'its native histograms arrive as they are there',
  { skip: versionOf('prometheus') === 0 && 'no prometheus on the path' },
  async (t) => {
    const target = await serveMetrics(() => histogramBody(), PROTOBUF_TYPE);
    after(target.stop);
    const prometheus = await startPrometheus(
      t,
      `global: { scrape_interval: 1s, scrape_timeout: 1s }
scrape_configs: [{ job_name: app, ${versionOf('prometheus') > 2 ? 'scrape_native_histograms: true, ' : ''}static_configs: [{ targets: ['${target.address}'] }] }]
remote_write:
  - { url: '${base}/api/v1/write', send_native_histograms: true, queue_config: { batch_send_deadline: 100ms } }\n`,
      undefined,
      ['native-histograms'],
    );
    const path = '/api/v1/query?query=latency';
    const resultOf = (body: unknown): string =>
      JSON.stringify(body, (key, value: unknown) => (key === 'histogram' ? [value].flat()[1] : value));
    await eventually('both have it', async () => {
      const [ours, theirs] = await Promise.all([answer(`GET ${path}`), fetch(prometheus + path)]);
      const text = resultOf(ours.body);
      return text.includes('"buckets"') && text === resultOf(await theirs.json());
    });
  },
);

const post = async (body: Uint8Array, headers: Record<string, string> = {}): Promise<string> => {
  const response = await fetch(`${base}/api/v1/write`, {
    method: 'POST',
    headers: { 'content-type': 'application/x-protobuf', 'content-encoding': 'snappy', ...headers },
    body: Buffer.from(body),
  });
  return `${response.status} ${await response.text()}`;
};

/** One series `m` with a sample, as a request of version 1.0. */
const requestAt = (atMs: number, value: number): Promise<Buffer> => {
  const number = Buffer.alloc(8);
  number.writeDoubleLE(value);
  const at: number[] = [];
  for (let rest = BigInt(atMs); rest > 0n; rest >>= 7n)
    at.push(Number(rest & 0x7fn) | (rest > 0x7fn ? 0x80 : 0));
  const sample = Buffer.from([0x09, ...number, 0x10, ...at]);
  const label = Buffer.from('\n\x08__name__\x12\x01m');
  const series = Buffer.from([0x0a, label.length, ...label, 0x12, sample.length, ...sample]);
  return compress(Buffer.from([0x0a, series.length, ...series]));
};

test('samples that can’t be stored are refused in Prometheus’s words, and the others are kept', async () => {
  const now = Date.now();
  assert.equal(await post(await requestAt(now, 1)), '204 ');
  assert.equal(await post(await requestAt(now, 1)), '204 ', 'a repeated request');
  assert.match(await post(await requestAt(now, 2)), /^400 .*duplicate sample for timestamp/);
  assert.match(await post(await requestAt(now - 1000, 2)), /^400 .*out of order sample/);
  assert.match(await post(await requestAt(now + 3_600_000, 2)), /^400 .*out of bounds.*quorate import/);
  const { body } = await answer('GET /api/v1/query?query=m');
  assert.deepEqual(valuesOf(body as Result), ['{"__name__":"m"} 1']);
});

test('a body in another format says what to send', async () => {
  const good = await requestAt(Date.now(), 1);
  assert.match(await post(good, { 'content-type': 'application/json' }), /^415 .*application\/x-protobuf/);
  assert.match(await post(good, { 'content-encoding': 'gzip' }), /^415 .*snappy/);
  assert.match(await post(Buffer.from('plain text')), /^400 .*snappy/);
  assert.match(await post(await compress('no protobuf')), /^400 the body is malformed/);
  assert.match(await post(Buffer.from([0xff, 0xff, 0xff, 0xff, 0x0f])), /^413 /);
  assert.match(await post(good, { 'content-type': 'application/x-protobuf;proto=other' }), /^415 /);
});

test('requests that arrive together are answered each for itself', async () => {
  const at = Date.now();
  const bodyOf = (name: string, atMs: number): Promise<Buffer> =>
    compress(
      encodeWriteRequest(
        [{ labels: { __name__: name }, samples: [{ at: atMs, value: 1, stale: false }] }],
        [],
        1,
      ),
    );
  const bodies = [
    await bodyOf('first', at),
    Buffer.from('not snappy'),
    await bodyOf('future', at + 86_400_000),
    await bodyOf('last', at),
  ];
  const answers = await Promise.all(
    bodies.map(async (body) => {
      const headers = { 'content-type': 'application/x-protobuf' };
      const response = await fetch(`${base}/api/v1/write`, {
        method: 'POST',
        headers,
        body: new Uint8Array(body),
      });
      return `${response.status} ${(await response.text()).split(':')[0]}`;
    }),
  );
  assert.deepEqual(answers, [
    '204 ',
    '400 the body isn’t compressed with snappy',
    '400 not all samples were stored',
    '204 ',
  ]);
  const { body } = await answer('GET /api/v1/query?query=first%2Bon()last');
  assert.deepEqual(valuesOf(body as Result), ['{} 2']); // Prometheus's documented shape
});
