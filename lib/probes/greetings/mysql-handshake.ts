import type { Socket } from 'node:net';

import { exchange } from '../client-attempt.ts';

/** `CLIENT_LONG_PASSWORD`, `CLIENT_PROTOCOL_41`, `CLIENT_SECURE_CONNECTION` and `CLIENT_PLUGIN_AUTH`. */
const CAPABILITIES = 0x1 | 0x200 | 0x8000 | 0x8_0000;
const UTF8 = 33;
const PACKET = { ok: 0, handshake: 10, switchPlugin: 0xfe, error: 0xff } as const;
const COM_QUIT = 1;
/** `ER_ACCESS_DENIED_ERROR`, and its variant for accounts without a password. */
const DENIED: readonly number[] = [1045, 1698];
/** These take an empty password for a wrong one. Others take it for a broken handshake. */
const PLAIN_PLUGINS: readonly string[] = [
  'mysql_native_password',
  'caching_sha2_password',
  'sha256_password',
];
/** A MariaDB account may have several ways to log in, which are tried in turn. */
const MAX_SWITCHES = 4;

interface Packet {
  readonly sequence: number;
  readonly payload: Buffer;
}

const encode = ({ sequence, payload }: Packet): Buffer => {
  const header = Buffer.of(0, 0, 0, sequence);
  header.writeUIntLE(payload.length, 0, 3);
  return Buffer.concat([header, payload]);
};

const decode = (bytes: Buffer): Packet | null => {
  const end = bytes.length < 4 ? Infinity : 4 + bytes.readUIntLE(0, 3);
  return bytes.length < end ? null : { sequence: bytes.readUInt8(3), payload: bytes.subarray(4, end) };
};

/** The `HandshakeResponse41` of a user without a password. */
const loginOf = (user: string, plugin: string): Buffer => {
  const fixed = Buffer.alloc(32);
  fixed.writeUInt32LE(CAPABILITIES, 0);
  fixed.writeUInt32LE(2 ** 16, 4);
  fixed.writeUInt8(UTF8, 8);
  return Buffer.concat([fixed, Buffer.from(`${user}\0\0${plugin}\0`)]);
};

/** False for a greeting that is an error. */
export const asksForLogin = (greeting: Buffer): boolean => greeting[4] === PACKET.handshake;

/**
 * Finishes the handshake that a MySQL or MariaDB server has begun, as a user who doesn't exist. The server denies that
 * login, but doesn't count it towards `max_connect_errors`.
 * @returns false if it may have counted it all the same. It treats an unknown user like one of its own, chosen by the
 * name, so another name may do better.
 * @throws the error of the socket
 */
export const finishMysqlHandshake = async (
  socket: Socket,
  greeting: Buffer,
  user: string,
): Promise<boolean> => {
  const offered = PLAIN_PLUGINS.find((name) => greeting.includes(name)) ?? 'mysql_native_password';
  let reply = await exchange(socket, encode({ sequence: 1, payload: loginOf(user, offered) }), decode);
  for (let i = 0; i < MAX_SWITCHES && reply.payload[0] === PACKET.switchPlugin; i += 1) {
    const [plugin = ''] = reply.payload.toString('latin1', 1).split('\0');
    if (!PLAIN_PLUGINS.includes(plugin)) return false;
    reply = await exchange(socket, encode({ sequence: reply.sequence + 1, payload: Buffer.of() }), decode);
  }
  const { payload } = reply;
  // The server has an anonymous account.
  if (payload[0] === PACKET.ok) socket.write(encode({ sequence: 0, payload: Buffer.of(COM_QUIT) }));
  return (
    payload[0] === PACKET.ok || (payload[0] === PACKET.error && DENIED.includes(payload.readUInt16LE(1)))
  );
};
