import { crc32c } from '#lib/model/crc32c.ts';
import { statusOf } from './status.ts';

/**
 * A ping in version 1 of Ceph's messenger protocol. A monitor answers it with its own status as JSON, whether or not it
 * has a quorum, and without a login (`Monitor::handle_ping`, and `ceph_fs.h` and `msgr.h` for the formats).
 */

const BANNER = 'ceph v027';
const BANNER_V2 = 'ceph v2\n';
const ADDRESS_BYTES = 136;
const CONNECT_BYTES = 33;
const REPLY_BYTES = 26;
const HEADER_BYTES = 53;
const FOOTER_BYTES = 21;
const ACK_BYTES = 8;

const READY = 1;
const MESSAGE = 7;
const ACK = 8;

const IPV4 = 2;
const CLIENT = 8;
const CLIENT_PROTOCOL = 15;
/** All, except that we don't resume sessions. The last two are reserved. */
const FEATURES = 2n ** 62n - 1n - 2n ** 6n;
const PING_TYPE = 2;
const DEFAULT_PRIORITY = 127;
const COMPLETE = 1;

/** The monitor sees our real address itself, but logs every connection that gives none. */
const ownAddress = (): Buffer => {
  const bytes = Buffer.alloc(ADDRESS_BYTES);
  bytes.writeUInt16BE(IPV4, 8);
  bytes.set([127, 0, 0, 1], 12);
  return bytes;
};

const connectRequest = (): Buffer => {
  const bytes = Buffer.alloc(CONNECT_BYTES);
  bytes.writeBigUInt64LE(FEATURES, 0);
  bytes.writeUInt32LE(CLIENT, 8);
  bytes.writeUInt32LE(1, 12); // first connection of this host
  bytes.writeUInt32LE(CLIENT_PROTOCOL, 20);
  bytes.writeUInt8(1, 32); // messages may be dropped
  return bytes;
};

const message = (): Buffer => {
  const header = Buffer.alloc(HEADER_BYTES);
  header.writeBigUInt64LE(1n, 0); // first message
  header.writeUInt16LE(PING_TYPE, 16);
  header.writeUInt16LE(DEFAULT_PRIORITY, 18);
  header.writeUInt16LE(1, 20); // version
  header.writeUInt8(CLIENT, 36);
  header.writeUInt32LE(crc32c(header.subarray(0, HEADER_BYTES - 4), 0), HEADER_BYTES - 4);
  const footer = Buffer.alloc(FOOTER_BYTES);
  footer.writeUInt8(COMPLETE, FOOTER_BYTES - 1);
  return Buffer.concat([Buffer.of(MESSAGE), header, footer]);
};

/** Everything that a client sends on a new connection. It doesn't have to wait for the replies in between. */
export const PING: Uint8Array = Buffer.concat([
  Buffer.from(BANNER),
  ownAddress(),
  connectRequest(),
  message(),
]);

/** The text in all that a monitor has sent; null if it isn't complete yet. */
const textIn = (received: Uint8Array): string | null => {
  const bytes = Buffer.from(received.buffer, received.byteOffset, received.byteLength);
  const isLike = (banner: string): boolean => {
    const start = bytes.subarray(0, banner.length).toString('latin1');
    return banner.startsWith(start);
  };
  if (!isLike(BANNER))
    throw new Error(
      isLike(BANNER_V2)
        ? 'this port only speaks version 2 of Ceph’s protocol; use the other one, usually 6789'
        : 'this is not a Ceph monitor',
    );
  let at = BANNER.length + 2 * ADDRESS_BYTES;
  if (bytes.length < at + REPLY_BYTES) return null;
  const answer = bytes.readUInt8(at);
  if (answer !== READY) throw new Error(`the monitor refuses the connection with code ${answer}`);
  at += REPLY_BYTES + bytes.readUInt32LE(at + 21);
  while (bytes.length > at) {
    const tag = bytes.readUInt8(at);
    at += 1;
    if (tag === ACK) {
      at += ACK_BYTES;
      continue;
    }
    if (tag !== MESSAGE) throw new Error(`the monitor sends an unknown message with tag ${tag}`);
    if (bytes.length < at + HEADER_BYTES) return null;
    const [front, middle, data] = [22, 26, 30].map((offset) => bytes.readUInt32LE(at + offset));
    const start = at + HEADER_BYTES;
    const end = start + (front ?? 0);
    if (bytes.readUInt16LE(at + 16) === PING_TYPE) {
      if (bytes.length < end) return null;
      // A text with its length before it.
      return bytes.toString('utf8', start + 4, end);
    }
    at = end + (middle ?? 0) + (data ?? 0) + FOOTER_BYTES;
  }
  return null;
};

/**
 * Finds the monitor's status in all that it has sent, as JSON for the rules in `ceph.ts`; null if it isn't complete yet.
 * @throws if the server doesn't accept the ping
 */
export const readPong = (received: Uint8Array): Uint8Array | null => {
  const text = textIn(received);
  return text === null ? null : Buffer.from(JSON.stringify(statusOf(JSON.parse(text))));
};
