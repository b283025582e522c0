import { execFile, execFileSync } from 'node:child_process';
import { copyFileSync, mkdirSync, readdirSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';

import { z } from 'zod';

import { freePort } from '#bench/harness/ports.ts';
import { startProduct } from '#bench/harness/product.ts';

import { KAFKA_TOPIC, onPath, sendWithPrograms } from './programs.ts';
import { spanAt } from './spans.mjs';
import { compareLines } from './stored-lines.ts';
import type { Delivery } from './stored-lines.ts';

/**
 * Sends spans and log lines with the real clients for Node.js, `logger`, `rsyslogd` and `kcat`, all unchanged, and compares
 * each with what Quorate has stored: `npm run prove -- senders [SPANS_AND_LINES]`. The older clients run on Node.js 20, from
 * `NODE_20` or the `PATH`. It fails if a sender isn't installed.
 */
const TOTAL = Number(process.argv[2] ?? 1_000_000);
const SPANS_PER_TRACE = 1000;
/** The share of the lines that each program sends, except over UDP. */
const PROGRAM_SHARE = 0.1;

const versionOf = (node: string): string =>
  execFileSync(node, ['--version'], { encoding: 'utf8' }).trim().slice(1);
const NODE_20 = [process.env.NODE_20 ?? [], onPath('node')]
  .flat()
  .find((node) => versionOf(node).startsWith('20.'));

const run = promisify(execFile);

/** The packages of both generations of OpenTelemetry's SDK, and the other clients. */
const OTHERS = [
  'zipkin@0.22',
  'zipkin-transport-http@0.22',
  'pino@9',
  'pino-loki@3',
  'winston@3',
  'winston-loki@6',
];
const EXPORTERS = ['http', 'proto', 'grpc'].map((name) => `@opentelemetry/exporter-trace-otlp-${name}`);
const LOG_EXPORTERS = ['http', 'proto'].map((name) => `@opentelemetry/exporter-logs-otlp-${name}`);
const GENERATIONS = {
  'SDK 2': {
    node: NODE_20,
    packages: [
      '@opentelemetry/api@1',
      '@opentelemetry/sdk-trace-base@2.12',
      '@opentelemetry/resources@2.12',
      '@opentelemetry/exporter-zipkin@2.12',
      '@opentelemetry/sdk-logs@0.223',
      ...LOG_EXPORTERS.map((name) => `${name}@0.223`),
      ...EXPORTERS.map((name) => `${name}@0.223`),
      ...OTHERS,
    ],
  },
  'SDK 3': {
    node: process.execPath,
    packages: [
      '@opentelemetry/api@1',
      '@opentelemetry/sdk-trace@3',
      '@opentelemetry/resources@3',
      '@opentelemetry/exporter-zipkin@3',
      '@opentelemetry/sdk-logs@3',
      ...LOG_EXPORTERS.map((name) => `${name}@0.302`),
      ...EXPORTERS.map((name) => `${name}@0.302`),
      ...OTHERS,
    ],
  },
} as const;

const folder = await mkdtemp(path.join(tmpdir(), 'senders-'));
const [httpPort, grpcPort] = [await freePort(), await freePort()];
const [syslogPort, kafkaPort] = [await freePort(), await freePort()];
const http = `http://127.0.0.1:${httpPort}`;
const CLIENTS: readonly (readonly [name: string, ...command: string[]])[] = [
  ['OTLP/HTTP, JSON', 'otel.mjs', 'http', `${http}/v1/traces`, 'none'],
  ['OTLP/HTTP, JSON, gzip', 'otel.mjs', 'http', `${http}/v1/traces`, 'gzip'],
  ['OTLP/HTTP, protobuf', 'otel.mjs', 'proto', `${http}/v1/traces`, 'none'],
  ['OTLP/HTTP, protobuf, gzip', 'otel.mjs', 'proto', `${http}/v1/traces`, 'gzip'],
  ['OTLP/gRPC', 'otel.mjs', 'grpc', `http://127.0.0.1:${grpcPort}`, 'none'],
  ['OTLP/gRPC, gzip', 'otel.mjs', 'grpc', `http://127.0.0.1:${grpcPort}`, 'gzip'],
  ['OpenTelemetry’s Zipkin exporter', 'otel.mjs', 'zipkin', `${http}/api/v2/spans`, 'none'],
  ['Zipkin’s client, version 2', 'zipkin.mjs', 'v2', `${http}/api/v2/spans`, ''],
  ['Zipkin’s client, version 1', 'zipkin.mjs', 'v1', `${http}/api/v1/spans`, ''],
];

/** Each with its share of the lines. Those for Loki send in intervals, so they get fewer. */
const LOGGERS: readonly (readonly [name: string, client: string, url: string, share: number])[] = [
  ['pino-loki', 'pino', http, 0.06],
  ['winston-loki, protobuf', 'winston', http, 0.02],
  ['winston-loki, JSON', 'winston-json', http, 0.02],
  ['OTLP/HTTP logs, JSON', 'otel', `${http}/v1/logs`, 0.1],
  ['OTLP/HTTP logs, protobuf', 'otel-proto', `${http}/v1/logs`, 0.1],
];

const value = z.record(z.string(), z.unknown());
const Trace = z.object({
  result: z.object({
    resourceSpans: z.array(
      z.object({
        scopeSpans: z.array(
          z.object({
            spans: z.array(
              z.object({
                spanId: z.string(),
                name: z.string(),
                kind: z.number(),
                startTimeUnixNano: z.string(),
                endTimeUnixNano: z.string(),
                attributes: z.array(z.object({ key: z.string(), value })),
                events: z.array(z.object({ name: z.string() })),
                status: z.object({ code: z.number().default(0) }),
              }),
            ),
          }),
        ),
      }),
    ),
  }),
});
type StoredSpan = z.infer<
  typeof Trace
>['result']['resourceSpans'][number]['scopeSpans'][number]['spans'][number];

/** Any value as a text, which is what Zipkin's model has. */
const textOf = (stored: Readonly<Record<string, unknown>> | undefined): string =>
  String(Object.values(stored ?? {})[0]);

const ns = ([second = 0, rest = 0]: readonly number[]): string =>
  String(BigInt(second) * 1_000_000_000n + BigInt(rest));

/** Whether a span is what the client recorded. Zipkin's client measures times itself. */
const isSame = (span: StoredSpan, number: number, second: number): boolean => {
  const { name, kind, start, end, attributes, isFailed, hasEvent } = spanAt(number, second);
  const stored = new Map(span.attributes.map(({ key, value: found }) => [key, found]));
  const hasAttributes = Object.entries(attributes).every(
    ([key, sent]) => textOf(stored.get(key)) === String(sent),
  );
  if (second === 0) return hasAttributes && span.name === name.toLowerCase(); // the client does that
  return (
    hasAttributes &&
    span.name === name &&
    span.kind === kind + 1 &&
    span.startTimeUnixNano === ns(start) &&
    span.endTimeUnixNano === ns(end) &&
    (span.status.code === 2) === isFailed &&
    (span.events.length === 1) === hasEvent
  );
};

const install = async (generation: string, packages: readonly string[]): Promise<void> => {
  const place = path.join(folder, generation);
  mkdirSync(place);
  await run('npm', ['install', '--no-audit', '--no-fund', '--silent', '--prefix', place, ...packages], {
    cwd: place,
  });
  const scripts = import.meta.dirname;
  for (const file of readdirSync(scripts).filter((name) => name.endsWith('.mjs')))
    copyFileSync(path.join(scripts, file), path.join(place, file));
};

const Sent = z.object({ second: z.number(), ids: z.array(z.string()) });

/** Reads back the traces that a client says it has sent. */
const compareSpans = async (url: string, output: string): Promise<Delivery> => {
  const { second, ids } = Sent.parse(JSON.parse(output));
  let [altered, found] = [0, 0];
  for (const id of ids) {
    const response = await fetch(`${url}/api/v3/traces/${id}`);
    const stored = response.ok ? Trace.parse(await response.json()).result.resourceSpans : [];
    const numbers = new Set<number>();
    for (const span of stored.flatMap(({ scopeSpans }) => scopeSpans.flatMap(({ spans }) => spans))) {
      const number = Number(textOf(span.attributes.find(({ key }) => key === 'number')?.value));
      numbers.add(number);
      if (!isSame(span, number, second)) altered += 1;
    }
    found += numbers.size;
  }
  const sent = ids.length * SPANS_PER_TRACE;
  return { sent, lost: sent - found, altered };
};

const isSameLine = (line: string, number: number): boolean => {
  const text = `line ${number} of ä€😀 "quoted"`;
  return line === text || line.includes(`${text} `) || line.includes(JSON.stringify(text)); // some add fields
};

const problems: string[] = [];

/** Prints a table with a row for each sender, and notes whatever falls short. */
const report = async (
  unit: string,
  rows: AsyncIterable<readonly [name: string, delivery: Delivery]>,
): Promise<void> => {
  let total = 0;
  console.log(`| sender | ${unit} | lost | altered |\n| --- | --: | --: | --: |`);
  for await (const [name, delivery] of rows) {
    if ('missing' in delivery) {
      problems.push(`${name}: not run, because ${delivery.missing}`);
      console.log(`| ${name} | not run | | |`);
      continue;
    }
    const { sent, lost, altered } = delivery;
    total += sent;
    if (lost !== 0 || altered > 0) problems.push(`${name}: ${unit} were lost or altered`);
    console.log(`| ${name} | ${sent} | ${lost} | ${altered} |`);
  }
  if (total < TOTAL) problems.push(`fewer than ${TOTAL.toLocaleString('en')} ${unit} were sent`);
  console.log(`\n${total.toLocaleString('en')} ${unit} were sent, and each was read back and compared.\n`);
};

const NO_NODE = { missing: 'Node.js 20 is neither on the `PATH` nor in `NODE_20`' };

/** Runs a client's script. @returns what it printed */
const runClient = async (node: string, generation: string, args: readonly string[]): Promise<string> => {
  const { stdout, stderr } = await run(node, args, { cwd: path.join(folder, generation), maxBuffer: 1e9 });
  if (stderr !== '') console.error(stderr.slice(0, 1000));
  return stdout;
};

const labelOf = (name: string, generation: string, node: string | undefined): string =>
  `${name}, ${generation}, Node.js ${node === undefined ? '20' : versionOf(node)}`;

async function* sendSpans(url: string) {
  const traces = String(Math.ceil(TOTAL / SPANS_PER_TRACE / CLIENTS.length / 2));
  for (const [generation, { node }] of Object.entries(GENERATIONS))
    for (const [name, script = '', kind = '', to = '', compression = ''] of CLIENTS) {
      const args = [script, kind, to, traces, String(SPANS_PER_TRACE), compression];
      const delivery =
        node === undefined ? NO_NODE : await compareSpans(url, await runClient(node, generation, args));
      yield [labelOf(name, generation, node), delivery] as const;
    }
}

async function* sendLines(url: string) {
  // They run at once, because most of them wait for their own timers.
  yield* await Promise.all(
    Object.entries(GENERATIONS).flatMap(([generation, { node }]) =>
      LOGGERS.map(async ([name, client, to, share]) => {
        const label = labelOf(name, generation, node);
        if (node === undefined) return [label, NO_NODE] as const;
        const service = `${client} ${generation}`;
        const count = Math.ceil(TOTAL * share);
        await runClient(node, generation, ['lines.mjs', client, to, service, String(count)]);
        return [label, await compareLines(url, `{service_name="${service}"}`, count, isSameLine)] as const;
      }),
    ),
  );
  yield* sendWithPrograms({ url, syslogPort, kafkaPort }, folder, Math.ceil(TOTAL * PROGRAM_SHARE));
}

try {
  for (const [generation, { packages }] of Object.entries(GENERATIONS)) await install(generation, packages);
  const product = await startProduct({
    command: ['--conditions=react-server', 'bench/harness/cluster/serve.ts'],
    config: JSON.stringify({
      listen_push: {
        http: [`127.0.0.1:${httpPort}`],
        grpc: [`127.0.0.1:${grpcPort}`],
        syslog: [`127.0.0.1:${syslogPort}`],
        kafka: [{ brokers: [`127.0.0.1:${kafkaPort}`], topics: [KAFKA_TOPIC] }],
      },
    }),
  });
  try {
    console.log('## Spans\n');
    await report('spans', sendSpans(product.url));
    console.log('## Log lines\n');
    await report('lines', sendLines(product.url));
  } finally {
    await product.stop();
  }
} finally {
  await rm(folder, { recursive: true, maxRetries: 5 });
}

if (problems.length > 0) console.log(`\n## Not shown\n\n${problems.map((each) => `- ${each}`).join('\n')}`);
process.exitCode = problems.length === 0 ? 0 : 1;
