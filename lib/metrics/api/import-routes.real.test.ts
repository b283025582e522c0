import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import { request as forward } from 'node:http';
import path from 'node:path';
import { after, test } from 'node:test';

import { compress } from 'snappy';
import { z } from 'zod';

import { backfill, startPrometheus, versionOf } from '#bench/harness/prometheus.ts';
import { eventually, serveApi, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serve, serveMetrics } from '#lib/engine/testdata/servers.ts';
import { ImportCountsSchema, NOTHING_IMPORTED } from '#lib/model/series/history-import.ts';
import { labelsKey } from '#lib/model/series/labels.ts';
import type { Sample } from '#lib/model/series/sample.ts';
import { DAY_MS } from '#lib/model/time.ts';

import { histogramBody, PROTOBUF_TYPE } from '../exposition/testdata/families.ts';
import { encodeWriteRequest } from '../remote-write/encode-request.ts';

const NOW = Math.floor(Date.now() / 1000);
const quorate = await startQuorate({ config: 'storage: { retention: { time: 5d }, max_series: 1000 }' });
after(quorate.stop);
const api = await serveApi();
after(api.stop);
const ours = `http://${api.address}`;

const run = (...args: string[]): Promise<string> =>
  new Promise((resolve) => {
    execFile(process.execPath, ['bin/quorate.ts', 'import', '--url', ours, ...args], (error, out, err) =>
      resolve(`exit ${error?.code ?? 0}\n${out}${err}`),
    );
  });

const ResultSchema = z.object({
  data: z.object({ result: z.array(z.looseObject({ metric: z.record(z.string(), z.string()) })) }),
});
const ask = async (base: string, query: string, time = NOW) => {
  const response = await fetch(`${base}/api/v1/query?${new URLSearchParams({ query, time: String(time) })}`);
  const { result } = ResultSchema.parse(await response.json()).data;
  return new Map(result.map(({ metric, ...samples }) => [labelsKey(metric), samples]));
};

/** One has only some labels of the next, one has Prometheus's external label itself, and one looks like a pattern. */
const LABELS = ['', '{a="1"}', '{a="1",site="north"}', '{site="south"}', String.raw`{a=".*|(\"é\\\n"}`];
const HISTORY = [
  ...LABELS.flatMap((labels) =>
    Array.from({ length: 432 }, (_, i) => `old_load${labels} ${i / 7} ${NOW - (432 - i) * 600}`),
  ),
  ...Array.from({ length: 1200 }, (_, i) => `old_pod{n="${i}"} ${i} ${NOW - 7200}`),
  `old_expired 1 ${NOW - 6.5 * 86_400}`,
];

test(
  'an import that was interrupted continues, and gives the samples that Prometheus has',
  { skip: versionOf('promtool') === 0 },
  async (t) => {
    const theirs = await startPrometheus(t, 'global: { external_labels: { site: north } }', (data) =>
      backfill(data, HISTORY),
    );
    let daysLeft = 3;
    const proxy = await serve((request, response) => {
      const { url = '', method, headers } = request;
      if (headers.authorization !== `Basic ${btoa('ann:1234')}`) response.writeHead(401).end();
      else if (url.includes('/label/') && (daysLeft -= 1) < 0) response.writeHead(503).end('stopped');
      else
        request.pipe(
          forward(theirs + url.replace('/prom', ''), { method, headers }, (answer) =>
            answer.pipe(response.writeHead(answer.statusCode ?? 500)),
          ),
        );
    });
    t.after(proxy.stop);
    const from = `--from=http://${proxy.address}/prom/`;
    assert.match(await run(from), /^exit 2.*401.*--http\.config\.file/s);
    const file = path.join(quorate.folder, 'http.yml');
    await writeFile(file, '\uFEFFbasic_auth:\r\n  username: ann\r\n  password: 1234\r\n');

    const first = await run(from, '--http.config.file', file);
    assert.match(first, /^exit 2.*503.*is incomplete/s);
    assert.match(first, /are left out: Quorate keeps 5d.*retention.time=7d/);
    daysLeft = 5; // of 6
    assert.match(await run(from, '--http.config.file', file), /^exit 0.*Continuing.*100%/s);
    const again = await run('--from', theirs, '--start=4d', '--match=old_load{a="1"}', '--match=old_pod');
    assert.match(again, /^exit 0\nCopying .*\n2,064 samples weren’t needed/);

    const query = '{__name__=~"old_.*"}[4d]';
    const expected = await ask(theirs, query);
    assert.equal(expected.size, 1205, 'more than storage.max_series');
    assert.deepEqual(await ask(ours, query), expected);
  },
);

test(
  'native histograms are copied with their end, or said to be left out',
  { skip: versionOf('prometheus') === 0 },
  async (t) => {
    let scrapes = 0;
    const target = await serveMetrics(() => ((scrapes += 1) > 3 ? null : histogramBody()), PROTOBUF_TYPE);
    t.after(target.stop);
    const job = `{ job_name: app, scrape_interval: 300ms, static_configs: [{ targets: ['${target.address}'] }] }`;
    const theirs = await startPrometheus(t, `scrape_configs: [${job}]`, undefined, ['native-histograms']);
    await eventually('the series has ended', async () => scrapes > 4);
    const time = Date.now() / 1000;
    const output = await run('--from', theirs, '--include-recent');
    assert.match(output, /^exit 0/);
    const expected = output.includes('Native histograms are left out')
      ? new Map()
      : await ask(theirs, 'latency[1h]', time);
    t.diagnostic(`${expected.size} series of histograms`);
    assert.deepEqual(await ask(ours, 'latency[1h]', time), expected);
    assert.equal((await ask(ours, 'latency', time)).size, 0);
  },
);

const put = async (name: string, samples: readonly Sample[], query = ''): Promise<Response> =>
  fetch(`${ours}/api/imported-samples${query}`, {
    method: 'PUT',
    body: new Uint8Array(
      await compress(Buffer.from(encodeWriteRequest([{ labels: { __name__: name }, samples }], [], 1))),
    ),
  });
const countsOf = async (response: Promise<Response>) =>
  ImportCountsSchema.parse(await (await response).json());
const YESTERDAY = (Math.floor(Date.now() / DAY_MS) - 1) * DAY_MS;
const at = (...seconds: number[]): Sample[] =>
  seconds.map((s) => ({ at: YESTERDAY + s * 1000, value: s, stale: false }));

test('samples fill only the time that a series lacks, and stale markers end it', async () => {
  await put('both', at(30, 45, 60, 120, 135));
  const other = [...at(7, 22, 37, 52, 82, 127, 142), { at: YESTERDAY + 157_000, value: 0, stale: true }];
  assert.deepEqual(await countsOf(put('both', other)), { ...NOTHING_IMPORTED, stored: 5, known: 3 });
  assert.equal((await ask(ours, 'both == 142', YESTERDAY / 1000 + 150)).size, 1);
  assert.equal((await ask(ours, 'both', YESTERDAY / 1000 + 160)).size, 0);
});

test('rules see no imported sample as the present, unless that is asked for', async () => {
  const samples = [{ at: NOW * 1000, value: 1, stale: false }];
  assert.deepEqual(await countsOf(put('fresh', samples)), { ...NOTHING_IMPORTED, recent: 1 });
  assert.equal((await ask(ours, 'fresh')).size, 0);
  await put('fresh', samples, '?recent=include');
  assert.equal((await ask(ours, 'fresh')).size, 1);
});

test('samples out of order, of several days or of the future are refused', async () => {
  for (const samples of [at(2, 1), at(-1, 1), at(300_000)])
    assert.equal((await put('bad', samples)).status, 400);
});
