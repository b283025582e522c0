import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';
import { test } from 'node:test';
import type { TestContext } from 'node:test';
import { setTimeout } from 'node:timers/promises';
import { gunzipSync } from 'node:zlib';

import { eventually } from '#bench/harness/wait.ts';
import type { Config } from '#lib/settings/config.ts';
import { loadConfig } from '#lib/settings/load.ts';
import { parseLokiJson } from '#lib/logs/formats/loki.ts';
import { FORWARDED_LINES, labelledLines } from '#lib/logs/service/forwarding.ts';
import type { Ms } from '#lib/model/time.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { decodeOtlpProtobuf } from '#lib/traces/otlp/protobuf.ts';
import { FORWARDED_SPANS } from '#lib/traces/service/forwarding.ts';
import { makeSpan } from '#lib/traces/testdata/spans.ts';

import { createForwarder } from './forwarder.ts';
import type { ForwardFormat, ForwardStatus } from './forwarder.ts';

interface Received {
  readonly at: Ms;
  readonly url: string | undefined;
  readonly headers: NodeJS.Dict<string | string[]>;
  readonly body: Buffer;
}
interface Answer {
  readonly status: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: Uint8Array;
}

/** The forwarder's time. It passes only in its pauses. */
let now: Ms = 0;

/** A server that keeps what it receives, and responds with the first of `answers` that is left, or else with 200. */
const startServer = async (context: TestContext, answers: Answer[] = []) => {
  const received: Received[] = [];
  const server = createServer((request, response) => {
    void buffer(request).then((body) => {
      received.push({ at: now, url: request.url, headers: request.headers, body: gunzipSync(body) });
      const { status, headers, body: answer } = answers.shift() ?? { status: 200 };
      response.writeHead(status, headers).end(answer);
    });
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  context.after(() => {
    server.close();
    server.closeAllConnections();
  });
  const { port } = server.address() as AddressInfo;
  return { received, url: `http://127.0.0.1:${port}` };
};

const forwardOf = (text: string): Config['forward'] => {
  const loaded = loadConfig(`forward: ${text}`, 'q.yml');
  assert.ok(loaded.ok, JSON.stringify(loaded));
  return loaded.config.forward;
};

const makeFolder = async (context: TestContext): Promise<string> => {
  const folder = await mkdtemp(path.join(tmpdir(), 'forward-'));
  context.after(() => rm(folder, { recursive: true }));
  return folder;
};

const start = <Item, Type extends string>(
  context: TestContext,
  format: ForwardFormat<Item, Type>,
  folder: string,
  destinations: () => readonly (Omit<Config['forward']['traces'][number], 'type'> & {
    readonly type: Type;
  })[],
) => {
  const forwarder = createForwarder(format, {
    folder,
    clock: { wall: Date.now, mono: () => now },
    connector: createConnector(),
    pause: async (ms, signal) => {
      now += ms;
      await setTimeout(1, undefined, { signal }).catch(() => undefined);
    },
    destinations,
  });
  const stopping = new AbortController();
  const running = forwarder.run(stopping.signal);
  const stop = async (): Promise<void> => {
    stopping.abort();
    await running;
  };
  context.after(stop);
  /** Waits until the first destination is as expected. */
  const until = (isAsExpected: (status: ForwardStatus) => boolean): Promise<ForwardStatus> =>
    eventually(String(isAsExpected), () => forwarder.status().slice(0, 1).find(isAsExpected), 60_000, 1);
  return { ...forwarder, stop, until };
};

const spans = [
  makeSpan({ id: '00000000000000a1', service: '', node: 'n1', attributes: [['http.route', '/cart']] }),
  makeSpan({ id: '00000000000000a2', parent: '00000000000000a1', service: '', node: 'n2', isFailed: true }),
];

test('a server gets spans as OTLP, with the credentials of the configuration', async (context) => {
  const { received, url } = await startServer(context);
  const { traces } = forwardOf(
    `{ traces: [{ url: "${url}/v1/traces?a=b", headers: { X-Scope-OrgID: ops }, basic_auth: { username: ann, password: pw } }] }`,
  );
  const forwarder = start(context, FORWARDED_SPANS, await makeFolder(context), () => traces);
  forwarder.add(spans);
  const status = await forwarder.until(({ sent }) => sent === 2);
  assert.deepEqual([status.waiting, status.dropped, status.error], [0, 0, null]);
  const [request] = received;
  assert.ok(request !== undefined && received.length === 1);
  assert.equal(request.url, '/v1/traces?a=b');
  assert.equal(request.headers['content-type'], 'application/x-protobuf');
  assert.equal(request.headers['x-scope-orgid'], 'ops');
  assert.equal(request.headers.authorization, `Basic ${Buffer.from('ann:pw').toString('base64')}`);
  assert.deepEqual(decodeOtlpProtobuf(request.body).spans, spans);
});

test('a server gets log lines in Loki’s format', async (context) => {
  const { received, url } = await startServer(context, [{ status: 204 }]);
  const { logs } = forwardOf(`{ logs: [{ url: "${url}/loki/api/v1/push" }] }`);
  const forwarder = start(context, FORWARDED_LINES, await makeFolder(context), () => logs);
  const streams = [
    {
      labels: { service_name: 'kv', node: 'n1' },
      entries: [
        { us: 1_790_000_000_000_001, ns: 7, line: 'no leader', metadata: { trace_id: 'a1' } },
        { us: 1_790_000_000_000_002, ns: 0, line: 'é "quoted"\n', metadata: {} },
      ],
    },
    { labels: { service_name: 'web' }, entries: [{ us: 1, ns: 0, line: '', metadata: {} }] },
  ];
  forwarder.add(labelledLines(streams));
  await forwarder.until(({ sent }) => sent === 3);
  assert.equal(received[0]?.headers['content-type'], 'application/json');
  assert.deepEqual(parseLokiJson(String(received[0]?.body)), streams);
});

test('a request is repeated until the server accepts it, and not before it wants to', async (context) => {
  const { received, url } = await startServer(context, [
    { status: 401 },
    { status: 503 },
    { status: 429, headers: { 'retry-after': '100' } },
  ]);
  const { traces } = forwardOf(`{ traces: [{ url: "${url}" }] }`);
  const forwarder = start(context, FORWARDED_SPANS, await makeFolder(context), () => traces);
  forwarder.add(spans);
  const delayed = await forwarder.until(({ error }) => error === 'answered 429');
  assert.deepEqual([delayed.sent, delayed.waiting, delayed.dropped], [0, 2, 0]);
  const { error } = await forwarder.until(({ sent }) => sent === 2);
  assert.equal(error, null);
  const [, , third, last, ...more] = received;
  assert.ok(third !== undefined && last !== undefined && last.at - third.at >= 100_000);
  assert.deepEqual(more, []);
});

test('what a server refuses isn’t sent again, but counted', async (context) => {
  /** `partial_success` with one rejected span. */
  const partial = Uint8Array.of(0x0a, 0x02, 0x08, 0x01);
  const { received, url } = await startServer(context, [{ status: 400 }, { status: 200, body: partial }]);
  const { traces } = forwardOf(`{ traces: [{ url: "${url}" }] }`);
  const forwarder = start(context, FORWARDED_SPANS, await makeFolder(context), () => traces);
  forwarder.add(spans);
  const refused = await forwarder.until(({ dropped }) => dropped === 2);
  assert.deepEqual([refused.sent, refused.waiting, refused.error], [0, 0, 'answered 400']);
  forwarder.add(spans);
  await forwarder.until(({ sent, dropped }) => sent === 1 && dropped === 3);
  assert.equal(received.length, 2);
});

test('what waits for a server survives a restart and a new address', async (context) => {
  const folder = await makeFolder(context);
  const { traces: before } = forwardOf('{ traces: [{ name: tempo, url: "http://127.0.0.1:1/" }] }');
  const first = start(context, FORWARDED_SPANS, folder, () => before);
  first.add(spans);
  await first.until(({ error }) => error !== null);
  first.add(spans.slice(0, 1)); // isn't on disk yet
  await first.stop();

  const { received, url } = await startServer(context);
  const { traces: after } = forwardOf(`{ traces: [{ name: tempo, url: "${url}" }] }`);
  let destinations = before;
  const second = start(context, FORWARDED_SPANS, folder, () => destinations);
  await second.until(({ waiting }) => waiting === 3);
  destinations = after;
  await second.until(({ sent }) => sent === 3);
  assert.deepEqual(
    received.flatMap(({ body }) => decodeOtlpProtobuf(body).spans),
    [...spans, ...spans.slice(0, 1)],
  );
});
