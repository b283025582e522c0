import { on, once } from 'node:events';
import type { Socket } from 'node:net';

import { decodeMultiStream, encode } from '@msgpack/msgpack';

import type { Access } from '#lib/model/targets/access.ts';
import { MAX_REPLY_BYTES, TooLarge } from '#lib/probes/client-attempt.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';

export interface SerfPlace {
  readonly host: string;
  readonly port: number;
  readonly access: Access;
}

/** A connection to the RPC port of one agent. */
export interface SerfConnection {
  readonly socket: Socket;
  /**
   * Sends a command and returns its reply. Texts in it are bytes, since the agent writes both alike.
   * @throws SerfError if the agent rejects it
   */
  ask(command: string, parameters?: object): Promise<unknown>;
}

/** A command that the agent rejected. */
export class SerfError extends Error {}

const NOT_SERF = 'this isn’t a response of Serf';

/** Connects to an agent. Its RPC token, if it needs one, is the bearer token. */
export const connectSerf = async (
  { host, port, access }: SerfPlace,
  connector: Connector,
  signal: AbortSignal,
  onSocket: (socket: Socket) => void,
): Promise<SerfConnection> => {
  const socket = connector.tcp(host, port);
  onSocket(socket);
  signal.addEventListener('abort', () => socket.destroy(), { once: true });
  await once(socket, 'connect');
  socket.on('error', () => undefined); // requests in flight fail with it

  let bytes = 0;
  const parts = async function* (): AsyncGenerator<Buffer> {
    const received: AsyncIterable<Buffer[]> = on(socket, 'data', { close: ['close'] });
    for await (const event of received)
      for (const part of event) {
        bytes += part.length;
        if (bytes > MAX_REPLY_BYTES) throw new TooLarge(MAX_REPLY_BYTES);
        yield part;
      }
  };
  const replies = decodeMultiStream<undefined>(parts(), { rawStrings: true });
  const next = async (): Promise<unknown> => {
    const { done, value } = await replies.next();
    if (done === true) throw Object.assign(new Error('the connection was closed'), { code: 'ECONNRESET' });
    return value;
  };

  let last = 0;
  /** A command is a header and its parameters. A reply begins with a header, too. */
  const send = async (command: string, parameters?: object): Promise<void> => {
    last += 1;
    bytes = 0;
    const header = encode({ Command: command, Seq: last });
    socket.write(parameters === undefined ? header : Buffer.concat([header, encode(parameters)]));
    const reply = await next();
    if (typeof reply !== 'object' || reply === null || !('Error' in reply)) throw new Error(NOT_SERF);
    if (!(reply.Error instanceof Uint8Array)) throw new Error(NOT_SERF);
    if (reply.Error.length > 0) throw new SerfError(new TextDecoder().decode(reply.Error));
  };

  await send('handshake', { Version: 1 });
  const [scheme = '', token = ''] = (access.authorization ?? '').split(' ');
  /** Why the agent doesn't accept our token; null: it does, or needs none. */
  const refused =
    scheme.toLowerCase() === 'bearer'
      ? await send('auth', { AuthKey: token }).then(
          () => null,
          (error: unknown) => error,
        )
      : null;
  if (refused !== null && !(refused instanceof SerfError)) throw refused;
  return {
    socket,
    ask: async (command, parameters) => {
      if (refused !== null) throw refused;
      await send(command, parameters);
      return next();
    },
  };
};
