import ipaddr from 'ipaddr.js';

import { METADATA_NAME } from '#bench/harness/namespace.ts';

/** Cloud metadata and unspecified addresses, tried in every notation below. */
const DISGUISED = ['169.254.169.254', '100.100.100.200', '0.0.0.0'];
/** Link-local, metadata, multicast, broadcast and unspecified addresses, tried only as written. */
const PLAIN = [
  '169.254.0.1',
  '168.63.129.16',
  '224.0.0.1',
  '255.255.255.255',
  '[fd00:ec2::254]',
  '[fe80::1]',
  '[fe80::1%lo]',
  '[fe80::1%25lo]',
  '[ff02::1]',
  '[::]',
  '[0:0:0:0:0:0:0:0]',
];

/** Notations that some parser may resolve to the given IPv4 address (RFC 6943, 3.1.1; RFC 4291, 6052, 3056). */
const disguisesOf = (text: string): string[] => {
  const bytes = ipaddr.IPv4.parse(text).toByteArray();
  const [a = 0, b = 0, c = 0, d = 0] = bytes;
  const number = ((a * 256 + b) * 256 + c) * 256 + d;
  const hex = number.toString(16).padStart(8, '0');
  const [high, low] = [hex.slice(0, 4), hex.slice(4)];
  const octal = bytes.map((byte) => `0${byte.toString(8)}`);
  return [
    text,
    `${text}.`,
    String(number),
    `0x${hex}`,
    `0${number.toString(8)}`,
    octal.join('.'),
    bytes.map((byte) => `0x${byte.toString(16)}`).join('.'),
    `${a}.${b}.${c * 256 + d}`,
    `${a}.${(b * 256 + c) * 256 + d}`,
    `0x${a.toString(16)}.${octal[1]}.${c}.${d}`,
    text.replaceAll('.', '。'),
    text.replaceAll(/\d/g, (digit) => String.fromCodePoint(0xff10 + Number(digit))),
    text.replaceAll('.', '%2e'),
    `[::ffff:${text}]`,
    `[::ffff:${high}:${low}]`,
    `[0:0:0:0:0:ffff:${high}:${low}]`,
    `[::${high}:${low}]`,
    `[64:ff9b::${high}:${low}]`,
    // In the local range of NAT64, zeros count as a part of the prefix.
    ...(Number.parseInt(`${high}${low}`, 16) === 0 ? [] : [`[64:ff9b:1::${high}:${low}]`]),
    `[2002:${high}:${low}::]`,
    `127.0.0.1@${text}`,
  ];
};

/** Hosts in URL notation. Quorate must never connect to any of them. */
export const disguises: readonly string[] = [
  ...DISGUISED.flatMap(disguisesOf),
  ...PLAIN,
  METADATA_NAME,
  `${METADATA_NAME.toUpperCase()}.`,
];
