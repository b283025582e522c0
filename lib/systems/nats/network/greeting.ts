import { once } from 'node:events';
import { isIP } from 'node:net';
import type { Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';

import { z } from 'zod';

import { codeOf } from '#lib/model/code-of.ts';
import type { Ms } from '#lib/model/time.ts';
import { ClientError, connect, exchange } from '#lib/probes/client-attempt.ts';
import type { Attempt } from '#lib/probes/client-attempt.ts';
import { perServer } from '#lib/runtime/network/per-server.ts';
import { secureOptions } from '#lib/runtime/network/secure-options.ts';
import { TurnedAway } from '#lib/systems/service/client-errors.ts';

const Info = z.object({
  auth_required: z.boolean().default(false),
  tls_required: z.boolean().default(false),
  tls_available: z.boolean().default(false),
  tls_verify: z.boolean().default(false),
  domain: z.string().optional(),
  cluster: z.string().optional(),
});

/** A connection that is ready for a login. */
export interface Greeted {
  readonly socket: Socket;
  readonly info: z.infer<typeof Info>;
  /** What the server has sent so far. */
  readonly bytes: Buffer;
}

/** A server with `handshake_first` doesn't greet before TLS, and logs a client that waits for longer than 2 s. */
const LISTEN_MS: Ms = 1000;

export const FULL = 'max_connections is reached';
export const FULL_REPLY = 'maximum connections exceeded';
/** A server that is full says so right after its greeting, in place of a TLS handshake. */
const NO_TLS_RECORD = /^ERR_SSL_(?:WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG)/;

const habitOf = perServer(
  (_connector, _host: string, _port: number): { isTlsFirst?: boolean | undefined } => ({}),
);

const infoIn = (bytes: Buffer): Omit<Greeted, 'socket'> | null => {
  const end = bytes.indexOf('\r\n');
  if (end < 0) return null;
  try {
    return { info: Info.parse(JSON.parse(bytes.toString('utf8', 0, end).replace(/^INFO /, ''))), bytes };
  } catch {
    throw new ClientError('denied', 'it isn’t the client port of a NATS server');
  }
};

const hear = async (socket: Socket): Promise<Greeted> => ({
  socket,
  ...(await exchange(socket, '', infoIn)),
});

const upgrade = async ({ target, connector, signal }: Attempt, plain: Socket): Promise<Socket> => {
  const { host, port, access } = target;
  const name = isIP(host) === 0 ? { servername: host } : {};
  const socket = connectTls({ socket: plain, host, ...name, ...secureOptions(access) });
  await once(
    socket.on('error', () => undefined),
    'secureConnect',
    { signal },
  );
  connector.certificates.note(host, port, access, socket);
  return socket;
};

/** Until a server has greeted, its silence may mean that it waits for TLS. */
const hearFirst = async (attempt: Attempt): Promise<Greeted> => {
  const { target, connector } = attempt;
  const habit = habitOf(connector, target.host, target.port);
  // What accepts connections and never greets may be any program, so that proves no outage.
  let isHeard = habit.isTlsFirst !== undefined;
  const keepOpen: Attempt['keepOpen'] = (keep) =>
    attempt.keepOpen?.(() => {
      const kept = keep();
      return kept && { ...kept, isUnreached: !isHeard };
    });
  try {
    let socket = await connect({ ...attempt, keepOpen });
    const isSilent =
      habit.isTlsFirst ??
      (await once(socket, 'readable', { signal: AbortSignal.timeout(LISTEN_MS) }).then(
        () => false,
        () => !socket.destroyed,
      ));
    if (isSilent) socket = await upgrade(attempt, socket);
    const greeted = await hear(socket);
    habit.isTlsFirst = isSilent;
    isHeard = true;
    return greeted;
  } catch (cause) {
    // It may come back with other settings.
    habit.isTlsFirst = undefined;
    throw cause;
  }
};

/** Connects, and agrees on TLS if the server offers it. It sends no credentials. */
export const greet = async (attempt: Attempt): Promise<Greeted> => {
  const { tls, authorization } = attempt.target.access;
  const greeted = await hearFirst(attempt);
  const { socket, info } = greeted;
  if (greeted.bytes.includes(FULL_REPLY)) throw new TurnedAway(FULL);
  if ('encrypted' in socket) return greeted;
  if (info.tls_verify && info.tls_required && tls?.cert == null)
    throw new ClientError('denied', 'NATS asks for a client certificate; set nats.tls_config');
  if (info.tls_required || (info.tls_available && tls !== null)) {
    const secure = await upgrade(attempt, socket).catch((cause: unknown) => {
      throw NO_TLS_RECORD.test(String(codeOf(cause))) ? new TurnedAway(FULL) : cause;
    });
    return { ...greeted, socket: secure };
  }
  if (tls !== null && authorization !== null)
    throw new ClientError('denied', 'its client port offers no TLS; give nats without tls_config');
  return greeted;
};
