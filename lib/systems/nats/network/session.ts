import {
  AuthorizationError,
  jwtAuthenticator,
  NatsConnectionImpl,
  nkeyAuthenticator,
  NoRespondersError,
  PermissionViolationError,
  setTransportFactory,
  TimeoutError,
  tokenAuthenticator,
  usernamePasswordAuthenticator,
} from '@nats-io/nats-core/internal';
import type { Authenticator, NatsConnection, Transport } from '@nats-io/nats-core/internal';

import { credentialsOf } from '#lib/consensus/readings/login.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { ClientError, LoginRefused } from '#lib/probes/client-attempt.ts';
import type { Attempt } from '#lib/probes/client-attempt.ts';
import { limitResponses, reasonOf } from '#lib/probes/response-limit.ts';
import { NotPermitted, TurnedAway } from '#lib/systems/service/client-errors.ts';

import { FULL, FULL_REPLY } from './greeting.ts';
import type { Greeted } from './greeting.ts';

/** The private key of a user. It only signs, and must never be sent. */
const SEED = /^SU[A-Z2-7]{56}$/;
/** The attempt has its own deadlines. */
const NEVER_MS = 2 ** 30;

const authenticatorOf = (authorization: string): Authenticator => {
  const { username, password } = credentialsOf(authorization);
  const seed = Buffer.from(password);
  if (SEED.test(password))
    return username === '' ? nkeyAuthenticator(seed) : jwtAuthenticator(username, seed);
  return username === '' ? tokenAuthenticator(password) : usernamePasswordAuthenticator(username, password);
};

/** The library's own transport would connect by itself, past the guard of our connector. */
const transportOver = ({ socket, bytes }: Greeted): Transport => {
  const closed = Promise.withResolvers<void>();
  const close = (): void => void socket.destroySoon();
  return {
    lang: 'nats.js',
    version: 'quorate',
    isClosed: false,
    connect: async () => undefined,
    async *[Symbol.asyncIterator]() {
      try {
        yield bytes;
        yield* socket;
      } catch {
        // Pending requests fail, because the connection has closed.
      }
      closed.resolve();
    },
    isEncrypted: () => 'encrypted' in socket,
    send: (frame) => void socket.write(frame),
    close: async () => close(),
    disconnect: close,
    discard: close,
    closed: () => closed.promise,
  };
};

/** What an error of the library means. */
export const translated = (error: unknown): unknown => {
  const cause = error instanceof Error && error.cause instanceof Error ? error.cause : error;
  if (cause instanceof AuthorizationError) return new LoginRefused(cause.message);
  // The name of the inbox differs each time.
  if (cause instanceof PermissionViolationError)
    return new NotPermitted(cause.message.replace(/_INBOX[^"]*/, '_INBOX.>'));
  if (cause instanceof NoRespondersError) return new ClientError('failed', 'JetStream doesn’t respond');
  if (cause instanceof TimeoutError) return new ClientError('failed', 'no answer in time');
  if (messageOf(cause).includes(FULL_REPLY)) return new TurnedAway(FULL);
  return /maximum account active connections/i.test(messageOf(cause))
    ? new NotPermitted(messageOf(cause))
    : error;
};

/** Logs in, and leaves after the work. @throws ClientError, or any error of a socket */
export const withSession = async <T>(
  { target }: Attempt,
  greeted: Greeted,
  work: (client: NatsConnection) => Promise<T>,
): Promise<T> => {
  const { authorization } = target.access;
  let client: NatsConnection | undefined;
  limitResponses(greeted.socket);
  try {
    // The library takes the factory before `connect` returns.
    setTransportFactory({ factory: () => transportOver(greeted) });
    client = await NatsConnectionImpl.connect({
      name: 'quorate',
      reconnect: false,
      ignoreClusterUpdates: true,
      timeout: NEVER_MS,
      ...(authorization === null ? {} : { authenticator: authenticatorOf(authorization) }),
    });
    return await work(client);
  } catch (cause) {
    throw translated(reasonOf(cause, greeted.socket));
  } finally {
    void client?.close();
  }
};
