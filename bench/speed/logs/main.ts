import { mkdtemp, rm } from 'node:fs/promises';
import { loadavg, tmpdir } from 'node:os';
import path from 'node:path';

import { Random } from '#bench/harness/random.ts';
import { Head } from '#lib/logs/head.ts';
import type { LogStream } from '#lib/logs/log-stream.ts';
import { findPatterns } from '#lib/logs/patterns.ts';
import { encodeRecord } from '#lib/logs/record.ts';
import type { LogsService } from '#lib/logs/service/logs.ts';
import { createLogRoutes } from '#lib/logs/service/push-routes.ts';
import { createReads } from '#lib/logs/service/reads.ts';
import { createReceiver } from '#lib/logs/service/receiver.ts';
import { LogStore } from '#lib/logs/service/store.ts';
import { systemClock } from '#lib/runtime/clock.ts';
import { limitBacktracking } from '#lib/runtime/testdata/limit-backtracking.ts';

import { SYSTEMS, writeCorpus } from './corpus.ts';
import type { CorpusLine } from './corpus.ts';
import { quantile, table, timed } from './measure.ts';
import type { Finding } from './measure.ts';
import { measureReplicatedLog } from './replicated-findings.ts';

/**
 * Measures the store of log lines with lines as ZooKeeper, etcd, Kafka and PostgreSQL write them, whose parameters don't
 * repeat, and what the monitor says about a replicated log in seeded faults. `npm run prove -- logs [LINES] [SEEDS]` says
 * how many. It fails if a goal is missed.
 */

const LINES = Number(process.argv[2] ?? 1_000_000);
const SEEDS = Number(process.argv[3] ?? 20);
const BATCH = 1000;
const DAY_MS = 86_400_000;
const random = new Random(7);
const now = Date.now();
const never = new AbortController().signal;
const findings: Finding[] = [];
const note = (subject: string, wanted: string, measured: string, isReached: boolean): void => {
  findings.push({ subject, wanted, measured, isReached });
  console.error(`${subject}: ${measured}`);
};

/** Results without a goal. */
const figures: string[] = [];
const figure = (subject: string, measured: string): void => void figures.push(`- ${subject}: ${measured}`);

limitBacktracking();
const folder = await mkdtemp(path.join(tmpdir(), 'quorate-logs-'));
const store = new LogStore({
  folder: path.join(folder, 'logs'),
  clock: systemClock,
  limits: () => ({ retentionMs: 7 * DAY_MS, maxBytes: 1e12 }),
  headBytes: 16 * 1024 * 1024,
});
await store.open();
const reads = createReads(store);
const routes = createLogRoutes(createReceiver(store, systemClock), systemClock);
const range = { from: now - DAY_MS, to: now };

const traceIds: { readonly id: string; readonly at: number }[] = [];
/** Each tenth line belongs to a trace. */
const traceOf = (at: number): string => {
  if (!random.chance(0.1)) return '';
  const id = Array.from({ length: 32 }, () => random.below(16).toString(16)).join('');
  if (random.chance(0.01)) traceIds.push({ id, at });
  return ` trace_id=${id}`;
};

const streamsOf = (lines: readonly CorpusLine[]): LogStream[] =>
  [...Map.groupBy(lines, ({ system, node }) => `${system} ${node}`).values()].map((group) => ({
    labels: { job: group[0]?.system ?? '', node: group[0]?.node ?? '' },
    entries: group.map(({ at, line }) => ({ us: Math.round(at * 1000), ns: 0, line, metadata: {} })),
  }));

/** Sends all lines, and repeats those that the store refuses while it is busy. */
const ingest = async (): Promise<void> => {
  let [bytes, json, direct] = [0, { cpu: 0, bytes: 0 }, { cpu: 0, bytes: 0 }];
  let batch: CorpusLine[] = [];
  let count = 0;
  const route = routes.find((each) => each.path === '/loki/api/v1/push');
  const send = async (): Promise<void> => {
    const size = batch.reduce((sum, { line }) => sum + line.length, 0);
    const streams = streamsOf(batch);
    const isJson = count % (2 * BATCH) === 0;
    const body = Buffer.from(
      JSON.stringify({
        streams: streams.map(({ labels, entries }) => ({
          stream: labels,
          values: entries.map(({ us, line }) => [`${us}000`, line]),
        })),
      }),
    );
    const { cpu } = await timed(async () => {
      const headers = { 'content-type': 'application/json' };
      if (!isJson) await store.append(streams);
      else while ((await route?.receive({ path: '/loki/api/v1/push', headers, body }))?.status === 429);
    });
    const to = isJson ? json : direct;
    to.cpu += cpu;
    to.bytes += size;
    bytes += size;
    batch = [];
  };
  for (const each of writeCorpus(random, now - DAY_MS, (DAY_MS - 60_000) / LINES)) {
    batch.push({ ...each, line: each.line + traceOf(each.at) });
    count += 1;
    if (batch.length === BATCH) await send();
    if (count >= LINES) break;
  }
  await store.flushed();
  const rate = ({ cpu, bytes: size }: typeof json): string => `${(size / cpu / 1e6).toFixed(0)} MB/s`;
  const lineBytes = bytes / LINES;
  const perSecond = direct.bytes / lineBytes / direct.cpu;
  figure(
    'receiving',
    `${rate(direct)} per core (${Math.round(perSecond / 1000)},000 lines/s), ${rate(json)} from Loki’s JSON on; one thread`,
  );
};

const measureSize = (): void => {
  const sum = (of: (each: (typeof store.segments)[number]) => number): number =>
    store.segments.reduce((total, each) => total + of(each), 0);
  const [bytes, size, index, lines] = [
    sum(({ bytes: own }) => own),
    sum(({ size: own }) => own),
    sum(({ filterBytes }) => filterBytes),
    sum(({ lines: own }) => own),
  ];
  const ratio = bytes / (size - index);
  note(
    'size',
    '≥ 8 times smaller, the index ≤ 10% of it',
    `${ratio.toFixed(1)} times (${(size / lines).toFixed(1)} of ${(bytes / lines).toFixed(0)} bytes per line), index ${((100 * index) / (size - index)).toFixed(1)}%`,
    ratio >= 8 && index <= 0.1 * (size - index),
  );
};

const query = (expression: string, service: LogsService = reads, signal = never) =>
  service.query({ ...range, expression, limit: 10, newestFirst: true, stepMs: DAY_MS }, signal);

const measureNeedles = async (): Promise<void> => {
  const files = store.segments.length;
  const stored = Math.max(...store.segments.map(({ to }) => to)) / 1000;
  const times: number[] = [];
  let [read, chunks, missed] = [0, 0, 0];
  for (const { id, at } of traceIds.slice(0, 300)) {
    if (at >= stored) continue; // in memory
    const expression = `{job=~".+"} |= "${id}"`;
    const { result, ms } = await timed(() =>
      reads.query(
        { from: range.from, to: stored, expression, limit: 10, newestFirst: true, stepMs: 1 },
        never,
      ),
    );
    times.push(ms);
    if (result.type !== 'lines' || result.lines.length !== 1) missed += 1;
    read += result.stats.readChunks;
    chunks += result.stats.chunks;
  }
  const absent: number[] = [];
  for (let i = 0; i < 100; i += 1) {
    const expression = `{job=~".+"} |= "${String(i).padStart(32, 'fedcba9876543210')}"`;
    const { ms } = await timed(() =>
      reads.query(
        { from: range.from, to: stored, expression, limit: 10, newestFirst: true, stepMs: 1 },
        never,
      ),
    );
    absent.push(ms);
  }
  const [p50, p99] = [quantile(times, 0.5), quantile(times, 0.99)];
  const lines = store.segments.reduce((sum, segment) => sum + segment.lines, 0);
  const perFile = quantile(absent, 0.5) / files;
  const day = (86_400_000 / lines) * files * perFile + p50;
  note(
    'finding an id',
    'none is missed, ≤ 0.5% of chunks read',
    `in ${lines.toLocaleString('en')} lines on disk: p50 ${p50.toFixed(1)} ms, p99 ${p99.toFixed(1)} ms, ${((100 * read) / chunks).toFixed(2)}% of chunks read, ${missed} missed. Each file takes ${perFile.toFixed(2)} ms, so that 86 million lines would take ${day.toFixed(0)} ms`,
    missed === 0 && read / chunks <= 0.005,
  );
};

const measureGrep = async (): Promise<void> => {
  const rates: string[] = [];
  for (const filter of [
    '|= "recycled; write=1"',
    '|= "10.0.3.77"',
    '|= "fully absent words"',
    '|~ "epoch=[0-9]+, leaderId=2"',
    '|~ "(?i)(timeout|deadlock) .*[0-9]{3}"',
  ]) {
    const expression = `sum(count_over_time({job=~".+"} ${filter} [1d]))`;
    const runs = [await timed(() => query(expression)), await timed(() => query(expression))];
    const rate = Math.max(...runs.map(({ result, cpu }) => result.stats.bytes / cpu / 1e9));
    rates.push(`\`${filter}\` ${rate.toFixed(2)}`);
  }
  const stop = new AbortController();
  const running = query('sum(count_over_time({job=~".+"} |~ "[a-z]+=[0-9]+.*x$" [1d]))', reads, stop.signal);
  setTimeout(() => stop.abort(), 30);
  const since = performance.now();
  const isStopped = await running.then(
    () => false,
    () => true,
  );
  const cancelled = performance.now() - since - 30;
  note(
    'searching',
    'stopped in ≤ 50 ms',
    `GB/s: ${rates.join(', ')}; stopped after ${cancelled.toFixed(0)} ms${isStopped ? '' : ' (it was done before)'}`,
    cancelled <= 50,
  );
  const evil = ['(x+x+)+y', '(a|b|ab)*c', '(.*)(.*)(.*)(.*)[^x]y'].map(
    (pattern) => `{job="evil"} |~ "${pattern}"`,
  );
  const line = `${'ab'.repeat(1000)}${'x'.repeat(2000)}`;
  await store.append([
    { labels: { job: 'evil' }, entries: [{ us: now * 1000 - 1, ns: 0, line, metadata: {} }] },
  ]);
  const longest: number[] = [];
  for (const expression of evil) longest.push((await timed(() => query(expression))).cpu * 1000);
  note(
    'hostile searches',
    'no regular expression blocks for more than 100 ms',
    `the worst of ${evil.length} took ${Math.max(...longest).toFixed(0)} ms for a line of 4000 characters`,
    Math.max(...longest) <= 100,
  );
};

/** The share of lines whose pattern has exactly the lines of their template. */
const measurePatterns = async (): Promise<void> => {
  const results: string[] = [];
  let [least, cpu, total] = [1, 0, 0];
  for (const system of Object.keys(SYSTEMS)) {
    const lines: CorpusLine[] = [];
    for (const each of writeCorpus(new Random(99), now, 1)) {
      if (each.system === system) lines.push(each);
      if (lines.length === 20_000) break;
    }
    const record = encodeRecord([
      { labels: {}, entries: lines.map(({ at, line }) => ({ us: at * 1000, ns: 0, line, metadata: {} })) },
    ]);
    const head = new Head();
    const found = await timed(() => {
      head.add(record);
      return findPatterns(head.shapes);
    });
    cpu += found.cpu;
    total += lines.length;
    const clusterOf = new Map(
      found.result.flatMap(({ shapes }, i) => shapes.map((shape) => [shape, i] as const)),
    );
    const places = lines.map((_, i) => i);
    const byCluster = Map.groupBy(places, (i) => clusterOf.get(head.shape[i] ?? -1));
    let right = 0;
    for (const own of Map.groupBy(places, (i) => lines[i]?.template).values()) {
      const clusters = new Set(own.map((i) => clusterOf.get(head.shape[i] ?? -1)));
      const [first] = clusters;
      if (clusters.size === 1 && byCluster.get(first)?.length === own.length) right += own.length;
    }
    least = Math.min(least, right / lines.length);
    results.push(`${system} ${(right / lines.length).toFixed(3)}`);
  }
  note(
    'patterns',
    'grouping accuracy ≥ 0.95 with one configuration',
    `${results.join(', ')}; ${Math.round(total / cpu / 1000)},000 lines/s. The lines are our own, so real logs may do worse`,
    least >= 0.95,
  );
};

const MESSAGES = [
  'ERROR disk %d of volume group data reports unreadable sectors',
  'ERROR checksum mismatch in segment %d while replaying the log',
  'ERROR certificate of peer %d has expired',
  'ERROR clock went backwards by %d ms, leases are void',
  'ERROR out of file descriptors after %d connections',
];

const measureNovelty = async (): Promise<void> => {
  let isFirst = 0;
  const delays: number[] = [];
  for (const [i, message] of MESSAGES.entries()) {
    const at = Date.now();
    const line = `${new Date(at).toISOString()} ${message.replace('%d', String(100 + i))}`;
    await store.append([
      { labels: { job: 'kafka', node: 'n3' }, entries: [{ us: at * 1000, ns: 0, line, metadata: {} }] },
    ]);
    const { result, ms } = await timed(() =>
      reads.novelties(null, { from: Date.now() - 300_000, to: Date.now() + 1 }, never),
    );
    const rank = result.findIndex(({ example }) => example === line);
    if (rank >= 0 && rank < i + 3) isFirst += 1; // the earlier ones are still new
    delays.push(ms);
  }
  let falseNews = 0;
  const windows = 48;
  for (let i = 1; i <= windows; i += 1) {
    const to = now - 60_000 - (i * DAY_MS) / 2 / windows;
    const found = await reads.novelties(null, { from: to - DAY_MS / 2 / windows, to }, never);
    falseNews += found.filter(({ reason }) => reason === 'new').length;
  }
  const nodes = 9;
  note(
    'what is new',
    'a new error is among the first 3 after ≤ 5 s, ≤ 1 false one per node and day',
    `${isFirst} of ${MESSAGES.length}, after ${Math.max(...delays).toFixed(0)} ms at most; ${((2 * falseNews) / nodes).toFixed(2)} false ones per node and day, after half a day`,
    isFirst === MESSAGES.length && (2 * falseNews) / nodes <= 1,
  );
};

try {
  await ingest();
  measureSize();
  await measureNeedles();
  await measureGrep();
  await measurePatterns();
  await measureNovelty();
  const replicated = await measureReplicatedLog(SEEDS);
  const all = [...findings, ...replicated];
  const missed = all.filter(({ isReached }) => !isReached).map(({ subject }) => subject);
  const shortfall = missed.length === 0 ? '' : ` Missed: ${missed.join('; ')}.`;
  console.log(
    `${all.length - missed.length} of ${all.length} goals are reached.${shortfall}\n\n## Log lines\n`,
  );
  console.log(
    `${LINES.toLocaleString('en')} lines of ZooKeeper, etcd, Kafka and PostgreSQL over a day, generated with parameters that don’t repeat. Rates are by CPU time, which takes longer while others use the machine: its load was ${loadavg()[0]?.toFixed(0)}.\n`,
  );
  console.log(`${table(findings)}\n\n${figures.join('\n')}`);
  console.log(
    '\n## The replicated log\n\nThe sample cluster’s Raft with 3 to 7 members and the real monitor, in simulated time. The truth comes from the members’ journals. A conflict is certain only once the new leader has committed an entry, and is shown only while the member responds. Consul and Nomad report only their last entry’s term; for the other built-in systems, nothing is predicted.\n',
  );
  console.log(table(replicated));
  process.exitCode = missed.length === 0 ? 0 : 1;
} finally {
  await store.close();
  await rm(folder, { recursive: true });
}
