import { randomUUID } from 'node:crypto';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

import { Counter, Histogram, Registry } from 'prom-client';
import type { OpenMetricsContentType } from 'prom-client';
import { z } from 'zod';

import { arrivesFromMonitor, begin, conditionsBody, GOOD_CONDITIONS, isLost } from '#demo/conditions.ts';
import { answerOf, nameLeader, untilStarted } from '#demo/starting.ts';
import { heartbeatOf } from '#demo/statement.ts';
import { b3Of, contextOf, createTelemetry } from '#demo/telemetry.ts';
import type { TraceContext } from '#demo/telemetry.ts';

/**
 * A stateless service in the sample cluster: takes orders at a steady rate, writes each to both groups, follows their
 * leaders and exports the outcomes as metrics. One service asks the other for its stock first.
 */
const identity = z
  .object({
    id: z.string(),
    port: z.int(),
    host: z.string(),
    zone: z.string(),
    hostLabel: z.string(),
    writesPerSecond: z.number().positive(),
    /** The members of each group, and the `host:port` of each member. */
    targets: z.record(z.string(), z.record(z.string(), z.string())),
    /** The service that knows the stock; null: this one. */
    stock: z.object({ node: z.string(), address: z.string() }).nullable(),
  })
  .parse(JSON.parse(process.env.QUORATE_DEMO_SERVICE ?? 'null'));
const writeAnswer = z.object({ leader: z.string().nullable() });

const WRITE_TIMEOUT_MS = 1000;
const KEYS = 50;

const life = { id: identity.id, incarnation: randomUUID(), startedAt: new Date().toISOString() };
const stopping = new AbortController();
let conditions = GOOD_CONDITIONS;
let beats = 0;
const telemetry = createTelemetry(identity.id, () => conditions.clockAheadMs);

/** OpenMetrics has exemplars, which lead from a bucket to a trace. */
const registry = new Registry<OpenMetricsContentType>();
registry.setContentType(Registry.OPENMETRICS_CONTENT_TYPE);
const requests = new Counter({
  name: 'service_requests_total',
  help: 'Writes to a group, by outcome.',
  labelNames: ['target', 'outcome'],
  registers: [registry],
});
const durations = new Histogram<'target' | 'trace_id' | 'span_id'>({
  name: 'service_request_duration_seconds',
  help: 'Time until a write was answered, redirects included.',
  labelNames: ['target'],
  enableExemplars: true,
  registers: [registry],
});

const isCut = (peer: string): boolean =>
  conditions.cuts.some((cut) => cut.peer === peer && (cut.to || cut.from));

type Outcome = 'ok' | 'refused' | 'error' | 'timeout';
interface Peer {
  readonly node: string;
  readonly address: string;
  readonly service: string;
}

const causeOf = (error: unknown): string =>
  error instanceof Error && error.cause instanceof Error && 'code' in error.cause
    ? String(error.cause.code)
    : String(error);

/** Sends a request as part of a trace. `value` makes it a write. */
const call = async (
  { node, address, service }: Peer,
  path: string,
  value: string | null,
  signal: AbortSignal,
  trace: TraceContext,
): Promise<{ readonly outcome: Outcome; readonly body: unknown }> => {
  const url = new URL(path, `http://${address}`);
  const method = value === null ? 'GET' : 'PUT';
  const span = telemetry.start(`${method} ${path.replace(/[^/]+$/, ':key')}`, 'client', trace, {
    'http.request.method': method,
    'url.full': url.href,
    'server.address': url.hostname,
    'server.port': Number(url.port),
    'peer.service': service,
  });
  try {
    if (isCut(node) || isLost(conditions)) {
      await sleep(WRITE_TIMEOUT_MS, undefined, { signal }); // a lost message gets no response
      throw new Error('timeout');
    }
    const response = await fetch(url, {
      method,
      headers: { 'content-type': 'application/json', 'x-demo-client': identity.id, b3: b3Of(span) },
      ...(value === null ? {} : { body: JSON.stringify({ value }) }),
      redirect: 'manual',
      signal,
    });
    const body: unknown = await response.json().catch(() => null);
    span.end(response.status < 500 ? null : `HTTP ${response.status}`, {
      'http.response.status_code': response.status,
    });
    return { outcome: response.ok ? 'ok' : 'refused', body };
  } catch (error) {
    const isLate = signal.aborted || (error instanceof Error && error.message === 'timeout');
    const cause = isLate ? 'timeout' : causeOf(error);
    span.end(cause, { 'error.type': cause });
    if (!stopping.signal.aborted)
      telemetry.log('WARN', `${method} ${path} on ${node} failed: ${cause}`, span);
    return { outcome: isLate ? 'timeout' : 'error', body: null };
  }
};

/** Writes to one group, whose leader it remembers. */
const createWriter = (target: string, members: Readonly<Record<string, string>>) => {
  const names = Object.keys(members);
  let leader = names[0] ?? '';
  return async (count: number, trace: TraceContext): Promise<Outcome> => {
    const stop = durations.startTimer({ target }, { trace_id: trace.traceId, span_id: trace.spanId });
    const signal = AbortSignal.any([AbortSignal.timeout(WRITE_TIMEOUT_MS), stopping.signal]);
    let outcome: Outcome = 'error';
    for (let redirects = 0; redirects < 3 && !signal.aborted; redirects++) {
      const chosen = leader;
      const answer = await call(
        { node: chosen, address: members[chosen] ?? '', service: target },
        `/kv/${identity.id}-${count % KEYS}`,
        String(count),
        signal,
        trace,
      );
      outcome = answer.outcome;
      if (outcome === 'ok') break;
      const named = writeAnswer.safeParse(answer.body).data?.leader ?? chosen;
      leader =
        named in members && named !== chosen
          ? named
          : (names[(names.indexOf(chosen) + 1) % names.length] ?? chosen);
    }
    if (stopping.signal.aborted) return outcome;
    stop();
    requests.inc({ target, outcome });
    return outcome;
  };
};

/** Asks the other service how much there is of an item. */
const askStock = async (count: number, trace: TraceContext): Promise<Outcome> => {
  if (identity.stock === null) return 'ok';
  const path = `/stock/${identity.stock.node}-${count % KEYS}`;
  const signal = AbortSignal.any([AbortSignal.timeout(WRITE_TIMEOUT_MS), stopping.signal]);
  return (await call({ ...identity.stock, service: 'stock' }, path, null, signal, trace)).outcome;
};

/** Takes orders at a steady rate. A new one starts on time even if an earlier one is in flight. */
const takeOrders = async (): Promise<void> => {
  const writers = Object.entries(identity.targets).map(
    ([target, members]) => [target, createWriter(target, members)] as const,
  );
  let count = 0;
  const order = async (): Promise<void> => {
    count += 1;
    const number = count;
    const began = performance.now();
    const span = telemetry.start(
      identity.stock === null ? 'POST /deliveries' : 'POST /orders',
      'server',
      null,
    );
    const outcomes = await Promise.all([
      askStock(number, span).then((outcome) => ['stock', outcome] as const),
      ...writers.map(async ([target, write]) => [target, await write(number, span)] as const),
    ]);
    if (stopping.signal.aborted) return;
    const failed = outcomes.flatMap(([target, outcome]) => (outcome === 'ok' ? [] : `${target}: ${outcome}`));
    span.end(failed.length === 0 ? null : failed.join(', '));
    if (failed.length > 0) telemetry.log('ERROR', `order ${number} failed: ${failed.join(', ')}`, span);
    else telemetry.log('INFO', `order ${number} taken in ${Math.round(performance.now() - began)} ms`, span);
  };
  const { targets, stock } = identity;
  await untilStarted(async () => {
    const groups = await Promise.all(
      Object.values(targets).map((members) => nameLeader(Object.values(members))),
    );
    return (
      groups.every((named) => named.includes(true)) &&
      (stock === null || (await answerOf(stock.address, '/health')) !== null)
    );
  });
  while (!stopping.signal.aborted) {
    void order();
    await sleep(1000 / identity.writesPerSecond, undefined, { signal: stopping.signal }).catch(
      () => undefined,
    );
  }
};

const json = (response: ServerResponse, status: number, body: unknown): void => {
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
};

const bodyOf = async (request: IncomingMessage): Promise<unknown> => {
  let text = '';
  for await (const chunk of request) {
    text += String(chunk);
    if (text.length > 65_536) throw new Error('the body is longer than 64 KiB');
  }
  return JSON.parse(text);
};

const setConditions = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
  if (request.headers['x-demo-token'] !== process.env.QUORATE_DEMO_TOKEN)
    return json(response, 403, { error: 'the token is wrong' });
  try {
    conditions = conditionsBody.parse(await bodyOf(request));
    response.writeHead(204).end();
  } catch (error) {
    json(response, 400, { error: String(error) });
  }
};

/** The members that can be read. One that doesn't answer becomes the last. */
const readable = Object.entries(identity.targets.kv ?? {});

/** Reads how much there is of an item, from the first member that answers. */
const onStock = async (item: string, request: IncomingMessage, response: ServerResponse): Promise<void> => {
  const span = telemetry.start('GET /stock/:key', 'server', contextOf(request.headers.b3));
  await begin(conditions, response);
  const signal = AbortSignal.timeout(WRITE_TIMEOUT_MS);
  for (const member of readable.slice()) {
    if (signal.aborted) break; // or one late answer would count as a failed request to each member
    const [node, address] = member;
    const { outcome, body } = await call({ node, address, service: 'kv' }, `/kv/${item}`, null, signal, span);
    if (outcome !== 'ok') {
      readable.push(...readable.splice(readable.indexOf(member), 1));
      continue;
    }
    span.end(null, { 'http.response.status_code': 200 });
    return json(response, 200, body);
  }
  span.end('no member of kv answers', { 'http.response.status_code': 503 });
  json(response, 503, { error: 'no member of kv answers' });
};

const serve = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
  const path = (request.url ?? '/').split('?')[0] ?? '/';
  if (request.method === 'POST' && path === '/admin/conditions') return setConditions(request, response);
  const item = /^\/stock\/([\w-]{1,100})$/.exec(path)?.[1];
  if (item !== undefined) return onStock(item, request, response);
  if (!(await arrivesFromMonitor(() => conditions, response))) return;
  await begin(conditions, response);
  if (path === '/heartbeat') return json(response, 200, heartbeatOf(life, (beats += 1)));
  if (path === '/health') return json(response, 200, { status: 'ok', node: identity.id });
  if (path === '/metrics') {
    const text = await registry.metrics();
    response.writeHead(200, { 'content-type': registry.contentType }).end(text);
    return;
  }
  json(response, 404, { error: 'not found: try /heartbeat, /health or /metrics' });
};
const server = createServer((request, response) => void serve(request, response));

const stop = (): void => {
  stopping.abort();
  server.close();
  server.closeAllConnections();
  process.exit(0);
};

process.stdin.on('end', stop).on('error', stop).resume();
process.on('SIGTERM', stop);
server.listen(identity.port, identity.host, () => {
  console.log(JSON.stringify({ ready: true, port: identity.port }));
  void takeOrders();
});
