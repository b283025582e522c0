import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { isIP, Socket } from 'node:net';
import { checkServerIdentity } from 'node:tls';
import type { ConnectionOptions } from 'node:tls';

import { connect } from 'amqplib';
import type { ChannelModel, ConfirmChannel } from 'amqplib';

import { credentialsOf } from '#lib/consensus/readings/login.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { ClientTarget } from '#lib/model/targets/probe-target.ts';
import type { Ms } from '#lib/model/time.ts';
import { ClientError, LoginRefused } from '#lib/probes/client-attempt.ts';
import type { Attempt } from '#lib/probes/client-attempt.ts';
import { limitResponses, overhear, reasonOf } from '#lib/probes/response-limit.ts';
import { secureOptions } from '#lib/runtime/network/secure-options.ts';
import { NotPermitted, TurnedAway } from '#lib/systems/service/client-errors.ts';

export const NO_LOGIN = 'RabbitMQ needs a login; set basic_auth';

const TLS_PORT = 5671;
const KEEP_ALIVE_MS: Ms = 1000;
const TEXT_AT = 14;
const NEW_SOCKETS = 'net.client.socket';

export const usesTls = ({ isTls, port }: ClientTarget): boolean => isTls || port === TLS_PORT;

const tlsOf = ({ host, access }: ClientTarget): Omit<ConnectionOptions, 'timeout'> => {
  const name = access.tls?.serverName ?? host;
  return {
    ...secureOptions(access),
    ...(isIP(name) === 0 ? { servername: name } : {}),
    checkServerIdentity: (_address, certificate) => checkServerIdentity(name, certificate),
  };
};

/** The library opens its socket at once, and neither takes one nor shows it. */
const withSocket = <T>(open: () => T, onSocket: (socket: Socket) => void): T => {
  const listener = (message: unknown): void => {
    const socket: unknown = Reflect.get(Object(message), 'socket');
    if (socket instanceof Socket) onSocket(socket);
  };
  subscribe(NEW_SOCKETS, listener);
  try {
    return open();
  } finally {
    unsubscribe(NEW_SOCKETS, listener);
  }
};

/** The text in a frame with `connection.close`, which follows its length. */
const closingTextIn = (frame: Buffer): string =>
  frame.toString('utf8', TEXT_AT, TEXT_AT + (frame[TEXT_AT - 1] ?? 0));

/** The library has only texts for most of what a server says. */
const translated = (cause: unknown, last: Buffer): unknown => {
  const text = messageOf(cause);
  const isAtOpen = text.startsWith('Expected ConnectionOpenOk; got <ConnectionClose');
  const reason = (isAtOpen ? closingTextIn(last) : /with message "(.*)"$/s.exec(text)?.[1])?.slice(0, 200);
  if (/^Handshake terminated by server: 403|^SASL mechanism/.test(text))
    return new LoginRefused(reason ?? text);
  if (reason === undefined) return cause;
  if (reason.includes('node connection limit')) return new TurnedAway(reason);
  const isOurs = /^(?:ACCESS_REFUSED|NOT_ALLOWED|PRECONDITION_FAILED)/.test(reason);
  return isOurs ? new NotPermitted(reason) : new ClientError('failed', reason);
};

/** Logs in over a new connection, and closes that properly: the node logs a warning otherwise. */
export const withChannel = async <T>(
  { target, connector, signal, keepOpen }: Attempt,
  vhost: string,
  work: (channel: ConfirmChannel) => Promise<T>,
): Promise<T> => {
  const { host, port, access } = target;
  const hostname = await connector.resolve(host, port, signal);
  signal.throwIfAborted();
  const ended = Promise.withResolvers<never>();
  let opened: Socket | undefined;
  let last: Buffer = Buffer.alloc(0);
  /** A node with an alarm doesn't read from a publisher, so it wouldn't notice that we have left. */
  let mayLeaveEarly = false;
  const onSocket = (socket: Socket): void => {
    opened = socket;
    // The library drops the reason why a virtual host can't be opened.
    overhear(socket, (bytes) => (last = bytes).length > 0);
    limitResponses(socket);
    connector.watch(socket, hostname);
    socket.once('secureConnect', () => connector.certificates.note(host, port, access, socket));
    keepOpen?.(() =>
      socket.connecting || socket.destroyed
        ? null
        : {
            isUnreached: socket.bytesRead === 0,
            progress: socket.bytesRead,
            // A node never confirms a message that it has passed on to a leader that is gone.
            wait: mayLeaveEarly ? 'forwarded' : 'uncancellable',
          },
    );
    signal.addEventListener('abort', () => {
      ended.reject(new ClientError('unreachable', 'no connection in time'));
      socket.destroy();
    });
  };
  const isTls = usesTls(target);
  const place = { protocol: isTls ? 'amqps' : 'amqp', hostname, port, vhost: encodeURIComponent(vhost) };
  const options = {
    ...(isTls ? tlsOf(target) : {}),
    noDelay: true,
    keepAlive: true,
    keepAliveDelay: KEEP_ALIVE_MS,
    clientProperties: { connection_name: 'quorate' },
  };
  const login = credentialsOf(access.authorization ?? '');
  const run = async (): Promise<T> => {
    const client: ChannelModel = await withSocket(
      () => connect({ ...place, ...login, heartbeat: 0 }, options),
      onSocket,
    );
    const broken = Promise.withResolvers<never>();
    client.on('error', broken.reject).on('blocked', () => (mayLeaveEarly = false));
    mayLeaveEarly = target.write !== null;
    try {
      return await Promise.race([
        broken.promise,
        client.createConfirmChannel().then((channel) => work(channel.on('error', broken.reject))),
      ]);
    } finally {
      await client.close().catch(() => undefined); // the node has closed it
    }
  };
  return Promise.race([run(), ended.promise]).catch((cause: unknown) => {
    throw translated(reasonOf(cause, opened), last);
  });
};
