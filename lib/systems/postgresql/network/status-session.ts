import { Socket } from 'node:net';

import { DatabaseError } from 'pg';
import type { Client } from 'pg';
import { z } from 'zod';

import { codeOf } from '#lib/model/code-of.ts';
import type { WireTarget } from '#lib/model/targets/probe-target.ts';
import type { Ms } from '#lib/model/time.ts';
import { ClientError } from '#lib/probes/client-attempt.ts';
import type { ProberOptions } from '#lib/probes/probe-result.ts';
import type { Session } from '#lib/probes/session-probe.ts';
import { createStatementGate } from '#lib/probes/statement-gate.ts';
import type { StatementGate } from '#lib/probes/statement-gate.ts';

import { pauseAfter, Sessions } from '../sessions.ts';
import { FILE_QUERIES, partQuery, PARTS, PING_QUERY, statusOf, statusQuery } from '../status.ts';
import type { Part } from '../status.ts';
import { StatusRefused } from './describe.ts';
import { isAlive, translated, waitAfter } from './errors.ts';
import { createPoolReader } from './pooler.ts';
import { logIn } from './session.ts';
import type { Place } from './session.ts';

const INSUFFICIENT_PRIVILEGE = '42501';

/** A message has a result for each of its statements. */
const valueOf = async (client: Client, query: string): Promise<unknown> =>
  [await client.query<{ value: unknown }>(query)].flat().at(-1)?.rows[0]?.value ?? null;

/** PgBouncer answers in the place of a server that it can't reach, so such an error is no sign of life. */
const explained = (cause: unknown): unknown => {
  if (!(cause instanceof DatabaseError)) return cause;
  const error = translated(cause);
  const isOurs = error instanceof ClientError && error.outcome === 'denied';
  if (cause.code === '08P01' && cause.routine === undefined)
    return new ClientError(isOurs ? 'denied' : 'unreachable', `PgBouncer says: ${cause.message}`);
  if (/^(?:28|3D)/.test(cause.code ?? '')) return error;
  return isAlive(cause) ? new StatusRefused(cause.message) : new ClientError('unreachable', cause.message);
};

const rethrow = (cause: unknown): never => {
  throw explained(cause);
};

/** A role that may not connect is refused like one with a wrong password. */
const rethrowLogin = (cause: unknown): never => {
  throw codeOf(cause) === INSUFFICIENT_PRIVILEGE ? translated(cause) : explained(cause);
};

/** Only an error of the connection ends the session. */
const unlessRefused = (cause: unknown): null => (waitAfter(cause) === null ? rethrow(cause) : null);

const readFiles = async (client: Client, gate: StatementGate, isPrimary: boolean): Promise<object> => {
  const read = (name: keyof typeof FILE_QUERIES): Promise<unknown> =>
    gate.pass(name, () => valueOf(client, FILE_QUERIES[name])).catch(unlessRefused);
  return {
    systemId: await read('systemId'),
    ...(isPrimary ? { wal: await read('wal') } : { timeline: await read('timeline') }),
  };
};

const ALL_PARTS = Object.keys(PARTS).filter((name): name is Part => name in PARTS);

/** The status is one statement, so one refusal fails all of it. Then each part is tried alone, to go on without those. */
const readStatus = (
  client: Client,
  gate: StatementGate,
  skipped: readonly Part[],
): Promise<{ value: unknown; refused: Part[] }> => {
  const send = async () => {
    const refused = ALL_PARTS.filter((part) => gate.holds(part));
    return { refused, value: await valueOf(client, statusQuery([...refused, ...skipped])) };
  };
  const sendInParts = async (cause: unknown) => {
    if (waitAfter(cause) !== 'absent') throw cause;
    for (const part of ALL_PARTS)
      await gate.pass(part, () => valueOf(client, partQuery(part))).catch(unlessRefused);
    return send();
  };
  return gate
    .pass(
      'status',
      () => send().catch(sendInParts),
      () => client.query(PING_QUERY),
    )
    .catch(rethrow);
};

const Glance = z.object({ pid: z.number(), primary: z.unknown(), sessions: Sessions.nullish() }).partial();

/** Logs in until the signal ends the session. */
const connect = async (
  place: Place,
  { connector }: ProberOptions,
  signal: AbortSignal,
  onSocket?: (socket: Socket) => void,
): Promise<Client> => {
  let close = (): void => undefined;
  signal.addEventListener('abort', () => close());
  const client = await logIn(place, connector, signal, (socket) => {
    close = () => void socket.destroy();
    onSocket?.(socket);
  });
  // PostgreSQL logs a client that leaves without saying so.
  const destroy = close;
  close = () => {
    void client.end();
    setImmediate(destroy);
  };
  return client;
};

/** Logs in to a server, to run the statements of an inspection. Each selects one value. */
export const openInspection = async (
  place: Place & Pick<WireTarget, 'statements'>,
  options: ProberOptions,
  signal: AbortSignal,
  onSocket: (socket: Socket) => void,
): Promise<Session> => {
  const client = await connect(place, options, signal, onSocket).catch(rethrowLogin);
  return {
    read: () => Array.fromAsync(place.statements ?? [], (each) => valueOf(client, each).catch(rethrow)),
    onClose: (closed) => void client.once('end', closed),
  };
};

/**
 * Logs in to a server, to read its status again and again.
 * @param signal ends the session
 * @param onInTheWay a statement of somebody else waits for this session to end
 */
export const openStatusSession = async (
  place: Place,
  options: ProberOptions,
  signal: AbortSignal,
  onSocket: (socket: Socket) => void,
  onInTheWay: () => void,
): Promise<Session> => {
  const { clock, connector } = options;
  const gate = createStatementGate(place, options, waitAfter);
  const client = await connect(place, options, signal, onSocket).catch(rethrowLogin);
  const { stream } = client.connection;
  if (stream instanceof Socket) connector.certificates.note(place.host, place.port, place.access, stream);
  const readPools = createPoolReader(
    () => connect({ ...place, database: 'pgbouncer' }, options, signal),
    // Whatever keeps us out of the console is likely to last.
    createStatementGate(place, { ...options, caller: undefined }, (cause) =>
      cause instanceof DatabaseError ? 'absent' : null,
    ),
    clock,
  );
  let files: object | undefined;
  let last: { readonly sessions: unknown; readonly until: Ms } | null = null;
  return {
    read: async () => {
      const kept = last !== null && clock.mono() < last.until ? { sessions: last.sessions } : null;
      const { value, refused } = await readStatus(client, gate, kept === null ? [] : ['sessions']);
      if (value === null)
        throw new StatusRefused(
          `the role ${client.user} lacks privileges; run GRANT pg_monitor TO ${client.user}`,
        );
      const { pid, primary, sessions } = Glance.parse(value);
      if (sessions != null) last = { sessions, until: clock.mono() + pauseAfter(sessions) };
      if (sessions?.isInTheWay === true) onInTheWay();
      files ??= await readFiles(client, gate, primary != null);
      // A pooler gives its clients a process id of its own.
      const isPooled = pid !== undefined && pid !== Reflect.get(client, 'processID');
      return statusOf({ ...value, ...kept }, files, refused, isPooled ? await readPools() : []);
    },
    onClose: (closed) => void client.once('end', closed),
  };
};
