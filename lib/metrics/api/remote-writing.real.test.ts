import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';

import { uncompress } from 'snappy';

import { freePort } from '#bench/harness/ports.ts';
import { startProgram } from '#bench/harness/program.ts';
import { prometheusCommand } from '#bench/harness/prometheus.ts';
import { hasPeer } from '#bench/comparisons/promql/peer.ts';
import { answer, eventually, send, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serve, serveMetrics } from '#lib/engine/testdata/servers.ts';
import { runSync } from '#lib/model/task.ts';

import { decodeWriteRequest } from '../remote-write/write-request.ts';
import type { WrittenSeries } from '../remote-write/write-request.ts';

let temperature = 1;
const target = await serveMetrics(
  () => `# TYPE temperature gauge
temperature ${(temperature += 1)}
# TYPE noise counter
noise_total ${temperature} # {trace_id="t${temperature}"} 1
# EOF
`,
  'application/openmetrics-text; version=1.0.0',
);

interface Received {
  readonly type: string;
  readonly authorization: string;
  readonly series: readonly WrittenSeries[];
}

/** A server that takes remote writes. @param respond the status for a request, and more headers */
const receiver = async (
  respond: (type: string, nth: number) => readonly [number, Record<string, string>],
) => {
  const received: Received[] = [];
  let requests = 0;
  const served = await serve((request, response) => {
    const chunks: Buffer[] = [];
    request.on('data', (chunk: Buffer) => chunks.push(chunk));
    request.on('end', () => {
      const { 'content-type': type = '', authorization = '' } = request.headers;
      const [status, headers] = respond(type, (requests += 1));
      void uncompress(Buffer.concat(chunks)).then((body) => {
        const version = type.includes('v2') ? 2 : 1;
        const { series } = runSync(decodeWriteRequest(Buffer.from(body), version));
        if (status < 300) received.push({ type, authorization, series });
        response.writeHead(status, headers).end();
      });
    });
  });
  return { ...served, received };
};

/** Rejects the first requests, and doesn't know version 2. */
const old = await receiver((type, nth) =>
  type.includes('v2') ? [415, {}] : nth < 4 ? [503, { 'retry-after': '1' }] : [204, {}],
);
const modern = await receiver(() => [204, { 'x-prometheus-remote-write-samples-written': '1' }]);

const port = await freePort();
const folder = mkdtempSync(path.join(tmpdir(), 'quorate-receiver-'));
writeFileSync(path.join(folder, 'prometheus.yml'), '{}\n');

/** A real Prometheus on a fixed address. @returns ends it like a crash */
const startReceiver = (): (() => Promise<void>) =>
  startProgram([...prometheusCommand(folder, `127.0.0.1:${port}`), '--web.enable-remote-write-receiver'])
    .stop;
let crash = hasPeer() ? startReceiver() : async () => undefined;

const quorate = await startQuorate({
  config: `global: { scrape_interval: 1s, scrape_timeout: 1s, external_labels: { site: north } }
scrape_configs: [{ job_name: house, static_configs: [{ targets: ["${target.address}"] }] }]
remote_write:
  - { name: real, url: "http://127.0.0.1:${port}/api/v1/write", queue_config: { batch_send_deadline: 1s } }
  - name: old
    url: http://${old.address}/write
    protobuf_message: io.prometheus.write.v2.Request
    basic_auth: { username: ann, password: hush }
    queue_config: { batch_send_deadline: 1s }
    write_relabel_configs:
      - { source_labels: [__name__], regex: temperature, action: keep }
      - { regex: instance, action: labeldrop }
  - { name: modern, url: "http://${modern.address}/", send_exemplars: true, protobuf_message: io.prometheus.write.v2.Request, queue_config: { batch_send_deadline: 1s } }
`,
});
after(async () => {
  await quorate.stop();
  await Promise.all([target.stop(), old.stop(), modern.stop(), crash()]);
  rmSync(folder, { recursive: true, force: true });
});

const temperatures = (all: readonly Received[]): number[] =>
  all.flatMap(({ series }) =>
    series
      .filter(({ labels }) => labels.__name__ === 'temperature')
      .flatMap(({ samples }) => samples.map(({ value }) => value)),
  );
/** The values that a server of the Prometheus API has, oldest first. */
const valuesOf = (body: unknown): number[] => {
  const { data } = body as { data: { result: { values: [number, string][] }[] } }; // documented
  return (data.result[0]?.values ?? []).map(([, value]) => Number(value));
};

/** Checks that none of our samples is missing until the last one that arrived, and none came twice. */
const assertComplete = async (arrived: readonly number[]): Promise<void> => {
  const own = valuesOf((await answer('GET /api/v1/query?query=temperature[10m]')).body);
  assert.deepEqual(
    arrived,
    own.filter((value) => value <= (arrived.at(-1) ?? 0)),
  );
};

test('a server that was down for a moment and only knows version 1 gets every sample once', async () => {
  const values = await eventually('five samples arrive', async () => {
    const found = temperatures(old.received);
    return found.length >= 5 && found;
  });
  await assertComplete(values);
  const [first] = old.received;
  assert.equal(first?.authorization, `Basic ${Buffer.from('ann:hush').toString('base64')}`);
  assert.deepEqual(first.series[0]?.labels, { __name__: 'temperature', job: 'house', site: 'north' });
});

test('a server that knows version 2 gets it, and its state is shown', async () => {
  await eventually('samples arrive', async () => temperatures(modern.received).length >= 2);
  assert.match(modern.received[0]?.type ?? '', /proto=io\.prometheus\.write\.v2\.Request/);
  const { body } = await answer('GET /api/remote-writes');
  const { destinations } = body as { destinations: Record<string, unknown>[] }; // documented
  const [, second, third] = destinations;
  assert.deepEqual([second?.name, second?.version, second?.error], ['old', 1, null]);
  assert.deepEqual([third?.name, third?.version, third?.error], ['modern', 2, null]);
  const metrics = await (await send('GET /metrics')).text();
  assert.match(metrics, /quorate_remote_storage_samples_total\{remote_name="modern",url="[^"]+"\} [1-9]/);
});

test('a server that wants exemplars gets each of them once, after their series', async () => {
  const traces = await eventually('exemplars arrive', async () => {
    const found = modern.received.flatMap(({ series }) =>
      series.flatMap(({ labels, exemplars }) =>
        exemplars.map((exemplar) => `${labels.__name__} ${labels.site} ${exemplar.labels.trace_id}`),
      ),
    );
    return found.length >= 3 && found;
  });
  assert.match(traces[0] ?? '', /^noise_total north t\d+$/);
  assert.equal(new Set(traces).size, traces.length);
  assert.equal(
    old.received.some(({ series }) => series.some(({ exemplars }) => exemplars.length > 0)),
    false,
  );
});

test(
  'an installed Prometheus has every sample, although it crashed in between',
  { skip: !hasPeer() },
  async () => {
    const values = async (): Promise<number[]> =>
      valuesOf(await (await fetch(`http://127.0.0.1:${port}/api/v1/query?query=temperature[10m]`)).json());
    await eventually('it has samples', async () => (await values()).length >= 2);
    await crash();
    const missed = temperature + 3;
    await eventually('samples are added meanwhile', async () => temperature > missed);
    crash = startReceiver();
    const all = await eventually('it has those it missed', async () => {
      const found = await values();
      return (found.at(-1) ?? 0) > missed && found;
    });
    await assertComplete(all);
  },
);
