import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { isIP } from 'node:net';

import packet from 'dns-packet';

const CODES = { fail: 2, unknown: 3 };
export type Reply = readonly string[] | keyof typeof CODES | 'drop';

/** A DNS server on loopback, for addresses with a TTL of an hour. */
export const serveNames = async (replyTo: (name: string, type: string) => Reply | Promise<Reply>, port = 0) => {
  const socket = createSocket({ type: 'udp4', recvBufferSize: 4_000_000 }).unref();
  socket.on('message', async (bytes, from) => {
    const { id, questions = [] } = packet.decode(bytes);
    const name = questions[0]?.name.toLowerCase() ?? '';
    const type = questions[0]?.type === 'A' ? 'A' : 'AAAA';
    const reply = await replyTo(name, type);
    if (reply === 'drop') return;
    const answers = (typeof reply === 'string' ? [] : reply)
      .filter((address) => isIP(address) === (type === 'A' ? 4 : 6))
      .map((data) => ({ name, type, data, ttl: 3600 }) as const);
    const flags = packet.RECURSION_AVAILABLE | (typeof reply === 'string' ? CODES[reply] : 0);
    socket.send(packet.encode({ type: 'response', id, flags, questions, answers }), from.port, from.address);
  });
  await once(socket.bind(port, '127.0.0.1'), 'listening');
  return { address: `127.0.0.1:${socket.address().port}`, stop: () => void socket.close() };
};
