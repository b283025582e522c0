import 'server-only';

import type { IncomingMessage } from 'node:http';
import { STATUS_CODES } from 'node:http';
import type { Duplex } from 'node:stream';

import { WebSocketServer } from 'ws';
import type { WebSocket } from 'ws';
import { z } from 'zod';

import { withoutBasePath } from '#lib/model/base-path.ts';

const PATH = /^\/loki\/api\/v1\/tail\/?(?:\?|$)/;
/** A client that reads more slowly than lines arrive is disconnected. */
const MAX_WAITING_BYTES = 1024 * 1024;
/** Clients send nothing but the end. */
const MAX_MESSAGE_BYTES = 1024;

const TailSchema = z.object({ streams: z.array(z.unknown()) });
const FoundSchema = z.object({
  data: z.object({ result: z.array(z.object({ stream: z.unknown(), values: z.array(z.unknown()) })) }),
});

export const isTail = ({ url = '' }: IncomingMessage): boolean => PATH.test(withoutBasePath(url));

const send = (socket: WebSocket, streams: readonly unknown[]): void => {
  if (socket.bufferedAmount > MAX_WAITING_BYTES) socket.terminate();
  else if (streams.length > 0) socket.send(JSON.stringify({ streams }));
};

/** Passes on server-sent events, each as a message. Comments keep the connection open. */
const follow = async (events: ReadableStream<Uint8Array>, socket: WebSocket): Promise<void> => {
  let text = '';
  const decoder = new TextDecoder();
  for await (const part of events) {
    const messages = (text + decoder.decode(part, { stream: true })).split('\n\n');
    text = messages.pop() ?? '';
    for (const message of messages)
      if (message.startsWith('data: ')) send(socket, TailSchema.parse(JSON.parse(message.slice(6))).streams);
      else if (message.startsWith(':')) socket.ping();
  }
};

const accept = async (
  respond: (request: Request) => Promise<Response>,
  incoming: IncomingMessage,
  connection: Duplex,
  head: Buffer,
): Promise<void> => {
  const left = new AbortController();
  connection.once('close', () => left.abort());
  connection.on('error', () => connection.destroy());
  const { searchParams } = new URL(incoming.url ?? '', 'http://localhost');
  const headers = new Headers();
  for (const [name, value] of Object.entries(incoming.headers))
    if (!name.startsWith('sec-websocket') && name !== 'connection' && name !== 'upgrade')
      for (const each of [value ?? []].flat()) headers.append(name, each);
  const read = (path: string, query: Readonly<Record<string, string>>): Promise<Response> =>
    respond(
      new Request(`http://${incoming.headers.host ?? ''}${path}?${new URLSearchParams(query).toString()}`, {
        headers,
        signal: left.signal,
      }),
    );
  const query = searchParams.get('query') ?? '';
  const end = `${Date.now()}000000`;
  const events = await read('/api/logs/stream', { query });
  if (!events.ok || events.body === null) {
    const text = await events.text();
    const type = 'content-type: text/plain; charset=utf-8\r\nconnection: close';
    const length = `content-length: ${Buffer.byteLength(text)}`;
    connection.end(
      `HTTP/1.1 ${events.status} ${STATUS_CODES[events.status] ?? ''}\r\n${type}\r\n${length}\r\n\r\n${text}`,
    );
    return;
  }
  const { body } = events;
  const server = new WebSocketServer({ noServer: true, maxPayload: MAX_MESSAGE_BYTES });
  server.handleUpgrade(incoming, connection, head, (socket) => {
    socket.on('error', () => socket.terminate());
    const pass = async (): Promise<void> => {
      const start = searchParams.get('start');
      const limit = searchParams.get('limit') ?? '100';
      if (start !== null) {
        const found = await read('/loki/api/v1/query_range', { query, start, end, limit });
        const { result } = found.ok ? FoundSchema.parse(await found.json()).data : { result: [] };
        send(
          socket,
          result.map(({ stream, values }) => ({ stream, values: values.toReversed() })), // oldest first
        );
      }
      await follow(body, socket);
      socket.close();
    };
    pass().catch(() => socket.terminate());
  });
};

/**
 * New log lines over a WebSocket, as `logcli --tail` and Grafana ask for them (Loki documentation, "Stream logs"). First
 * the last lines since `start`, then those that arrive.
 * @param respond responds to a request of the API. It decides who may read the lines
 */
export const acceptTail =
  (respond: (request: Request) => Promise<Response>) =>
  (incoming: IncomingMessage, connection: Duplex, head: Buffer): void => {
    // Such as a Host header that isn't valid.
    accept(respond, incoming, connection, head).catch(() => connection.destroy());
  };
