import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';

import packets from 'dns-packet';
import type { Answer, Packet } from 'dns-packet';

const NXDOMAIN = 3;
const MAX_UDP_BYTES = 512;

/**
 * Starts a DNS server on loopback, over UDP and TCP.
 * @param records read anew for each query
 * @param datagramsFor what to send in place of a response over UDP
 */
export const serveDns = async (records: readonly Answer[], datagramsFor = (response: Buffer): Buffer[] => [response]) => {
  const respond = ({ id, questions = [] }: Packet): Packet => {
    const named = records.filter(({ name }) => name === questions[0]?.name.toLowerCase());
    const answers = named.filter(({ type }) => type === questions[0]?.type);
    return { type: 'response', id, questions, answers, flags: named.length === 0 ? NXDOMAIN : 0 };
  };
  const tcp = createServer((socket) =>
    socket.on('error', () => undefined).once('data', (query: Buffer) => socket.end(packets.streamEncode(respond(packets.streamDecode(query))))),
  ).listen(0, '127.0.0.1');
  await once(tcp, 'listening');
  const { port } = tcp.address() as AddressInfo;
  const udp = createSocket('udp4', (query, from) => {
    const response = respond(packets.decode(query));
    if (packets.encodingLength(response) > MAX_UDP_BYTES) response.flags = packets.TRUNCATED_RESPONSE;
    for (const datagram of datagramsFor(packets.encode(response).subarray(0, MAX_UDP_BYTES))) udp.send(datagram, from.port, from.address);
  }).bind(port, '127.0.0.1');
  await once(udp, 'listening');
  const stop = (): void => {
    udp.close();
    tcp.close();
  };
  return { port, address: `127.0.0.1:${port}`, tcp, stop };
};
