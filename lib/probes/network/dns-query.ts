import { randomInt } from 'node:crypto';
import { createSocket } from 'node:dgram';
import type { LookupAddress } from 'node:dns';
import type { Socket } from 'node:net';
import { addAbortSignal } from 'node:stream';

import type { DnsReply } from '#lib/model/targets/dns-check.ts';
import type { DnsTarget } from '#lib/model/targets/probe-target.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';

import { decodeReply, encodeQuery, isResponseTo, isTruncated } from '../dns-messages.ts';
import { classify, messageOf } from '../probe-result.ts';
import { WrongAnswer } from '../wrong-answer.ts';

/** Any client repeats a query, so one lost datagram is no failure. */
const RESEND_MS: Ms = 500;
const LENGTH_BYTES = 2;

/** The socket is connected, so that it takes datagrams of the server only, and learns of a closed port. */
const overUdp = (
  query: Buffer,
  { address, family }: LookupAddress,
  port: number,
  signal: AbortSignal,
): Promise<Buffer> =>
  new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const socket = createSocket({ type: family === 6 ? 'udp6' : 'udp4', signal });
    let timer: NodeJS.Timeout | undefined;
    const send = (waitMs: Ms): void => {
      if (signal.aborted) return;
      socket.send(query, (error) => error === null || reject(error));
      timer = setTimeout(send, waitMs, 2 * waitMs);
    };
    socket.on('error', reject).once('connect', () => send(RESEND_MS));
    socket.on('message', (message) => {
      if (!isResponseTo(query, message)) return;
      clearTimeout(timer);
      resolve(message);
    });
    socket.once('close', () => {
      clearTimeout(timer);
      reject(signal.reason);
    });
    socket.connect(port, address);
  });

const overTcp = async (query: Buffer, socket: Socket, signal: AbortSignal): Promise<Buffer> => {
  const length = Buffer.alloc(LENGTH_BYTES);
  length.writeUInt16BE(query.length);
  addAbortSignal(signal, socket).write(Buffer.concat([length, query]));
  let received = Buffer.alloc(0);
  for await (const chunk of socket) {
    received = Buffer.concat([received, chunk]);
    if (received.length < LENGTH_BYTES || received.length < LENGTH_BYTES + received.readUInt16BE(0)) continue;
    const message = received.subarray(LENGTH_BYTES);
    if (isResponseTo(query, message)) return message;
    throw new WrongAnswer('sent something other than a DNS response');
  }
  throw new Error('the connection closed without a DNS response');
};

/**
 * Sends one query. Over UDP, it goes to all addresses of the server, and the first response counts.
 * @param signal closes the sockets; the caller must also abort it after the result
 * @throws WrongAnswer, or the error of the connection
 */
export const queryDns = async (
  { host, port, check }: DnsTarget,
  connector: Connector,
  signal: AbortSignal,
): Promise<DnsReply> => {
  const query = encodeQuery(check, randomInt(2 ** 16));
  if (check.transport === 'tcp')
    return decodeReply(check, await overTcp(query, connector.tcp(host, port), signal));
  const servers = await connector.addresses(host);
  const { address, response } = await Promise.any(
    servers.map(async (server) => ({ ...server, response: await overUdp(query, server, port, signal) })),
  ).catch(({ errors }: AggregateError) => {
    throw errors.find((error) => classify(error) === 'refused') ?? errors[0];
  });
  if (!isTruncated(response)) return decodeReply(check, response);
  // The server has just responded, so a refused connection doesn't mean that it is gone.
  const whole = await overTcp(query, connector.tcp(address, port), signal).catch((error: unknown) => {
    throw new WrongAnswer(`sent a truncated response, and TCP failed: ${messageOf(error)}`);
  });
  return decodeReply(check, whole);
};
