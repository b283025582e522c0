import assert from 'node:assert/strict';
import { test } from 'node:test';

import { compress } from 'snappy';

import { startPrometheus } from '#bench/harness/prometheus.ts';
import { hasPeer } from '#bench/comparisons/promql/peer.ts';
import { answer, eventually, serveApi, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serveMetrics } from '#lib/engine/testdata/servers.ts';

interface Vector {
  readonly data: {
    readonly result: readonly { readonly metric: Record<string, string>; readonly value: [number, string] }[];
  };
  readonly warnings?: readonly string[];
}

test('an installed Prometheus and Quorate read each other’s samples', { skip: !hasPeer() }, async (t) => {
  const target = await serveMetrics(() => 'temperature 21\n');
  const other = await serveMetrics(() => 'pressure 1013\n');
  const api = await serveApi();
  const scrape = (address: string): string =>
    `scrape_configs: [{ job_name: house, static_configs: [{ targets: ["${address}"] }] }]`;
  const global = (site: string): string =>
    `global: { scrape_interval: 1s, scrape_timeout: 1s, external_labels: { site: ${site} } }`;
  const theirs = await startPrometheus(
    t,
    `${global('south')}\n${scrape(other.address)}\nremote_read: [{ url: "http://${api.address}/api/v1/read", read_recent: true, filter_external_labels: false }]\n`,
  );
  const quorate = await startQuorate({
    config: `${global('north')}\n${scrape(target.address)}\nremote_read:\n  - { url: "${theirs}/api/v1/read", read_recent: true, filter_external_labels: false }\n  - { name: broken, url: "http://127.0.0.1:1/", read_recent: true, required_matchers: { job: house } }\n`,
  });
  t.after(async () => {
    await quorate.stop();
    await Promise.all([target.stop(), other.stop(), api.stop()]);
  });

  const read = await eventually('Prometheus has our sample', async () => {
    const response = await fetch(`${theirs}/api/v1/query?query=temperature`);
    const { data } = (await response.json()) as Vector; // documented
    return data.result[0];
  });
  assert.deepEqual([read.metric.site, read.metric.job, read.value[1]], ['north', 'house', '21']);
  const own = await eventually('we have its sample', async () => {
    const { data } = (await answer('GET /api/v1/query?query=pressure')).body as Vector;
    return data.result[0];
  });
  assert.deepEqual([own.metric.site, own.value[1]], ['south', '1013']);
  const { data, warnings } = (await answer('GET /api/v1/query?query=temperature{job="house"}'))
    .body as Vector;
  assert.equal(data.result.length > 0, true, 'a server that fails costs only its own samples');
  assert.match(String(warnings), /^remote_read broken: /);

  const post = async (body: Buffer): Promise<readonly [number, string]> => {
    const response = await fetch(`http://${api.address}/api/v1/read`, {
      method: 'POST',
      body: new Uint8Array(body),
    });
    return [response.status, await response.text()];
  };
  assert.equal((await post(Buffer.from('no snappy')))[0], 400);
  assert.equal((await post(Buffer.from(await compress(Buffer.from([0x0a, 0xff, 0x01])))))[0], 400);
  // Only accepts a type that doesn't exist.
  const unknownType = Buffer.from([0x10, 0x07]);
  assert.deepEqual(await post(Buffer.from(await compress(unknownType))), [
    400,
    'only responses of type SAMPLES and STREAMED_XOR_CHUNKS are supported\n',
  ]);
});
