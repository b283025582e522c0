import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';

import { compress } from 'snappy';
import { request } from 'undici';

import { NO_POSTGRES, startPostgres } from '#bench/harness/postgres.ts';
import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { LogVolumeDto } from '#lib/logs/api/schema.ts';
import { encodeWriteRequest } from '#lib/metrics/remote-write/encode-request.ts';

const TRACE = 'ab'.repeat(16);
const START = Date.now();

const ask = async ({ url }: Product, address: string, body?: object): Promise<string> => {
  const post = {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
  };
  const response = await fetch(url + address, body && post);
  const text = await response.text();
  assert.ok(response.ok, `${address}: ${response.status} ${text}`);
  return text;
};
const shows = (product: Product, address: string, expected: RegExp): Promise<unknown> =>
  eventually(address, async () => {
    assert.match(await ask(product, address), expected);
    return true;
  });

/** Writes the nth sample of a series. @returns the status, and how many samples were written */
const write = async ({ url }: Product, nth: number, host = new URL(url).host): Promise<string> => {
  const series = { labels: { __name__: 'pushed' }, samples: [{ at: START + nth, value: nth, stale: false }] };
  const { statusCode, headers, body } = await request(`${url}/api/v1/write`, {
    method: 'POST',
    headers: { host, 'content-type': 'application/x-protobuf;proto=io.prometheus.write.v2.Request' },
    body: await compress(encodeWriteRequest([series], [], 2)),
  });
  await body.dump();
  return `${statusCode} ${String(headers['x-prometheus-remote-write-samples-written'] ?? 0)}`;
};

const pushLineAndSpan = async (product: Product, name: string, id: string): Promise<void> => {
  await ask(product, '/loki/api/v1/push', {
    streams: [{ stream: { job: 'app' }, values: [[`${START}00000${id}`, name]] }],
  });
  await ask(product, '/api/v2/spans', [
    {
      traceId: TRACE,
      id: id.repeat(16),
      name,
      timestamp: START * 1000,
      duration: 1000,
      localEndpoint: { serviceName: name },
    },
  ]);
};

void test('data that is pushed to a pair', { skip: NO_POSTGRES }, async (t) => {
  const postgres = await startPostgres();
  const database = await postgres.createDatabase();
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-replicas-'));
  const started: Product[] = [];
  t.after(async () => {
    await Promise.all(started.map((each) => each.stop('SIGKILL')));
    postgres.remove();
    rmSync(folder, { recursive: true });
  });
  const start = async (name: string): Promise<Product> => {
    const config = `{ self: { name: ${name} }, storage: { postgres: { url: '${database.url}' } } }`;
    const product = await startProduct({ config, dataDir: path.join(folder, name), isConfigApart: true });
    started.push(product);
    await shows(product, '/api/replicas', /leader/);
    return product;
  };
  const a = await start('a');
  const b = await start('b');
  const count = '/api/v1/query?query=count_over_time(pushed[1h])';

  await t.test(
    'behind a load balancer, the leader gets all samples, and refuses those out of order',
    async () => {
      const host = 'localhost:9320';
      assert.equal(await write(b, 1, host), '204 1');
      assert.equal(await write(a, 3, host), '204 1');
      assert.equal(await write(b, 2, host), '400 0');
      assert.match(await ask(a, count), /"2"/);
    },
  );

  await t.test(
    'a sender that writes to each replica gets no error, whichever of its queues is ahead',
    async () => {
      for (const product of [a, b])
        for (const nth of [4, 5]) assert.equal(await write(product, nth), '204 1');
      for (const product of [b, a])
        for (const nth of [6, 7]) assert.equal(await write(product, nth), '204 1');
      assert.match(await ask(a, count), /"6"/);
    },
  );

  await t.test(
    'after a takeover, logs and traces name the former leader, and are read once it is back',
    async () => {
      await pushLineAndSpan(b, 'earlier', '1');
      await a.stop('SIGKILL');
      assert.equal(await write(b, 8), '503 0');
      for (const address of ['/api/logs', '/api/traces']) await shows(b, address, /"unread":\[\{"name":"a"/);
      await shows(b, '/api/v1/query?query=pushed', /"7"/);
      await pushLineAndSpan(b, 'later', '2');
      await start('a');
      await shows(b, '/api/logs', /"later".*"earlier".*"unread":\[\]/);
      await shows(b, `/api/traces/${TRACE}`, /^(?=.*"earlier")(?=.*"later")/);
      assert.match(await ask(b, '/api/logs/patterns'), /earlier/);
      assert.match(await ask(b, '/api/logs/facets'), /"value":"app","lines":2/);
      const { levels }: LogVolumeDto = JSON.parse(await ask(b, '/api/logs/volume'));
      assert.deepEqual(
        levels.flatMap(({ counts }) => counts.filter(Boolean)),
        [2],
      );
    },
  );
});
