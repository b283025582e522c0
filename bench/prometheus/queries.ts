import { compress } from 'snappy';

import { encodeWriteRequest } from '#lib/metrics/remote-write/encode-request.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { SeriesPoints } from '#lib/model/series/sample.ts';
import type { Ms } from '#lib/model/time.ts';

import { compareAnswers } from '../promql/compare.ts';
import type { PeerAnswer } from '../promql/peer.ts';
import { Random } from '../random.ts';

import { cpuOf, median, startPrometheus, startQuorate } from './peers.ts';
import type { Peer } from './peers.ts';

const ROUNDS = 3;
/**
 * Each round repeats a query until Prometheus has spent this much on it. Both servers collect garbage every second or
 * two, so the median of shorter rounds would leave that out.
 */
const ROUND_CPU_MS = 2000;
/** How often a query runs to estimate its cost. */
const ESTIMATE = 3;
const GOAL = { sum: 0.5, worst: 1 };

const STEP_MS = 15_000;
const HOUR_MS = 3_600_000;
const CONFIG = 'storage: { tsdb: { out_of_order_time_window: 2h } }\n';

interface Query {
  readonly text: string;
  /** Over an hour, every 15 s. Others are evaluated once. */
  readonly isRange?: true;
}

const QUERIES: readonly Query[] = [
  { text: 'sum by (instance) (rate(requests_total[5m]))' },
  { text: 'sum by (job, code) (rate(requests_total[5m]))' },
  { text: 'topk(10, rate(requests_total[5m]))' },
  { text: 'count(requests_total)' },
  { text: 'sum(requests_total{instance=~"i-1.*",code="500"})' },
  { text: 'sum by (instance) (rate(requests_total{instance="i-77"}[5m]))' },
  { text: 'memory_used_bytes / on (instance) memory_total_bytes' },
  { text: 'max_over_time(memory_used_bytes[10m])' },
  { text: 'sum by (instance) (rate(errors_total[5m]))', isRange: true },
  { text: 'rate(errors_total[5m])', isRange: true },
  { text: 'histogram_quantile(0.99, sum by (le) (rate(latency_seconds_bucket[5m])))', isRange: true },
  {
    text: 'histogram_quantile(0.95, sum by (le, handler) (rate(latency_seconds_bucket[5m])))',
    isRange: true,
  },
  { text: 'avg_over_time(errors_total[5m])', isRange: true },
  { text: 'sum(changes(errors_total[5m]))', isRange: true },
];

/** Every combination of label values. */
const product = (values: Readonly<Record<string, readonly string[]>>): Labels[] =>
  Object.entries(values).reduce<Labels[]>(
    (made, [name, each]) => made.flatMap((labels) => each.map((value) => ({ ...labels, [name]: value }))),
    [{}],
  );
const numbered = (prefix: string, count: number): string[] =>
  Array.from({ length: count }, (_, i) => `${prefix}${i}`);

const CODES = ['200', '204', '404', '500', '503'];
const BOUNDS = ['0.005', '0.01', '0.025', '0.05', '0.1', '0.25', '0.5', '1', '2.5', '5', '10', '+Inf'];

interface Metric {
  readonly name: string;
  readonly series: readonly Labels[];
  /** How far back it has samples. */
  readonly spanMs: Ms;
  readonly isCounter: boolean;
}

/** 106,400 series. Those of instant queries have only the samples that the queries read. */
const METRICS: readonly Metric[] = [
  {
    name: 'errors_total',
    series: product({ instance: numbered('i-', 100), kind: numbered('kind-', 10) }),
    spanMs: HOUR_MS + 5 * 60_000,
    isCounter: true,
  },
  {
    name: 'latency_seconds_bucket',
    series: product({ instance: numbered('i-', 40), handler: numbered('/api/v1/', 5), le: BOUNDS }),
    spanMs: HOUR_MS + 5 * 60_000,
    isCounter: true,
  },
  {
    name: 'requests_total',
    series: product({
      instance: numbered('i-', 1000),
      code: CODES,
      path: numbered('/api/v1/path-', 20),
    }).map((labels) => ({ ...labels, job: `job-${Number(labels.instance?.slice(2)) % 10}` })),
    spanMs: 5 * 60_000,
    isCounter: true,
  },
  ...['memory_used_bytes', 'memory_total_bytes'].map((name) => ({
    name,
    series: product({ instance: numbered('i-', 1000) }),
    spanMs: 10 * 60_000,
    isCounter: false,
  })),
];

/** Prometheus refuses samples that are an hour older than its newest one. */
const SLICE_MS = 15 * 60_000;
const SERIES_PER_REQUEST = 2000;

/** Remote-write requests with all samples until `to`, in order of time. */
function* requests(to: Ms): Generator<readonly SeriesPoints[]> {
  const random = new Random(1);
  for (let from = to - 2 * HOUR_MS; from < to; from += SLICE_MS)
    for (const { name, series, spanMs, isCounter } of METRICS) {
      const first = Math.max(from, to - spanMs);
      const count = Math.ceil((from + SLICE_MS - first) / STEP_MS);
      for (let i = 0; count > 0 && i < series.length; i += SERIES_PER_REQUEST)
        yield series.slice(i, i + SERIES_PER_REQUEST).map((labels, n) => {
          // A counter continues where its last slice ended at most.
          let value = isCounter ? 1e6 * (i + n + 1) + (from - to + 2 * HOUR_MS) / 10 : 0;
          const samples = Array.from({ length: count }, (_, k) => {
            value = isCounter ? value + random.below(1000) : random.below(2 ** 34);
            // Off the steps of the queries, because Prometheus 2 includes samples at the start of a range.
            return { at: first + k * STEP_MS + 7000, value, stale: false };
          });
          return { labels: { __name__: name, ...labels }, samples };
        });
    }
}

const load = async (peers: readonly Peer[], to: Ms): Promise<void> => {
  for (const series of requests(to)) {
    const body = new Uint8Array(await compress(Buffer.from(encodeWriteRequest(series, [], 1))));
    for (const { url } of peers) {
      const response = await fetch(`${url}/api/v1/write`, {
        method: 'POST',
        headers: { 'content-type': 'application/x-protobuf', 'content-encoding': 'snappy' },
        body,
      });
      if (!response.ok) throw new Error(`${url}: ${response.status} ${await response.text()}`);
    }
  }
};

const seconds = (at: Ms): string => String(at / 1000);

const send = async ({ url }: Peer, { text, isRange }: Query, at: Ms): Promise<string> => {
  const parameters =
    isRange === true
      ? { query: text, start: seconds(at - HOUR_MS), end: seconds(at), step: seconds(STEP_MS) }
      : { query: text, time: seconds(at) };
  const address = `${url}/api/v1/${isRange === true ? 'query_range' : 'query'}`;
  const options = {
    method: 'POST',
    headers: { 'accept-encoding': 'identity' }, // compares queries, not compression
    body: new URLSearchParams(parameters),
  };
  // The connection may be closed at this moment, because the other server was measured for a while.
  const response = await fetch(address, options).catch(() => fetch(address, options));
  return response.text();
};

/** CPU per query in milliseconds. */
const costOf = async (peer: Peer, query: Query, at: Ms, repeats: number): Promise<number> => {
  const before = cpuOf(peer);
  for (let i = 0; i < repeats; i += 1) await send(peer, query, at);
  return ((cpuOf(peer) - before) * 1000) / repeats;
};

const parsed = (text: string): PeerAnswer => JSON.parse(text) as PeerAnswer; // the documented shape

/** Runs the same queries over the same samples. Prints a table. @returns whether the goals are met */
export const compareQueries = async (): Promise<boolean> => {
  const peers = [await startQuorate(CONFIG), await startPrometheus(CONFIG)] as const;
  const [ours, theirs] = peers;
  try {
    const to = Math.floor(Date.now() / STEP_MS) * STEP_MS;
    await load(peers, to);
    console.log(
      '| Query | CPU ms, Quorate | Prometheus | Ratio | In the warm-up round | Results |\n| --- | ---: | ---: | ---: | ---: | --- |',
    );
    const sums = [0, 0];
    let worst = 0;
    let areEqual = true;
    for (const query of QUERIES) {
      const verdict = compareAnswers(
        parsed(await send(ours, query, to)),
        parsed(await send(theirs, query, to)),
        false,
      );
      areEqual &&= verdict.kind === 'equal' || verdict.kind === 'close';
      const estimate = Math.max(1, await costOf(theirs, query, to, ESTIMATE));
      const repeats = Math.ceil(ROUND_CPU_MS / estimate);
      const warmUp = (await costOf(ours, query, to, repeats)) / (await costOf(theirs, query, to, repeats));
      const costs: [number[], number[]] = [[], []];
      for (let round = 0; round < ROUNDS; round += 1)
        for (const [i, peer] of peers.entries()) costs[i]?.push(await costOf(peer, query, to, repeats));
      const [own, other] = costs.map(median);
      if (own === undefined || other === undefined) throw new Error('nothing was measured');
      sums[0] = (sums[0] ?? 0) + own;
      sums[1] = (sums[1] ?? 0) + other;
      worst = Math.max(worst, own / other);
      console.log(
        `| \`${query.text}\`${query.isRange === true ? ', 1 h every 15 s' : ''} | ${own.toFixed(1)} | ${other.toFixed(1)} | ${(own / other).toFixed(2)} | ${warmUp.toFixed(2)} | ${verdict.kind === 'different' ? verdict.what : verdict.kind} |`,
      );
    }
    const [own = 0, other = 0] = sums;
    console.log(
      `| Sum | ${own.toFixed(0)} | ${other.toFixed(0)} | ${(own / other).toFixed(2)}, goal ${GOAL.sum}; worst ${worst.toFixed(2)}, goal ${GOAL.worst} | | |`,
    );
    return areEqual && own / other <= GOAL.sum && worst <= GOAL.worst;
  } finally {
    await Promise.all(peers.map((peer) => peer.stop()));
  }
};
