import { randomUUID } from 'node:crypto';
import { appendFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { uptime } from 'node:os';
import path from 'node:path';

import { z } from 'zod';

import { arrivesFromMonitor, begin, conditionsBody, GOOD_CONDITIONS, isLost } from '#demo/conditions.ts';
import { DISK_BYTES, freeBytes } from '#demo/disk.ts';
import { openJournal } from '#demo/journal.ts';
import type { Effects, Json, Machine } from '#demo/machine.ts';
import { createMemberMetrics } from '#demo/member-metrics.ts';
import { Pauses } from '#demo/pauses.ts';
import { createPaxos } from '#demo/paxos/paxos.ts';
import { createRaft } from '#demo/raft/raft.ts';
import { heartbeatOf, statusOf } from '#demo/statement.ts';
import { createPeerCalls } from '#demo/peer-calls.ts';
import { contextOf, createTelemetry } from '#demo/telemetry.ts';
import type { TraceContext } from '#demo/telemetry.ts';
import { createTransport, parseBatch } from '#demo/transport.ts';

/** Runs one member of a group as a process: connects the pure state machine to a journal, a clock and a socket. */
const identity = z
  .object({
    id: z.string(),
    group: z.string(),
    protocol: z.enum(['raft', 'paxos']),
    port: z.int(),
    host: z.string(),
    dir: z.string(),
    peers: z.record(z.string(), z.int()),
    heartbeatMs: z.number(),
    electionMs: z.object({ min: z.number(), max: z.number() }),
  })
  .parse(JSON.parse(process.env.QUORATE_DEMO_MEMBER ?? 'null'));
const writeBody = z.object({ value: z.string() });

const TICK_MS = 20;
const SLOW_WRITE_MS = 500;
const WRITE_WAIT_MS = 900;
const MAX_BODY_BYTES = 8 * 1024 * 1024;

const life = { id: identity.id, incarnation: randomUUID(), startedAt: new Date().toISOString() };
const journal = openJournal(identity.dir);
const metrics = createMemberMetrics(identity.protocol);
let conditions = GOOD_CONDITIONS;
/** The last step, if its records couldn't be written to disk. */
let unwritten: {
  readonly effects: Effects;
  readonly trace: TraceContext | null;
  readonly error: string;
} | null = null;
/** When the disk stalled; null: it works. */
let stalledAt: number | null = null;
let beats = 0;
let requests = 0;
const waiting = new Map<string, (answer: Effects['answers'][number]) => void>();

const machine: Machine = (identity.protocol === 'raft' ? createRaft : createPaxos)({
  id: identity.id,
  peers: Object.keys(identity.peers),
  random: Math.random,
  heartbeatMs: identity.heartbeatMs,
  electionMs: identity.electionMs,
});
const now = (): number => performance.now();
const pauses = new Pauses(now());

const telemetry = createTelemetry(identity.id, () => conditions.clockAheadMs);
const calls = createPeerCalls(telemetry, identity.group, identity.host, identity.peers);

const transport = createTransport(
  identity.id,
  Object.fromEntries(Object.entries(identity.peers).map(([id, port]) => [id, `${identity.host}:${port}`])),
  (to) => conditions.cuts.some((cut) => cut.peer === to && cut.to) || isLost(conditions),
  calls.lost,
);

const send = (to: string, body: Json): void => {
  if (conditions.delayMs === 0) transport.send(to, body);
  else setTimeout(() => transport.send(to, body), conditions.delayMs);
};
const NO_SPACE = 'ENOSPC';
const write = (records: Effects['records']): void => {
  if (freeBytes(conditions, Date.now()) === 0)
    throw Object.assign(new Error(`${NO_SPACE}: no space left on device, write`), { code: NO_SPACE });
  const began = now();
  journal.append(records);
  const ms = Math.round(now() - began);
  if (ms >= SLOW_WRITE_MS) telemetry.log('WARN', `slow disk: fdatasync of the journal took ${ms} ms`);
};

const logEvent = ({ kind, detail }: Effects['events'][number]): void => {
  const { term, leader, lost, reason } = detail;
  if (kind === 'became-leader') telemetry.log('INFO', `became leader in term ${String(term)}`);
  else if (kind === 'stepped-down')
    telemetry.log('WARN', `stepped down as leader of term ${String(term)}: ${String(reason)}`);
  else if (kind === 'election-started')
    telemetry.log(
      'WARN',
      `${typeof lost === 'string' ? `leader ${lost} is silent` : 'there is no leader'}: election for term ${String(term)} started`,
    );
  else if (leader !== identity.id)
    telemetry.log('INFO', `follows leader ${String(leader)} in term ${String(term)}`);
};

/**
 * Safety depends on the order: write to disk first, then send. If the disk is full, `step` retries later.
 * @param trace the request that caused the step
 */
const apply = (effects: Effects, trace: TraceContext | null): void => {
  const earlier = unwritten;
  unwritten = null;
  try {
    if (effects.records.length > 0) write(effects.records);
  } catch (cause) {
    if (!(cause instanceof Error && 'code' in cause && cause.code === NO_SPACE)) throw cause;
    unwritten = { effects, trace, error: cause.message };
    if (earlier === null) telemetry.log('ERROR', `can't write to the journal: ${cause.message}`, trace);
    return;
  }
  if (earlier !== null) telemetry.log('INFO', 'writes to the journal again');
  for (const { to, body } of effects.messages)
    send(to, trace === null ? body : calls.traced(to, body, trace));
  for (const answer of effects.answers) {
    waiting.get(answer.request)?.(answer);
    waiting.delete(answer.request);
  }
  for (const event of effects.events) {
    logEvent(event);
    appendFileSync(
      path.join(identity.dir, 'events.jsonl'),
      `${JSON.stringify({ at: Date.now(), node: identity.id, kind: event.kind, ...event.detail })}\n`,
    );
  }
};

/** Suspends the machine until its last step is on disk. Its peers see a silent member. */
const step = (take: () => Effects, trace: TraceContext | null = null): void => {
  if (unwritten !== null) apply(unwritten.effects, unwritten.trace);
  if (unwritten === null) apply(take(), trace);
};

const json = (response: ServerResponse, status: number, body: unknown): void => {
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
};
const bodyOf = async (request: IncomingMessage): Promise<string> => {
  const parts: Buffer[] = [];
  let bytes = 0;
  for await (const part of request) {
    const chunk = Buffer.from(part as Uint8Array); // chunks are bytes unless an encoding is set
    bytes += chunk.length;
    if (bytes > MAX_BODY_BYTES) throw new Error(`the body is longer than ${MAX_BODY_BYTES} bytes`);
    parts.push(chunk);
  }
  return Buffer.concat(parts).toString();
};

const onPeer = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
  const { from, messages } = parseBatch(await bodyOf(request));
  response.writeHead(204).end();
  if (conditions.cuts.some((cut) => cut.peer === from && cut.from)) return;
  for (const message of messages) {
    if (isLost(conditions)) continue;
    const call = calls.received(from, message);
    step(() => machine.receive(from, message, now()), call);
    call?.end(unwritten?.error ?? null);
  }
};

const onWrite = async (key: string, request: IncomingMessage, response: ServerResponse): Promise<void> => {
  const span = telemetry.start('PUT /kv/:key', 'server', contextOf(request.headers.b3));
  const { value } = writeBody.parse(JSON.parse(await bodyOf(request)));
  const id = `w${(requests += 1)}`;
  const answered = new Promise<Effects['answers'][number]>((resolve) => waiting.set(id, resolve));
  const late = setTimeout(() => {
    waiting.get(id)?.({
      request: id,
      ok: false,
      value: 'no majority answered in time: the outcome is unknown',
      leader: null,
    });
    waiting.delete(id);
  }, WRITE_WAIT_MS);
  const began = now();
  // A write waits behind the stalled sync until its time is up. Heartbeats need no disk, so the leader stays.
  if (stalledAt === null || machine.status(began).state !== 'leader')
    step(() => machine.propose(id, { key, value }, now()), span);
  const answer = await answered;
  clearTimeout(late);
  // A client that learns of another leader only has to ask there.
  const isRedirect = answer.leader !== null && answer.leader !== identity.id;
  const status = answer.ok ? 200 : isRedirect ? 409 : 503;
  if (answer.ok)
    telemetry.log(
      'DEBUG',
      `committed ${key} as entry ${String(answer.value)} in ${Math.round(now() - began)} ms`,
      span,
    );
  else
    telemetry.log(
      isRedirect ? 'INFO' : 'ERROR',
      `refused to write ${key}: ${String(answer.value)}, ${isRedirect ? `the leader is ${answer.leader}` : 'no other leader is known'}`,
      span,
    );
  span.end(status === 503 ? String(answer.value) : null, { 'http.response.status_code': status });
  json(response, status, { ok: answer.ok, value: answer.value, leader: answer.leader });
};

const onRead = (key: string, request: IncomingMessage, response: ServerResponse): void => {
  const span = telemetry.start('GET /kv/:key', 'server', contextOf(request.headers.b3));
  json(response, 200, { key, value: machine.read(key) });
  span.end(null, { 'http.response.status_code': 200 });
};

const onConditions = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
  if (request.headers['x-demo-token'] !== process.env.QUORATE_DEMO_TOKEN)
    return json(response, 403, { error: 'the token is wrong' });
  conditions = conditionsBody.parse(JSON.parse(await bodyOf(request)));
  stalledAt = conditions.isDiskStalled ? (stalledAt ?? now()) : null;
  response.writeHead(204).end();
  if (!conditions.isJournalDamaged) return;
  // As a real server, it tells nobody but its log.
  telemetry.log(
    'ERROR',
    'checksum mismatch in the last record of journal.jsonl, exiting to protect the data',
  );
  await telemetry.flush();
  process.exit(1);
};

const serve = async (request: IncomingMessage, response: ServerResponse): Promise<void> => {
  const at = (request.url ?? '/').split('?')[0] ?? '/';
  if (request.method === 'POST' && at === '/peer') return onPeer(request, response);
  if (request.method === 'POST' && at === '/admin/conditions') return onConditions(request, response);
  await begin(conditions, response);
  const key = /^\/kv\/([\w-]{1,100})$/.exec(at)?.[1];
  if (key !== undefined) {
    const client = String(request.headers['x-demo-client'] ?? '');
    if (conditions.cuts.some((cut) => cut.peer === client)) return; // no response
    if (request.method === 'PUT') return onWrite(key, request, response);
    return onRead(key, request, response);
  }
  const isMonitor = String(request.headers['user-agent'] ?? '').includes('Quorate');
  if (isMonitor && !(await arrivesFromMonitor(() => conditions, response))) return;
  if (at === '/heartbeat') return json(response, 200, heartbeatOf(life, (beats += 1)));
  if (at === '/health') return json(response, 200, { status: 'ok', node: identity.id });
  if (at === '/status')
    return json(response, 200, {
      ...statusOf(life, identity.group, machine, now()),
      machineUptimeMs: Math.round(uptime() * 1000),
      longestPauseMs: Math.round(pauses.longestMs(now())),
      syncMs: stalledAt === null ? 0 : Math.round(now() - stalledAt),
      storageError: unwritten?.error ?? null,
      diskFreeBytes: freeBytes(conditions, Date.now()),
      diskSizeBytes: DISK_BYTES,
    });
  if (at === '/metrics') {
    const text = await metrics.text(machine.status(now()));
    response.writeHead(200, { 'content-type': metrics.contentType }).end(text);
    return;
  }
  json(response, 404, { error: 'not found: try /status, /heartbeat, /health, /metrics or /kv/<key>' });
};

const server = createServer((request, response) => {
  serve(request, response).catch((cause: unknown) => {
    if (!response.headersSent)
      json(response, 400, { error: cause instanceof Error ? cause.message : String(cause) });
  });
});
server.keepAliveTimeout = 600_000;

const stop = (): void => {
  transport.close();
  server.closeAllConnections();
  process.exit(0);
};
process.stdin.on('end', stop).on('error', stop).resume();
process.on('SIGTERM', stop);

machine.restore(journal.records, now());
telemetry.log('INFO', `started with ${journal.records.length} records in the journal`);
server.listen(identity.port, identity.host, () => {
  console.log(JSON.stringify({ ready: true, port: identity.port }));
  setInterval(() => {
    pauses.tick(now());
    step(() => machine.tick(now()));
  }, TICK_MS);
});
