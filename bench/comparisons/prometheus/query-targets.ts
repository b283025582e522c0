import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';

import type { Labels } from '#lib/model/series/labels.ts';

import { BOUNDS, CODES, numbered, product } from './query-set.ts';

/** Serves the series that the queries read, as the targets `/0` to `/1099`. Prints its port. */
const named = (name: string, series: readonly Labels[]): string[] =>
  series.map(
    (labels) =>
      `${name}{${Object.entries(labels)
        .map(([label, value]) => `${label}="${value}"`)
        .join()}}`,
  );
const REQUESTS = named('requests_total', product({ code: CODES, path: numbered('/api/v1/path-', 20) }));
const ERRORS = named('errors_total', product({ kind: numbered('kind-', 10) }));
const LATENCIES = named('latency_seconds_bucket', product({ handler: numbered('/api/v1/', 5), le: BOUNDS }));

const server = createServer((request, response) => {
  const target = Number(request.url?.slice(1));
  const counters = target < 1000 ? REQUESTS : target < 1040 ? [...ERRORS, ...LATENCIES] : ERRORS;
  const seconds = performance.now() / 1000;
  const lines = counters.map(
    (series, i) => `${series} ${Math.floor((seconds + Math.random()) * 10 * (i + 1))}\n`,
  );
  if (target < 1000)
    lines.push(`memory_used_bytes ${Math.floor(Math.random() * 2 ** 34)}\nmemory_total_bytes ${2 ** 34}\n`);
  response.writeHead(200, { 'content-type': 'text/plain; version=0.0.4' }).end(lines.join(''));
});
server.keepAliveTimeout = 60_000;
server.listen(0, '127.0.0.1', () => console.log((server.address() as AddressInfo).port));
